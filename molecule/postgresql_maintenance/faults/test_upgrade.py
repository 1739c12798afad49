# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Newer packages, rebuilt from the installed ones, reach every member, even if the controller is killed."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterator

import pytest

from tests import audit_log
from tests.chaos.judge import acknowledged
from tests.chaos.ledger import Ledger, writing
from tests.chaos.services.postgresql import PostgreSQL
from tests.integration import newer_packages
from tests.integration.conftest import ROOT, RunningLab
from tests.integration.postgresql_client import Cluster

pytestmark = pytest.mark.full

UPGRADE, SITE = ROOT / "playbooks/upgrade.yml", ROOT / "playbooks/site.yml"
MEMBERS = ("data-a1", "data-b1", "data-c1")


def packages(lab: RunningLab) -> tuple[str, str]:
    return "patroni", f"postgresql-{lab.postgresql_version()}"


def versions(lab: RunningLab) -> dict[str, set[str]]:
    """Return the installed versions of each package across all members."""
    names = packages(lab)
    installed = newer_packages.versions(lab, MEMBERS, names)
    return {name: {versions[name] for versions in installed.values()} for name in names}


@pytest.fixture(scope="module", autouse=True)
def _no_leftovers(lab: RunningLab) -> Iterator[None]:
    yield
    newer_packages.withdraw(lab, MEMBERS)


def assert_refused(lab: RunningLab, reason: str, **variables: object) -> None:
    """Assert that an upgrade is refused for the given reason and changes no package."""
    before = versions(lab)
    result = lab.play(UPGRADE, "--tags", "postgresql", "--extra-vars", json.dumps(variables))
    assert result.returncode != 0
    assert reason in " ".join(result.stdout.split())
    assert versions(lab) == before


def test_upgrade_is_refused_without_a_backup(lab: RunningLab) -> None:
    assert_refused(
        lab, "an upgrade requires a backup for rollback: the latest backup in any store is", postgresql_backup_every=-24
    )


def test_another_major_version_is_refused_before_anything_changes(lab: RunningLab) -> None:
    major = lab.postgresql_version()
    assert_refused(lab, f"postgresql_version is 16, but the cluster runs {major}", postgresql_version=16)
    result = lab.play(SITE, "--tags", "postgresql", "--extra-vars", "postgresql_version=16")
    assert result.returncode != 0
    output = " ".join(result.stdout.split())
    for host in MEMBERS:
        assert re.search(rf"failed {host} Install the packages", output), output
    assert f"postgresql_version is 16, but /var/lib/postgresql/{major}/holdfast/PG_VERSION contains {major}" in output
    assert f"Set postgresql_version: {major}" in output


def test_open_transaction_blocks_the_upgrade(lab: RunningLab) -> None:
    newer_packages.offer(lab, MEMBERS, packages(lab), "1")
    sleep = "psql -d postgres -c 'BEGIN' -c 'SELECT 1' -c 'SELECT pg_sleep(60)' >/dev/null"
    lab.ssh("data-c1", f'sudo -u postgres setsid -f sh -c "{sleep}" </dev/null >/dev/null 2>&1; sleep 3')
    assert_refused(lab, "a transaction has been open for", postgresql_upgrade_longest_transaction=1)


def test_prepared_transaction_blocks_the_upgrade(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    variables = json.dumps({"postgresql_parameters": {"max_prepared_transactions": 5}})
    result = lab.play(SITE, "--tags", "postgresql", "--extra-vars", variables)
    assert result.returncode == 0, result.stdout
    leader = service.leader()
    service.sql(leader, "BEGIN; CREATE TABLE forgotten (); PREPARE TRANSACTION 'forgotten'; SELECT pg_sleep(3)")
    try:
        assert_refused(lab, "a transaction has been open for", postgresql_upgrade_longest_transaction=1)
    finally:
        service.sql(leader, "ROLLBACK PREPARED 'forgotten'")
        result = lab.play(SITE, "--tags", "postgresql")
    assert result.returncode == 0, result.stdout


def test_rolling_upgrade_does_the_leader_last_and_loses_no_commits(
    lab: RunningLab, cluster: Cluster, capsys: pytest.CaptureFixture[str]
) -> None:
    service = PostgreSQL(lab)
    leader, run = service.leader(), f"{time.time_ns():x}"
    host = service.clients[0]
    with writing(Ledger(lab, host, service.rate), service.client, service.prepare(host, run), "upgrade") as entries:
        start = time.monotonic()
        result = lab.play(UPGRADE, "--tags", "postgresql")
        seconds = time.monotonic() - start
    assert result.returncode == 0, result.stdout
    assert all(len(installed) == 1 and installed.pop().endswith("+lab1") for installed in versions(lab).values())
    members = cluster()
    assert members[leader]["Role"] != "Leader"
    assert {member["State"] for name, member in members.items() if member["Role"] != "Leader"} == {"streaming"}
    record = audit_log.records(lab, "upgrade")[-1]
    assert (record["outcome"], record["figures"]["members"], record["figures"]["switchovers"]) == ("succeeded", 3, 1)
    numbers, gap = acknowledged(entries)
    with capsys.disabled():
        print(f"\nupgraded in {seconds:.0f} s: {len(numbers)} acknowledged, longest write gap {gap:.1f} s")
    assert all(numbers <= set(stored) for stored in service.present(run).values())
    assert gap < 10
    again = lab.play(UPGRADE, "--tags", "postgresql")
    assert again.returncode == 0, again.stdout
    assert "no newer packages: no member was changed" in again.stdout
    assert audit_log.records(lab, "upgrade")[-1]["figures"]["members"] == 0


def test_killed_upgrade_resumes_on_rerun(lab: RunningLab, cluster: Cluster) -> None:
    newer_packages.offer(lab, MEMBERS, packages(lab), "2")
    lab.play_and_kill(
        UPGRADE, "--tags", "postgresql",
        when=lambda _: any(version.endswith("+lab2") for version in versions(lab)["patroni"]),
    )  # fmt: skip
    result = lab.play(UPGRADE, "--tags", "postgresql")
    assert result.returncode == 0, result.stdout
    assert all(len(installed) == 1 and installed.pop().endswith("+lab2") for installed in versions(lab).values())
    outcomes = [record["outcome"] for record in audit_log.records(lab, "upgrade")[-3:]]
    assert outcomes == ["started", "started", "succeeded"]
    shown = lab.play(ROOT / "playbooks/evidence.yml")
    assert shown.returncode == 0, shown.stdout
    assert "no outcome: killed or still running" in shown.stdout
    assert len(cluster()) == len(MEMBERS)
