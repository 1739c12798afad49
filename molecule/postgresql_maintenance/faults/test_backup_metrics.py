# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hourly backup check keeps reporting every store, so that BackupTooOld can fire for one that is down."""

from __future__ import annotations

import re

from molecule.postgresql.tests.test_backup import leader
from molecule.postgresql_maintenance.faults.test_backup_store import DOWN, OTHER, STATE, store_down
from tests.integration.conftest import RunningLab


def metrics_after_check(lab: RunningLab, host: str) -> dict[tuple[str, str], str]:
    """Run the timer's unit, which must succeed, and return the values by metric and store."""
    lab.run(host, "systemctl start holdfast-postgresql-backup@due.service", timeout=300)
    text = lab.run(host, f"cat {STATE}/metrics/backup.prom")
    series = re.findall(r'(?m)^holdfast_backup_(\w+)\{.*store="([^"]+)"\} (\S+)$', text)
    return {(name, store): value for name, store, value in series}


def test_a_store_outage_keeps_the_time_of_the_latest_backups(lab: RunningLab) -> None:
    host = leader(lab)
    before = metrics_after_check(lab, host)
    with store_down(lab, DOWN), store_down(lab, OTHER):
        during = metrics_after_check(lab, host)
    after = metrics_after_check(lab, host)
    for store in (DOWN, OTHER):
        assert [metrics["success", store] for metrics in (before, during, after)] == ["1", "0", "1"]
        assert during["finished_timestamp_seconds", store] == before["finished_timestamp_seconds", store]
