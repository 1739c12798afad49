# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard's sequence for stopping a member, tested with a fake cluster and lock."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Holder, Unlocked
from ansible_collections.holdfast.platform.plugins.module_utils._host import wait
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


@dataclass
class Cluster:
    """A fake cluster, lock and clock in one object. `log` records events; `later` schedules changes by second."""

    leader: str = "b"
    next_leader: str = "c"
    leaders: bool = False
    is_down: bool = False
    objections: list[str] = field(default_factory=list)
    sync_problems: list[str] = field(default_factory=list)
    holder: Holder | None = None
    queue: list[str] = field(default_factory=list)
    starting_names: list[str] = field(default_factory=list)
    lost: bool = False
    broken: bool = False
    later: dict[float, Callable[[Cluster], Any]] = field(default_factory=dict)
    log: list[str] = field(default_factory=list)
    now: float = 0.0
    wait_timeout: float = 40.0
    units: frozenset[str] = frozenset()

    def load(self) -> Cluster:
        return self

    def down(self, name: str) -> bool:  # noqa: ARG002 - the interface
        return self.is_down

    def is_leader(self, name: str) -> bool:
        return name == self.leader

    def reasons(self, name: str) -> list[str]:  # noqa: ARG002 - the interface
        return self.objections

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        return self.next_leader

    def missing(self, name: str, before: Any) -> list[str]:  # noqa: ARG002 - the interface
        return self.sync_problems

    def switch_over(self, name: str, successor: str) -> None:
        self.log.append(f"{name} to {successor}")
        self.leader = successor

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.log.append("release")

    def announce(self) -> None:
        if self.broken:
            raise Failed("no space")
        self.log.append("announce")

    def starting(self) -> AbstractContextManager[None]:
        return nullcontext()

    def starting_members(self) -> list[str]:
        return self.starting_names

    def current_holder(self) -> Holder | None:
        if self.broken:
            raise Failed("cannot access the cluster lock in etcd: no space")
        return self.holder

    def waiting_members(self) -> list[str]:
        return self.queue

    def take(self) -> Holder | None:
        if self.holder is None:
            self.log.append(f"take at {self.now:g}")
        return self.holder

    def same_run(self, holder: Holder) -> bool:
        return holder.controller == "mine"

    def confirm_held(self) -> None:
        if self.lost:
            raise Failed("lost")

    def sleep(self, seconds: float) -> None:
        self.now += seconds
        for moment in [moment for moment in self.later if moment <= self.now]:
            self.later.pop(moment)(self)

    def stop(self, **options: Any) -> str:
        clock = wait.Clock(lambda: self.now, self.sleep)
        wanted = guard.Stop("a", timeout=30, **options)
        return guard.stop(self, self, wanted, lambda: self.log.append("act"), clock)


SAME_RUN = Holder("mine", "b", 1, "noon")
OTHER_RUN = Holder("alice@laptop, process 7", "c", 2, "noon")


def test_follower_stops_under_the_lock_without_switchover() -> None:
    cluster = Cluster()
    assert cluster.stop() == ""
    assert cluster.log == ["announce", "take at 0", "act", "release"]


def test_leader_waits_for_other_members_then_switches_over() -> None:
    cluster = Cluster(leader="a", queue=["b"], later={20: lambda cluster: cluster.queue.clear()})
    assert cluster.stop() == "c"
    assert cluster.log == ["announce", "take at 20", "a to c", "act", "release"]


def test_leader_waits_briefly_even_when_no_member_is_queued() -> None:
    cluster = Cluster(leader="a")
    cluster.stop()
    assert cluster.log[1] == f"take at {guard.LEADER_DELAY}"


@pytest.mark.parametrize(("options", "next_leader"), [({"leader": False}, "c"), ({}, "")])
def test_switchover_is_skipped_if_not_requested_or_no_successor(options: dict[str, bool], next_leader: str) -> None:
    cluster = Cluster(leader="a", next_leader=next_leader)
    assert cluster.stop(**options) == ""
    assert cluster.log[2:] == ["act", "release"]


def test_member_that_is_down_skips_the_lock_and_checks() -> None:
    cluster = Cluster(is_down=True, objections=["no quorum"], holder=OTHER_RUN)
    cluster.stop()
    assert cluster.log == ["act"]


@pytest.mark.parametrize("seconds", range(1, guard.DOWN_CHECKS))
def test_member_that_is_briefly_unresponsive_is_guarded(seconds: int) -> None:
    cluster = Cluster(is_down=True, objections=["c is down"], later={seconds: lambda c: setattr(c, "is_down", False)})
    with pytest.raises(guard.Refused, match="c is down"):
        cluster.stop()
    assert "act" not in cluster.log


def test_one_missed_check_under_the_lock_does_not_allow_the_stop() -> None:
    """Most adapters report no reasons against stopping a member that is down."""

    class Busy(Cluster):
        def reasons(self, name: str) -> list[str]:
            return [] if self.down(name) else self.objections

    cluster = Busy(objections=["c is down"])
    cluster.later = {5: lambda c: setattr(c, "is_down", True), 6: lambda c: setattr(c, "is_down", False)}
    with pytest.raises(guard.Refused, match="c is down"):
        cluster.stop()
    assert "act" not in cluster.log


def test_refusal_lists_all_reasons_and_stops_nothing() -> None:
    cluster = Cluster(objections=["c is down", "alarm NOSPACE"])
    with pytest.raises(guard.Refused, match=r"^a cannot be stopped now: c is down; alarm NOSPACE$") as refusal:
        cluster.stop()
    assert refusal.value.reasons == ["c is down", "alarm NOSPACE"]
    assert cluster.log == ["announce", "take at 0", "release"]
    assert cluster.now == guard.GRACE_PERIOD


def test_member_stops_once_the_blocking_reason_clears() -> None:
    cluster = Cluster(objections=["c is starting"], later={5: lambda cluster: cluster.objections.clear()})
    cluster.stop()
    assert "act" in cluster.log


@pytest.mark.parametrize(("other_reasons", "stops"), [([], True), (["c is down"], False)])
def test_guard_waits_longer_only_if_all_reasons_are_transient(other_reasons: list[str], stops: bool) -> None:
    late = guard.GRACE_PERIOD + 5  # within the member's 30-second timeout
    cluster = Cluster(
        objections=[guard.TransientReason("shards are relocating"), *other_reasons],
        later={late: lambda c: c.objections.clear()},
    )
    if stops:
        cluster.stop()
    else:
        with pytest.raises(guard.Refused, match="c is down"):
            cluster.stop()
    assert ("act" in cluster.log) == stops


@pytest.mark.parametrize(("recovers", "seconds"), [(True, 25), (False, 30)])
def test_guard_waits_for_a_starting_member_until_the_timeout(recovers: bool, seconds: int) -> None:
    cluster = Cluster(objections=["c is not responding"], starting_names=["c"])
    if recovers:
        cluster.later[25] = lambda cluster: cluster.objections.clear()
        cluster.stop()
    else:
        with pytest.raises(guard.Refused, match="c is not responding"):
            cluster.stop()
    assert cluster.now == seconds


def test_guard_stops_waiting_for_a_member_that_failed_to_start() -> None:
    cluster = Cluster(
        objections=["c is not responding"],
        starting_names=["c"],
        later={22: lambda cluster: cluster.starting_names.clear()},
    )
    with pytest.raises(guard.Refused):
        cluster.stop()
    assert cluster.now == 22


def test_guard_waits_for_a_lock_held_by_the_same_run() -> None:
    cluster = Cluster(holder=SAME_RUN, later={300: lambda cluster: setattr(cluster, "holder", None)})
    cluster.stop()
    assert cluster.log == ["announce", "take at 300", "act", "release"]


def test_stop_is_refused_when_another_run_outlasts_the_lock_timeout() -> None:
    cluster = Cluster(holder=OTHER_RUN)
    message = (
        r"another controller is active: alice@laptop, process 7 has held the lock for c "
        r"\(process 2 on that host\) since noon"
    )
    with pytest.raises(guard.Locked, match=message):
        cluster.stop()
    assert cluster.log == ["announce", "release"]
    assert cluster.wait_timeout < cluster.now < 2 * cluster.wait_timeout


def test_lock_error_is_reported_with_the_cluster_reasons() -> None:
    cluster = Cluster(broken=True, objections=["alarm NOSPACE"])
    with pytest.raises(guard.Refused, match="alarm NOSPACE; no space"):
        cluster.stop()
    assert cluster.log == ["release"]


def test_member_is_not_stopped_after_the_lock_is_lost() -> None:
    cluster = Cluster(lost=True)
    with pytest.raises(Failed, match="lost"):
        cluster.stop()
    assert "act" not in cluster.log


@pytest.mark.parametrize("objections", [[], ["c is not serving"]])
def test_cluster_is_checked_even_without_a_lock(objections: list[str]) -> None:
    cluster = Cluster(objections=objections)
    clock = wait.Clock(lambda: cluster.now, cluster.sleep)
    assert guard.predict_refusal(cluster, Unlocked(), "a") == objections
    with pytest.raises(guard.Refused, match="c is not serving") if objections else nullcontext():
        guard.stop(cluster, Unlocked(), guard.Stop("a"), lambda: cluster.log.append("act"), clock)
    assert cluster.log == ([] if objections else ["act"])


def test_stop_fails_when_the_member_does_not_resync() -> None:
    cluster = Cluster(sync_problems=["a is not streaming"])
    with pytest.raises(Failed, match="a is not back in sync after 30 s: a is not streaming"):
        cluster.stop()
    assert cluster.log[-2:] == ["act", "release"]


def test_permanent_stop_does_not_wait_for_resync() -> None:
    cluster = Cluster(sync_problems=["a is stopped"])
    cluster.stop(returns=False)
    assert cluster.log[-2:] == ["act", "release"]


@pytest.mark.parametrize(
    ("cluster", "reasons"),
    [
        pytest.param(Cluster(), [], id="stop is allowed"),
        pytest.param(
            Cluster(is_down=True, objections=["no quorum"], holder=OTHER_RUN), [], id="member is already down"
        ),
        pytest.param(
            Cluster(objections=["c is down"], holder=OTHER_RUN),
            ["c is down", f"another controller is active: {OTHER_RUN}"],
            id="two reasons",
        ),
        pytest.param(
            Cluster(objections=["alarm NOSPACE"], broken=True),
            ["alarm NOSPACE", "cannot access the cluster lock in etcd: no space"],
            id="lock is unavailable",
        ),
    ],
)
def test_check_mode_predicts_the_refusal_reasons(cluster: Cluster, reasons: list[str]) -> None:
    assert guard.predict_refusal(cluster, cluster, "a", wait.Clock(lambda: cluster.now, cluster.sleep)) == reasons
    assert cluster.log == [], "check mode must not take the lock"
    assert cluster.now == (guard.DOWN_CHECKS - 1 if cluster.is_down else 0)


def test_check_mode_predicts_the_refusal_for_a_briefly_unresponsive_member() -> None:
    cluster = Cluster(is_down=True, objections=["c is down"], later={1: lambda c: setattr(c, "is_down", False)})
    assert guard.predict_refusal(cluster, cluster, "a", wait.Clock(lambda: cluster.now, cluster.sleep)) == ["c is down"]


@pytest.mark.parametrize("down", [True, False])
def test_stop_if_down_leaves_a_running_member_alone(down: bool) -> None:
    cluster = Cluster(is_down=down)
    clock = wait.Clock(lambda: cluster.now, cluster.sleep)
    assert guard.stop_if_down(cluster, cluster, guard.Stop("a"), lambda: cluster.log.append("act"), clock) is down
    assert cluster.log == (["act"] if down else [])
