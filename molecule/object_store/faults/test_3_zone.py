# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The leader's zone is lost under writes, and no acknowledged object is lost with it."""

from __future__ import annotations

import time

import pytest

from molecule.object_store.conftest import MEMBERS, Store, runbook
from tests.runs import ROLLED_BACK
from tests.waiting import eventually

#: Seconds until writes must resume, which includes a failover of PostgreSQL.
RECOVERY = 120


@pytest.mark.parametrize("fault", ["kill", pytest.param("partition", marks=pytest.mark.full)])
def test_no_acknowledged_object_is_lost_with_a_zone(store: Store, fault: str) -> None:
    lab, leader, key = store.lab.lab, store.leader(), store.shop()
    zone, others = leader[-2], [member for member in MEMBERS if member != leader]
    try:
        with store.writing(MEMBERS, lambda: key) as ledger:
            eventually(lambda: len(ledger.acknowledged) > 30, 60, "objects are being written")
            lab.zone_kill(zone) if fault == "kill" else lab.zone_cut(zone, "both")
            lost = time.monotonic()
            eventually(lambda: ledger.since(lost + 2) > 10, RECOVERY + 60, "writes resume")
        print(f"{len(ledger.acknowledged)} writes acknowledged, longest gap {ledger.longest_gap():.0f} s")
        assert ledger.longest_gap() < RECOVERY
        store.assert_intact(ledger, others[0], key)
    finally:
        lab.zone_heal(zone)
    store.holdfast.await_healthy(180)
    store.assert_intact(ledger, leader, key)
    for command in runbook("Zone loss"):
        store.holdfast(*command)


def test_no_member_restarts_while_a_replica_is_unavailable(store: Store) -> None:
    store.lab.run("data-c1", "systemctl stop seaweedfs-volume")
    try:
        processes = store.processes()
        refused = store.deploy("--limit", "data-a1", object_store_volume_size="128MiB")
        assert refused.returncode == 2
        assert "data-a1 cannot be stopped now: the volume server on data-c1 is down" in refused.stdout
        assert ROLLED_BACK in refused.stdout
        assert store.processes() == processes
        assert store.holdfast.services()["object_store"]["state"] == "degraded"
    finally:
        store.lab.run("data-c1", "systemctl start seaweedfs-volume")
