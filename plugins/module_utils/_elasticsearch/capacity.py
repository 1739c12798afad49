# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether the remaining zones have enough disk space for the shards of a failed zone.

Zone awareness allows each zone ceil(copies / zones) copies of a shard. Where the remaining zones may hold all copies,
as with three zones and one replica, Elasticsearch rebuilds the lost ones there.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from .client import CLUSTER_TIMEOUT, Client

WATERMARK = "cluster.routing.allocation.disk.watermark.low"
_UNITS = {"": 0, "k": 1, "m": 2, "g": 3, "t": 4, "p": 5}


def _parse_size(text: str) -> float | None:
    """Parse an Elasticsearch size such as 150mb, or return None if the string is not a size."""
    match = re.fullmatch(r"([0-9.]+) *(?:([kmgtp])b?|b)", text.strip().lower())
    return float(match[1]) * 1024 ** _UNITS[match[2] or ""] if match else None


def reserved_bytes(settings: Mapping[str, Any], total: int) -> float:
    """Return the bytes that the low watermark keeps free on a disk of the given size."""
    watermark = str(settings[WATERMARK])
    if (absolute := _parse_size(watermark)) is not None:
        return absolute
    used = float(watermark[:-1]) / 100 if watermark.endswith("%") else float(watermark)
    headroom = _parse_size(str(settings.get(f"{WATERMARK}.max_headroom", "")))
    return min(total * (1 - used), math.inf if headroom is None else headroom)


def shortages(
    zones: Mapping[str, str], headroom: Mapping[str, float], shards: Sequence[Mapping[str, Any]]
) -> list[str]:
    """Describe each zone whose shards would not fit into the others.

    zones and headroom (bytes below the low watermark): by data node. shards: rows of `_cat/shards`, sizes in bytes.
    """
    names = sorted(set(zones.values()))
    copies = Counter((shard["index"], shard["shard"]) for shard in shards)
    moved: Counter[str] = Counter()
    for shard in shards:
        count, node = copies[shard["index"], shard["shard"]], (shard["node"] or "").split(" ")[0]
        if node in zones and 1 < count <= math.ceil(count / len(names)) * (len(names) - 1):
            moved[zones[node]] += int(shard["store"] or 0)
    free = {name: sum(max(headroom[node], 0) for node in zones if zones[node] != name) for name in names}
    return [
        f"if zone {name} fails, the other zones must rebuild {moved[name] / 2**30:.1f} GiB of its shards and have "
        f"{free[name] / 2**30:.1f} GiB left below the low disk watermark: add disk space or delete indices"
        for name in names
        if moved[name] > free[name]
    ]


def node_headroom(get: Callable[[str], Any]) -> dict[str, float]:
    """Return each data node's free bytes below the low disk watermark. get: decodes an API path."""
    levels = get("/_cluster/settings?flat_settings=true&include_defaults=true")
    settings = {**levels["defaults"], **levels["persistent"], **levels["transient"]}
    disks = get("/_cat/allocation?format=json&bytes=b&h=node,disk.avail,disk.total")
    return {
        disk["node"]: int(disk["disk.avail"]) - reserved_bytes(settings, int(disk["disk.total"]))
        for disk in disks
        if disk["disk.total"]
    }


def warnings(client: Client, member: str) -> list[str]:
    """Query one member and return the disk space warnings. Raises Failed."""
    get = partial(client.request_member, member, seconds=CLUSTER_TIMEOUT)
    headroom = node_headroom(get)
    attributes = get("/_cat/nodeattrs?format=json&h=node,attr,value")
    zones = {row["node"]: row["value"] for row in attributes if row["attr"] == "zone" and row["node"] in headroom}
    shards = get("/_cat/shards?format=json&bytes=b&h=index,shard,node,store")
    return shortages(zones, headroom, shards)
