# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cluster faults: the leader is killed, a server is down during a rolling restart, and data is lost."""

from __future__ import annotations

import json
import time

import pytest

from molecule.consul.conftest import MEMBERS, WIPE_DATA, Consul
from tests.runs import ROLLED_BACK, assert_succeeded
from tests.waiting import eventually


@pytest.mark.contract
def test_a_new_leader_accepts_writes_within_seconds(consul: Consul) -> None:
    leader = consul.leader()
    other = next(host for host in MEMBERS if host != leader)
    consul.cli("kv put test/before 1", other)
    consul.lab.run(leader, "systemctl kill -s KILL consul; systemctl stop consul")
    start = time.monotonic()
    try:
        eventually(lambda: "Success" in consul.cli("kv put test/after 2", other), 10, "a write succeeds", pause=0.1)
        assert time.monotonic() - start < 5
        assert consul.cli("kv get test/before", other) == "1"
    finally:
        consul.lab.run(leader, "systemctl start consul")
    eventually(lambda: consul.is_healthy(other), 60, "all servers are voters again")
    assert_succeeded(consul.play("verify"))


@pytest.mark.contract
@pytest.mark.long
def test_no_server_stops_while_another_is_down(consul: Consul) -> None:
    consul.lab.run("data-c1", "systemctl stop consul")
    option = "-e", json.dumps({"consul_settings": {"log_level": "INFO"}})
    try:
        started_at = consul.lab.run("data-a1", "systemctl show -P ExecMainStartTimestampMonotonic consul")
        refused = consul.play("site", "--limit", "data-a1", *option)
        assert refused.returncode == 2
        assert "data-a1 cannot be stopped now: data-c1 " in refused.stdout
        assert ROLLED_BACK in refused.stdout
        assert consul.lab.run("data-a1", "systemctl show -P ExecMainStartTimestampMonotonic consul") == started_at
    finally:
        consul.lab.run("data-c1", "systemctl start consul")
    eventually(consul.is_healthy, 60, "all servers are voters again")
    assert_succeeded(consul.play("site"))


def test_check_mode_warns_without_quorum(consul: Consul) -> None:
    try:
        for host in MEMBERS[1:]:
            consul.lab.run(host, "systemctl stop consul")
        eventually(lambda: not consul.api("status/leader"), 30, "the last server has no leader")
        checked = consul.play("site", "--check")
    finally:
        for host in MEMBERS[1:]:
            consul.lab.run(host, "systemctl start consul")
    eventually(consul.is_healthy, 90, "all servers are voters again")
    output = " ".join((checked.stdout + checked.stderr).split())
    assert "cannot read the current state of Consul, so everything is reported as a change: " in output
    assert "Consul has no leader after 60 s" in output


@pytest.mark.full
def test_one_surviving_server_recovers_from_quorum_loss(consul: Consul) -> None:
    """Follow the quorum loss recovery procedure in docs/services/consul.md."""
    consul.cli("kv put test/survives 1")
    eventually(lambda: consul.cli("kv get -stale test/survives") == "1", 10, "the write reaches data-a1")
    for host in MEMBERS[1:]:
        consul.lab.run(host, WIPE_DATA)
    node = consul.lab.run("data-a1", "systemctl stop consul; cat /var/lib/consul/node-id").strip()
    peers = json.dumps([{"id": node, "address": f"{consul.lab.address('data-a1')}:8300", "non_voter": False}])
    file = "/var/lib/consul/raft/peers.json"
    consul.lab.run("data-a1", f"cat > {file}; chown consul: {file}; systemctl start consul", peers)
    eventually(lambda: consul.cli("kv get test/survives") == "1", 60, "the survivor is the leader")
    assert_succeeded(consul.play("site"))
    eventually(consul.is_healthy, 90, "all servers are voters again")


def test_all_hosts_recover_after_a_power_failure(consul: Consul) -> None:
    """The agent boots while no server is running, and the first server boots without quorum."""
    lab, hosts = consul.lab, ("app-c1", *MEMBERS)
    for host in hosts:
        lab.stop(host)
    try:
        for host in hosts[:2]:
            lab.start(host)
        units = "systemctl is-active consul && systemctl is-active holdfast-consul-names"
        eventually(lambda: all(lab.run(host, units) for host in hosts[:2]), 60, "Consul and the forwarder run")
    finally:
        for host in hosts:
            lab.start(host)
    eventually(consul.is_healthy, 120, "all servers are voters again")
    eventually(lambda: consul.resolve("shop.service.consul", "app-c1") == {lab.address("app-c1")}, 120, "shop is back")
    members = {lab.address(host) for host in consul.etcd}
    for host in (*hosts, "backup-a1"):
        eventually(lambda host=host: consul.resolve("etcd.service.consul", host) == members, 60, "etcd is back")
