# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shards of log and trace indices: their replica count, and whether they fit the cluster's shard limit."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from .._elasticsearch.client import Client, read, write_with_retry
from .keeping import Index

#: Index names per request. Elasticsearch accepts a request line of 4 KiB.
_BATCH = 50
_LIMIT = "cluster.max_shards_per_node"


def set_replicas(client: Client, names: Sequence[str], replicas: int) -> None:
    """Set the replica count of existing indices. Raises Failed."""
    for start in range(0, len(names), _BATCH):
        path = f"/{','.join(names[start : start + _BATCH])}/_settings?ignore_unavailable=true"
        write_with_retry(client, path, "PUT", {"index.number_of_replicas": replicas})


def required_shards(keep: Mapping[str, int], replicas: int) -> int:
    """Return the shards at full retention. keep: days by tier. Traces have two indices a day, spans and services."""
    return sum((days + 1) * (2 if tier == "traces" else 1) for tier, days in keep.items()) * (1 + replicas)


def capacity(per_node: int, nodes: int, zones: int) -> int:
    """Return the shard limit while one zone is down: Elasticsearch counts only the data nodes that are up."""
    return per_node * max(1, nodes - (math.ceil(nodes / zones) if zones > 1 else 0))


def capacity_warning(client: Client, indices: Sequence[Index], wanted: int, zones: int) -> str:
    """Return a warning if the required shards and those of other indices exceed the limit, or "". Raises Failed."""
    health = read(client, "/_cluster/health")
    settings = read(client, "/_cluster/settings?include_defaults=true&flat_settings=true")
    per_node = next(
        int(settings[kind][_LIMIT]) for kind in ("transient", "persistent", "defaults") if _LIMIT in settings[kind]
    )
    total = health["active_shards"] + health["initializing_shards"] + health["unassigned_shards"]
    others = max(0, total - sum(index.shards for index in indices))
    limit = capacity(per_node, health["number_of_data_nodes"], zones)
    if wanted + others <= limit:
        return ""
    return (
        f"logs_keep and logs_replicas need up to {wanted} shards and other indices have {others}, but Elasticsearch "
        f"allows {limit}{' while a zone is down' if zones > 1 else ''}. At the limit new log records are dropped and "
        f"no index can be created. Lower logs_keep, add data nodes, or raise {_LIMIT}"
    )
