# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's Redis server."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._status.report import Report, down
from . import cluster
from .client import parse_fields, parse_info
from .shards import SLOTS


def build_report(facts: Mapping[str, str], members: Mapping[str, str], *, sharded: bool) -> Report:
    """Build the report from INFO, plus CLUSTER INFO in a Redis Cluster. members: `host:port` by name."""
    is_primary = facts.get("role") == "master"
    fatal = {
        "the cluster state is `fail`": sharded and facts.get("cluster_state") != "ok",
        "the primary refuses writes: no replica is in sync": is_primary and facts.get("min_slaves_good_slaves") == "0",
    }
    problems = [reason for reason, applies in fatal.items() if applies]
    serving = not problems
    if not is_primary and facts.get("master_link_status") != "up":
        problems.append("the link to the primary is down")
    names, lags = {address: name for name, address in members.items()}, {}
    for number in range(int(facts.get("connected_slaves", 0))):
        replica = parse_fields(facts.get(f"slave{number}", ""))
        if name := names.get(cluster.join_address(replica.get("ip", ""), replica.get("port"))):
            lags[name] = max(0, int(facts["master_repl_offset"]) - int(replica["offset"]))
    role, outage = "primary" if is_primary else "replica", _outage(facts) if sharded and serving else ""
    return Report(serving, problems, role, is_primary, sharded, lags=lags, lag_unit="bytes", outage=outage)


def _outage(facts: Mapping[str, str]) -> str:
    """Describe the slots without a primary. They leave the cluster state `ok`, because other shards keep serving."""
    lost = SLOTS - int(facts["cluster_slots_assigned"]) + int(facts["cluster_slots_fail"])
    return f"{lost} of {SLOTS} slots have no primary" if lost else ""


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the server's status. Raises Failed."""
    sharded = guard["kind"] == "redis_shards"
    with cluster.access_from_guard(guard).client(guard["members"][guard["name"]]) as client:
        facts = parse_info(client.call("INFO"))
        if facts.get("loading", "0") != "0":
            return down("loading its data")
        if sharded:
            facts.update(parse_info(client.call("CLUSTER", "INFO")))
    return build_report(facts, guard["members"], sharded=sharded)
