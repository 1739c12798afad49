# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of topics, users and ACLs, and those that are refused."""

from __future__ import annotations

import hashlib
import re
import shutil
from dataclasses import replace
from pathlib import Path

from molecule.kafka.conftest import Kafka
from tests.operating import Holdfast
from tests.runs import assert_succeeded, assert_unchanged

TOPICS = "org.apache.kafka.tools.TopicCommand"
ACLS = "org.apache.kafka.tools.AclCommand"


def refused(kafka: Kafka, **variables: object) -> str:
    result = kafka.deploy(**variables)
    assert result.returncode == 2, result.stdout
    return " ".join(result.stdout.split())


def test_a_wrong_setting_or_acl_is_refused_before_anything_changes(kafka: Kafka) -> None:
    output = refused(kafka, kafka_topics={"new": {}, "orders": {"partitions": 6, "settings": {"retention.ms": "1d"}}})
    assert "kafka_topics.orders.settings" in output
    assert "retention.ms" in output
    users = {"shop": {"secret": "kafka/shop", "acls": [{"group": "shop", "operations": ["write"]}]}}
    assert "kafka_users.shop.acls[0].operations" in refused(kafka, kafka_topics={"new": {}}, kafka_users=users)
    assert "Kafka cannot remove any" in refused(kafka, kafka_topics={"new": {}, "orders": {"partitions": 5}})
    assert "new" not in kafka.tool(TOPICS, "--list").split()


def test_more_partitions_and_a_deletion_need_confirmation(kafka: Kafka) -> None:
    first = {
        "old": {"partitions": 1, "settings": {"min.cleanable.dirty.ratio": 1}},
        "small": {"settings": {"retention.ms": 5}},
    }
    assert "retention.ms" in assert_succeeded(kafka.deploy("--check", "--diff", kafka_topics=first))
    assert "old" not in kafka.tool(TOPICS, "--list").split()
    assert_succeeded(kafka.deploy(kafka_topics=first))
    second = {"old": {"state": "absent"}, "small": {"partitions": 4}}
    names = re.findall(r"--confirm-data-loss ([^\s)]+)", refused(kafka, kafka_topics=second))
    assert len(set(names)) == 2
    assert_succeeded(kafka.deploy(kafka_topics=second, site_confirm_data_loss=names))
    described = kafka.tool(TOPICS, "--describe")
    assert "Topic: old" not in described
    assert "Topic: orders" in described  # although these runs did not declare it
    [settings] = re.findall(r"Topic: small.*PartitionCount: 4.*Configs: (.*)", described)
    assert "retention.ms" not in settings


def test_only_the_sites_own_users_and_acls_are_removed(kafka: Kafka) -> None:
    kafka.tool(ACLS, "--add --allow-principal User:manual --operation Read --topic orders")
    assert_succeeded(kafka.deploy(kafka_users={}))
    assert kafka.error("orders") == "_AUTHENTICATION"
    assert set(re.findall(r"principal=User:(\w+)", kafka.tool(ACLS, "--list"))) == {"manual"}
    assert_succeeded(kafka.deploy())
    assert kafka.error("orders") == ""


def test_a_password_that_was_changed_by_hand_is_restored(kafka: Kafka) -> None:
    change = (
        f"--alter --entity-type users --entity-name {kafka.credential()[0]} --add-config SCRAM-SHA-512=[password=other]"
    )
    kafka.tool("org.apache.kafka.tools.ConfigCommand", change)
    assert_succeeded(kafka.deploy())
    assert kafka.error("orders") == ""
    assert_unchanged(kafka.deploy())


def test_an_application_gets_the_topic_and_the_user_that_it_asks_for(kafka: Kafka, tmp_path: Path) -> None:
    inventory = Path(shutil.copytree(kafka.lab.inventory, tmp_path / "kafka"))
    (inventory / "apps").mkdir()
    (inventory / "apps/billing.app.yml").write_text(
        '---\nartifact: files/billing-{version}.tar\nversion: "1"\ncommand: [sleep, infinity]\nneeds: [kafka/billing]\n'
    )
    archive = shutil.make_archive(str(inventory / "files/billing-1"), "tar", inventory / "apps")
    Path(f"{archive}.sha256").write_text(hashlib.sha256(Path(archive).read_bytes()).hexdigest())
    site = inventory / "site.yml"
    site.write_text(site.read_text().replace("prometheus]", "prometheus, billing]"))
    Holdfast(replace(kafka.lab, site=str(inventory)))("deploy")
    command = "runuser -u app-billing -- cat /proc/$(systemctl show -P MainPID app-billing)/environ"
    variables = dict(re.findall(r"KAFKA_(\w+)=([^\0]*)", kafka.lab.run("app-c1", command)))
    kafka.lab.run("app-c1", "systemctl disable --now app-billing; rm -r /etc/holdfast/pki/billing")
    credential = variables["USERNAME"], variables["PASSWORD"]
    assert (variables["TOPIC"], variables["PORT"]) == ("billing", "9092")
    assert (kafka.error("billing", credential), kafka.error("orders", credential)) == ("", "TOPIC_AUTHORIZATION_FAILED")
    kafka.holdfast("deploy")
