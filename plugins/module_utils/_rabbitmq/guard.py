# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard of RabbitMQ: every quorum queue, every stream and the cluster itself keep their majority.

A member that has started anew is back when no other one is needed for a majority any more: its replicas follow again
(`rabbitmq-upgrade await_online_quorum_plus_one` asks the same). Restarting a majority at once can lock 4.2 and newer
up for good, for their metadata need one, too.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.guard import Passing
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import Client, View
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.replicas import WANTED

#: Within 30 seconds after a node has joined, RabbitMQ adds it to the coordinator of streams.
COORDINATOR = f"{rabbitmq.CRITICAL}: rabbit_stream_coordinator"


@dataclass(frozen=True)
class State:
    """One look: node names by member, what each member says, why it can't be spared (of those that answer), alarms."""

    nodes: Mapping[str, str]
    views: Mapping[str, View | str]
    needed: Mapping[str, str] = field(default_factory=dict)
    alarms: Sequence[str] = ()

    def _seen(self, name: str) -> bool:
        """Tell whether another member sees this one run, or it says so itself when nobody else is there."""
        others = [view for member, view in self.views.items() if isinstance(view, View) and member != name]
        own = self.views.get(name)
        seen = others or ([own] if isinstance(own, View) else [])
        return any(view.nodes.get(self.nodes.get(name, ""), False) for view in seen)

    def down(self, name: str) -> bool:
        """Tell whether the member neither answers nor runs in the eyes of the others."""
        return not isinstance(self.views.get(name), View) and not self._seen(name)

    def leads(self, name: str) -> bool:  # noqa: ARG002 - the interface
        """Tell whether the member leads: queues have leaders, and a member that stops hands them over by itself."""
        return False

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Name nobody, since nobody leads."""
        return ""

    def _unfit(self, name: str) -> str:
        view = self.views[name]
        if not isinstance(view, View):
            return f"{name} is down: {view}"
        stopped = sorted(node for node, runs in view.nodes.items() if not runs)
        if view.parted:
            return f"{name} has lost touch with {', '.join(view.parted)}"
        return f"{name} sees that {', '.join(stopped)} does not run" if stopped else ""

    def reasons(self, name: str) -> list[str]:
        """Say why the member may not stop now. A cluster of one may: nobody else could take over."""
        own = self.views.get(name)
        if self.down(name) or (isinstance(own, View) and len(own.nodes) == 1):
            return []
        found = [reason for other in self.views if other != name and (reason := self._unfit(other))]
        found += [
            f"{alarm} (free memory or disk space there, or correct rabbitmq_memory or rabbitmq_disk_free)"
            for alarm in self.alarms
        ]
        needed = self.needed.get(name, "")
        if needed == COORDINATOR and len(self.nodes) >= WANTED:
            found.append(Passing(needed))
        elif needed.startswith(rabbitmq.CRITICAL):
            found.append(f"{needed} (the playbook `verify` names the replicas that are missing or offline)")
        elif needed:
            found.append(needed)
        return list(dict.fromkeys(found))

    def missing(self, name: str, before: State) -> list[str]:
        """Say what the member still lacks. A queue that could spare nobody before is no reason to wait."""
        reasons = [reason] if (reason := self._unfit(name)) else []
        reasons += [] if self._seen(name) else [f"the others don't see {name} run"]
        new = [why for member, why in self.needed.items() if why and why != before.needed.get(member)]
        return reasons or [f"replicas of {name} don't follow yet: {why}" for why in new[:1]]


class Adapter:
    """Reaches every member."""

    units = frozenset(("rabbitmq-server.service",))
    leaders = False

    def __init__(self, client: Client, nodes: Mapping[str, str]) -> None:
        """Keep how to reach the members. nodes: what RabbitMQ calls them."""
        self.client, self.nodes = client, dict(nodes)

    def load(self) -> State:
        """Ask all."""
        views = rabbitmq.views(self.client)
        needed: dict[str, str] = {}
        alarms: list[str] = []
        for member in rabbitmq.living(views):
            try:
                needed[member] = self.client.objection(member, "node-is-quorum-critical")
                alarms += filter(None, [] if alarms else [self.client.objection(member, "alarms")])
            except Failed as error:
                needed[member] = str(error)
        return State(self.nodes, views, needed, alarms)

    def hand_over(self, name: str, successor: str) -> None:
        """Do nothing: see State.leads."""


def made(given: Mapping[str, Any]) -> Adapter:
    """Make it out of the option `guard`."""
    access = given["access"]
    return Adapter(Client(given["members"], access["ca"], access["user"], access["password"]), given["servers"])


GUARDS = {"rabbitmq": made}
