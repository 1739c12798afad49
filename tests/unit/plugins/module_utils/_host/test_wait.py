# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Polling, tested with a fake clock."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock, until


@pytest.mark.parametrize(
    ("results", "last", "elapsed"),
    [([""], "", 0), (["no", "not yet", ""], "", 2), (["no"] * 9, "no", 5)],
    ids=["ready immediately", "ready in time", "timeout"],
)
def test_until_polls_until_success_or_timeout(results: list[str], last: str, elapsed: float) -> None:
    times = [0.0]
    clock = Clock(lambda: times[-1], lambda seconds: times.append(times[-1] + seconds))
    assert until(lambda: results.pop(0), 5, 1, clock) == last
    assert times[-1] == elapsed
