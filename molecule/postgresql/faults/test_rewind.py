# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A former leader rejoins a cluster that no client writes to."""

from __future__ import annotations

from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import RunningLab
from tests.waiting import eventually

#: The insert position in a WAL segment that has only its header.
EMPTY_SEGMENT = "000028"


def test_a_rewound_leader_streams_again_after_a_wal_switch_on_an_idle_cluster(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    old = service.leader()

    # Only archive_timeout leaves a segment empty. After pg_switch_wal(), the background writer logs a record.
    def has_switched() -> bool:
        return service.sql(service.leader(), "SELECT pg_current_wal_insert_lsn()").endswith(EMPTY_SEGMENT)

    lab.stop(old)
    try:
        eventually(lambda: service.leader() != old, 120, "a replica is promoted")
        eventually(has_switched, 240, "the new leader switches to an empty WAL segment", 5)
    finally:
        lab.start(old)
    eventually(lambda: service.cluster()[old]["state"] == "streaming", 120, "the former leader streams")
    assert "pg_rewind: Done!" in lab.run(old, "journalctl -u patroni -n 2000 -o cat")
