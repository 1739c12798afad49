# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Zone losses, restarts and a rotation under writes. The writer checks each record and its order."""

from __future__ import annotations

import time

import pytest

from molecule.kafka.conftest import Kafka
from tests.runs import ROLLED_BACK
from tests.waiting import eventually


@pytest.mark.parametrize("fault", ["kill", "partition"])
def test_writes_resume_without_the_active_controllers_zone(kafka: Kafka, fault: str) -> None:
    lab, zone = kafka.lab.lab, kafka.leader()[-2]
    settings = kafka.settings()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(kafka, "settings", lambda: settings)  # their host may be in the zone
        # The records are read after the zone is back. The tests can reach a partitioned broker, whose log ends early.
        with kafka.writing(f"zone {fault}") as ledger:
            try:
                lab.zone_kill(zone) if fault == "kill" else lab.zone_cut(zone, "both")
                lost = time.monotonic()
                eventually(lambda: ledger.all_since(lost + 3), 120, "all partitions take records again")
            finally:
                lab.zone_heal(zone)
            kafka.holdfast.await_healthy(180)


def test_a_rolling_restart_loses_no_record(kafka: Kafka) -> None:
    before = kafka.processes()
    with kafka.writing("rolling restart"):
        kafka.holdfast("restart", "kafka", "--yes")
    assert all(old != new for old, new in zip(before, kafka.processes(), strict=True))


def test_no_member_restarts_while_another_is_down(kafka: Kafka) -> None:
    kafka.lab.run("data-c1", "systemctl stop kafka")
    try:
        before = kafka.processes()
        refused = kafka.deploy("--limit", "data-a1", kafka_heap=300)
        output = " ".join(refused.stdout.split())
        assert "data-a1 cannot be stopped now: the controller quorum would be lost (not caught up: data-c1)" in output
        assert "too few in-sync replicas, as data-c1 is behind" in output
        assert ROLLED_BACK in output
        assert kafka.processes() == before
        assert kafka.holdfast.services()["kafka"]["state"] == "degraded"
    finally:
        kafka.lab.run("data-c1", "systemctl start kafka")
    kafka.holdfast("deploy", "kafka")  # the refused restart is still pending
    kafka.holdfast("verify", "kafka")


def test_a_rotation_fails_no_record(kafka: Kafka) -> None:
    old, before = kafka.credential(), kafka.processes()
    with kafka.writing("rotation", rotating=True):
        kafka.holdfast("rotate", "kafka/shop,kafka/etcd", "--yes")
    assert kafka.error("orders", old) == "_AUTHENTICATION"
    assert kafka.processes() == before


def test_a_rotation_of_the_ca_fails_no_record(kafka: Kafka) -> None:
    old = kafka.roots()
    with kafka.writing("CA rotation", rotating=True):
        kafka.holdfast("rotate", "pki/ca", "--yes")
    assert old.strip() not in kafka.roots()
    kafka.holdfast("verify", "kafka")
