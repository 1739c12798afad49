# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Can the other zones hold the shards of a zone that fails?

Zone awareness allows each zone ceil(copies / zones) copies of a shard. Where the remaining zones may hold all copies,
as with three zones and one replica, Elasticsearch rebuilds the lost ones there.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import ALL, Client

WATERMARK = "cluster.routing.allocation.disk.watermark.low"
_UNITS = {"": 0, "k": 1, "m": 2, "g": 3, "t": 4, "p": 5}


def _bytes(text: str) -> float | None:
    """Read an Elasticsearch size such as 150mb; None for anything else."""
    found = re.fullmatch(r"([0-9.]+) *(?:([kmgtp])b?|b)", text.strip().lower())
    return float(found[1]) * 1024 ** _UNITS[found[2] or ""] if found else None


def reserve(settings: Mapping[str, Any], total: int) -> float:
    """Return the bytes that the low watermark keeps free on a disk of a total size."""
    watermark = str(settings[WATERMARK])
    if (absolute := _bytes(watermark)) is not None:
        return absolute
    used = float(watermark[:-1]) / 100 if watermark.endswith("%") else float(watermark)
    headroom = _bytes(str(settings.get(f"{WATERMARK}.max_headroom", "")))
    return min(total * (1 - used), math.inf if headroom is None else headroom)


def shortages(zones: Mapping[str, str], room: Mapping[str, float], shards: Sequence[Mapping[str, Any]]) -> list[str]:
    """Describe each zone whose shards would not fit into the others.

    zones and room (bytes below the low watermark): by data node. shards: rows of `_cat/shards`, sizes in bytes.
    """
    names = sorted(set(zones.values()))
    copies = Counter((shard["index"], shard["shard"]) for shard in shards)
    moved: Counter[str] = Counter()
    for shard in shards:
        count, node = copies[shard["index"], shard["shard"]], (shard["node"] or "").split(" ")[0]
        if node in zones and 1 < count <= math.ceil(count / len(names)) * (len(names) - 1):
            moved[zones[node]] += int(shard["store"] or 0)
    free = {name: sum(max(room[node], 0) for node in zones if zones[node] != name) for name in names}
    return [
        f"if zone {name} fails, the other zones must rebuild {moved[name] / 2**30:.1f} GiB of its shards and have "
        f"{free[name] / 2**30:.1f} GiB left below the low disk watermark: add disk space or delete indices"
        for name in names
        if moved[name] > free[name]
    ]


def warnings(client: Client, member: str) -> list[str]:
    """Query one member, and describe the shortages. Raises Failed."""
    levels = client.ask(member, "/_cluster/settings?flat_settings=true&include_defaults=true", seconds=ALL)
    settings = {**levels["defaults"], **levels["persistent"], **levels["transient"]}
    disks = client.ask(member, "/_cat/allocation?format=json&bytes=b&h=node,disk.avail,disk.total", seconds=ALL)
    room = {
        disk["node"]: int(disk["disk.avail"]) - reserve(settings, int(disk["disk.total"]))
        for disk in disks
        if disk["disk.total"]
    }
    attributes = client.ask(member, "/_cat/nodeattrs?format=json&h=node,attr,value", seconds=ALL)
    zones = {one["node"]: one["value"] for one in attributes if one["attr"] == "zone" and one["node"] in room}
    shards = client.ask(member, "/_cat/shards?format=json&bytes=b&h=index,shard,node,store", seconds=ALL)
    return shortages(zones, room, shards)
