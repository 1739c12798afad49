# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Status of this host's PostgreSQL member, as reported by Patroni."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from .._cluster.rest import Client, FailedError, UnreachableError
from .._status.report import Report


def build_report(own: Mapping[str, Any], cluster: Mapping[str, Any], limit: int) -> Report:
    """Combine `GET /patroni` with `GET /cluster`, queried only on the leader; `limit` is the maximum lag in bytes."""
    is_leader = own.get("role") in ("primary", "master", "standby_leader")
    if own.get("state") != "running":
        return Report(serving=False, problems=[f"PostgreSQL is {own.get('state') or 'not running'}"], leader=False)
    lags = {one["name"]: one["lag"] for one in cluster.get("members", ()) if isinstance(one.get("lag"), int)}
    problems = [f"{name} lags by {lag} bytes" for name, lag in lags.items() if lag > limit]
    role = "standby leader" if own.get("role") == "standby_leader" else "leader" if is_leader else "replica"
    if role != "leader" and own.get("replication_state") != "streaming":
        problems.append(f"the {role} is not streaming")
    if own.get("xlog", {}).get("paused"):
        problems.append("WAL replay is paused")
    if is_leader and own.get("pause"):
        problems.append("Patroni is paused, so there is no automatic failover")
    return Report(problems=problems, role=role, leader=is_leader, lags=lags, lag_unit="bytes")


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the member's status. Raises AbsentError or FailedError."""
    url = guard["members"][guard["name"]]
    client = Client([url], ca_path=guard["access"]["ca"])  # reads need no authentication
    status = client.request(url, "/patroni")
    result = build_report(status, {}, guard["lag"])
    if result.leader:
        with suppress(UnreachableError, FailedError):  # /cluster needs etcd, but PostgreSQL can serve without it
            return build_report(status, client.request(url, "/cluster", timeout=1), guard["lag"])
    return result
