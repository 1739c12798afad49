# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Vault guard: a member may stop only if the others are unsealed, healthy voters, and it can be unsealed again."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from . import cluster, membership
from .client import ADMIN, Access
from .cluster import SHAMIR, View


@dataclass(frozen=True)
class State:
    """The cluster at one point in time. has_keys: whether the run has key shares."""

    view: View
    has_keys: bool = True

    def down(self, name: str) -> bool:
        """Return whether the member is unreachable or sealed."""
        return self.view.members[name].sealed

    def is_leader(self, name: str) -> bool:
        """Return whether the member is the active one."""
        return self.view.active == name

    def _others(self, name: str) -> list[str]:
        return sorted({*self.view.members, *self.view.peers} - {name})

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member may not stop now. A single member has no redundancy to protect."""
        if self.down(name):
            return []
        others = self._others(name)
        problems = list(dict.fromkeys(reason for other in others if (reason := self.view.problem(other))))
        if len(others) == 1:
            problems.append("a cluster of two loses its quorum when one member stops")
        if self.view.members[name].seal == SHAMIR and not self.has_keys:
            problems.append("the secret vault/key_shares has no key shares to unseal it again")
        return problems

    def successor(self, name: str) -> str:
        """Return the healthy standby with the most recent log, which is the one that Raft prefers."""
        healthy = [other for other in self.view.members if other != name and not self.view.problem(other)]
        return max(healthy, key=lambda other: self.view.members[other].applied, default="")

    def missing(self, name: str, before: State | None) -> list[str]:
        """Return the reasons why the member is not yet a healthy voter with all writes from before its restart."""
        if reason := self.view.problem(name):
            return [reason]
        earlier = before.view.members.get(before.view.active) if before and before is not self else None
        behind = earlier.applied - self.view.members[name].applied if earlier else 0
        return [f"{name} is {behind} entries behind"] if behind > 0 else []


class Adapter:
    """The guard's connection to the members."""

    units = frozenset(("vault.service",))
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Store the URLs and credentials of the `guard` option."""
        login = (ADMIN, options["access"]["password"])
        self.access = Access(options["members"], options["access"]["ca"], [login], options["unseal_keys"])

    def load(self) -> State:
        """Query all members."""
        return State(cluster.read(self.access), bool(self.access.key_sets))

    def switch_over(self, name: str, successor: str) -> None:  # noqa: ARG002 - Raft chooses the successor
        """Make the active member step down."""
        self.access.server(name).log_in(self.access.logins).call("PUT", "sys/step-down")

    def activate(self, name: str) -> None:
        """Unseal the member, unless an unfinished bootstrap will."""
        if not membership.PENDING.exists():
            membership.unseal_if_needed(self.access.server(name), self.access.key_sets)
