# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drill passes with an intact backup and reports the cause with a corrupt one."""

from __future__ import annotations

import json
import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from molecule.postgresql.tests.test_backup import archive_segment, as_postgres, leader, report
from tests.integration.conftest import ROOT, RunningLab

DRILL, BACKUP = ROOT / "playbooks/drill.yml", ROOT / "playbooks/backup.yml"
STORES = ("backup-a1", "backup-b1")
SPARE = "spare-b1"
REPOSITORY = "/srv/holdfast/backup/backup-postgresql/data"
PGBENCH = "/usr/lib/postgresql/*/bin/pgbench"
# Invariants that every pgbench transaction preserves (PostgreSQL, pgbench, section "What is the Transaction").
INVARIANTS = [
    {"database": "bench", "query": "SELECT count(*) FROM pgbench_accounts", "expect": "7000000"},
    {
        "database": "bench",
        "query": "SELECT (SELECT sum(abalance) FROM pgbench_accounts) = (SELECT sum(delta) FROM pgbench_history)",
        "expect": "True",
    },
]


def drill(lab: RunningLab, **variables: object) -> subprocess.CompletedProcess[str]:
    return lab.play(DRILL, "--tags", "postgresql", "--extra-vars", json.dumps(variables))


def failure_output(run: subprocess.CompletedProcess[str]) -> str:
    """Assert that a run failed, and return its output on one line."""
    assert run.returncode != 0, run.stdout
    return " ".join(run.stdout.split())


def leftovers(lab: RunningLab) -> str:
    """List the files and units that a drill left on the spare host."""
    paths = "/var/lib/postgresql/*/drill /etc/pgbackrest/pgbackrest.conf /etc/pgbackrest/id_ed25519"
    units = "systemctl list-units --all --no-legend 'holdfast-postgresql-drill*'"
    passphrase = "grep -rl cipher-pass /var/lib/holdfast /etc/pgbackrest 2>/dev/null"
    return lab.run(SPARE, f"ls -d {paths} 2>/dev/null; {units}; {passphrase}", check=False)


@contextmanager
def file_removed(lab: RunningLab, pattern: str) -> Iterator[None]:
    """Temporarily remove a file from every repository."""
    for store in STORES:
        lab.run(
            store,
            f"file=$(find {REPOSITORY}/[a-z]* -name '{pattern}') && mv $file /var/tmp/ && echo $file > /var/tmp/from",
        )
    try:
        yield
    finally:
        for store in STORES:
            lab.run(store, "mv /var/tmp/$(basename $(cat /var/tmp/from)) $(cat /var/tmp/from)")


def test_intact_backup_passes_and_leaves_nothing_behind(lab: RunningLab) -> None:
    result = drill(lab)
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.search(r"restore [\d.]+ s \| verify [\d.]+ s .* indexes are intact", " ".join(result.stdout.split()))
    assert leftovers(lab) == ""


@pytest.mark.full
def test_one_gigabyte_database_with_invariant_queries(lab: RunningLab) -> None:
    """Print the timings without asserting on them, because they are unreliable on a shared machine."""
    host = leader(lab)
    fill = f"cd / && createdb bench && {PGBENCH} -q -i -s 70 bench"
    lab.run(host, f"runuser -u postgres -- bash -c '{fill}'", timeout=600)
    try:
        assert lab.play(BACKUP, "--tags", "postgresql").returncode == 0
        as_postgres(lab, host, f"{PGBENCH} -n -c 4 -T 5 bench")  # WAL after the backup
        archive_segment(lab)
        start = time.monotonic()
        result = lab.make(
            "drill", "SERVICE=postgresql", f"ARGS=-e '{json.dumps({'postgresql_drill_queries': INVARIANTS})}'"
        )
        elapsed = time.monotonic() - start
        assert result.returncode == 0, result.stdout + result.stderr
        evidence = lab.make("evidence", "LAST=2").stdout
        assert "drill" in evidence
        assert "provision_seconds" in evidence
        assert leftovers(lab) == ""
        line = next(line for line in result.stdout.splitlines() if "provision " in line)
        print(f"\n{elapsed:.0f} s end to end: {line.strip()}")
    finally:
        as_postgres(lab, host, "dropdb --force bench")


@pytest.mark.full
def test_wrong_passphrase_is_reported(lab: RunningLab) -> None:
    reason = failure_output(drill(lab, postgresql_backup_passphrase="not the passphrase of the repositories"))
    assert "no repository can be read" in reason
    assert leftovers(lab) == ""


@pytest.mark.full
def test_unexpected_query_result_is_reported(lab: RunningLab) -> None:
    query = {"database": "app", "query": "SELECT 41", "expect": "42"}
    assert "SELECT 41: returned 41, expected 42" in failure_output(drill(lab, postgresql_drill_queries=[query]))


@pytest.fixture(scope="module")
def backup_start_segment(lab: RunningLab) -> str:
    """Take a new backup to each store, and return the first WAL segment of the latest one, which a drill restores."""
    assert lab.play(BACKUP, "--tags", "postgresql").returncode == 0
    newest = max((store["backups"][-1] for store in report(lab).values()), key=lambda one: one["timestamp"]["stop"])
    return str(newest["archive"]["start"])


@pytest.mark.full
@pytest.mark.usefixtures("backup_start_segment")
def test_corrupt_backup_file_is_detected(lab: RunningLab) -> None:
    newest = f"$(ls -d {REPOSITORY}/backup/lab/*F | tail -n 1)"
    bundle = f"$(find {newest} -type f -path '*/bundle/*' -size +64k | head -n 1)"
    try:
        for store in STORES:
            flip = "dd if=/dev/urandom of=$file bs=1 count=64 seek=40000 conv=notrunc status=none"
            lab.run(store, f"file={bundle}; cp -p $file /var/tmp/good && echo $file > /var/tmp/from && {flip}")
        reason = failure_output(drill(lab))
        assert "failed to restore" in reason
        assert re.search(r"(Checksum|Format|Crypto)Error", reason), reason
    finally:
        for store in STORES:
            lab.run(store, "cp -p /var/tmp/good $(cat /var/tmp/from)")


@pytest.mark.full
@pytest.mark.usefixtures("backup_start_segment")
def test_missing_wal_segment_is_reported(lab: RunningLab) -> None:
    first, lost, newest = (archive_segment(lab) for _ in range(3))
    with file_removed(lab, f"{lost}-*"):
        reason = failure_output(drill(lab))
    assert f"recovery ended in WAL segment {first}" in reason
    assert f"have WAL up to {newest}" in reason


@pytest.mark.full
def test_backup_without_its_own_wal_is_unusable(lab: RunningLab, backup_start_segment: str) -> None:
    with file_removed(lab, f"{backup_start_segment}-*"):
        reason = failure_output(drill(lab))
    assert "cannot reach consistency" in reason
