# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Background threads of the fault tests."""

from __future__ import annotations

import pytest

from tests.background import background


def test_loops_run_together_until_the_block_ends():
    stopped = []

    def loop(done):
        stopped.append(done.wait(60))

    with background(loop, loop):
        assert stopped == []
    assert stopped == [True, True]


def test_the_error_of_a_loop_fails_the_test():
    with pytest.raises(ZeroDivisionError), background(lambda _: 1 / 0):
        pass


def test_a_failed_block_stops_the_loops_and_keeps_its_error():
    stopped = []
    with pytest.raises(KeyError), background(lambda done: stopped.append(done.wait(60)), lambda _: 1 / 0):
        raise KeyError
    assert stopped == [True]
