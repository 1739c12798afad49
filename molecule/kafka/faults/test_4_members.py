# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lost disk, a new broker, a removed member that runs or is dead, and the loss of all disks."""

from __future__ import annotations

import re
import shutil
from dataclasses import replace
from pathlib import Path

import yaml

from molecule.kafka.conftest import MEMBERS, PARTITIONS, Kafka
from molecule.kafka.faults.test_1_state import TOPICS
from tests.operating import Holdfast
from tests.runs import assert_succeeded

WIPE = "systemctl stop kafka; find /var/lib/kafka/data -mindepth 1 -delete"
REPLACED = ("data-a1", "spare-b1", "data-c1")


def site_with(kafka: Kafka, members: tuple[str, ...], directory: Path) -> Holdfast:
    """Return the command for a copy of the site in which these hosts run Kafka."""
    inventory = Path(shutil.copytree(kafka.lab.inventory, directory / "kafka"))
    site = yaml.safe_load((inventory / "site.yml").read_text(encoding="utf-8"))
    network = site["network"].split(".")[:2]  # the lab may have moved the site to another network
    del site["pools"]["spare"], site["pools"]["data"]
    for host in (*MEMBERS, "spare-b1"):
        address = ".".join(network + kafka.lab.address(host).split(".")[2:])
        services = [*(["etcd"] if host in MEMBERS else []), *(["kafka"] if host in members else [])]
        hosts = [{"name": host, "zone": host[-2], "address": address}]
        site["pools"][host.replace("-", "_")] = {"tier": "data", "services": services, "hosts": hosts}
    (inventory / "site.yml").write_text(f"---\n{yaml.safe_dump(site, sort_keys=False)}", encoding="utf-8")
    return Holdfast(replace(kafka.lab, site=str(inventory)))


def test_a_member_with_an_empty_disk_rejoins(kafka: Kafka) -> None:
    with kafka.writing("lost disk"):
        kafka.lab.run("data-c1", WIPE)
        assert_succeeded(kafka.deploy("--limit", "data-c1"))
    kafka.holdfast("verify", "kafka")


def test_a_member_whose_replicas_have_no_other_place_is_not_removed(kafka: Kafka) -> None:
    before = kafka.processes()
    output = kafka.holdfast("remove", "data-b1", "--service", "kafka", "--yes", code=2)
    assert "add a broker and deploy it first" in " ".join(output.split())
    assert kafka.processes() == before


def test_a_new_broker_gets_its_share_and_then_replaces_a_member(kafka: Kafka, tmp_path: Path) -> None:
    four, three = (site_with(kafka, one, tmp_path / str(len(one))) for one in ((*MEMBERS, "spare-b1"), REPLACED))
    with kafka.writing("new and removed member"):
        four("deploy")
        assert 0 < sum("spare-b1" in hosts for hosts in kafka.replicas("orders")) < PARTITIONS
        four("remove", "data-b1", "--service", "kafka", "--yes")
    assert kafka.replicas("orders") == [set(REPLACED)] * PARTITIONS
    assert "throttled" not in kafka.tool("org.apache.kafka.tools.ConfigCommand", "--describe --entity-type topics")
    assert "throttled" not in kafka.tool("org.apache.kafka.tools.ConfigCommand", "--describe --entity-type brokers")
    three("verify", "kafka")


def test_a_dead_member_is_replaced(kafka: Kafka, tmp_path: Path) -> None:
    four = site_with(kafka, (*MEMBERS, "spare-b1"), tmp_path)
    kafka.lab.run("data-b1", WIPE)
    kafka.lab.stop("spare-b1")
    try:
        with kafka.writing("dead member"):
            four("deploy", "kafka", "--limit", "!spare-b1")
            four("remove", "spare-b1", "--service", "kafka", "--yes")
        assert kafka.replicas("orders") == [set(MEMBERS)] * PARTITIONS
        kafka.holdfast("verify", "kafka", "--limit", "!spare-b1")
    finally:
        kafka.lab.start("spare-b1")


def wipe_all(kafka: Kafka) -> None:
    for host in (*MEMBERS, "spare-b1"):
        kafka.lab.run(host, f"systemctl kill --signal=KILL kafka; {WIPE}")


def test_empty_disks_are_restored_here_with_dedicated_roles(kafka: Kafka, tmp_path: Path) -> None:
    four = site_with(kafka, (*MEMBERS, "spare-b1"), tmp_path)
    roles = {"kafka_brokers": list(REPLACED), "kafka_controllers": list(MEMBERS)}
    (tmp_path / "kafka/group_vars/all/roles.yml").write_text(yaml.safe_dump(roles), encoding="utf-8")
    wipe_all(kafka)
    assert "A bootstrap needs all members" in " ".join(four("deploy", "kafka", "--limit", "data-a1", code=2).split())
    assert "have backups of a previous kafka cluster" in " ".join(four("deploy", "kafka", code=2).split())
    assert {kafka.lab.run(host, "ls /var/lib/kafka/data") for host in (*MEMBERS, "spare-b1")} == {""}
    four("restore", "kafka", "--yes")
    assert kafka.error("orders") == ""
    assert kafka.replicas("orders") == [set(REPLACED)] * PARTITIONS
    assert "by-hand" in kafka.tool(TOPICS, "--list").split()
    assert kafka.offsets() == {}
    four("verify", "kafka,credentials")


def test_empty_disks_become_a_new_cluster_once_its_backups_and_its_records_are_given_up(kafka: Kafka) -> None:
    wipe_all(kafka)
    confirmed: list[str] = []
    for loss in ("have backups of a previous kafka cluster", "this site had the Kafka cluster"):
        output = " ".join(kafka.holdfast("deploy", "kafka", "--yes", *confirmed, code=2).split())
        assert loss in output
        confirmed += ["--confirm-data-loss", re.findall(r"--confirm-data-loss ([^\s)]+)", output)[0]]
    kafka.holdfast("deploy", "kafka", "--yes", *confirmed)
    assert kafka.error("orders") == ""
    assert "by-hand" not in kafka.tool(TOPICS, "--list").split()
