# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PostgreSQL 17 to 18 and back. Each test continues with the cluster that the previous one left."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests import audit_log
from tests.chaos.judge import acknowledged
from tests.chaos.ledger import Ledger, writing
from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab

MEMBERS = ("data-a1", "data-b1", "data-c1")
UPGRADE, ROLLBACK = "upgrade postgresql --to 18", "upgrade postgresql --rollback"
PATRONICTL = "patronictl -c /etc/patroni/config.yml"
UNFINISHED = "the upgrade from PostgreSQL 17 to 18 is unfinished"
CARRIED = """
SELECT datname, encoding, datcollate, datctype, datlocprovider, datlocale FROM pg_database ORDER BY 1;
SELECT rolname, md5(rolpassword) FROM pg_authid WHERE rolcanlogin ORDER BY 1;
SELECT has_function_privilege('rewind', 'pg_read_binary_file(text)', 'EXECUTE');
SHOW data_checksums; SHOW work_mem; SHOW max_connections; SHOW timezone;
"""


@pytest.fixture(scope="module")
def service(lab: RunningLab) -> PostgreSQL:
    """The cluster, with the table that the client writes to."""
    cluster = PostgreSQL(lab)
    cluster.prepare(cluster.clients[0], "")
    # The suites release independently: 17.12 gives columns an option that 18.6 rejects, so the preflight would refuse.
    candidate = "$(apt-cache policy postgresql-18 | sed -n 's/ *Candidate: //p')"
    if lab.run(MEMBERS[0], f"dpkg --compare-versions {candidate} lt 18.7 && echo older", check=False):
        cluster.sql(cluster.leader(), "UPDATE pg_attribute SET attoptions = NULL WHERE attoptions::text ~ 'pg_attver'")
    return cluster


def holdfast(lab: RunningLab, command: str, version: int, refusal: str = "", **environment: str) -> str:
    """Run a command with `version` as postgresql_version. Assert that it succeeds, or fails with `refusal`."""
    options = ["--raw", "--yes", "-i", str(lab.inventory), "-e", f"postgresql_version={version}"]
    result = lab.command(BIN_DIRECTORY / "holdfast", *command.split(), *options, **environment)
    output = " ".join((result.stdout + result.stderr).split())
    assert bool(result.returncode) == bool(refusal), result.stdout + result.stderr
    assert refusal in output, result.stdout + result.stderr
    return output


def kill_in(lab: RunningLab, hosts: Sequence[str], phase: str, variables: str) -> None:
    """Kill the controller once the hosts have recorded a phase, and wait for the steps that are still running."""
    record = "cat /var/lib/holdfast/postgresql-upgrade.json"
    lab.play_and_kill(
        ROOT / "playbooks/upgrade.yml", "-e", f"site_service=postgresql {variables}",
        when=lambda _: all(f'"{phase}"' in lab.run(host, record, check=False) for host in hosts),
    )  # fmt: skip
    for member in MEMBERS:
        lab.run(member, "flock /run/lock/holdfast-postgresql-restore.lock true", timeout=300)


def kill_upgrade_in(lab: RunningLab, hosts: Sequence[str], phase: str) -> None:
    kill_in(lab, hosts, phase, "postgresql_version=18 postgresql_upgrade_to=18")


def on_members(service: PostgreSQL, sql: str) -> list[str]:
    return [service.sql(host, sql) for host in MEMBERS]


def assert_version(service: PostgreSQL, version: int) -> None:
    assert on_members(service, "SELECT current_setting('server_version_num')::int / 10000") == [str(version)] * 3


def assert_converged(lab: RunningLab, version: int, statistics: Path) -> None:
    holdfast(lab, "deploy postgresql", version, HOLDFAST_STATS_FILE=str(statistics))
    deployed = json.loads(statistics.read_text(encoding="utf-8"))["services"]
    assert [name for name, one in deployed.items() if one["changed"]] == []
    assert max(trips for one in deployed.values() for trips in one["round_trips"].values()) <= 6
    holdfast(lab, "verify postgresql", version)


def last_upgrade(lab: RunningLab) -> Any:
    return audit_log.records(lab, "upgrade")[-1]


@contextmanager
def losing_no_commit(service: PostgreSQL) -> Iterator[None]:
    """Write before, during and after the block, and assert that every member has every acknowledged row."""
    run, host = f"{time.time_ns():x}", service.clients[0]
    ledger = Ledger(service.lab, host, 5)

    def await_commit() -> None:
        since = time.monotonic()
        while ledger.last_acknowledged() < since:
            assert time.monotonic() < since + 60, ledger.last_error()
            time.sleep(0.5)

    with writing(ledger, service.client, service.prepare(host, run), "major-upgrade") as entries:
        await_commit()
        yield
        await_commit()
    numbers, gap = acknowledged(entries)
    print(f"{len(numbers)} acknowledged rows, longest write gap {gap:.1f} s")
    assert [numbers - set(stored) for stored in service.present(run).values()] == [set()] * 3


def test_check_mode_and_incomplete_requests_change_nothing(lab: RunningLab) -> None:
    state = "ls -d /{usr,var}/lib/postgresql/*/* /var/lib/holdfast/unfinished/*; md5sum /etc/patroni/config.yml"
    before = [lab.run(host, state) for host in MEMBERS]
    holdfast(lab, "upgrade postgresql", 18, "postgresql_version is 18, but the cluster runs 17")
    holdfast(lab, f"{UPGRADE} --limit data-a1,data-b1", 18, "this run lacks data-c1")
    assert "The checks passed" in holdfast(lab, f"{UPGRADE} --check", 18)
    assert [lab.run(host, state) for host in MEMBERS] == before


@pytest.mark.parametrize(
    ("kind", "definition", "refusal"),
    [
        pytest.param("TABLE", "(handler regproc)", "app.incompatible.handler", id="check", marks=pytest.mark.full),
        pytest.param("VIEW", "AS SELECT wal_sync FROM pg_stat_wal", "VIEW incompatible", id="schema"),
    ],
)
def test_incompatible_object_stops_no_member(
    lab: RunningLab, service: PostgreSQL, kind: str, definition: str, refusal: str
) -> None:
    started = on_members(service, "SELECT pg_postmaster_start_time()")
    service.sql(service.leader(), f"CREATE {kind} app.incompatible {definition}")
    try:
        holdfast(lab, UPGRADE, 18, refusal)
    finally:
        service.sql(service.leader(), f"DROP {kind} app.incompatible")
    assert on_members(service, "SELECT pg_postmaster_start_time()") == started


@pytest.mark.full
@pytest.mark.parametrize("phase", ["stopping", "converting"])
def test_early_rollback_needs_no_confirmation(lab: RunningLab, service: PostgreSQL, phase: str) -> None:
    with losing_no_commit(service):
        kill_upgrade_in(lab, [service.leader()], phase)
        holdfast(lab, ROLLBACK, 17)
    assert_version(service, 17)


def test_killed_upgrade_blocks_other_operations_and_resumes(lab: RunningLab, service: PostgreSQL) -> None:
    leader = service.leader()
    service.sql(
        leader, "DROP DATABASE IF EXISTS latin; CREATE DATABASE latin TEMPLATE template0 ENCODING LATIN1 LOCALE 'C'"
    )
    service.sql(leader, "ALTER SYSTEM SET work_mem = '7MB'; SELECT pg_reload_conf()")
    # A deployment neither sets nor removes permanent slots, so only the upgrade can carry this one over.
    lab.run(leader, f"{PATRONICTL} edit-config --force --quiet --set slots.external.type=physical")
    before = service.sql(leader, CARRIED), lab.run(leader, f"{PATRONICTL} show-config")
    with losing_no_commit(service):
        kill_upgrade_in(lab, [leader], "converting")
        for command in ("deploy", "restore", "upgrade", "backup"):
            holdfast(lab, f"{command} postgresql", 17, UNFINISHED)
        kill_upgrade_in(lab, MEMBERS, "serving")
        for command in ("switchover", "restart"):
            holdfast(lab, f"{command} postgresql", 18, UNFINISHED)
        assert "/var/lib/postgresql/17/holdfast.before-upgrade" in holdfast(lab, UPGRADE, 18)
    assert_version(service, 18)
    assert (service.sql(leader, CARRIED), lab.run(leader, f"{PATRONICTL} show-config")) == before
    assert service.sql(leader, "SELECT bool_and(last_analyze IS NOT NULL) FROM pg_stat_user_tables") == "t"
    assert last_upgrade(lab)["figures"]["result"] == "finished"
    for host in MEMBERS:
        assert lab.run(host, "cat /var/lib/postgresql/17/holdfast.before-upgrade/PG_VERSION") == "17\n"


def test_upgraded_cluster_is_converged_and_refuses_the_old_version(lab: RunningLab, tmp_path: Path) -> None:
    assert_converged(lab, 18, tmp_path / "statistics.json")
    holdfast(lab, "deploy postgresql", 17, "Set postgresql_version: 18")
    assert "nothing to do" in holdfast(lab, UPGRADE, 18)
    (stanza,) = json.loads(lab.run(MEMBERS[0], "runuser -u postgres -- pgbackrest info --output=json"))
    oldest = min(backup["label"] for backup in stanza["backup"])
    holdfast(lab, f"restore postgresql -e postgresql_restore_set={oldest}", 18, "is of PostgreSQL 17")


def test_upgraded_cluster_switches_over_and_rotates(lab: RunningLab) -> None:
    """The rollback then starts from another leader, and finds outdated passwords in the old data."""
    holdfast(lab, "switchover postgresql", 18)
    holdfast(lab, "rotate postgresql/replication,postgresql/superuser", 18)


def test_rollback_after_writes_needs_confirmation(lab: RunningLab, service: PostgreSQL, tmp_path: Path) -> None:
    service.sql(service.leader(), "CREATE TABLE app.after_upgrade ()")
    refusal = holdfast(lab, ROLLBACK, 17, "a rollback discards everything written to it")
    assert_version(service, 18)
    name = re.findall(r"--confirm-data-loss (postgresql/\d+)", refusal)[0]
    holdfast(lab, f"{ROLLBACK} --confirm-data-loss {name}", 17)
    assert_version(service, 17)
    rows = "SELECT to_regclass('app.after_upgrade') IS NULL AND count(*) > 0 FROM app.chaos_ledger"
    assert on_members(service, rows) == ["t"] * 3
    assert last_upgrade(lab)["figures"]["result"] == "rolled back"
    with losing_no_commit(service):
        assert_converged(lab, 17, tmp_path / "statistics.json")


@pytest.mark.full
def test_second_upgrade_succeeds_and_its_backup_restores(lab: RunningLab, service: PostgreSQL) -> None:
    holdfast(lab, f"{UPGRADE} --preflight", 18)
    assert_version(service, 17)
    with losing_no_commit(service):
        holdfast(lab, UPGRADE, 18)
    rows = on_members(service, "SELECT count(*) FROM app.chaos_ledger")
    holdfast(lab, "restore postgresql", 18)
    assert_version(service, 18)
    assert on_members(service, "SELECT count(*) FROM app.chaos_ledger") == rows


@pytest.mark.full
def test_killed_rollback_resumes(lab: RunningLab, service: PostgreSQL) -> None:
    name = f"postgresql/{service.sql(MEMBERS[0], 'SELECT system_identifier FROM pg_control_system()')}"
    variables = f"postgresql_version=17 postgresql_upgrade_rollback=true site_confirm_data_loss={name}"
    kill_in(lab, [last_upgrade(lab)["figures"]["host"]], "restarting", variables)
    holdfast(lab, "deploy postgresql", 17, "the rollback from PostgreSQL 18 to 17 is unfinished")
    holdfast(lab, ROLLBACK, 17)
    assert_version(service, 17)
    holdfast(lab, "verify postgresql", 17)
