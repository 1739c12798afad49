# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The RabbitMQ guard: every quorum queue, every stream and the cluster itself must keep quorum.

A restarted member is back in sync once no other member is quorum-critical, which means that its replicas have caught up
(`rabbitmq-upgrade await_online_quorum_plus_one` checks the same). On 4.2 and later, the metadata store also needs
quorum, so restarting a majority at once can deadlock the cluster permanently.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._cluster.guard import TransientReason
from .._host.run import Failed
from . import client as rabbitmq
from .client import View
from .replicas import TARGET_REPLICAS

#: RabbitMQ adds a node to the stream coordinator within 30 seconds after it joins.
COORDINATOR = f"{rabbitmq.QUORUM_CRITICAL}: rabbit_stream_coordinator"


@dataclass(frozen=True)
class State:
    """The cluster state: node name and view by member, why each reachable member is quorum-critical, and alarms."""

    nodes: Mapping[str, str]
    views: Mapping[str, View | str]
    needed: Mapping[str, str] = field(default_factory=dict)
    alarms: Sequence[str] = ()

    def _reported_running(self, name: str) -> bool:
        """Return whether a peer reports the member as running. If no peer responds, use the member's own view."""
        seen = rabbitmq.reachable_members(self.views, name) or rabbitmq.reachable_members(self.views)
        return any(view.nodes.get(self.nodes.get(name, ""), False) for view in seen.values())

    def down(self, name: str) -> bool:
        """Return whether the member is unreachable and no peer reports it as running."""
        return not isinstance(self.views.get(name), View) and not self._reported_running(name)

    def is_leader(self, name: str) -> bool:  # noqa: ARG002 - the interface
        """Return False: only queues have leaders, and a stopping member transfers their leadership itself."""
        return False

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Return an empty string, because the cluster has no leader."""
        return ""

    def _member_problem(self, name: str) -> str:
        view = self.views[name]
        if not isinstance(view, View):
            return f"{name} is down: {view}"
        stopped = sorted(node for node, runs in view.nodes.items() if not runs)
        if view.partitions:
            return f"{name} is partitioned from {', '.join(view.partitions)}"
        return f"{name} reports {', '.join(stopped)} as not running" if stopped else ""

    def reasons(self, name: str) -> list[str]:
        """Return why the member cannot be stopped now. A single-member cluster has no failover, so it can stop."""
        own = self.views.get(name)
        if self.down(name) or (isinstance(own, View) and len(own.nodes) == 1):
            return []
        blockers = [reason for other in self.views if other != name and (reason := self._member_problem(other))]
        blockers += [
            f"{alarm} (free up memory or disk space on that node, or correct rabbitmq_memory or rabbitmq_disk_free)"
            for alarm in self.alarms
        ]
        needed = self.needed.get(name, "")
        if needed == COORDINATOR and len(self.nodes) >= TARGET_REPLICAS:
            blockers.append(TransientReason(needed))
        elif needed.startswith(rabbitmq.QUORUM_CRITICAL):
            blockers.append(f"{needed} (the `verify` playbook lists the missing or offline replicas)")
        elif needed:
            blockers.append(needed)
        return list(dict.fromkeys(blockers))

    def missing(self, name: str, before: State) -> list[str]:
        """Return why the member is not back in sync. Queues that were already quorum-critical are ignored."""
        reasons = [reason] if (reason := self._member_problem(name)) else []
        reasons += [] if self._reported_running(name) else [f"the other members do not report {name} as running"]
        new = [why for member, why in self.needed.items() if why and why != before.needed.get(member)]
        return reasons or [f"the replicas on {name} are not in sync yet: {why}" for why in new[:1]]


class Adapter:
    """The guard's interface to a RabbitMQ cluster."""

    units = frozenset(("rabbitmq-server.service",))
    leaders = False

    def __init__(self, guard: Mapping[str, Any]) -> None:
        """Create the client from the `guard` option, whose `servers` are the RabbitMQ node names of the members."""
        self.client = rabbitmq.client({**guard["access"], "members": guard["members"]})
        self.nodes = guard["servers"]

    def load(self) -> State:
        """Query all members for the cluster state."""
        views = rabbitmq.get_views(self.client)
        needed: dict[str, str] = {}
        alarms: list[str] = []
        for member in rabbitmq.reachable_members(views):
            try:
                needed[member] = self.client.health_check(member, "node-is-quorum-critical")
                alarms += filter(None, [] if alarms else [self.client.health_check(member, "alarms")])
            except Failed as error:
                needed[member] = str(error)
        return State(self.nodes, views, needed, alarms)

    def switch_over(self, name: str, successor: str) -> None:
        """Do nothing: see State.is_leader."""
