# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host reads from its own files, and how it judges its members' responses."""

from __future__ import annotations

import time

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.member import Unit
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import status as postgresql
from ansible_collections.holdfast.platform.plugins.module_utils._redis import status as redis
from ansible_collections.holdfast.platform.plugins.module_utils._status import host, members


def test_the_metrics_of_a_backup_are_read_back(tmp_path):
    settings = restic.Settings("shop", "c", [], {}, "", "", 3600, {}, state=str(tmp_path / "backup"))
    restic.write_metrics(
        settings,
        {"s1": {"error": "", "time": 100, "seconds": 1}, "s2": {"error": "full", "time": 100, "seconds": 1}},
        7,
    )
    found = [(one["service"], one["repository"], one["succeeded"], one["ok"]) for one in host.backups(tmp_path)]
    assert found == [("shop", "s1", 100, True), ("shop", "s2", None, False)]


@pytest.mark.parametrize(
    ("files", "booted", "reason"),
    [
        ({}, -60, ""),
        ({"run/reboot-required": ""}, -60, "/run/reboot-required exists"),
        ({"run/reboot-required": "", "run/reboot-required.pkgs": "dbus\ndbus\n"}, -60, "updated: dbus"),
        ({"boot/vmlinuz-6.12.9": ""}, -60, "kernel 6.12.9 was installed after 6.12.1 booted"),
        ({"boot/vmlinuz-6.12.9": ""}, 60, ""),
    ],
)
def test_reboot_reason(tmp_path, files, booted, reason):
    for name, text in {**files, "proc/stat": f"cpu 1\nbtime {time.time() + booted:.0f}\n"}.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    assert host.reboot_reason(tmp_path, "6.12.1") == reason


@pytest.mark.parametrize(
    ("units", "optional", "problems"),
    [
        ([("loaded", "active", "enabled"), ("loaded", "inactive", "disabled")], False, []),
        ([("loaded", "active", "enabled"), ("loaded", "failed", "enabled")], False, ["1 is failed"]),
        ([("loaded", "inactive", "disabled")], False, ["0 is inactive"]),
        ([("loaded", "activating", "enabled")], False, ["0 is activating"]),
        ([("not-found", "inactive", "")], False, ["0 is not installed"]),
        ([("not-found", "inactive", "")], True, []),
    ],
)
def test_units(units, optional, problems):
    expected = members.expected([Unit(str(number), *one) for number, one in enumerate(units)], optional=optional)
    assert list(filter(None, map(members.unit_problem, expected))) == problems


@pytest.mark.parametrize(
    ("own", "lag", "serving", "problem"),
    [
        ({"role": "primary"}, 10, True, ""),
        ({"role": "primary"}, "unknown", True, ""),
        ({"role": "primary"}, 11, True, "db2 lags by 11 bytes"),
        ({"role": "primary", "pause": True}, 0, True, "Patroni is paused, so there is no automatic failover"),
        ({"role": "replica", "replication_state": "streaming"}, 0, True, ""),
        ({"role": "replica"}, 0, True, "the replica is not streaming"),
        ({"role": "primary", "state": "stopped"}, 0, False, "PostgreSQL is stopped"),
    ],
)
def test_postgresql(own, lag, serving, problem):
    report = postgresql.build_report({"state": "running", **own}, {"members": [{"name": "db2", "lag": lag}]}, 10)
    assert (report.serving, "".join(report.problems)) == (serving, problem)


@pytest.mark.parametrize(
    ("facts", "sharded", "serving", "problems"),
    [
        ({"role": "master", "min_slaves_good_slaves": "1"}, False, True, 0),
        ({"role": "master", "min_slaves_good_slaves": "0"}, False, False, 1),
        ({"role": "slave", "master_link_status": "up", "min_slaves_good_slaves": "0"}, False, True, 0),
        ({"role": "slave", "master_link_status": "down"}, False, True, 1),
        ({"role": "master", "cluster_state": "fail"}, True, False, 1),
    ],
)
def test_redis(facts, sharded, serving, problems):
    report = redis.build_report(facts, {}, sharded=sharded)
    assert (report.serving, len(report.problems)) == (serving, problems)


SLOTS = {"cluster_slots_assigned": "16384", "cluster_slots_fail": "0"}


@pytest.mark.parametrize(
    ("slots", "outage"),
    [
        ({}, ""),
        ({"cluster_slots_fail": "5461"}, "5461 of 16384 slots have no primary"),
        ({"cluster_slots_assigned": "16380"}, "4 of 16384 slots have no primary"),
    ],
)
def test_a_lost_redis_shard_is_an_outage_while_the_cluster_state_is_ok(slots, outage):
    report = redis.build_report({"role": "master", "cluster_state": "ok", **SLOTS, **slots}, {}, sharded=True)
    assert (report.serving, report.outage) == (True, outage)


def test_a_redis_node_that_has_not_joined_reports_no_outage():
    facts = {"role": "master", "cluster_state": "fail", **SLOTS, "cluster_slots_assigned": "0"}
    assert redis.build_report(facts, {}, sharded=True).outage == ""


def test_the_redis_primary_knows_the_lag_of_its_replicas():
    facts = {
        "role": "master",
        "connected_slaves": "1",
        "slave0": "ip=192.0.2.2,port=6379,offset=90",
        "master_repl_offset": "100",
    }
    assert redis.build_report(facts, {"db2": "192.0.2.2:6379"}, sharded=False).lags == {"db2": 10}
