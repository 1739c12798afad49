# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control plane guard: the etcd guard's rules, plus a requirement that the other API servers are ready."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import guard

#: The CA bundle that nodes use to verify API servers.
CA = "/etc/kubernetes/pki/ca.crt"


@dataclass(frozen=True)
class State:
    """The state of etcd and the API servers; `unready` maps a member name to why its API server is not ready."""

    etcd: guard.State
    unready: Mapping[str, str] = field(default_factory=dict)

    def down(self, name: str) -> bool:
        """Return whether the node's etcd member does not report a status."""
        return self.etcd.down(name)

    def is_leader(self, name: str) -> bool:
        """Return whether the node's etcd member is the leader."""
        return self.etcd.is_leader(name)

    def reasons(self, name: str) -> list[str]:
        """Return why the control plane node must not stop now.

        The API never blocks a node whose own API server is already down. A host with no etcd member has not joined yet.
        """
        problems = self.etcd.reasons(name)
        if self.down(name) or name in self.unready:
            return problems
        others = {other: reason for other, reason in self.unready.items() if not self.down(other)}
        return problems + [f"the API server on {other} is not ready: {reason}" for other, reason in others.items()]

    def successor(self, name: str) -> str:
        """Return the etcd member that should become the leader."""
        return self.etcd.successor(name)

    def missing(self, name: str, before: State | None) -> list[str]:
        """Return why the node has not recovered yet. Its API server is ignored if it was not ready before."""
        problems = self.etcd.missing(name, before.etcd if before else self.etcd)
        if name in self.unready and not (before and name in before.unready):
            problems.append(f"its API server is not ready: {self.unready[name]}")
        return problems


class Adapter:
    """Access to every etcd member and API server; `servers` maps each member name to its API server's base URL."""

    units: frozenset[str] = frozenset()
    leaders = False

    def __init__(self, etcd: guard.Adapter, servers: Mapping[str, str]) -> None:
        """Store the etcd adapter and the API server URLs."""
        self.etcd, self.servers = etcd, dict(servers)

    def load(self) -> State:
        """Query all etcd members and API servers."""
        probes = [member.Ready(f"{url}/readyz", ca=CA) for url in self.servers.values()]
        with ThreadPoolExecutor(max(1, len(probes))) as pool:
            results = pool.map(member.probe, probes)
            etcd = self.etcd.load()
        return State(etcd, {name: reason for name, reason in zip(self.servers, results) if reason})

    def switch_over(self, name: str, successor: str) -> None:
        """Transfer etcd leadership to another member."""
        self.etcd.switch_over(name, successor)


def create_adapter(options: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the `guard` option."""
    return Adapter(guard.create_adapter(options), options["servers"])
