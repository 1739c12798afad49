# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles make a working pair, and which site may be promoted. The scenario kafka_standby has the real clusters."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kafka.role import Role
from ansible_collections.holdfast.platform.plugins.module_utils._kafka.standby import Pair


def pair(own: str, peer: str) -> Pair:
    """Return a pair whose roles, such as `active 1`, have been read. An empty one does not respond."""
    found = Pair.__new__(Pair)
    found.own, found.peer = (Role(text.split()[0], int(text.split()[1])) if text else None for text in (own, peer))
    found.other = "north"
    return found


@pytest.mark.parametrize(
    ("own", "peer", "problem"),
    [
        ("active 1", "standby 1", ""),
        ("standby 0", "active 0", ""),
        ("standby 0", "", "no broker of north responds"),
        ("active 1", "fenced 0", "north does not follow; deploy it"),
        ("standby 0", "active 1", "this site does not follow; deploy it"),
        ("standby 0", "standby 0", "this site is standby, and north is standby; fail over to the right one"),
        ("active 1", "active 1", "this site is active, and north is active; fail over to the right one"),
    ],
)
def test_a_pair_has_one_active_site_and_its_standby(own: str, peer: str, problem: str) -> None:
    assert pair(own, peer).problem() == problem


@pytest.mark.parametrize(
    ("own", "peer", "reason"),
    [
        ("unset 0", "active 0", "deploy it first"),
        ("standby 0", "unset 0", "north has no role"),
        ("fenced 0", "active 1", "has not followed north"),
        ("active 0", "active 1", "has not followed north"),
        ("standby 0", "active 1", "has not followed north"),
        ("fenced 0", "", "rerun with --fenced"),
    ],
)
def test_a_site_that_may_lack_the_latest_generation_is_not_promoted(own: str, peer: str, reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        pair(own, peer).plan(0, planned=False, fenced=False)


def test_the_plan_warns_of_a_standby_that_never_caught_up_and_of_a_site_that_may_be_partitioned() -> None:
    never, isolated = pair("standby 0", "").plan(0, planned=False, fenced=False)
    assert "has never had all records of north" in never
    assert "if north is only partitioned" in isolated
