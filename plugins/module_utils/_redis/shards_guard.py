# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis Cluster guard: every slot must remain served, and every other member must be in service."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from . import cluster, shards
from .shards import ClusterView, Node

#: Switchover timeout in seconds. Writes to the shard pause for at most 5 s, then resume automatically.
SWITCHOVER_TIMEOUT = 15


@dataclass(frozen=True)
class State:
    """The observed cluster state. limit: the maximum replication lag in bytes."""

    reading: ClusterView
    limit: int = cluster.MAX_LAG

    def _node(self, name: str) -> Node:
        return self.reading.nodes.get(name, Node(name, "", "", error="not a declared member"))

    def down(self, name: str) -> bool:
        """Return whether the member's server is unreachable, or is not in a shard yet."""
        node = self._node(name)
        return bool(node.error) or self._is_unassigned(node)

    def _is_unassigned(self, node: Node) -> bool:
        """Return whether a running member has not been assigned to a shard yet."""
        return not (node.error or node.slots or node.primary)

    def is_leader(self, name: str) -> bool:
        """Return whether the member serves slots."""
        return bool(self._node(name).slots)

    def leader_of(self, name: str) -> str:
        """Return the name of a replica's primary, or an empty string."""
        primary = self._node(name).primary
        return next((node.name for node in self.reading.nodes.values() if primary and node.id == primary), "")

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member cannot be stopped now."""
        if self.down(name):
            return []
        others = [
            node
            for _, node in sorted(self.reading.nodes.items())
            if node.name != name and not self._is_unassigned(node)
        ]
        problems = [reason for node in others if (reason := shards.member_problem(self.reading, node, self.limit))]
        unassigned = shards.unassigned_slots(self.reading)
        if unassigned:
            problems.append(f"slots {shards.format_slots(unassigned)} are unassigned")
        if self.is_leader(name) and not self.successor(name):
            problems.append(
                f"{name} is the primary for slots {shards.format_slots(self._node(name).slots)}, "
                "and no replica can be promoted"
            )
        return problems

    def successor(self, name: str) -> str:
        """Return the replica to promote: one that is in sync, preferably in another zone."""
        node = self._node(name)
        candidates = [
            replica
            for replica in self.reading.replicas_of(node)
            if not shards.member_problem(self.reading, replica, self.limit)
        ]
        return (
            min(candidates, key=lambda replica: (replica.zone == node.zone, -replica.offset, replica.name)).name
            if node.id and candidates
            else ""
        )

    def missing(self, name: str, before: State) -> list[str]:  # noqa: ARG002 - the interface
        """Return the reasons why the member has not recovered yet."""
        problems = [shards.member_problem(self.reading, self._node(name), self.limit)]
        return [reason for reason in problems if reason] + shards.discovery_problems(self.reading)


class Adapter:
    """The guard's access to all servers, each mapped from its name to its address and zone."""

    units = frozenset(("redis-server.service",))
    #: Every shard has its own primary, so primaries do not wait for each other.
    leaders = True

    def __init__(self, guard: Mapping[str, Any]) -> None:
        """Take the connection settings from the `guard` option."""
        self.members, self.zones = guard["members"], guard["zones"]
        self.access, self.limit = cluster.access_from_guard(guard, 3), guard["lag"]

    def load(self) -> State:
        """Query all servers."""
        return State(shards.query_cluster(self.members, self.zones, self.access), self.limit)

    def switch_over(self, name: str, successor: str) -> None:
        """Promote the replica. Its primary pauses writes until the replica has caught up.

        Raises Failed if the replica is not promoted.
        """

        def request_failover() -> str:
            self.access.call(self.members[successor], "CLUSTER", "FAILOVER")
            return until(promotion_problem, SWITCHOVER_TIMEOUT / 3, 0.2)

        def promotion_problem() -> str:
            return "" if self.load().is_leader(successor) else f"{successor} did not take over the slots of {name}"

        reason = until(request_failover, SWITCHOVER_TIMEOUT, 1)
        if reason:
            raise Failed(reason)
