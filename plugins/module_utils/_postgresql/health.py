# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks for a Patroni cluster.

`check_cluster` evaluates Patroni's view, and `check_client` evaluates a client connection.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from . import guc
from .guard import LEADERS, SYNCHRONOUS

#: The maximum lag in bytes.
MAX_LAG = 16 * 1024 * 1024


@dataclass(frozen=True)
class ProbeResult:
    """The result of a client connection: whether the server is a replica, and its settings as PostgreSQL shows them.

    units: the base unit of each setting.
    """

    replica: bool
    settings: Mapping[str, str] = field(default_factory=dict)
    units: Mapping[str, str] = field(default_factory=dict)


def check_cluster(cluster: Mapping[str, Any], declared: Sequence[str], *, synchronous: bool) -> list[str]:
    """Return the problems in Patroni's response to `GET /cluster`.

    declared: the names of the members. synchronous: whether commits wait for a standby.
    Response format: https://patroni.readthedocs.io/en/latest/rest_api.html, section Cluster status endpoints.
    """
    members = {member["name"]: member for member in cluster.get("members", ())}
    leaders = [name for name, member in members.items() if member.get("role") in LEADERS]
    problems = []
    if len(leaders) != 1:
        problems.append(f"{len(leaders)} leaders: {', '.join(leaders) or 'nobody'}")
    timelines = {members[name].get("timeline") for name in leaders}
    for name in declared:
        if name not in members:
            problems.append(f"{name} is not a member of the cluster (it is down, or never joined)")
            continue
        problems.extend(_check_member(name, members[name], leader=name in leaders, timelines=timelines))
    problems.extend(f"{name} is a member but is not declared" for name in members if name not in declared)
    standbys = [name for name, member in members.items() if member.get("role") in SYNCHRONOUS]
    is_standby_cluster = any(member.get("role") == "standby_leader" for member in members.values())
    if synchronous and len(declared) > 1 and not standbys and not is_standby_cluster:
        problems.append("no synchronous standby: commits are acknowledged by one member only")
    if cluster.get("pause"):
        problems.append("Patroni is paused, so there is no automatic failover")
    return problems


def _check_member(name: str, member: Mapping[str, Any], *, leader: bool, timelines: Collection[Any]) -> Iterable[str]:
    state = member.get("state")
    if state not in (("running", "streaming") if leader else ("streaming",)):  # the leader of a standby cluster streams
        yield f"{name} is {state or 'in an unknown state'}, not {'running' if leader else 'streaming'}"
    elif timelines and member.get("timeline") not in timelines:
        yield f"{name} is on timeline {member.get('timeline')}, the leader on {', '.join(map(str, timelines))}"
    member_lag = member.get("lag", 0)
    if not leader and (not isinstance(member_lag, int) or member_lag > MAX_LAG):
        yield f"{name} lags by {member_lag} bytes" if isinstance(member_lag, int) else f"the lag of {name} is unknown"
    if member.get("pending_restart"):
        yield f"{name} has a pending restart for changed parameters"


def check_client(path: str, seen: ProbeResult | str, *, replica: bool, settings: Mapping[str, object]) -> list[str]:
    """Return the problems of one client connection; `seen` is its result or its error message.

    The expected value of a numeric setting may be passed as a number.
    """
    if isinstance(seen, str):
        return [f"{path}: {seen}"]
    problems = []
    if seen.replica is not replica:
        actual, expected = ("replica", "leader") if seen.replica else ("leader", "replica")
        problems.append(f"{path} routes to a {actual}, not to a {expected}")
    for name, value in settings.items():
        if not guc.same(seen.settings.get(name), value, seen.units.get(name) or ""):
            problems.append(f"{path}: {name} is {seen.settings.get(name)!r}, not {str(value)!r}")
    return problems
