# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Retention deletes expired log records from storage, and no others. The records are backdated to avoid waiting."""

from __future__ import annotations

import json
import re
import secrets
import time

from molecule.loki.conftest import LokiLogs
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: Record ages in days, by tier: one day past retention, and one day before it ends.
EXPIRED = {"short": 8, "long": 31, "audit": 366}
RETAINED = {"short": 6, "long": 29, "audit": 364}
#: Settings that make Loki resync its index from storage and delete chunks within seconds instead of hours.
FAST_RESYNC = {"storage_config": {"tsdb_shipper": {"resync_interval": "10s"}}}
FAST_DELETE = {"compactor": {"compaction_interval": "10s", "retention_delete_delay": "5s"}}
INDEX_CACHE = "/var/lib/loki/tsdb-shipper-*"
DELETED = r'^loki_boltdb_shipper_retention_sweeper_chunk_deleted_duration_seconds_count{.*status="success".*} (\d+)'


def apply_settings(loki: LokiLogs, **settings: object) -> None:
    """Apply Loki settings. This restarts the members, which then upload their index to storage."""
    assert_succeeded(loki.lab.make("site", f"ARGS=--tags loki -e '{json.dumps({'loki_settings': settings})}'"))


def deleted_chunks(loki: LokiLogs) -> float:
    """Return the number of chunks that the compactor has deleted from storage since it started."""
    matches = [re.findall(DELETED, loki.get(member, "/metrics"), re.MULTILINE) for member in loki.members]
    return sum(float(value) for values in matches for value in values)


def test_retention_deletes_only_expired_records(loki: LokiLogs) -> None:
    mark, now = secrets.token_hex(6), time.time_ns()
    streams = [
        {
            "stream": {"host": "was", "service": "shop", "tier": tier, "days": str(days)},
            "values": [[str(now - days * 86400 * 10**9), f"mark {mark}"]],
        }
        for ages in (EXPIRED, RETAINED)
        for tier, days in ages.items()
    ]
    loki.write(loki.members[0], "/loki/api/v1/push", {"streams": streams})

    def days() -> set[int]:
        return {int(labels["days"]) for _, labels in loki.search(mark, since="9000h")}

    for member in loki.members:
        loki.write(member, "/flush")
    apply_settings(loki, **FAST_RESYNC)
    eventually(lambda: days() == {*EXPIRED.values(), *RETAINED.values()}, 180, "all records are in storage", pause=5)
    apply_settings(loki, **FAST_RESYNC, **FAST_DELETE)
    eventually(
        lambda: deleted_chunks(loki) >= len(EXPIRED), 120, "the compactor has deleted the expired chunks", pause=5
    )
    for member in loki.members:  # members cache uploaded and downloaded index files for hours
        loki.lab.run(member, f"systemctl stop loki; rm -r {INDEX_CACHE}; systemctl start loki", timeout=120)
    eventually(lambda: days() == {*RETAINED.values()}, 120, "storage has only the unexpired records", pause=5)
    apply_settings(loki)
