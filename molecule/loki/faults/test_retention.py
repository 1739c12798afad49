# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Retention deletes expired log records from storage, and no others. The records are backdated to avoid waiting."""

from __future__ import annotations

import json
import re
import secrets
import time

from molecule.loki.conftest import Lines
from tests.runs import good
from tests.waiting import eventually

#: Record ages in days, by tier: one day past retention, and one day before it ends.
OVER = {"short": 8, "long": 31, "audit": 366}
LEFT = {"short": 6, "long": 29, "audit": 364}
#: Settings that make Loki resync its index from storage and delete chunks within seconds instead of hours.
LOOK = {"storage_config": {"tsdb_shipper": {"resync_interval": "10s"}}}
DELETE = {"compactor": {"compaction_interval": "10s", "retention_delete_delay": "5s"}}
KEPT = "/var/lib/loki/tsdb-shipper-*"
DELETED = r'^loki_boltdb_shipper_retention_sweeper_chunk_deleted_duration_seconds_count{.*status="success".*} (\d+)'


def setting(said: Lines, **settings: object) -> None:
    """Apply Loki settings. This restarts the members, which then upload their index to storage."""
    good(said.lab.make("site", f"ARGS=--tags loki -e '{json.dumps({'loki_settings': settings})}'"))


def deleted(loki: Lines) -> float:
    """Return the number of chunks that the compactor has deleted from storage since it started."""
    matches = [re.findall(DELETED, loki.ask(member, "/metrics"), re.MULTILINE) for member in loki.members]
    return sum(float(value) for values in matches for value in values)


def test_lines_go_when_their_time_is_over(said: Lines) -> None:
    mark, now = secrets.token_hex(6), time.time_ns()
    streams = [
        {
            "stream": {"host": "was", "service": "shop", "tier": tier, "days": str(days)},
            "values": [[str(now - days * 86400 * 10**9), f"mark {mark}"]],
        }
        for ages in (OVER, LEFT)
        for tier, days in ages.items()
    ]
    said.write(said.members[0], "/loki/api/v1/push", {"streams": streams})

    def days() -> set[int]:
        return {int(labels["days"]) for _, labels in said.found(mark, since="9000h")}

    for member in said.members:
        said.write(member, "/flush")
    setting(said, **LOOK)
    eventually(lambda: days() == {*OVER.values(), *LEFT.values()}, 180, "all records are in storage", pause=5)
    setting(said, **LOOK, **DELETE)
    eventually(lambda: deleted(said) >= len(OVER), 120, "the compactor has deleted the expired chunks", pause=5)
    for member in said.members:  # members cache uploaded and downloaded index files for hours
        said.lab.run(member, f"systemctl stop loki; rm -r {KEPT}; systemctl start loki", timeout=120)
    eventually(lambda: days() == {*LEFT.values()}, 120, "storage has only the unexpired records", pause=5)
    setting(said)
