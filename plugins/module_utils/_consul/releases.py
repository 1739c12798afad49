# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the Consul version for a new member, and check whether an upgrade is supported.

The rules are those of https://developer.hashicorp.com/consul/docs/upgrade/instructions: servers before agents, and at
most two release series in one step.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from .._host.run import Failed
from .._host.version import parse
from .client import Client, path
from .cluster import QUERY_TIMEOUT

#: The maximum number of release series that one upgrade may advance.
MAX_SERIES_STEP = 2
#: Consul 2.0 follows 1.22.
LAST_V1_MINOR = 22
#: The status of a gossip member that is running (hashicorp/serf).
ALIVE = 1


class Member(NamedTuple):
    """A running server or agent."""

    name: str
    version: str
    server: bool


def running(urls: Mapping[str, str], ca: str) -> list[Member]:
    """Return the running members according to the first server that responds; empty if none responds.

    This needs neither a token nor a leader. A server that is not part of a cluster yet refuses the request.
    """
    for url in urls.values():
        try:
            with Client([url], ca=ca, timeout=QUERY_TIMEOUT) as client:
                listed = client.get(path("agent/members")) or ()
        except Failed:
            continue
        if listed:
            return [
                Member(entry["Name"], entry["Tags"]["build"].partition(":")[0], entry["Tags"]["role"] == "consul")
                for entry in listed
                if entry["Status"] == ALIVE
            ]
    return []


def for_new_member(locked: str, members: Sequence[Member], *, server: bool) -> str:
    """Return the version of the cluster, or the site's choice if there is no cluster.

    During an upgrade, a server gets the newest version in use, and an agent the oldest.
    """
    versions = sorted({member.version for member in members if member.server}, key=parse)
    if not versions:
        return locked
    return versions[-1 if server else 0]


def server_refusals(target: str, members: Sequence[Member]) -> list[str]:
    """Return the reasons why the servers must not be upgraded to the target."""
    servers = [member for member in members if member.server]
    if not servers:
        return ["no Consul server reports its version"]
    newest = max(servers, key=lambda member: parse(member.version))
    if parse(newest.version) > parse(target):
        return [
            f"{newest.name} runs Consul {newest.version} and the site selects {target}: Consul does not support "
            f"downgrades. Set consul_version to {newest.version} or newer"
        ]
    oldest = min(servers, key=lambda member: parse(member.version))
    limit = _series(oldest.version) + MAX_SERIES_STEP
    if _series(target) > limit:
        return [
            f"{oldest.name} runs Consul {oldest.version} and the site selects {target}: an upgrade may advance "
            f"{MAX_SERIES_STEP} release series at most. Upgrade servers and agents to {_name(limit)} first"
        ]
    behind = sorted(member.name for member in members if _series(target) - _series(member.version) > MAX_SERIES_STEP)
    if behind:
        return [
            f"the agents on {', '.join(behind)} would be more than {MAX_SERIES_STEP} release series "
            f"behind Consul {target}. Set consul_version to {oldest.version} and upgrade consul_agent first"
        ]
    return []


def agent_refusals(target: str, members: Sequence[Member]) -> list[str]:
    """Return the reasons why agents must not be upgraded to the target."""
    servers = [member for member in members if member.server]
    if not servers:
        return ["no Consul server reports its version"]
    older = sorted(f"{entry.name} runs {entry.version}" for entry in servers if parse(entry.version) < parse(target))
    if older:
        return [f"an agent must not be newer than the servers: {', '.join(older)}. Upgrade consul to {target} first"]
    return []


def _series(version: str) -> int:
    """Number the release series consecutively. A jump into an unknown major version counts as too far."""
    major, minor, _ = parse(version)
    return minor + {1: 0, 2: LAST_V1_MINOR + 1}.get(major, 1000 * major)


def _name(series: int) -> str:
    return f"1.{series}" if series <= LAST_V1_MINOR else f"2.{series - LAST_V1_MINOR - 1}"
