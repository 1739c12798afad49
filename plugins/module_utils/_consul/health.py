# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consul cluster health checks. `read` collects data that autopilot lacks, and `find_problems` evaluates it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .client import Client, Refused, path
from .cluster import ClusterView


@dataclass(frozen=True)
class SecurityState:
    """Security state. rings: the gossip keyrings. anonymous_read: whether a client without a token can read keys."""

    rings: Sequence[Mapping[str, Any]] = ()
    anonymous_read: bool = False


def find_problems(
    expected: Iterable[str], view: ClusterView, more: SecurityState, *, upgrading: bool = False
) -> list[str]:
    """Return a description of each problem; empty if the cluster is healthy.

    expected: the declared members. upgrading: whether mixed versions are allowed.
    """
    if view.error:
        unreachable = [f"{name} is unreachable: {reason}" for name, reason in view.unreachable.items()]
        return unreachable or [f"cannot query the cluster: {view.error}"]
    names = list(expected)
    problems = [reason for name in names if (reason := view.health_problem(name))]
    problems.extend(f"{name} is a server but is not declared" for name in view.servers if name not in names)
    if not view.leader:
        problems.append("no server is the leader")
    versions = {server.version: server.name for server in view.servers.values()}
    if len(versions) > 1 and not upgrading:
        summary = ", ".join(f"{name} runs {version}" for version, name in sorted(versions.items()))
        problems.append(f"servers run different versions: {summary}; an upgrade was interrupted, rerun it")
    for ring in more.rings:
        if any(count < ring["NumNodes"] for count in ring["Keys"].values()) or len(ring["PrimaryKeys"]) > 1:
            problems.append("gossip keys differ between members; deploy the site to synchronize them")
    if more.anonymous_read:
        problems.append("a client without a token can read keys: the default ACL policy is not deny")
    return problems


def read(client: Client, anonymous: Client) -> SecurityState:
    """Read the security state of a cluster that has a leader. anonymous: a client without a token. Raises Failed."""
    try:
        response = anonymous.get(path("kv/holdfast/nobody"), absent="nothing there")
    except Refused:
        response = None
    return SecurityState(client.get(path("operator/keyring")) or (), response is not None)
