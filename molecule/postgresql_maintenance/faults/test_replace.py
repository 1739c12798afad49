# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A permanently failed host is replaced by one with a new name, in the same zone and in another, without data loss.

The tests must run in order: each step changes the hosts in the site file.
"""

from __future__ import annotations

import shutil
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests import audit_log
from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab
from tests.integration.postgresql_client import Cluster, Psql
from tests.waiting import eventually

pytestmark = pytest.mark.full

REMOVE, SITE, VERIFY = (ROOT / f"playbooks/{name}.yml" for name in ("remove", "site", "verify"))
OLD, NEW = "data-b1", "spare-b1"
DATA = "/var/lib/etcd/holdfast /var/lib/postgresql/*/holdfast"


def run(lab: RunningLab, inventory: Path, playbook: Path, *options: str) -> subprocess.CompletedProcess[str]:
    """Run a playbook with an inventory other than the lab's."""
    start = time.monotonic()
    result = subprocess.run(
        [BIN_DIRECTORY / "ansible-playbook", "-i", inventory, playbook, *options],
        cwd=ROOT,
        env=lab.environment(),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        timeout=1800,
    )
    print(f"{inventory.name}: {playbook.name} {' '.join(options)}: {time.monotonic() - start:.0f} s", flush=True)
    return result


def play(lab: RunningLab, inventory: Path, playbook: Path, *options: str) -> None:
    """Run a playbook and assert that it succeeds."""
    result = run(lab, inventory, playbook, *options)
    assert result.returncode == 0, result.stdout[-5000:]


def verify(lab: RunningLab, inventory: Path) -> None:
    """Retry verify until it passes, because the machine may still be under load."""
    deadline = time.monotonic() + 120
    while (result := run(lab, inventory, VERIFY, "--tags", "etcd,postgresql")).returncode:
        assert time.monotonic() < deadline, result.stdout[-5000:]


def remove(lab: RunningLab, inventory: Path, host: str) -> None:
    """Run the equivalent of `make remove HOST=...`."""
    play(lab, inventory, REMOVE, "--tags", "never", "--extra-vars", f"remove_host={host}")


def voters(lab: RunningLab) -> set[str]:
    """Return the voting members of etcd, as reported by one member."""
    command = "set -a; . /etc/holdfast/etcd/etcdctl.env; etcdctl member list"
    lines = [line.split(", ") for line in lab.run("data-a1", command).splitlines()]
    return {line[2] for line in lines if line[1] == "started" and line[5] == "false"}


def edited_inventory(lab: RunningLab, inventory: Path, *data: str, b: str = "b") -> Path:
    """Edit a copy of the inventory as an operator would: set the hosts of the `data` pool, and maybe rename zone b."""
    shutil.copytree(lab.inventory, inventory)
    file = inventory / "site.yml"
    site = yaml.safe_load(file.read_text(encoding="utf-8"))
    network = site["network"].split(".")[:2]  # the lab may have moved the site to another network
    site["zones"][b] = site["zones"].pop("b")
    pools = {"data": data, "backup": ("backup-a1", "backup-b1"), "app": ("app-c1",)}
    pools |= {} if NEW in data else {"spare": (NEW,)}
    site["pools"] = {name: dict(site["pools"][name]) for name in pools}
    for pool, hosts in pools.items():
        del site["pools"][pool]["generate"]
        site["pools"][pool]["hosts"] = [
            {
                "name": host,
                "zone": b if host[-2] == "b" else host[-2],
                "address": ".".join(network + lab.address(host).split(".")[2:]),
            }
            for host in hosts
        ]
    file.write_text(f"---\n{yaml.safe_dump(site, sort_keys=False)}", encoding="utf-8")
    return inventory


def assert_in_sync(lab: RunningLab, cluster: Cluster, *members: str) -> None:
    """Assert that the cluster has exactly these members, and that they are in sync."""
    actual = cluster()
    assert set(actual) == voters(lab) == set(members)
    assert {member["State"] for member in actual.values() if member["Role"] != "Leader"} == {"streaming"}


def assert_rows_kept(psql: Psql, rows: int) -> None:
    """Assert that all rows are present and that another can be written."""
    assert psql("SELECT count(*) FROM app.kept").stdout.strip() == str(rows)
    assert psql(f"INSERT INTO app.kept VALUES ({rows + 1})").returncode == 0


@pytest.fixture(scope="module")
def replaced(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An inventory in which the spare replaces data-b1 in the same zone and is listed first."""
    return edited_inventory(lab, tmp_path_factory.mktemp("inventories") / "replaced", NEW, "data-c1", "data-a1")


@pytest.fixture(scope="module")
def moved(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An inventory in which zone d replaces zone b and contains data-b1."""
    return edited_inventory(lab, tmp_path_factory.mktemp("inventories") / "moved", "data-a1", "data-c1", OLD, b="d")


@pytest.fixture(scope="module")
def dead(lab: RunningLab) -> Iterator[str]:
    lab.stop(OLD)
    yield OLD
    lab.start(OLD)  # harmless if it is already running


def test_removal_is_refused_while_another_member_is_down(lab: RunningLab, cluster: Cluster) -> None:
    lab.ssh("data-c1", "sudo systemctl stop patroni")
    try:
        result = lab.play(REMOVE, "--tags", "postgresql", "--extra-vars", "remove_host=data-a1")
        assert result.returncode != 0
        assert "cannot be stopped now" in result.stdout
        assert "data-a1" in cluster()
        record = audit_log.records(lab)[-1]
        assert (record["outcome"], "cannot be stopped now" in record["reason"]) == ("failed", True)
    finally:
        lab.ssh("data-c1", "sudo systemctl start patroni")


def test_etcd_refuses_removal_that_would_lose_quorum(lab: RunningLab) -> None:
    lab.ssh("data-c1", "sudo systemctl stop etcd")
    try:
        result = lab.play(REMOVE, "--tags", "etcd", "--extra-vars", "remove_host=data-b1")
        assert result.returncode != 0
        reason = "data-b1 was not removed: of the 2 remaining members, data-c1 is not responding, and the quorum is 2"
        assert reason in result.stdout
    finally:
        lab.ssh("data-c1", "sudo systemctl start etcd")
    assert "data-b1" in voters(lab)


def test_removal_of_unknown_host_fails(lab: RunningLab) -> None:
    result = lab.play(REMOVE, "--tags", "etcd", "--extra-vars", "remove_host=data-b2")
    assert result.returncode != 0
    assert "etcd_remove_member is data-b2, which is in neither the inventory nor the cluster" in result.stdout


def test_a_dead_host_is_removed(lab: RunningLab, dead: str, cluster: Cluster, psql: Psql) -> None:
    create = "CREATE TABLE IF NOT EXISTS app.kept (id int PRIMARY KEY); TRUNCATE app.kept"
    eventually(lambda: psql(create).returncode == 0, 120, "writes resume, after a failover if the dead host led")
    assert psql("INSERT INTO app.kept SELECT generate_series(1, 1000)").returncode == 0
    remove(lab, lab.inventory, dead)
    assert set(cluster()) == voters(lab) == {"data-a1", "data-c1"}
    record = audit_log.records(lab)[-1]
    assert (record["operation"], record["outcome"]) == ("remove", "succeeded")
    assert dead in record["unreachable"]
    remove(lab, lab.inventory, dead)


def test_empty_host_replaces_the_dead_one(
    lab: RunningLab, replaced: Path, dead: str, cluster: Cluster, psql: Psql
) -> None:
    assert dead not in cluster()
    play(lab, replaced, SITE)
    assert_in_sync(lab, cluster, "data-a1", "data-c1", NEW)
    verify(lab, replaced)
    assert_rows_kept(psql, 1000)


def test_running_leader_is_removed_and_wiped_host_joins_in_another_zone(
    lab: RunningLab, replaced: Path, moved: Path, cluster: Cluster, psql: Psql
) -> None:
    lab.start(OLD)
    lab.run(OLD, f"systemctl stop patroni etcd; rm -rf {DATA}")
    leader = next(name for name, member in cluster().items() if member["Role"] == "Leader")
    if leader != NEW:
        lab.ssh(
            leader, f"sudo patronictl -c /etc/patroni/config.yml switchover --leader {leader} --candidate {NEW} --force"
        )
    remove(lab, replaced, NEW)
    assert set(cluster()) == voters(lab) == {"data-a1", "data-c1"}
    play(lab, moved, SITE)
    assert_in_sync(lab, cluster, "data-a1", "data-c1", OLD)
    verify(lab, moved)
    assert_rows_kept(psql, 1001)
    play(lab, lab.inventory, SITE)
    assert_in_sync(lab, cluster, "data-a1", "data-c1", OLD)
    verify(lab, lab.inventory)
    assert_rows_kept(psql, 1002)
