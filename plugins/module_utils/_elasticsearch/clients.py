# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client connections, for which Elasticsearch reports the source address and start time but not the user."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping
from typing import Any

from .._cluster.drain import Drain, Poll
from .._host.wait import until
from .client import create_client, read

#: Endpoints that the exporter queries on its local member.
METRICS_PATHS = ("/_nodes", "/_cluster", "/_cat")
#: Seconds to wait for connections opened while the hosts were being updated, which may use either password.
SWITCH_GRACE = 30


def _host(address: str) -> str:
    """Return the host of `10.77.1.11:41002` or `[fd00::1]:41002`."""
    return address.rpartition(":")[0].strip("[]")


def _client_address(connection: Mapping[str, Any]) -> str:
    """Return the source address of a client connection, or an empty string for the exporter's.

    A connection has no addresses before its first request.
    """
    source, uri = _host(connection.get("remote_address", "")), connection.get("last_uri", "")
    is_metrics = uri == "/" or uri.startswith(METRICS_PATHS)
    return "" if is_metrics and source == _host(connection.get("local_address", "")) else source


def opened_before(
    stats: Mapping[str, Any], hosts: Collection[str], cutoff: float, ignore: Collection[str] = ()
) -> list[str]:
    """Describe the open connections from these addresses that were opened before a Unix timestamp.

    stats: the response of `_nodes/stats/http`. ignore: connections to omit, each as `source destination`.
    """
    ignored = {tuple(entry.split()) for entry in ignore}
    return sorted(
        f"{connection['remote_address']} at {node['name']} ({connection.get('agent') or 'no name'})"
        for node in stats["nodes"].values()
        for connection in node.get("http", {}).get("clients", ())
        if "closed_time_millis" not in connection
        and connection["opened_time_millis"] / 1000 < cutoff
        and _client_address(connection) in hosts
        and (connection["remote_address"], connection["local_address"]) not in ignored
    )


def _watch(params: Mapping[str, Any], timeout: int) -> Poll:
    client, now = create_client(params), time.time()

    def old_connections(cutoff: float) -> list[str]:
        return opened_before(read(client, "/_nodes/stats/http"), params["hosts"], cutoff, params["ignore"])

    if timeout:
        until(lambda: old_connections(now), min(SWITCH_GRACE, timeout), 1)
    return lambda: old_connections(params["hosts_since"])


DRAIN = Drain(("members", "ca", "user", "password", "hosts", "hosts_since"), _watch)
