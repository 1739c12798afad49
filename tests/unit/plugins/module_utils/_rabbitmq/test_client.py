# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ cluster checks: which member may stop, which host may join, and cluster health."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.guard import TransientReason
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import health, member
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import Client, View, get_views
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.guard import COORDINATOR, State
from tests.unit.plugins.conftest import Serve

NODES = {name: f"rabbit@{name}.x" for name in ("a", "b", "c")}
ALL_RUNNING = View(dict.fromkeys(NODES.values(), True))
WITHOUT_C = View({**ALL_RUNNING.nodes, "rabbit@c.x": False})


def state(needed: dict[str, str] | None = None, alarms: tuple[str, ...] = (), **views: View | str) -> State:
    return State(NODES, {**dict.fromkeys(NODES, ALL_RUNNING), **views}, needed or {}, alarms)


@pytest.mark.parametrize(
    ("state", "reasons"),
    [
        (state(), []),
        (state(c="refused", a=WITHOUT_C, b=WITHOUT_C), ["b reports rabbit@c.x as not running", "c is down: refused"]),
        (state(needed={"a": "queue x has no majority"}), ["queue x has no majority"]),
        (state(needed={"b": "queue x has no majority"}), []),
        (
            state(alarms=("memory",)),
            ["memory (free up memory or disk space on that node, or correct rabbitmq_memory or rabbitmq_disk_free)"],
        ),
        (state(b=View(ALL_RUNNING.nodes, ["rabbit@c.x"])), ["b is partitioned from rabbit@c.x"]),
        (State({"a": "rabbit@a.x"}, {"a": View({"rabbit@a.x": True})}), []),
    ],
)
def test_guard_lists_reasons_against_stopping_a_member(state: State, reasons: list[str]) -> None:
    assert state.reasons("a") == reasons


def test_member_that_is_down_may_always_be_restarted() -> None:
    down = state(c="refused", a=WITHOUT_C, b=WITHOUT_C)
    assert down.down("c")
    assert down.reasons("c") == []
    assert not state(c="the interface is off").down("c")


def test_member_has_recovered_once_its_replicas_are_in_sync() -> None:
    before = state(needed={"b": "queue y has one replica"})
    assert state(needed={"b": "queue y has one replica"}).missing("a", before) == []
    lagging = state(needed={"b": "queue x has no majority"})
    assert lagging.missing("a", before) == ["the replicas on a are not in sync yet: queue x has no majority"]


EMPTY_HOST = member.Host("rabbit@c.x", has_data=False)
HOST_WITH_DATA = member.Host("rabbit@c.x", has_data=True)


@pytest.mark.parametrize(
    ("host", "others", "expected"),
    [
        (EMPTY_HOST, {}, member.Membership(member.UNFORMED)),
        (HOST_WITH_DATA, {}, member.Membership(member.MEMBER)),
        (member.Host("rabbit@c.x", has_data=True, unfinished=True), {}, member.Membership(member.BOOTSTRAPPING)),
        (HOST_WITH_DATA, {"a": ALL_RUNNING}, member.Membership(member.MEMBER)),
        (EMPTY_HOST, {"a": View({"rabbit@a.x": True})}, member.Membership(member.JOINABLE)),
        (EMPTY_HOST, {"a": ALL_RUNNING}, member.Membership(member.JOINABLE, forgotten=True)),
        (HOST_WITH_DATA, {"a": View({"rabbit@a.x": True})}, member.Membership(member.JOINABLE, aside=True)),
    ],
)
def test_membership_state_follows_from_local_data_and_peer_views(
    host: member.Host, others: dict[str, Any], expected: member.Membership
) -> None:
    assert member.determine_membership(host, "c", {"a": "down", "b": "down", "c": "down", **others}) == expected


@pytest.mark.parametrize(
    ("host", "others", "reason"),
    [
        (
            member.Host("rabbit@c.x", has_data=True, runs=True),
            {"a": View({"rabbit@a.x": True})},
            "runs as a separate cluster",
        ),
        (EMPTY_HOST, {"a": View({"rabbit@a.x": True}), "b": View({"rabbit@b.x": True})}, "form separate clusters"),
        (member.Host("rabbit@c.x", has_data=False, others=("rabbit@old.x",)), {}, "holdfast remove old.x"),
    ],
)
def test_conflicting_membership_fails_for_an_operator_to_resolve(
    host: member.Host, others: dict[str, Any], reason: str
) -> None:
    with pytest.raises(Failed, match=reason):
        member.determine_membership(host, "c", others)


@pytest.mark.parametrize(
    ("clusters", "holding", "expected"),
    [
        ("a b c", "", "b c"),
        ("a b c", "b", "a c"),
        ("ab ab c", "a b", "c"),
        ("ab ab c", "a b c", ""),
        ("abc abc abc", "", ""),
        ("a - c", "a", "c"),
    ],
)
def test_empty_unjoined_members_of_an_interrupted_run_are_detected(clusters: str, holding: str, expected: str) -> None:
    """clusters: the nodes that each of a, b and c sees. holding: the members that are not empty."""

    class FakeClient:
        def request_member(self, name: str, path: str) -> list[dict[str, str]]:
            has_vhost = name in holding.split()
            return [{"name": "/"}, *([{"name": "app"}] if has_vhost else [])] if "vhosts" in path else []

    views = {
        name: "down" if nodes == "-" else View(dict.fromkeys(nodes, True))
        for name, nodes in zip("abc", clusters.split(), strict=True)
    }
    assert member.unjoined_members(FakeClient(), views) == set(expected.split())


def test_data_directory_reveals_own_data_and_other_node_names(tmp_path: Path) -> None:
    for name in ("rabbit@c.x/quorum", "rabbit@old.x/quorum", "rabbit@c.x-plugins-expand/a", "rabbit@c.x.aside-1/a"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "rabbit@empty.x").mkdir()
    found = member.read_host(tmp_path, "rabbit@c.x", runs=False, mark=tmp_path / "none")
    assert found == member.Host("rabbit@c.x", has_data=True, others=("rabbit@old.x",))


def test_health_check_reports_member_and_replication_problems() -> None:
    views: dict[str, View | str] = {"a": View({**WITHOUT_C.nodes, "rabbit@d.x": True}), "b": ALL_RUNNING}
    assert health.check_membership(NODES, {**views, "c": "refused"}) == [
        "c does not respond: refused",
        "rabbit@d.x is a cluster member but is not declared; if it is permanently gone, "
        "remove it with `holdfast remove`",
    ]
    queue = {"vhost": "v", "name": "q", "type": "quorum", "members": ["a", "b", "c"], "online": ["a", "b", "c"]}
    assert health.check_replication([queue], 3) == []
    under_replicated = {**queue, "members": ["a"]}
    assert health.check_replication([under_replicated], 3) == ["quorum queue v/q has 1 of 3 replicas"]
    assert health.check_replication([under_replicated] * 7, 3)[5:] == ["2 more queues are degraded"]
    stuck = {**queue, "type": "stream", "online": ["a"]}
    assert health.check_replication([stuck], 3)[0] == "stream queue v/q is not replicated to b, c"


def test_the_guard_waits_for_the_stream_coordinator_after_a_join() -> None:
    (reason,) = state(needed={"a": COORDINATOR}).reasons("a")
    assert isinstance(reason, TransientReason)
    (reason,) = state(needed={"a": f"{COORDINATOR}, queue 'q' in vhost 'v'"}).reasons("a")
    assert not isinstance(reason, TransientReason)


def test_alarm_message_does_not_name_the_queried_member(serve: Serve, certificate: Path) -> None:
    alarm = (503, b'{"alarms": [{"resource": "disk space", "node": "rabbit@b.x"}]}')
    client = Client({"a": serve({"/api/health/checks/alarms": alarm}).url}, str(certificate), "holdfast", "x")
    assert client.health_check("a", "alarms") == "active alarms: disk space of rabbit@b.x"


def test_versions_are_queried_by_the_health_check_and_not_for_views(serve: Serve, certificate: Path) -> None:
    nodes = (200, b'[{"name": "rabbit@a.x", "running": true}]')
    servers = {
        name: serve({"/api/nodes": nodes, "/api/overview": (200, b'{"rabbitmq_version": "%s"}' % version)})
        for name, version in {"a": b"4.0.5", "b": b"4.1.0"}.items()
    }
    client = Client({name: server.url for name, server in servers.items()}, str(certificate), "holdfast", "x")
    assert get_views(client) == dict.fromkeys(servers, View({"rabbit@a.x": True}, []))
    assert [len(server.asked) for server in servers.values()] == [1, 1]
    assert health.check_versions(client, ["a", "b"]) == ["the members run different versions: 4.0.5, 4.1.0"]
    assert health.check_versions(client, ["b"]) == []
