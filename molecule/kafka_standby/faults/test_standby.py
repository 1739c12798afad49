# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A standby follows by MirrorMaker, takes over with and without its primary, and that one rejoins."""

from __future__ import annotations

import re
import time
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import replace
from typing import Any

import pytest
from confluent_kafka import KafkaException, Producer

from molecule.kafka.conftest import MEMBERS, PARTITIONS, PRODUCER, Kafka
from tests.lab.running import running
from tests.waiting import eventually

REFUSED = "TOPIC_AUTHORIZATION_FAILED"
MIRROR = "holdfast-kafka-mirror"


@pytest.fixture(scope="module")
def east() -> Kafka:
    return Kafka(running(), MEMBERS, "data-a1")


@pytest.fixture(scope="module")
def west() -> Kafka:
    return Kafka(replace(running(), site="kafka_west"), ("data-d1", "data-e1", "data-f1"), "data-f1")


def write(settings: dict[str, Any], key: str, numbers: Iterable[int]) -> list[int]:
    """Write records until they are refused, and return those that were acknowledged."""
    # An idempotent producer cannot continue after a refusal.
    producer, acknowledged = Producer(settings | PRODUCER | {"enable.idempotence": False, "acks": "all"}), []

    def delivered(error: Any, message: Any) -> None:
        if not error:
            acknowledged.append(int(message.value()))

    with suppress(KafkaException):  # the topic is refused
        for number in numbers:
            producer.produce("orders", str(number), key, number % PARTITIONS, on_delivery=delivered)
            producer.poll(0)
    producer.flush()
    return sorted(acknowledged)


def stored(site: Kafka, key: str) -> list[int]:
    return sorted(number for numbers in site.stored(key).values() for number in numbers)


def has_caught_up(site: Kafka, since: float) -> bool:
    sample = site.lab.run(site.client, "cat /var/lib/holdfast/kafka/metrics/standby.prom")
    return 'role="standby"' in sample and int(sample.split()[-1]) > since + 1


def await_sync(site: Kafka, title: str) -> None:
    now = time.time()
    eventually(lambda: has_caught_up(site, now), 240, "the standby has caught up", pause=1)
    print(f"{title}: caught up in {time.time() - now:.0f} s")


def fail_over(site: Kafka, *options: str, code: int = 0) -> str:
    return " ".join(site.holdfast("failover", "--to", site.lab.site, "--yes", *options, code=code).split())


def test_a_standby_is_added_and_takes_no_writes(east: Kafka, west: Kafka) -> None:
    assert len(write(east.settings(), "first", range(600))) == 600
    west.holdfast("deploy", "base")
    east.holdfast("deploy")
    west.holdfast("deploy")
    for site in (west, east):
        site.holdfast("verify")
    assert re.search(r"\b0 changed", west.holdfast("deploy"))
    assert west.credential() == east.credential()
    assert west.error("orders") == REFUSED
    assert "standby voter" in [member["role"] for member in west.holdfast.services()["kafka"]["members"]]


def test_another_broker_continues_the_mirror(east: Kafka, west: Kafka) -> None:
    assert [
        bool(west.lab.run(host, "pgrep -f '^/usr/bin/java.*MirrorMaker'", check=False)) for host in west.members
    ] == [True, False, False]
    west.lab.stop("data-d1")
    try:
        assert len(write(east.settings(), "second", range(600))) == 600
        await_sync(west, "without the mirror's host")
    finally:
        west.lab.start("data-d1")
    west.holdfast.await_healthy(180)
    await_sync(west, "after its return")


def test_a_planned_failover_that_cannot_catch_up_is_rolled_back(east: Kafka, west: Kafka) -> None:
    for host in west.members:
        west.lab.run(host, f"systemctl stop {MIRROR}", timeout=120)
    try:
        assert east.error("orders") == ""
        output = fail_over(west, "--planned", "-e", "kafka_failover_timeout=3", code=2)
    finally:
        for host in west.members:
            west.lab.run(host, f"systemctl start {MIRROR}")
    assert re.search(r"still lacks orders-\d from offset \d+. east takes records again", output)
    assert (east.error("orders"), west.error("orders")) == ("", REFUSED)


def test_transactions_at_the_end_of_a_partition_do_not_look_like_lag(east: Kafka, west: Kafka) -> None:
    producer = Producer(east.settings() | {"transactional.id": "shop-test"})
    producer.init_transactions(120)
    for number, end in enumerate((producer.commit_transaction, producer.abort_transaction)):
        producer.begin_transaction()
        producer.produce("orders", str(number), "transaction", 0)
        producer.flush()
        end()
    await_sync(west, "transactions")


def test_a_planned_failover_loses_no_record(east: Kafka, west: Kafka) -> None:
    def committed() -> bool:
        with suppress(KafkaException):  # the cluster's first group finds no coordinator yet
            east.commit("shop-orders", 150)
            return True
        return False

    eventually(committed, 60, "the group has an offset", pause=1)
    with ThreadPoolExecutor() as pool:
        started, failover = time.monotonic(), pool.submit(fail_over, west, "--planned")
        numbers = (number for number, _ in enumerate(iter(lambda: bool(wait([failover], 0.02).done), True)))
        # This producer's retries could store a record twice, which would look like MirrorMaker's fault.
        acknowledged = write(east.settings() | {"retries": 0}, "planned", numbers)
    assert "deploy east to make it the standby" in failover.result()
    print(f"planned failover: {time.monotonic() - started:.0f} s, {len(acknowledged)} acknowledged")
    assert acknowledged
    copied = stored(west, "planned")
    assert set(acknowledged) - set(copied) == set()
    assert len(copied) == len(set(copied))
    assert west.stored("first") == {index: list(range(index, 600, PARTITIONS)) for index in range(PARTITIONS)}
    assert set(stored(west, "second")) == set(range(600))
    assert stored(west, "transaction") == [0]
    assert 0 < west.offsets()["shop-orders", "orders"] <= 150
    assert (east.error("orders"), west.error("orders")) == (REFUSED, "")


def test_the_old_site_rejoins_once_its_records_are_given_up(east: Kafka, west: Kafka) -> None:
    assert "has not followed west" in fail_over(east, code=2)
    refusal = " ".join(east.holdfast("deploy", "kafka", code=2).split())
    name = re.findall(r"--confirm-data-loss (kafka/diverged-[^\s)]+)", refusal)[0]
    east.holdfast("deploy", "kafka", "--confirm-data-loss", name, "--yes")
    for site in (east, west):
        site.holdfast("verify", "kafka")


def test_a_lost_site_is_replaced_and_fences_itself_when_it_returns(east: Kafka, west: Kafka) -> None:
    assert len(write(west.settings(), "last", range(600))) == 600
    await_sync(east, "new records")
    for host in west.members:
        west.lab.stop(host)
    try:
        assert "planned failover is impossible" in fail_over(east, "--planned", code=2)
        started = time.monotonic()
        fail_over(east)
        print(f"unplanned failover: {time.monotonic() - started:.0f} s")
        assert east.error("orders") == ""
        assert (stored(east, "first"), stored(east, "last")) == (list(range(600)), list(range(600)))
    finally:
        for host in west.members:
            west.lab.start(host)
    eventually(lambda: west.error("orders") == REFUSED, 180, "the old site is fenced", pause=3)
    assert "this site's role is fenced" in " ".join(west.holdfast("verify", "kafka", code=2).split())
