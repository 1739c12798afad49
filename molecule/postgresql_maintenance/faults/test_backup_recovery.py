# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups keep every acknowledged write after the loss of all members or one store, and after a new bootstrap."""

from __future__ import annotations

from contextlib import ExitStack

import pytest

from molecule.postgresql.faults.test_restore import (
    BACKUP,
    DATA,
    MEMBERS,
    SITE,
    VERIFY,
    restore_successfully,
    sql,
    wait_until_healthy,
)
from molecule.postgresql.tests.test_backup import last_archived, report, switch_wal
from molecule.postgresql_maintenance.faults.test_backup_store import store_down, wal_queue_limit
from tests.integration.conftest import RunningLab
from tests.integration.postgresql_client import Cluster
from tests.waiting import eventually

pytestmark = pytest.mark.full


def leader(cluster: Cluster) -> str:
    """Wait until all members are healthy, and return the leader."""
    return next(name for name, member in wait_until_healthy(cluster).items() if member["Role"] == "Leader")


def commit_and_archive(lab: RunningLab, host: str, row: str) -> None:
    """Commit a row, and wait until its WAL is archived in at least one store."""
    sql(lab, host, "CREATE TABLE IF NOT EXISTS app.copied (what text)")
    sql(lab, host, f"INSERT INTO app.copied VALUES ('{row}')")
    segment = switch_wal(lab, host)
    eventually(
        lambda: any(last_archived(store) >= segment for store in report(lab).values() if not store.get("error")),
        240,
        f"a store has {segment}",
    )


def rows(lab: RunningLab, host: str) -> list[str]:
    return sql(lab, host, "SELECT what FROM app.copied ORDER BY what").split()


def wipe_cluster(lab: RunningLab) -> None:
    """Wipe all members' data and their state in etcd, as if the hosts were reinstalled."""
    for name in MEMBERS:
        lab.run(name, f"systemctl stop patroni && rm -rf {DATA}")
    lab.run(MEMBERS[0], "patronictl -c /etc/patroni/config.yml remove lab", stdin="lab\nYes I am aware\n")


def test_restore_is_complete_after_store_outage_during_failover(lab: RunningLab, cluster: Cluster) -> None:
    first = leader(cluster)
    assert lab.play(BACKUP, "--tags", "postgresql").returncode == 0
    sql(lab, first, "DROP TABLE IF EXISTS app.copied")
    commit_and_archive(lab, first, "1-before")
    with ExitStack() as stack:
        stack.enter_context(store_down(lab, "backup-b1"))  # the store with the latest backup
        for host in MEMBERS:
            stack.enter_context(wal_queue_limit(lab, host, 0))
        commit_and_archive(lab, first, "2-store-down")
        lab.stop(first)

        def new_leader() -> str:
            return next(name for name, member in cluster().items() if member["Role"] == "Leader" and name != first)

        commit_and_archive(
            lab, str(eventually(new_leader, 120, "another member is the leader")), "3-after-the-failover"
        )
        lab.start(first)
    wipe_cluster(lab)
    restore_successfully(lab)
    assert rows(lab, leader(cluster)) == ["1-before", "2-store-down", "3-after-the-failover"]


def test_replica_catches_up_from_archive_after_long_outage(lab: RunningLab, cluster: Cluster) -> None:
    host = leader(cluster)
    replica = next(name for name in MEMBERS if name != host)
    lab.run(replica, "systemctl stop patroni")
    sql(lab, host, "CREATE TABLE IF NOT EXISTS app.copied (what text)")
    sql(lab, host, "INSERT INTO app.copied VALUES ('while it was away')")
    needed = switch_wal(lab, host)
    for _ in range(24):
        switch_wal(lab, host)

    def removed() -> bool:
        # Patroni drops an absent member's slot after half an hour. Until then it recreates it, at the last checkpoint.
        slot = replica.replace("-", "_")
        sql(
            lab,
            host,
            f"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '{slot}'",
        )
        sql(lab, host, "CHECKPOINT")
        return needed not in lab.run(host, f"ls {DATA}/pg_wal").split()

    eventually(removed, 120, "the leader removes the WAL that the replica needs")
    lab.run(replica, "systemctl start patroni")
    wait_until_healthy(cluster)
    assert f'restored log file "{needed}"' in lab.run(replica, "journalctl -u patroni")
    assert "while it was away" in sql(lab, replica, "SELECT what FROM app.copied")


def test_bootstrap_with_existing_backups_requires_confirmed_data_loss(lab: RunningLab, cluster: Cluster) -> None:
    host = leader(cluster)
    sql(lab, host, "DROP TABLE IF EXISTS app.copied")
    commit_and_archive(lab, host, "old")
    old = sql(lab, host, "SELECT system_identifier FROM pg_control_system()")
    label = report(lab)["backup-a1"]["backups"][-1]["label"]

    wipe_cluster(lab)
    refused = lab.play(SITE, "--tags", "postgresql")
    assert refused.returncode != 0
    assert f"site_confirm_data_loss=postgresql/{old}" in " ".join(refused.stdout.split())
    assert not any("PG_VERSION" in lab.run(name, f"ls {DATA} 2>/dev/null || true") for name in MEMBERS)
    restore_successfully(lab)
    assert rows(lab, leader(cluster)) == ["old"]

    wipe_cluster(lab)
    bootstrapped = lab.play(SITE, "--tags", "postgresql", "--extra-vars", f"site_confirm_data_loss=postgresql/{old}")
    assert bootstrapped.returncode == 0, bootstrapped.stdout
    assert sql(lab, leader(cluster), "SELECT system_identifier FROM pg_control_system()") != old
    assert all(store["backups"] for store in report(lab).values()), "every store has an initial backup"
    first = min(store["backups"][-1]["timestamp"]["start"] for store in report(lab).values())
    failed = sql(lab, leader(cluster), "SELECT extract(epoch FROM last_failed_time) FROM pg_stat_archiver")
    # pgBackRest records whole seconds.
    assert int(float(failed or 0)) <= first, "every store accepts WAL before the initial backup waits for it"
    assert lab.play(VERIFY, "--tags", "postgresql").returncode == 0

    restore_successfully(lab, set=label)
    assert sql(lab, leader(cluster), "SELECT system_identifier FROM pg_control_system()") == old
    assert rows(lab, leader(cluster)) == ["old"]
    assert all(store["backups"] for store in report(lab).values())
