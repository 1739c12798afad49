# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fault tests: changed and invalid settings, and members that are down, removed or have lost their data."""

from __future__ import annotations

import json

import pytest

from molecule.rabbitmq.conftest import EMPTY, MEMBERS, Cluster
from tests.integration.conftest import ROOT
from tests.runs import ROLLED_BACK, assert_succeeded, assert_unchanged, confirm_data_loss
from tests.waiting import eventually

STOP = "systemctl mask --runtime -q rabbitmq-server; systemctl kill -s KILL rabbitmq-server"
START = "systemctl unmask --runtime -q rabbitmq-server; systemctl start rabbitmq-server"


def test_settings_change_one_member_at_a_time_and_no_message_is_lost(rabbitmq: Cluster) -> None:
    rabbitmq.wait_until_healthy()
    start_times = {host: rabbitmq.start_time(host) for host in MEMBERS}
    rabbitmq.send("orders", "kept")
    assert_succeeded(rabbitmq.play("site", "-e", json.dumps({"rabbitmq_settings": {"channel_max": 1000}})))
    after = {host: rabbitmq.start_time(host) for host in MEMBERS}
    assert not set(after.values()) & set(start_times.values())
    assert rabbitmq.consume("orders") == ["kept"]
    assert_succeeded(rabbitmq.play("site"))
    assert_unchanged(rabbitmq.play("site", "--check"))


@pytest.mark.contract
def test_an_invalid_configuration_is_rejected_before_any_change(rabbitmq: Cluster) -> None:
    start_times = {host: rabbitmq.start_time(host) for host in MEMBERS}
    for invalid in ({"frame_max": "many"}, {"chanel_max": 1}):
        result = rabbitmq.play("site", "-e", json.dumps({"rabbitmq_settings": invalid}))
        assert result.returncode == 2
        assert next(iter(invalid)) in result.stdout, result.stdout[-3000:]
    assert {host: rabbitmq.start_time(host) for host in MEMBERS} == start_times
    assert_unchanged(rabbitmq.play("site", "--check"))


@pytest.mark.contract
@pytest.mark.long
def test_the_guard_refuses_restarts_while_a_member_is_down(rabbitmq: Cluster) -> None:
    """The member that is down is restarted, and the next run succeeds."""
    down, up = MEMBERS[2], MEMBERS[1]
    rabbitmq.lab.run(down, STOP)
    try:
        changed = ("-e", json.dumps({"rabbitmq_settings": {"channel_max": 1001}}), "--limit", up)
        result = rabbitmq.play("site", *changed)
        assert result.returncode == 2
        assert f"{up} cannot be stopped now: " in result.stdout, result.stdout[-3000:]
        assert f"{down} is down" in result.stdout
        assert ROLLED_BACK in result.stdout
    finally:
        rabbitmq.lab.run(down, START, timeout=300)
    rabbitmq.wait_until_healthy()
    assert_succeeded(rabbitmq.play("site"))


def test_queue_is_deleted_in_a_vhost_that_another_user_created(rabbitmq: Cluster) -> None:
    """As after a rotation of the administrator, who then has no permissions there."""
    variables = {"rabbitmq_vhosts": rabbitmq.lab.evaluate("hostvars[groups.rabbitmq[0]].rabbitmq_vhosts")}
    variables["rabbitmq_vhosts"]["extra"] = {"queues": {"old": {}}}
    assert_succeeded(rabbitmq.play("site", "-e", json.dumps(variables)))
    for user in ("holdfast", "holdfast_b"):
        rabbitmq.api(MEMBERS[0], f"/permissions/extra/{user}", "DELETE")
    variables["rabbitmq_vhosts"]["extra"] = {}
    assert_succeeded(rabbitmq.play("site", "-e", json.dumps(variables)))
    assert rabbitmq.api(MEMBERS[0], "/queues/extra?columns=name") == []
    assert_succeeded(rabbitmq.play("site"))


@pytest.mark.full
def test_undeclared_objects_are_deleted_unless_they_hold_messages(rabbitmq: Cluster) -> None:
    vhosts = {
        "extra": {"queues": {"full": {}, "empty": {}}},
        "app": {"queues": {"orders": {"arguments": {"x-delivery-limit": 5}}}},
    }
    assert_succeeded(rabbitmq.play("site", "-e", json.dumps({"rabbitmq_vhosts": vhosts})))
    for user in ("holdfast", "holdfast_b"):
        permissions = {"configure": ".*", "write": ".*", "read": ".*"}
        rabbitmq.api(MEMBERS[0], f"/permissions/extra/{user}", "PUT", permissions)
    body = {"properties": {}, "payload_encoding": "string", "routing_key": "full", "payload": "x"}
    assert rabbitmq.api(MEMBERS[0], "/exchanges/extra/amq.default/publish", "POST", body) == {"routed": True}
    vhosts["extra"] = {"queues": {}}
    result = rabbitmq.play("site", "-e", json.dumps({"rabbitmq_vhosts": vhosts}))
    assert_succeeded(result)
    assert "queue extra/full is no longer declared, but holds 1 messages" in " ".join(result.stderr.split())
    remaining = {queue["name"] for queue in rabbitmq.api(MEMBERS[0], "/queues/extra?columns=name")}
    assert remaining == {"full"}
    assert_succeeded(rabbitmq.play("site", "-e", "site_confirm_data_loss=rabbitmq/extra"))
    assert "extra" not in {vhost["name"] for vhost in rabbitmq.api(MEMBERS[0], "/vhosts?columns=name")}
    assert_unchanged(rabbitmq.play("site"))


@pytest.mark.full
def test_a_member_that_lost_its_data_resynchronizes(rabbitmq: Cluster) -> None:
    rabbitmq.send("orders", "kept")
    lost = rabbitmq.leader()
    rabbitmq.lab.run(lost, EMPTY, timeout=120)
    assert_succeeded(rabbitmq.play("site"))
    rabbitmq.wait_until_healthy()
    assert len(rabbitmq.api(MEMBERS[0], "/queues/app/orders?columns=members")["members"]) == 3
    assert rabbitmq.consume("orders", lost) == ["kept"]
    assert_unchanged(rabbitmq.play("site"))
    assert_succeeded(rabbitmq.play("verify"))


@pytest.mark.full
@pytest.mark.parametrize("dead", [False, True])
def test_a_removed_member_rejoins(rabbitmq: Cluster, dead: bool) -> None:
    removed = MEMBERS[1]
    rabbitmq.send("orders", "kept")
    if dead:
        rabbitmq.lab.stop(removed)
    try:
        assert_succeeded(rabbitmq.lab.make("remove", f"HOST={removed}", "SERVICE=rabbitmq"))
        assert len(rabbitmq.api(MEMBERS[0], "/nodes?columns=name")) == 2
    finally:
        if dead:
            rabbitmq.lab.start(removed)
    assert_succeeded(rabbitmq.play("site"))
    rabbitmq.wait_until_healthy()
    assert rabbitmq.consume("orders", removed) == ["kept"]
    assert_succeeded(rabbitmq.play("verify"))


@pytest.mark.full
@pytest.mark.parametrize("when", ["Start the bootstrap member", "Join the new member", "Reconcile queues"])
def test_an_interrupted_bootstrap_converges_to_one_cluster(rabbitmq: Cluster, when: str) -> None:
    for host in MEMBERS:
        rabbitmq.lab.run(host, EMPTY, timeout=120)
    confirm = confirm_data_loss(rabbitmq.play("site"), "rabbitmq")
    rabbitmq.lab.play_and_kill(ROOT / "playbooks/site.yml", "--tags", "rabbitmq", *confirm, when=when, after=1)
    assert_succeeded(rabbitmq.play("site", *confirm))
    assert_succeeded(rabbitmq.play("verify"))


@pytest.mark.full
def test_a_lost_cluster_is_restored_to_empty_hosts(rabbitmq: Cluster) -> None:
    """After all members are lost, bootstrap is refused and the old cluster is restored from its backup."""
    rabbitmq.api(MEMBERS[0], "/queues/app/by-hand", "PUT", {"durable": True})
    assert_succeeded(rabbitmq.play("backup"))
    for host in MEMBERS:
        rabbitmq.lab.run(host, EMPTY, timeout=120)
    refused = rabbitmq.play("site")
    assert refused.returncode == 2
    assert "have backups of a previous rabbitmq cluster" in refused.stdout, refused.stdout[-3000:]
    assert_succeeded(rabbitmq.play("restore"))
    assert rabbitmq.api(MEMBERS[1], "/queues/app/by-hand?columns=name") == {"name": "by-hand"}
    assert_unchanged(rabbitmq.play("site"))
    assert_succeeded(rabbitmq.play("verify"))


@pytest.mark.full
def test_a_restore_keeps_current_passwords_policies_and_messages(rabbitmq: Cluster) -> None:
    def cap(length: int) -> None:
        rabbitmq.api(
            MEMBERS[0], "/policies/app/cap", "PUT", {"pattern": "^capped$", "definition": {"max-length": length}}
        )

    for name in ("capped", "deleted"):
        rabbitmq.api(MEMBERS[0], f"/queues/app/{name}", "PUT", {"durable": True})
    cap(1)
    assert_succeeded(rabbitmq.play("backup"))
    cap(100)
    rabbitmq.api(MEMBERS[0], "/queues/app/deleted", "DELETE")
    assert_succeeded(rabbitmq.lab.make("rotate", "SECRET=rabbitmq/admin"))
    rabbitmq.send("capped", "a", "b", "c")
    assert "policy app/cap" in assert_succeeded(rabbitmq.play("restore"))
    assert rabbitmq.api(MEMBERS[0], "/queues/app/deleted?columns=name") == {"name": "deleted"}
    assert rabbitmq.api(MEMBERS[0], "/policies/app/cap")["definition"] == {"max-length": 100}
    assert rabbitmq.consume("capped") == ["a", "b", "c"]


@pytest.mark.full
def test_a_shovel_forwards_messages_to_another_site(rabbitmq: Cluster) -> None:
    """Use a shovel as documented. A virtual host on another member simulates the other site."""
    destination = (
        "amqps://{{ rabbitmq_admin_user }}:{{ rabbitmq_admin_password | urlencode }}@{{ rabbitmq_members[1].fqdn }}"
        ":5671/holdfast?cacertfile=/etc/holdfast/ca.crt&verify=verify_peer"
        "&server_name_indication={{ rabbitmq_members[1].fqdn }}"
    )
    shovel = {
        **{"src-protocol": "amqp091", "src-uri": "amqp:///app", "src-queue": "orders-away"},
        **{"dest-protocol": "amqp091", "dest-uri": destination, "dest-queue": "arrived", "ack-mode": "on-confirm"},
    }
    app = {
        "exchanges": {"all": {"type": "fanout"}},
        "queues": {"orders": {"arguments": {"x-delivery-limit": 5}}, "orders-away": {}},
        "bindings": [{"source": "all", "queue": "orders"}, {"source": "all", "queue": "orders-away"}],
        "parameters": {"shovel": {"away": shovel}},
    }
    variables = {"rabbitmq_plugins": ["rabbitmq_shovel"], "rabbitmq_vhosts": {"app": app, "tasks": {}}}
    arrived = {"durable": True, "arguments": {"x-queue-type": "quorum"}}
    rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived", "PUT", arrived)
    try:
        assert_succeeded(rabbitmq.play("site", "-e", json.dumps(variables)))
        body = {"properties": {"delivery_mode": 2}, "payload_encoding": "string", "routing_key": "", "payload": "kept"}
        assert rabbitmq.api(MEMBERS[0], "/exchanges/app/all/publish", "POST", body) == {"routed": True}
        request = {"count": 9, "ackmode": "ack_requeue_false", "encoding": "auto"}
        received = eventually(
            lambda: rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived/get", "POST", request), 60, "the message arrives"
        )
        assert [message["payload"] for message in received] == rabbitmq.consume("orders") == ["kept"]
    finally:
        rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived", "DELETE")
        assert_succeeded(rabbitmq.play("site"))
