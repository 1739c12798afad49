# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a standby has the active site's records, by the positions that MirrorMaker stores after writing them."""

from __future__ import annotations

import json

from .._host.run import Failed
from . import offsets, records
from .client import Client
from .offsets import Key, Offsets

POSITIONS = ("mm2-offsets.active.internal", 0)


def ends(client: Client) -> Offsets:
    """Return the end offsets of all mirrored partitions. Raises Failed."""
    leaders = offsets.leaders(client)
    found = offsets.limits(client, leaders)
    for topic, index in sorted(leaders.keys() - found.keys())[:1]:
        raise Failed(f"{topic}-{index} has no leader")
    return found


class Progress:
    """Each call reads only the positions that are new. All methods may raise Failed."""

    def __init__(self, standby: Client, active: Client) -> None:
        self.standby, self.active = standby, active
        self._next: Offsets = {}
        self._read = 0

    def _update(self) -> None:
        [topic] = self.standby.call("Metadata", Topics=[{"Name": POSITIONS[0]}])["Topics"]
        leader = "".join(self.standby.member(one["LeaderId"]) for one in topic["Partitions"])
        while leader and (batches := records.fetch(self.standby, leader, POSITIONS, self._read, 1 << 20)):
            for key, value in (record for batch in batches if batch.visible for record in batch.records()):
                connector, source = json.loads(key)
                if connector == "MirrorSourceConnector":
                    self._next[source["topic"], source["partition"]] = json.loads(value)["offset"] + 1 if value else 0
            self._read = batches[-1].last + 1

    def _has_records(self, leader: str, key: Key, start: int, end: int) -> bool:
        """The last offsets of a partition may be only the markers of transactions, or aborted records."""
        while start < end:
            batches = records.fetch(self.active, leader, key, start, 1 << 16)
            if not batches or any(batch.visible and batch.first < end for batch in batches):
                return True
            start = batches[-1].last + 1
        return False

    def missing(self, wanted: Offsets) -> str:
        """Return the first record before these offsets that the standby lacks, or an empty string."""
        self._update()
        leaders = offsets.leaders(self.active)
        behind = {
            key: leaders[key] for key in sorted(wanted) if key in leaders and self._next.get(key, 0) < wanted[key]
        }
        starts = offsets.limits(self.active, behind, offsets.EARLIEST)
        for key, leader in behind.items():
            start = max(self._next.get(key, 0), starts.get(key, 0))
            if not leader or self._has_records(leader, key, start, wanted[key]):
                return f"{key[0]}-{key[1]} from offset {self._next.get(key, 0)}"
        return ""
