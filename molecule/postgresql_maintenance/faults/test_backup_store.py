# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a backup store is down or full, the other takes the backups, verify reports it, and nothing blocks writes."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from molecule.postgresql.tests.test_backup import USER, as_postgres, last_archived, leader, report, sftp, switch_wal
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually

pytestmark = pytest.mark.full

DOWN, OTHER = "backup-a1", "backup-b1"
BACKUP, VERIFY = ROOT / "playbooks/backup.yml", ROOT / "playbooks/verify.yml"
UNIT = "holdfast-backup-store.service"
STATE = "/var/lib/holdfast/postgresql-backup"
SETTINGS = "/etc/holdfast/postgresql/backup.json"
PGBENCH = "/usr/lib/postgresql/*/bin/pgbench"


@contextmanager
def store_down(lab: RunningLab, store: str = DOWN) -> Iterator[None]:
    lab.run(store, f"systemctl stop {UNIT} && ! pgrep -u {USER}")
    try:
        yield
    finally:
        lab.run(store, f"systemctl start {UNIT}")


@contextmanager
def wal_queue_limit(lab: RunningLab, host: str, size: int) -> Iterator[None]:
    """Temporarily set how many bytes of WAL are queued for a store that is down."""
    old = lab.run(host, f"cat {SETTINGS}")
    lab.run(host, f"cat > {SETTINGS}", stdin=json.dumps({**json.loads(old), "hold": size}))
    try:
        yield
    finally:
        lab.run(host, f"cat > {SETTINGS}", stdin=old)


def is_backup_running(lab: RunningLab, host: str) -> bool:
    return "activating" in lab.run(host, "systemctl is-active holdfast-postgresql-backup@now.service || true")


def labels(lab: RunningLab, store: str) -> list[str]:
    return [backup["label"] for backup in report(lab)[store]["backups"]]


def test_backup_goes_to_other_store_and_verify_reports_the_outage(lab: RunningLab) -> None:
    with store_down(lab):
        before = labels(lab, OTHER)
        run = lab.play(BACKUP, "--tags", "postgresql")
        assert run.returncode == 0, run.stdout
        assert "this store has no new backup: backup-a1" in " ".join((run.stdout + run.stderr).split())
        assert labels(lab, OTHER)[: len(before)] == before
        assert len(labels(lab, OTHER)) == len(before) + 1
        check = lab.play(VERIFY, "--tags", "postgresql")
        assert check.returncode != 0
        assert f"store {DOWN}: " in check.stdout
        assert f"store {OTHER}" not in check.stdout
    run = lab.play(BACKUP, "--tags", "postgresql")
    assert run.returncode == 0, run.stdout
    check = lab.play(VERIFY, "--tags", "postgresql")
    assert check.returncode == 0, check.stdout


def test_wal_queues_for_a_down_store_then_skips_it(lab: RunningLab) -> None:
    host = leader(lab)
    count_ready = "ls /var/lib/postgresql/*/holdfast/pg_wal/archive_status | grep -c ready || true"
    before = labels(lab, DOWN)
    with store_down(lab), wal_queue_limit(lab, host, 3 << 24):
        first = switch_wal(lab, host)
        eventually(
            lambda: last_archived(report(lab)[OTHER]) >= first,
            120,
            "the other store has the segment while it is queued for the one that is down",
        )
        assert int(lab.run(host, count_ready)) >= 1
        assert lab.run(host, f"cat {STATE}/missed.json 2>/dev/null || true").strip() in ("", "{}")
        last = [switch_wal(lab, host) for _ in range(4)][-1]
        eventually(lambda: int(lab.run(host, count_ready)) == 0, 240, "the WAL queue is empty")
        assert last_archived(report(lab)[OTHER]) >= last
        assert list(json.loads(lab.run(host, f"cat {STATE}/missed.json"))) == [DOWN]

    check = lab.play(VERIFY, "--tags", "postgresql")
    assert f"store {DOWN} is missing WAL starting at" in check.stdout
    # The timer's next run backs up to that store, which makes it healthy again.
    lab.run(host, "systemctl start holdfast-postgresql-backup@due.service", timeout=300)
    assert labels(lab, DOWN)[-1] not in before, "the store that missed WAL has a new backup"
    assert lab.run(host, f"cat {STATE}/missed.json").strip() == "{}"
    check = lab.play(VERIFY, "--tags", "postgresql")
    assert check.returncode == 0, check.stdout


def test_full_account_rejects_writes_and_verify_reports_it(lab: RunningLab) -> None:
    data = f"/srv/holdfast/backup/{USER}/data"
    as_postgres(lab, "data-a1", "head -c 20000000 /dev/urandom > /tmp/20MB")
    free = int(lab.run(DOWN, f"df --output=avail -B1 {data} | tail -1"))
    lab.run(DOWN, f"fallocate -l {free - 8_000_000} {data}/filler")
    try:
        assert re.search(r"(?i)write.*(failure|no space)|Failure", sftp(lab, DOWN, "put /tmp/20MB /data/20MB"))
        check = lab.play(VERIFY, "--tags", "backup_store")
        assert check.returncode != 0
        assert re.search(rf"{USER} has used (9\d|100)% of its space", check.stdout), check.stdout
    finally:
        lab.run(DOWN, f"rm -f {data}/filler {data}/20MB")
    assert "ailure" not in sftp(lab, DOWN, "put /tmp/20MB /data/20MB\nrm /data/20MB")
    as_postgres(lab, "data-a1", "rm /tmp/20MB")


def test_throughput_during_backups(lab: RunningLab) -> None:
    """Print the throughput without asserting on it, because timings on a shared machine do not carry over to others."""
    host = leader(lab)
    as_postgres(lab, host, "createdb bench && " + PGBENCH + " -q -i -s 20 bench", check=False)
    backup_loop = "while :; do systemctl start holdfast-postgresql-backup@now.service; done"
    try:
        rates: dict[bool, list[float]] = {False: [], True: []}
        for backing_up in (False, True) * 3:
            if backing_up:
                lab.run(host, f"systemd-run -q --unit=holdfast-test-backups bash -c '{backup_loop}'")
            output = as_postgres(lab, host, f"{PGBENCH} -n -c 4 -T 8 bench")
            rates[backing_up].append(float(re.search(r"tps = ([\d.]+)", output)[1]))
            if backing_up:
                lab.run(host, "systemctl stop holdfast-test-backups")
                eventually(lambda: not is_backup_running(lab, host), 120, "the backup has finished")
        without, during = (sorted(rates[backing_up])[1] for backing_up in (False, True))
        print(f"\ntransactions/s: {rates[False]} without, {rates[True]} during backups; median {during / without:.0%}")
        assert during > 0
    finally:
        as_postgres(lab, host, "dropdb --force bench")
