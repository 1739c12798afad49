# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster's quorum and partitions at one moment, and what the guard concludes from them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any

from .._cluster.guard import TransientReason
from .._host import ports
from .._host.run import Failed
from .._host.wait import until
from .client import TOPIC, Client, Server

#: Milliseconds since a member last had the whole metadata log. Kafka's own fetch timeout is two seconds.
MAX_SILENCE = 3000
_QUORUM = [{"TopicName": "__cluster_metadata", "Partitions": [{"PartitionIndex": 0}]}]


@dataclass(frozen=True)
class Partition:
    """A partition with the node IDs of its replicas. minimum: its min.insync.replicas. leader: -1 if it has none."""

    topic: str
    index: int
    replicas: tuple[int, ...]
    in_sync: tuple[int, ...]
    minimum: int
    leader: int = -1

    def __str__(self) -> str:
        return f"{self.topic}-{self.index}"

    @property
    def unavailable(self) -> bool:
        """Whether it rejects writes with acks=all."""
        return self.leader < 0 or len(self.in_sync) < min(self.minimum, len(self.replicas))


def listed(partitions: Sequence[Partition]) -> str:
    """Name the first few partitions."""
    return ", ".join(map(str, partitions[:3])) + (f" and {len(partitions) - 3} more" if partitions[3:] else "")


@dataclass
class View:
    """The guard's state.

    listening: the members' roles whose ports are open. voters: their directory IDs, by node ID. current: the nodes that
    follow the metadata log; for a voter, only if it still has its directory. error: why the rest is unknown.
    """

    servers: Mapping[str, Server]
    listening: Mapping[str, Sequence[str]]
    leader: int = -1
    voters: Mapping[int, bytes] = field(default_factory=dict)
    current: frozenset[int] = frozenset()
    partitions: Sequence[Partition] = ()
    error: str = ""

    def name(self, node: int) -> str:
        """Return the member with a node ID."""
        return next((name for name, server in self.servers.items() if server.id == node), f"node {node}")

    def down(self, name: str) -> bool:
        """See guard.State."""
        return not self.listening[name]

    def is_leader(self, name: str) -> bool:
        """Return whether the member is the active controller."""
        return self.servers[name].id == self.leader

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Return none: a server hands over its partitions and the quorum by itself when it stops."""
        return ""

    def reasons(self, name: str) -> list[str]:
        """See guard.State."""
        if self.error:
            return [self.error]
        node, reasons = self.servers[name].id, []
        others = set(self.voters) - {node}
        if node in self.voters and node in self.current and 2 * len(others & self.current) <= len(self.voters):
            behind = ", ".join(sorted(map(self.name, others - self.current))) or "no other voter exists"
            reasons.append(f"the controller quorum would be lost (not caught up: {behind})")
        needed = [one for one in self.partitions if node in one.in_sync and len(one.in_sync) <= one.minimum]
        if fixed := [one for one in needed if len(one.replicas) <= one.minimum]:
            fix = "add replicas or lower min.insync.replicas"
            reasons.append(f"{listed(fixed)} can never spare a replica; {fix}")
        if short := [one for one in needed if len(one.replicas) > one.minimum]:
            lagging = {node for one in short for node in one.replicas if node not in one.in_sync}
            behind = ", ".join(sorted(map(self.name, lagging)))
            reason = f"{listed(short)} would have too few in-sync replicas, as {behind} is behind"
            reasons.append(TransientReason(reason) if lagging <= self.current else reason)
        return reasons

    def missing(self, name: str, before: Any = None) -> list[str]:  # noqa: ARG002 - the interface
        """See guard.State."""
        server = self.servers[name]
        closed = [
            role for role in ("controller", "broker") if getattr(server, role) and role not in self.listening[name]
        ]
        if closed or self.error:
            return [f"the {closed[0]} on {name} does not accept connections" if closed else self.error]
        if server.controller and server.id not in self.voters:
            return [f"{name} is not a voter of the controller quorum"]
        if server.id not in self.current:
            return [f"{name} has not caught up with the metadata log"]
        behind = [one for one in self.partitions if server.id in one.replicas and server.id not in one.in_sync]
        return [f"{name} is not in sync for {listed(behind)}"] if behind else []


def _listening(server: Server) -> list[str]:
    roles = ("controller", "broker")
    return [role for role in roles if getattr(server, role) and ports.is_open(server.address, getattr(server, role))]


def _read_quorum(client: Client, view: View) -> None:
    errors = []
    for name in (name for name, roles in view.listening.items() if "controller" in roles):
        try:
            [quorum] = client.call("DescribeQuorum", name, "controller", Topics=_QUORUM)["Topics"][0]["Partitions"]
        except Failed as error:
            errors.append(str(error))
            continue
        if not quorum["ErrorCode"]:  # only the leader responds
            voters = quorum["CurrentVoters"]
            view.leader, view.voters = (
                quorum["LeaderId"],
                {one["ReplicaId"]: one["ReplicaDirectoryId"] for one in voters},
            )
            now = max(one["LastCaughtUpTimestamp"] for one in voters)
            nodes = [*voters, *(one for one in quorum["Observers"] if one["ReplicaId"] not in view.voters)]
            view.current = frozenset(
                one["ReplicaId"] for one in nodes if now - one["LastCaughtUpTimestamp"] < MAX_SILENCE
            )
            return
    raise Failed("; ".join(["the controller quorum has no leader", *errors]))


def _read_partitions(client: Client) -> list[Partition]:
    topics = client.call("Metadata")["Topics"]
    settings = client.settings(TOPIC, (topic["Name"] for topic in topics), ["min.insync.replicas"])
    return [
        Partition(
            topic["Name"],
            one["PartitionIndex"],
            tuple(one["ReplicaNodes"]),
            tuple(one["IsrNodes"]),
            int(setting["Value"]),
            one["LeaderId"],
        )
        for topic in topics
        for setting in settings[topic["Name"]]
        for one in topic["Partitions"]
    ]


def read(client: Client, *, partitions: bool = True) -> View:
    """Read the cluster, and point the client at a broker whose metadata is current."""
    with ThreadPoolExecutor() as pool:
        view = View(client.servers, dict(zip(client.servers, pool.map(_listening, client.servers.values()))))
    try:
        _read_quorum(client, view)
        usable = (
            name for name, one in view.servers.items() if "broker" in view.listening[name] and one.id in view.current
        )
        client.broker = next(usable, "")
        if not client.broker:
            view.error = "no broker is running"
        elif partitions:
            view.partitions = _read_partitions(client)
    except Failed as error:
        view.error = str(error)
    return view


def wait(client: Client, seconds: float, *, partitions: bool = True) -> View:
    """Return the cluster once it can be read. Raises Failed."""
    views: list[View] = []

    def poll() -> str:
        views[:] = [read(client, partitions=partitions)]
        return views[0].error

    if reason := until(poll, seconds, 1):
        raise Failed(f"Kafka is unavailable: {reason}")
    return views[0]
