# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis guard: it requires one primary, in-sync replicas, and enough Sentinels for a failover."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from . import cluster
from .client import parse_pairs, split_address
from .cluster import ClusterView, Member

#: Milliseconds for which writes are paused during a switchover. They resume automatically if it fails.
PAUSE_MS = 20000
#: Seconds until every Sentinel has seen a replica's new priority. Sentinels send INFO every 10 s.
PRIORITY_TIMEOUT = 25


@dataclass(frozen=True)
class State:
    """The observed cluster state. limit: the maximum replication lag in bytes."""

    reading: ClusterView
    limit: int = cluster.MAX_LAG

    def _member(self, name: str) -> Member:
        return self.reading.members.get(name, Member(name, "", error="not a declared member"))

    def _primary_address(self) -> str:
        try:
            return cluster.live_primary(self.reading)
        except Failed:
            return ""

    def _member_problem(self, member: Member) -> str:
        return cluster.member_problem(self.reading, member, self._primary_address(), self.limit)

    def down(self, name: str) -> bool:
        """Return whether the member's server is unreachable."""
        return bool(self._member(name).error)

    def is_leader(self, name: str) -> bool:
        """Return whether the member is the primary."""
        member = self._member(name)
        return bool(member.address) and member.address == self._primary_address()

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member cannot be stopped now."""
        if self.down(name) or len(self.reading.members) == 1:
            return []
        problems = [] if self._primary_address() else ["no member is the primary"]
        others = [member for _, member in sorted(self.reading.members.items()) if member.name != name]
        problems += [reason for member in others if (reason := self._member_problem(member))]
        problems += self._sentinel_problems(name)
        if self.is_leader(name) and not self.successor(name):
            problems.append(f"{name} is the primary, and no replica can be promoted")
        return problems

    def _sentinel_problems(self, name: str) -> list[str]:
        """Return the reasons why the other members' Sentinels could not elect a primary."""
        sentinels = self.reading.sentinels
        reported = cluster.reported_primary(self.reading)
        problems, remaining = [], 0
        for sentinel in sentinels.values():
            if sentinel.name == name:
                continue
            if sentinel.error:
                problems.append(f"the Sentinel of {sentinel.name} is down: {sentinel.error}")
            elif sentinel.primary != reported:
                problems.append(
                    f"the Sentinel of {sentinel.name} reports {self.reading.name_of(sentinel.primary)} as the primary"
                )
            elif "failover" in sentinel.flags:
                problems.append("a failover is in progress")
            else:
                remaining += 1
        quorum = len(sentinels) // 2 + 1
        if remaining < quorum:
            problems.append(
                f"{remaining} of {len(sentinels)} Sentinels would remain, but electing a primary requires {quorum}"
            )
        return problems

    def successor(self, name: str) -> str:
        """Return the replica that the Sentinels will promote.

        Among the eligible in-sync replicas, the lowest priority wins, then the smallest run ID. Writes are paused
        during a switchover, so all have the same offset. See "Replica selection and priority" in
        https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/.
        """
        candidates = [member for member in self._eligible(name) if not self._member_problem(member)]
        return min(candidates, key=lambda member: (member.priority, member.run_id)).name if candidates else ""

    def _eligible(self, name: str) -> list[Member]:
        """Return the other members that are eligible for promotion."""
        return [member for _, member in sorted(self.reading.members.items()) if member.name != name and member.priority]

    def lagging_replicas(self, name: str) -> list[str]:
        """Describe the replicas that have not caught up with the member.

        The Sentinels can promote any eligible replica, and their information is several seconds old.
        """
        return [
            reason or f"{member.name} lags by {lag_bytes} bytes"
            for member in self._eligible(name)
            if (reason := self._member_problem(member)) or (lag_bytes := cluster.lag(self.reading, member))
        ]

    def missing(self, name: str, before: State) -> list[str]:  # noqa: ARG002 - the interface
        """Return the reasons why the member has not recovered yet."""
        leader = self._primary_address()
        if not leader:
            return ["no member is the primary"]
        problems = [reason for reason in [self._member_problem(self._member(name))] if reason]
        sentinel = self.reading.sentinels.get(name)
        if sentinel and sentinel.error:
            problems.append(f"the Sentinel of {name} is down: {sentinel.error}")
        return problems


class Adapter:
    """The guard's access to all servers and Sentinels, each mapped from its name to its address."""

    units = frozenset(("redis-server.service",))
    leaders = False

    def __init__(self, guard: Mapping[str, Any]) -> None:
        """Take the connection settings from the `guard` option. `name` is the cluster name."""
        self.members, self.sentinels, self.name = guard["members"], guard["sentinels"], guard["cluster"]
        self.access, self.limit = cluster.access_from_guard(guard, 3), guard["lag"]

    def load(self) -> State:
        """Query all servers and Sentinels."""
        return State(cluster.query_cluster(self.members, self.sentinels, self.name, self.access), self.limit)

    def switch_over(self, name: str, successor: str) -> None:  # noqa: ARG002 - the Sentinels choose
        """Pause writes until all replicas catch up, request a Sentinel failover, then demote the old primary.

        Without the pause, writes acknowledged during the switchover would be lost. The old primary rejects the paused
        writes once it is a replica, and their clients discover the new primary.
        """
        with self.access.client(self.members[name]) as leader:
            leader.call("CLIENT", "PAUSE", PAUSE_MS, "WRITE")
            try:
                self._wait_for(lambda: self._lag_problem(name), PAUSE_MS / 4000)
                self._request_failover()
                self._wait_for(lambda: self._failover_problem(name), PAUSE_MS / 1000 * 0.6)
                # The pause also blocks the Sentinels' connection to this server, so they cannot reconfigure it.
                leader.call("REPLICAOF", *split_address(self._reported_primary()))
            finally:
                with contextlib.suppress(Failed):
                    leader.pipeline([("CLIENT", "UNPAUSE"), ("CLIENT", "KILL", "TYPE", "normal")])

    @contextlib.contextmanager
    def preferring(self, name: str) -> Iterator[None]:
        """Temporarily give a replica the best priority, because SENTINEL FAILOVER takes no target. Raises Failed."""
        state = self.load()
        priority = state.reading.members[name].priority
        other_priorities = [
            entry.priority for entry in state.reading.members.values() if entry.name != name and entry.role == "slave"
        ]
        if not priority or 1 in other_priorities:
            raise Failed(f"replica-priority prevents the Sentinels from electing {name}")
        self._set_priority(name, 1)
        try:
            self._wait_for(lambda: self._priority_problem(name), PRIORITY_TIMEOUT)
            yield
        finally:
            self._set_priority(name, priority)

    def _set_priority(self, name: str, priority: int) -> None:
        with self.access.client(self.members[name]) as client:
            client.call("CONFIG", "SET", "replica-priority", priority)
            client.call("CONFIG", "REWRITE")  # a promotion also rewrites the file

    def _priority_problem(self, name: str) -> str:
        for sentinel, address in self.sentinels.items():
            replicas = [parse_pairs(entry) for entry in self.access.call(address, "SENTINEL", "REPLICAS", self.name)]
            priorities = {cluster.join_address(one["ip"], one["port"]): str(one["slave-priority"]) for one in replicas}
            if priorities.get(self.members[name]) != "1":
                return f"the Sentinel of {sentinel} has not seen the new priority of {name}"
        return ""

    def _wait_for(self, check: Callable[[], str], seconds: float) -> None:
        reason = until(check, seconds, 0.1)
        if reason:
            raise Failed(reason)

    def _lag_problem(self, name: str) -> str:
        lagging = self.load().lagging_replicas(name)
        return f"{name} remains the primary: with writes paused, {' and '.join(lagging)}" if lagging else ""

    def _reported_primary(self) -> str:
        return cluster.reported_primary(cluster.query_cluster({}, self.sentinels, self.name, self.access))

    def _failover_problem(self, name: str) -> str:
        unchanged = self._reported_primary() in ("", self.members[name])
        return f"the Sentinels did not fail over from {name}; check their journal" if unchanged else ""

    def _request_failover(self) -> None:
        """Request a failover from each Sentinel until one accepts. Raises Failed with their errors."""
        errors = []
        for address in self.sentinels.values():
            try:
                self.access.call(address, "SENTINEL", "FAILOVER", self.name)
            except Failed as error:
                errors.append(str(error))
            else:
                return
        raise Failed(f"no Sentinel started a failover: {'; '.join(errors)}")
