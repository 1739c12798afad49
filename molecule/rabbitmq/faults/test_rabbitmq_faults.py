# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a cluster lives through: settings change, a configuration is bad, members are down, leave, come back empty."""

from __future__ import annotations

import json
import re

import pytest

from molecule.rabbitmq.conftest import EMPTY, MEMBERS, Cluster
from tests.integration.conftest import ROOT
from tests.runs import good, unchanged
from tests.waiting import eventually

STOP = "systemctl mask --runtime -q rabbitmq-server; systemctl kill -s KILL rabbitmq-server"
START = "systemctl unmask --runtime -q rabbitmq-server; systemctl start rabbitmq-server"


def test_settings_change_one_member_at_a_time_and_no_message_is_lost(rabbitmq: Cluster) -> None:
    rabbitmq.whole()
    began = {host: rabbitmq.started(host) for host in MEMBERS}
    rabbitmq.send("orders", "kept")
    good(rabbitmq.play("site", "-e", json.dumps({"rabbitmq_settings": {"channel_max": 1000}})))
    after = {host: rabbitmq.started(host) for host in MEMBERS}
    assert not set(after.values()) & set(began.values())
    assert rabbitmq.take("orders") == ["kept"]
    good(rabbitmq.play("site"))
    unchanged(rabbitmq.play("site", "--check"))


@pytest.mark.contract
def test_a_bad_configuration_is_refused_before_anything_changed(rabbitmq: Cluster) -> None:
    began = {host: rabbitmq.started(host) for host in MEMBERS}
    for wrong in ({"channel_max": "many"}, {"chanel_max": 1}):
        done = rabbitmq.play("site", "-e", json.dumps({"rabbitmq_settings": wrong}))
        assert done.returncode == 2
        assert next(iter(wrong)) in done.stdout, done.stdout[-3000:]
    assert {host: rabbitmq.started(host) for host in MEMBERS} == began
    unchanged(rabbitmq.play("site", "--check"))


@pytest.mark.contract
@pytest.mark.long
def test_the_guard_spares_nobody_while_a_member_is_down(rabbitmq: Cluster) -> None:
    """And the member that is down comes back by the same run."""
    down, up = MEMBERS[2], MEMBERS[1]
    rabbitmq.lab.run(down, STOP)
    try:
        changed = ("-e", json.dumps({"rabbitmq_settings": {"channel_max": 1001}}), "--limit", up)
        done = rabbitmq.play("site", *changed)
        assert done.returncode == 2
        assert f"{up} may not stop now: " in done.stdout, done.stdout[-3000:]
        assert f"{down} is down" in done.stdout
    finally:
        rabbitmq.lab.run(down, START, timeout=300)
    rabbitmq.whole()
    good(rabbitmq.play("site"))


@pytest.mark.full
def test_what_is_declared_no_more_goes_unless_it_holds_messages(rabbitmq: Cluster) -> None:
    more = {
        "extra": {"queues": {"full": {}, "empty": {}}},
        "app": {"queues": {"orders": {"arguments": {"x-delivery-limit": 5}}}},
    }
    good(rabbitmq.play("site", "-e", json.dumps({"rabbitmq_vhosts": more})))
    for user in ("holdfast", "holdfast_b"):
        rights = {"configure": ".*", "write": ".*", "read": ".*"}
        rabbitmq.api(MEMBERS[0], f"/permissions/extra/{user}", "PUT", rights)
    body = {"properties": {}, "payload_encoding": "string", "routing_key": "full", "payload": "x"}
    assert rabbitmq.api(MEMBERS[0], "/exchanges/extra/amq.default/publish", "POST", body) == {"routed": True}
    more["extra"] = {"queues": {}}
    done = rabbitmq.play("site", "-e", json.dumps({"rabbitmq_vhosts": more}))
    good(done)
    assert "queue extra/full is declared no more, and holds 1 messages" in " ".join(done.stderr.split())
    left = {queue["name"] for queue in rabbitmq.api(MEMBERS[0], "/queues/extra?columns=name")}
    assert left == {"full"}
    good(rabbitmq.play("site", "-e", "site_give_up=rabbitmq/extra"))
    assert "extra" not in {vhost["name"] for vhost in rabbitmq.api(MEMBERS[0], "/vhosts?columns=name")}
    unchanged(rabbitmq.play("site"))


@pytest.mark.full
def test_a_member_that_lost_its_data_gets_them_back(rabbitmq: Cluster) -> None:
    rabbitmq.send("orders", "kept")
    lost = rabbitmq.leader()
    rabbitmq.lab.run(lost, EMPTY, timeout=120)
    good(rabbitmq.play("site"))
    rabbitmq.whole()
    assert len(rabbitmq.api(MEMBERS[0], "/queues/app/orders?columns=members")["members"]) == 3
    assert rabbitmq.take("orders", lost) == ["kept"]
    unchanged(rabbitmq.play("site"))
    good(rabbitmq.play("verify"))


@pytest.mark.full
@pytest.mark.parametrize("dead", [False, True])
def test_a_member_leaves_and_comes_back(rabbitmq: Cluster, dead: bool) -> None:
    leaves = MEMBERS[1]
    rabbitmq.send("orders", "kept")
    if dead:
        rabbitmq.lab.stop(leaves)
    try:
        good(rabbitmq.lab.make("remove", f"HOST={leaves}", "SERVICE=rabbitmq"))
        assert len(rabbitmq.api(MEMBERS[0], "/nodes?columns=name")) == 2
    finally:
        if dead:
            rabbitmq.lab.start(leaves)
    good(rabbitmq.play("site"))
    rabbitmq.whole()
    assert rabbitmq.take("orders", leaves) == ["kept"]
    good(rabbitmq.play("verify"))


@pytest.mark.full
@pytest.mark.parametrize("when", ["Start it", "Let a new member join", "Reconcile queues"])
def test_a_killed_forming_ends_in_one_cluster(rabbitmq: Cluster, when: str) -> None:
    for host in MEMBERS:
        rabbitmq.lab.run(host, EMPTY, timeout=120)
    refused = rabbitmq.play("site")
    named = re.search(r"site_give_up=(rabbitmq/[0-9a-f]+)", refused.stdout)
    assert named, refused.stdout[-3000:]
    anew = ("-e", f"site_give_up={named[1]}")
    rabbitmq.lab.killed(ROOT / "playbooks/site.yml", "--tags", "rabbitmq", *anew, when=when, after=1)
    good(rabbitmq.play("site", *anew))
    good(rabbitmq.play("verify"))


@pytest.mark.full
def test_empty_hosts_get_the_lost_cluster_back(rabbitmq: Cluster) -> None:
    """All members are lost: no new cluster takes the place of the old one, which comes back from its copy."""
    rabbitmq.api(MEMBERS[0], "/queues/app/by-hand", "PUT", {"durable": True})
    good(rabbitmq.play("backup"))
    for host in MEMBERS:
        rabbitmq.lab.run(host, EMPTY, timeout=120)
    refused = rabbitmq.play("site")
    assert refused.returncode == 2
    assert "copies of an older rabbitmq" in refused.stdout, refused.stdout[-3000:]
    good(rabbitmq.play("restore"))
    assert rabbitmq.api(MEMBERS[1], "/queues/app/by-hand?columns=name") == {"name": "by-hand"}
    unchanged(rabbitmq.play("site"))
    good(rabbitmq.play("verify"))


@pytest.mark.full
def test_a_restore_keeps_current_passwords_policies_and_messages(rabbitmq: Cluster) -> None:
    def cap(length: int) -> None:
        rabbitmq.api(
            MEMBERS[0], "/policies/app/cap", "PUT", {"pattern": "^capped$", "definition": {"max-length": length}}
        )

    for name in ("capped", "deleted"):
        rabbitmq.api(MEMBERS[0], f"/queues/app/{name}", "PUT", {"durable": True})
    cap(1)
    good(rabbitmq.play("backup"))
    cap(100)
    rabbitmq.api(MEMBERS[0], "/queues/app/deleted", "DELETE")
    good(rabbitmq.lab.make("rotate", "SECRET=rabbitmq/admin"))
    rabbitmq.send("capped", "a", "b", "c")
    assert "policy app/cap" in good(rabbitmq.play("restore"))
    assert rabbitmq.api(MEMBERS[0], "/queues/app/deleted?columns=name") == {"name": "deleted"}
    assert rabbitmq.api(MEMBERS[0], "/policies/app/cap")["definition"] == {"max-length": 100}
    assert rabbitmq.take("capped") == ["a", "b", "c"]


@pytest.mark.full
def test_messages_go_to_another_site_as_well(rabbitmq: Cluster) -> None:
    """By a shovel, as the page has it. Another virtual host, at another member, stands for the other site."""
    there = (
        "amqps://{{ rabbitmq_admin_user }}:{{ rabbitmq_admin_password | urlencode }}@{{ rabbitmq_members[1].fqdn }}"
        ":5671/holdfast?cacertfile=/etc/holdfast/ca.crt&verify=verify_peer"
        "&server_name_indication={{ rabbitmq_members[1].fqdn }}"
    )
    ends = {
        **{"src-protocol": "amqp091", "src-uri": "amqp:///app", "src-queue": "orders-away"},
        **{"dest-protocol": "amqp091", "dest-uri": there, "dest-queue": "arrived", "ack-mode": "on-confirm"},
    }
    app = {
        "exchanges": {"all": {"type": "fanout"}},
        "queues": {"orders": {"arguments": {"x-delivery-limit": 5}}, "orders-away": {}},
        "bindings": [{"source": "all", "queue": "orders"}, {"source": "all", "queue": "orders-away"}],
        "parameters": {"shovel": {"away": ends}},
    }
    wish = {"rabbitmq_plugins": ["rabbitmq_shovel"], "rabbitmq_vhosts": {"app": app, "tasks": {}}}
    arrived = {"durable": True, "arguments": {"x-queue-type": "quorum"}}
    rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived", "PUT", arrived)
    try:
        good(rabbitmq.play("site", "-e", json.dumps(wish)))
        body = {"properties": {"delivery_mode": 2}, "payload_encoding": "string", "routing_key": "", "payload": "kept"}
        assert rabbitmq.api(MEMBERS[0], "/exchanges/app/all/publish", "POST", body) == {"routed": True}
        take = {"count": 9, "ackmode": "ack_requeue_false", "encoding": "auto"}
        got = eventually(
            lambda: rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived/get", "POST", take), 60, "it has arrived"
        )
        assert [message["payload"] for message in got] == rabbitmq.take("orders") == ["kept"]
    finally:
        rabbitmq.api(MEMBERS[0], "/queues/holdfast/arrived", "DELETE")
        good(rabbitmq.play("site"))
