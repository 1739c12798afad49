# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wait for old connections to close."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.drain import wait
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock


def simulated_clock() -> Clock:
    slept: list[float] = []
    return Clock(lambda: sum(slept), slept.append)


def test_wait_polls_until_the_users_disconnect_or_the_timeout_expires() -> None:
    polls = [["a", "b"], ["a"], []]
    assert wait(lambda: polls.pop(0), 60, clock=simulated_clock()) == []
    assert polls == []
    clock = simulated_clock()
    assert wait(lambda: ["a"], 60, clock=clock) == ["a"]
    assert clock.now() == 60


def test_reconnect_during_the_quiet_period_extends_the_wait() -> None:
    polls = [[], ["a"], [], [], [], [], [], []]
    assert wait(lambda: polls.pop(0), 60, quiet=2, clock=simulated_clock()) == []
    assert len(polls) == 3
