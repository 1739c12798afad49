# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's PostgreSQL member, from its Patroni."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import AbsentError, Client, FailedError
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report


def judge(own: Mapping[str, Any], cluster: Mapping[str, Any], limit: int) -> Report:
    """Combine `GET /patroni` with `GET /cluster`, which only the leader is asked for. limit: of the lag, in bytes."""
    leads = own.get("role") in ("primary", "master", "standby_leader")
    if own.get("state") != "running":
        return Report(serving=False, problems=[f"PostgreSQL is {own.get('state') or 'not running'}"], leader=False)
    lags = {one["name"]: one["lag"] for one in cluster.get("members", ()) if isinstance(one.get("lag"), int)}
    problems = [f"{name} lags by {lag} bytes" for name, lag in lags.items() if lag > limit]
    if not leads and own.get("replication_state") != "streaming":
        problems.append("the replica is not streaming")
    if own.get("xlog", {}).get("paused"):
        problems.append("WAL replay is paused")
    if leads and own.get("pause"):
        problems.append("Patroni is paused, so there is no automatic failover")
    return Report(problems=problems, role="leader" if leads else "replica", leader=leads, lags=lags, lag_unit="bytes")


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Ask the member. Raises AbsentError or FailedError."""
    url = guard["members"][guard["name"]]
    client = Client([url], ca_path=guard["access"]["ca"])  # reading needs no login
    own = client.request(url, "/patroni")
    found = judge(own, {}, guard["lag"])
    if found.leader:
        with suppress(AbsentError, FailedError):  # it needs etcd, and PostgreSQL may well serve without
            return judge(own, client.request(url, "/cluster", timeout=1), guard["lag"])
    return found


STATUS = {"postgresql": report}
