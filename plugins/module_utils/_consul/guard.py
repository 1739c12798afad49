# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Consul guard: a server may stop only if autopilot reports the others as healthy and they keep quorum."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from . import cluster
from .client import path
from .cluster import Access, ClusterView

#: The first version that supports leadership transfer.
MIN_TRANSFER_VERSION = (1, 15)


def _major_minor(version: str) -> tuple[int, ...]:
    return tuple(int(number) for number in re.findall(r"\d+", version)[:2])


@dataclass(frozen=True)
class State:
    """The cluster state at one point in time."""

    view: ClusterView

    def down(self, name: str) -> bool:
        """Return whether the member is unreachable or has not joined a cluster yet."""
        return name in self.view.unreachable or name in self.view.unjoined

    def is_leader(self, name: str) -> bool:
        """Return whether the member is the leader."""
        return self.view.leader == name

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member may not stop now. A single-server cluster has no redundancy to protect."""
        if self.down(name) or len(self.view.members) == 1:
            return []
        if self.view.error:
            return [f"cannot query Consul: {self.view.error}"]
        servers = self.view.servers
        others = sorted({*servers, *self.view.members} - {name})
        problems = [reason for other in others if (reason := self.view.health_problem(other))]
        if not self.view.leader:
            problems.append("no server is the leader")
        voters = [server for server in servers.values() if server.voter]
        remaining = sum(1 for server in voters if server.name != name and not self.view.health_problem(server.name))
        quorum = len(voters) // 2 + 1
        if remaining < quorum:
            problems.append(f"{remaining} of {len(voters)} voters would remain healthy, but the quorum is {quorum}")
        return problems

    def successor(self, name: str) -> str:
        """Return the healthy voter with the highest log index; empty if Consul cannot transfer leadership.

        In that case, the other servers elect a new leader after this one stops.
        """
        leader = self.view.servers.get(name)
        if leader is None or _major_minor(leader.version) < MIN_TRANSFER_VERSION:
            return ""
        candidates = [
            other for other in sorted(self.view.servers) if other != name and not self.view.health_problem(other)
        ]
        return max(candidates, key=lambda other: self.view.servers[other].index, default="")

    def missing(self, name: str, before: State) -> list[str]:  # noqa: ARG002 - the interface
        """Return the reasons why the member is not yet a healthy voter in a cluster with a leader."""
        if self.view.error:
            return [self.view.error]
        problems = [self.view.health_problem(name), "" if self.view.leader else "no server is the leader"]
        return [reason for reason in problems if reason]


class Adapter:
    """The guard's connection to the servers."""

    units = frozenset(("consul.service",))
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Store the server URLs and credentials of the `guard` option."""
        self.access = Access(options["members"], options["access"]["ca"], [options["access"]["password"]])

    def load(self) -> State:
        """Query all servers."""
        return State(cluster.read(self.access))

    def switch_over(self, name: str, successor: str) -> None:
        """Transfer leadership from `name`, the current leader, to `successor`."""
        target = self.load().view.servers[successor].id
        with self.access.client([self.access.members[name]]) as client:
            client.write("POST", path("operator/raft/transfer-leader"), id=target)
