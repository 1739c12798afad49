# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control plane guard: the etcd guard's rules, plus a requirement that the other API servers are ready."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._cluster import member
from .._etcd import guard

#: The CA bundle that nodes use to verify API servers.
CA = "/etc/kubernetes/pki/ca.crt"


def api_unready_reason(address: str, ca: str | Path = CA) -> str:
    """Return why the API server at a base URL is not ready; empty if it is. The check needs no authentication."""
    return member.probe(member.Ready(f"{address}/readyz", ca=str(ca)))


@dataclass(frozen=True)
class State(guard.State):
    """The state of etcd and the API servers; `unready` maps a member name to why its API server is not ready.

    Whether a node is down or the leader, and which node succeeds it, depends only on its etcd member.
    """

    unready: Mapping[str, str] = field(default_factory=dict)

    def reasons(self, name: str) -> list[str]:
        """Return why the control plane node must not stop now.

        The API never blocks a node whose own API server is already down. A host with no etcd member has not joined yet.
        """
        problems = super().reasons(name)
        if self.down(name) or name in self.unready:
            return problems
        others = {other: reason for other, reason in self.unready.items() if not self.down(other)}
        return problems + [f"the API server on {other} is not ready: {reason}" for other, reason in others.items()]

    def missing(self, name: str, before: Any) -> list[str]:
        """Return why the node has not recovered yet. Its API server is ignored if it was not ready before."""
        problems = super().missing(name, before)
        if name in self.unready and not (before and name in before.unready):
            problems.append(f"its API server is not ready: {self.unready[name]}")
        return problems


class Adapter(guard.Adapter):
    """Access to every etcd member and API server; the option's `servers` maps each member name to its API server."""

    units: frozenset[str] = frozenset()

    def load(self) -> State:
        """Query all etcd members and API servers."""
        servers = self.options["servers"]
        with ThreadPoolExecutor(max(1, len(servers))) as pool:
            results = pool.map(api_unready_reason, servers.values())
            etcd = super().load()
        return State(**vars(etcd), unready={name: reason for name, reason in zip(servers, results) if reason})
