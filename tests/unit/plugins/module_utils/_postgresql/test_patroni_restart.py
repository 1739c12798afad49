# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of a rolling restart, and complete rolling restarts of a fake cluster."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard
from ansible_collections.holdfast.platform.plugins.module_utils._host import wait
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni_restart
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.guard import Member, State
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.patroni import Restart

A = Member("a", "leader", "running", timeline=1, position=1)
B = Member("b", "quorum_standby", "running", streaming=True, timeline=1, position=1)
C = replace(B, name="c")


def restart_pending(member: Member, **changes: tuple[str, str]) -> Member:
    """A member with a pending restart for the given parameter changes, each (old, new)."""
    reasons = {name: {"old_value": old, "new_value": new} for name, (old, new) in changes.items()}
    return replace(member, pending_restart=True, pending=reasons)


RAISED, LOWERED, RESIZED = (
    {"max_connections": ("100", "200")},
    {"max_wal_senders": ("10", "5")},
    {"shared_buffers": ("1", "2")},
)


@pytest.mark.parametrize(
    ("members", "name"),
    [
        ([A, B, C], ""),
        ([A, B, restart_pending(C, **RAISED)], "c"),
        ([restart_pending(A, **RAISED), restart_pending(B, **RAISED), restart_pending(C, **RAISED)], "b"),
        ([restart_pending(A, **RAISED), B, restart_pending(C, **RAISED)], "c"),
        ([restart_pending(A, **RAISED), B, C], "a"),
        ([restart_pending(A, **LOWERED), restart_pending(B, **LOWERED), restart_pending(C, **LOWERED)], "a"),
        ([A, restart_pending(B, **LOWERED), restart_pending(C, **LOWERED)], "b"),
        ([restart_pending(A, **RESIZED), restart_pending(B, **RESIZED), C], "b"),
        ([restart_pending(A, **RESIZED), B, C], "a"),
        ([restart_pending(A, **RESIZED, **LOWERED), restart_pending(B, **RESIZED, **LOWERED), C], "a"),
        ([restart_pending(A, **RAISED, **LOWERED), restart_pending(B, **RAISED, **LOWERED), C], "b"),
        pytest.param(
            [restart_pending(A, **RAISED, **LOWERED), restart_pending(B, **LOWERED), C],
            "a",
            id="the raised limit is applied on all standbys",
        ),
        pytest.param([restart_pending(A), restart_pending(B), C], "b", id="an older Patroni reports no reasons"),
        pytest.param([restart_pending(A), B, C], "a", id="an older Patroni, standbys are done"),
        pytest.param(
            [restart_pending(A, max_connections=("?", "200")), restart_pending(B), C], "b", id="a non-numeric value"
        ),
    ],
)
def test_next_member_to_restart_depends_on_the_pending_changes(members: list[Member], name: str) -> None:
    assert patroni_restart.next_to_restart(State({member.name: member for member in members})) == name


@pytest.mark.parametrize(
    ("changes", "in_place"),
    [(RAISED, False), (LOWERED, True), (RESIZED, False), ({**RAISED, **LOWERED}, False), ({}, False)],
)
def test_leader_restarts_in_place_only_if_limits_are_only_lowered(
    changes: dict[str, tuple[str, str]], in_place: bool
) -> None:
    assert patroni_restart.restarts_in_place(restart_pending(A, **changes)) is in_place


class Cluster:
    """A restart applies pending changes, except a standby's lowered limit while the leader's is still higher."""

    units: frozenset[str] = frozenset()
    leaders: bool = False

    def __init__(self, *members: Member, stubborn: bool = False) -> None:
        self.members = {member.name: member for member in members}
        self.stubborn = stubborn
        self.now = 0.0

    def load(self) -> State:
        return State(dict(self.members))

    def restart(self, name: str) -> None:
        member = self.members[name]
        leader = next(other for other in self.members.values() if other.role == "leader")
        still_pending = {
            key: value for key, value in member.pending.items() if key in LOWERED and key in leader.pending
        }
        if name != leader.name and (still_pending or self.stubborn):
            self.members[name] = replace(member, pending=still_pending)
        else:
            self.members[name] = replace(member, pending={}, pending_restart=False)

    def switch_over(self, name: str, successor: str) -> None:
        self.members[name] = replace(B, name=name)  # demoted and restarted
        self.members[successor] = replace(self.members[successor], role="leader", streaming=False)

    def apply(self) -> list[str]:
        clock = wait.Clock(lambda: self.now, lambda seconds: setattr(self, "now", self.now + seconds))
        return patroni_restart.rolling_restart(self, lambda _: Lock(), 10, clock)


class Lock:
    """An uncontended lock."""

    def __enter__(self) -> None:
        return None

    def __exit__(self, *_: object) -> None:
        return None

    def __getattr__(self, _: str) -> Any:
        return lambda *_: None


@pytest.mark.parametrize(
    ("changes", "steps"),
    [
        (RAISED, ["restart b", "restart c", "switch over from a to b", "restart a"]),
        (RESIZED, ["restart b", "restart c", "switch over from a to b", "restart a"]),
        (LOWERED, ["restart a", "restart b", "restart c"]),
    ],
)
def test_rolling_restart_runs_in_order_and_is_idempotent(changes: dict[str, tuple[str, str]], steps: list[str]) -> None:
    cluster = Cluster(*(restart_pending(member, **changes) for member in (A, B, C)))
    assert cluster.apply() == steps
    assert not any(member.pending_restart for member in cluster.members.values())
    assert cluster.apply() == []


def test_rolling_restart_fails_if_still_pending_after_three_restarts() -> None:
    with pytest.raises(Failed, match="b still has a pending restart after 3 restarts"):
        Cluster(A, restart_pending(B, **RESIZED), C, stubborn=True).apply()


def test_guard_refusal_leaves_the_restart_pending_for_the_next_run() -> None:
    cluster = Cluster(A, restart_pending(B, **RAISED), replace(C, state="stopped"))
    with pytest.raises(guard.Refused, match="c is stopped"):
        cluster.apply()
    assert cluster.members["b"].pending_restart


@pytest.mark.parametrize(
    ("restart", "members", "name"),
    [
        (Restart(raised=("max_connections",)), (A, B, C), "b"),
        (Restart(lowered=("max_connections",)), (A, B, C), "a"),
        (Restart(raised=("max_connections",), lowered=("max_wal_senders",)), (A, B, C), "b"),
        (Restart(other=("shared_buffers",)), (A,), "a"),
    ],
)
def test_first_member_to_restart_is_predicted_for_a_planned_change(
    restart: Restart, members: tuple[Member, ...], name: str
) -> None:
    assert patroni_restart.first_to_restart(Cluster(*members).load(), restart) == name
