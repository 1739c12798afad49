# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client uses the declared topics over TLS, with its own permissions."""

from __future__ import annotations

from confluent_kafka import Consumer, TopicPartition

from molecule.kafka.conftest import MEMBERS, PARTITIONS, Kafka
from tests.metrics import instant_query
from tests.waiting import eventually


def test_a_client_reads_what_it_has_written(kafka: Kafka) -> None:
    with kafka.writing("first records"):
        assert kafka.replicas("orders") == [set(MEMBERS)] * PARTITIONS


def test_a_wrong_password_and_other_topics_are_refused(kafka: Kafka) -> None:
    assert kafka.error("orders") == ""
    assert kafka.error("infrastructure-events") == "TOPIC_AUTHORIZATION_FAILED"
    assert kafka.error("orders", (kafka.credential()[0], "wrong")) == "_AUTHENTICATION"


def test_the_quorum_is_dynamic(kafka: Kafka) -> None:
    assert kafka.features()["kraft.version"] == "1"


def test_kafkas_own_tools_show_the_declared_quota_and_settings(kafka: Kafka) -> None:
    assert "producer_byte_rate=1.048576E7" in kafka.tool(
        "org.apache.kafka.tools.ConfigCommand", "--describe --entity-type users"
    )
    topic = kafka.tool("org.apache.kafka.tools.TopicCommand", "--describe --topic infrastructure-events")
    for expected in (
        "PartitionCount: 12",
        "retention.ms=86400000",
        "cleanup.policy=compact,delete",
        "min.insync.replicas=2",
    ):
        assert expected in topic


def test_applications_reach_only_the_client_port(kafka: Kafka) -> None:
    command = "timeout 2 bash -c '</dev/tcp/{}/{}' && echo open"
    results = [
        kafka.lab.run("app-c1", command.format(kafka.lab.address("data-a1"), port), check=False)
        for port in (9092, 9192, 9292)
    ]
    assert results == ["open\n", "", ""]


def test_status_shows_the_quorum(kafka: Kafka) -> None:
    service = kafka.holdfast.services()["kafka"]
    assert service["state"] == "healthy"
    assert sorted(member["role"] for member in service["members"]) == ["active controller", "voter", "voter"]
    print(kafka.lab.run("data-a1", "grep VmRSS /proc/$(systemctl show -P MainPID kafka)/status"))


def test_prometheus_has_the_members_and_a_groups_lag(kafka: Kafka) -> None:
    def values(query: str) -> list[int]:
        return [int(series["value"][1]) for series in instant_query(kafka.lab, query)]

    group, lag = 'shop-"late"', 'kafka_consumer_lag_records{group!="shop-test"}'
    consumer = Consumer({**kafka.settings(), "group.id": group})
    _, end = consumer.get_watermark_offsets(TopicPartition("orders", 0), 30)
    consumer.commit(offsets=[TopicPartition("orders", 0, end - 1)], asynchronous=False)
    consumer.close()
    eventually(lambda: values(lag) == [1], 120, "the lag is reported", pause=3)
    assert instant_query(kafka.lab, lag)[0]["metric"]["group"] == group
    eventually(lambda: values("kafka_member_in_sync") == [1, 1, 1], 90, "all members are reported", pause=3)
    assert values('count(node_systemd_unit_state{name="kafka.service", state="active"} == 1)') == [3]
    assert values('kafka_records_total{topic="orders"}')[0] > end
