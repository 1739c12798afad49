# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of a running lab's Kafka, and a writer that counts acknowledged records."""

from __future__ import annotations

import json
import re
import secrets
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import chain, count, pairwise
from subprocess import CompletedProcess
from threading import Event
from typing import Any

import pytest
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

from tests.background import background
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually

MEMBERS = ("data-a1", "data-b1", "data-c1")
PARTITIONS = 6
#: The producer settings of docs/services/kafka.md.
PRODUCER = {
    "enable.idempotence": True,
    "socket.timeout.ms": 5000,
    "request.timeout.ms": 5000,
    "topic.metadata.refresh.interval.ms": 3000,
}


@dataclass
class Ledger:
    """The number and the time of each acknowledged record by partition, and the error of each other record."""

    acknowledged: dict[int, list[tuple[int, float]]] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)

    def all_since(self, moment: float) -> bool:
        """Return whether each partition has acknowledged a record after a moment of the monotonic clock."""
        return sum(records[-1][1] > moment for records in list(self.acknowledged.values())) == PARTITIONS

    def longest_gap(self) -> float:
        """Return the longest time in seconds for which a partition acknowledged nothing."""
        return max(later[1] - earlier[1] for own in self.acknowledged.values() for earlier, later in pairwise(own))


class Kafka:
    """client: the host with the application's files."""

    def __init__(self, lab: RunningLab, members: Sequence[str] = MEMBERS, client: str = "app-c1") -> None:
        self.lab, self.members, self.client, self.holdfast = lab, members, client, Holdfast(lab)

    def roots(self) -> str:
        return self.lab.run(self.client, "cat /etc/holdfast/ca.crt")

    def credential(self) -> tuple[str, str]:
        """Return the login in the application's credential file."""
        stored = json.loads(self.lab.run(self.client, "cat /etc/shop/kafka.json"))
        return stored["user"], stored["password"]

    def settings(self, credential: tuple[str, str] | None = None) -> dict[str, Any]:
        user, password = credential or self.credential()
        return {
            "bootstrap.servers": ",".join(f"{self.lab.address(member)}:9092" for member in self.members),
            "security.protocol": "SASL_SSL",
            "ssl.ca.pem": self.roots(),
            "sasl.mechanism": "SCRAM-SHA-512",
            "sasl.username": user,
            "sasl.password": password,
            "log_level": 0,
        }

    def error(self, topic: str, credential: tuple[str, str] | None = None) -> str:
        """Write one record, and return the name of the first error, or an empty string."""
        errors: list[Any] = []
        producer = Producer({**self.settings(credential), "error_cb": errors.append, "message.timeout.ms": 8000})
        producer.produce(topic, "test", key="test", on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        # A client also tries the hosts that are only controllers.
        return next((error.name() for error in errors if error and error.code() != KafkaError._TRANSPORT), "")

    def replicas(self, topic: str) -> list[set[str]]:
        """Return the hosts that have each partition."""
        metadata = AdminClient(self.settings()).list_topics(topic, timeout=30)
        names = {self.lab.address(name): name for name in self.lab.containers}
        hosts = {node: names[broker.host] for node, broker in metadata.brokers.items()}
        return [{hosts[node] for node in one.replicas} for one in metadata.topics[topic].partitions.values()]

    def tool(self, name: str, arguments: str) -> str:
        """Run one of Kafka's own tools as the superuser."""
        member = self.members[0]
        access = f"--bootstrap-server {self.lab.address(member)}:9292 --command-config /etc/kafka/admin.properties"
        return self.lab.run(
            member,
            f"java -XX:TieredStopAtLevel=1 -cp '/opt/kafka/current/libs/*' {name} {access} {arguments}",
            timeout=120,
        )

    def features(self) -> dict[str, str]:
        output = self.tool("org.apache.kafka.tools.FeatureCommand", "describe")
        return dict(re.findall(r"Feature: (\S+).*FinalizedVersionLevel: (\S+)", output))

    def leader(self) -> str:
        members = self.holdfast.services()["kafka"]["members"]
        return next(member["host"] for member in members if member["role"] == "active controller")

    def processes(self, members: Sequence[str] = MEMBERS) -> list[str]:
        return [self.lab.run(member, "systemctl show -P MainPID kafka") for member in members]

    def deploy(self, *options: str, **variables: object) -> CompletedProcess[str]:
        """Deploy only Kafka, with extra variables."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "kafka", "-e", json.dumps(variables), *options)

    def commit(self, group: str, offset: int) -> None:
        """Commit an offset of the first partition."""
        consumer = Consumer({**self.settings(), "group.id": group})
        consumer.commit(offsets=[TopicPartition("orders", 0, offset)], asynchronous=False)
        consumer.close()

    def offsets(self) -> dict[tuple[str, str], int]:
        """Return the committed offset of each topic's first partition, by group and topic."""
        output = self.tool("org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", "--describe --all-groups")
        return {(group, topic): int(at) for group, topic, at in re.findall(r"(?m)^(\S+) +(\S+) +0 +(\d+) ", output)}

    def stored(self, key: str) -> dict[int, list[int]]:
        """Return the numbers of a writer's records by partition, in their order."""
        consumer = Consumer({**self.settings(), "group.id": "shop-test", "enable.partition.eof": True})
        consumer.assign([TopicPartition("orders", index, OFFSET_BEGINNING) for index in range(PARTITIONS)])
        found: dict[int, list[int]] = {index: [] for index in range(PARTITIONS)}
        unread = set(found)
        while unread:
            message = consumer.poll(90)
            assert message is not None, f"partitions {unread} cannot be read"
            if error := message.error():
                assert error.code() == KafkaError._PARTITION_EOF, error
                unread.discard(message.partition())
            elif message.key() == key.encode():
                found[message.partition()].append(int(message.value()))
        consumer.close()
        return found

    @contextmanager
    def writing(self, title: str, *, rotating: bool = False) -> Iterator[Ledger]:
        """Write 50 records a second. Then assert that all were acknowledged, and are stored once and in order.

        rotating: use a new producer whenever the credential file or the roots have changed.
        """
        ledger, key = Ledger(), secrets.token_hex(4)

        def delivered(error: Any, message: Any) -> None:
            if error:
                ledger.errors.append(str(error))
            else:
                record = int(message.value()), time.monotonic()
                ledger.acknowledged[message.partition()] = [*ledger.acknowledged.get(message.partition(), ()), record]

        def write(done: Event) -> None:
            settings = self.settings()
            producer = Producer(settings | PRODUCER)
            for number in count():
                if done.wait(0.02):
                    break
                if rotating and number % 50 == 0 and (current := self.settings()) != settings:
                    producer.flush()
                    settings, producer = current, Producer(current | PRODUCER)
                producer.produce("orders", str(number), key, number % PARTITIONS, on_delivery=delivered)
                producer.poll(0)
            producer.flush()

        with background(write):
            eventually(lambda: ledger.all_since(0), 60, "all partitions take records")
            yield ledger
        total = sum(map(len, ledger.acknowledged.values()))
        print(f"{title}: {total} acknowledged, {len(ledger.errors)} failed, longest gap {ledger.longest_gap():.1f} s")
        assert ledger.errors == []
        stored = self.stored(key)
        expected = {index: sorted(one for one, _ in own) for index, own in ledger.acknowledged.items()}
        found = Counter(chain(*stored.values()))
        lost = [number for number in chain(*expected.values()) if number not in found]
        duplicated = [number for number, times in found.items() if times > 1]
        assert stored == expected, f"lost: {lost}, duplicated: {duplicated}"


@pytest.fixture(scope="session")
def kafka(lab: RunningLab) -> Kafka:
    return Kafka(lab)
