# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which members are defragmented, in which order, and when the NOSPACE alarm may be disarmed."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.maintenance import (
    MIN_DB_SIZE,
    MaintenanceError,
    Member,
    defragmentation_order,
    parse,
    still_full,
)

BIG = 10 * MIN_DB_SIZE


def member(name: str, **more: object) -> Member:
    """Return a member whose database file is mostly free space. Member a is the leader."""
    fields = {"id": ord(name), "leader": ord("a"), "size": BIG, "used": MIN_DB_SIZE, **more}
    return Member(name, **fields)


FRAGMENTED = [member("a"), member("b"), member("c")]
DEFRAGMENTED = [member(name, used=BIG) for name in "abc"]


@pytest.mark.parametrize(
    ("members", "alarm", "expected"),
    [
        pytest.param(FRAGMENTED, False, ["b", "c", "a"], id="the leader last"),
        (DEFRAGMENTED, False, []),
        pytest.param(
            [member(name, size=MIN_DB_SIZE, used=0) for name in "abc"], False, [], id="small databases are skipped"
        ),
        ([DEFRAGMENTED[0], DEFRAGMENTED[1], FRAGMENTED[2]], False, ["c"]),
        pytest.param(DEFRAGMENTED, True, ["b", "c", "a"], id="alarm: all members, after a compaction"),
        pytest.param([*DEFRAGMENTED[:2], member("c", error="refused", used=BIG)], False, [], id="nothing to do"),
    ],
)
def test_fragmented_members_are_defragmented_with_the_leader_last(
    members: list[Member], alarm: bool, expected: list[str]
) -> None:
    assert [member.endpoint for member in defragmentation_order(members, alarm=alarm)] == expected


@pytest.mark.parametrize(
    ("unavailable", "reason"),
    [
        (Member("c", error="connection refused"), r"is not responding, .*: c \(connection refused\)$"),
        (member("c", learner=True), r"is joining, .*: c$"),
    ],
)
def test_defragmentation_is_refused_while_a_member_is_down_or_joining(unavailable: Member, reason: str) -> None:
    with pytest.raises(MaintenanceError, match=reason):
        defragmentation_order([*FRAGMENTED[:2], unavailable], alarm=False)


def test_members_near_the_quota_are_reported_as_still_full() -> None:
    members = [member("a", size=50, used=40), member("b", size=90, used=88)]
    assert still_full(members, 1000) == []
    assert still_full(members, 100) == ["b uses 88 of 100 bytes"]


def test_etcdctl_status_is_parsed() -> None:
    status = {"header": {"member_id": 7, "revision": 12}, "leader": 9, "dbSize": 4096, "dbSizeInUse": 1024}
    assert parse("x", status) == Member("x", id=7, leader=9, size=4096, used=1024, revision=12)
