# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consul cluster checks: stopping or removing a server, health, cluster detection and the gossip keyring."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import bootstrap, health, removal
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import ClusterView, Server
from ansible_collections.holdfast.platform.plugins.module_utils._consul.guard import State
from ansible_collections.holdfast.platform.plugins.module_utils._consul.keyring import plan
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

NAMES = ("a", "b", "c")


def server(name: str, **extra: Any) -> Server:
    return Server(name, f"id-{name}", "1.14.11", leader=name == "a", index=100 + ord(name), **extra)


HEALTHY = ClusterView(NAMES, {}, {name: server(name) for name in NAMES})


def healthy_except(*changed: Server, **extra: Any) -> ClusterView:
    return replace(HEALTHY, servers={**HEALTHY.servers, **{member.name: member for member in changed}}, **extra)


C_DOWN = healthy_except(server("c", healthy=False, alive=False), silent={"c": "refused"})


@pytest.mark.parametrize(
    ("reading", "name", "reasons"),
    [
        pytest.param(HEALTHY, "a", [], id="the leader"),
        pytest.param(HEALTHY, "b", [], id="a follower"),
        pytest.param(
            C_DOWN,
            "b",
            ["c does not answer: refused", "1 healthy of 3 voters would be left, and the quorum is 2"],
            id="another server is down",
        ),
        pytest.param(
            healthy_except(server("c", healthy=False, alive=False)),
            "b",
            ["c is down", "1 healthy of 3 voters would be left, and the quorum is 2"],
            id="another server is partitioned",
        ),
        pytest.param(
            healthy_except(silent={"c": "refused"}),
            "b",
            ["c does not answer: refused", "1 healthy of 3 voters would be left, and the quorum is 2"],
            id="another server has just died",
        ),
        pytest.param(
            healthy_except(deaf=frozenset("c")),
            "b",
            ["c does not hear from the leader yet", "1 healthy of 3 voters would be left, and the quorum is 2"],
            id="another server has just started",
        ),
        pytest.param(C_DOWN, "c", [], id="the server itself is down"),
        pytest.param(
            healthy_except(server("c", voter=False)),
            "b",
            ["c has no vote yet", "1 healthy of 2 voters would be left, and the quorum is 2"],
            id="another server is not a voter yet",
        ),
        pytest.param(
            healthy_except(server("c", healthy=False)),
            "b",
            [
                "c is not healthy: it trails the leader, or does not hear from it",
                "1 healthy of 3 voters would be left, and the quorum is 2",
            ],
            id="another server lags",
        ),
        pytest.param(
            ClusterView(NAMES, {}, {name: server(name) for name in "ab"}),
            "b",
            ["c has not joined the cluster", "1 healthy of 2 voters would be left, and the quorum is 2"],
            id="another server never joined",
        ),
        pytest.param(healthy_except(replace(server("a"), leader=False)), "b", ["no server leads"], id="no leader"),
        pytest.param(ClusterView(NAMES, error="no leader"), "b", ["Consul can't be asked: no leader"], id="no quorum"),
        pytest.param(ClusterView(("a",), {}, {"a": server("a")}), "a", [], id="single server"),
        pytest.param(
            ClusterView(NAMES, alone=frozenset(NAMES), error="no leader"), "a", [], id="cluster never bootstrapped"
        ),
    ],
)
def test_guard_lists_reasons_against_stopping_a_server(reading: ClusterView, name: str, reasons: list[str]) -> None:
    assert State(reading).reasons(name) == reasons


def test_successor_is_most_current_healthy_voter_if_transfer_is_supported() -> None:
    newer = healthy_except(replace(server("a"), version="1.22.1+ent"))
    assert (State(newer).is_leader("a"), State(newer).successor("a")) == (True, "c")
    assert State(replace(newer, servers={**newer.servers, "c": server("c", healthy=False)})).successor("a") == "b"
    assert State(replace(newer, servers={"a": newer.servers["a"]})).successor("a") == ""
    assert State(HEALTHY).successor("a") == ""


def test_server_has_recovered_once_it_is_a_healthy_voter() -> None:
    state = State(HEALTHY)
    assert state.missing("b", state) == []
    assert State(healthy_except(server("b", voter=False))).missing("b", state) == ["b has no vote yet"]
    assert State(C_DOWN).missing("c", state) == ["c does not answer: refused"]
    assert State(healthy_except(deaf=frozenset("b"))).missing("b", state) == ["b does not hear from the leader yet"]
    assert State(ClusterView(NAMES, error="no leader")).missing("b", state) == ["no leader"]


@pytest.mark.parametrize(
    ("reading", "message"),
    [
        (C_DOWN, ""),
        (
            healthy_except(server("b", healthy=False, alive=False)),
            "c stays: of the 2 servers without it, b is not healthy, and 2",
        ),
        (ClusterView(("c",), {}, {"c": server("c")}), "c is the only server"),
        (ClusterView(NAMES, error="no leader"), "c stays: no leader"),
    ],
)
def test_server_removal_requires_a_healthy_remaining_quorum(reading: ClusterView, message: str) -> None:
    if not message:
        removal.check_removable("c", reading)
        return
    with pytest.raises(Failed, match=message):
        removal.check_removable("c", reading)


RING = {"NumNodes": 3, "Keys": {"old": 3}, "PrimaryKeys": {"old": 3}}


@pytest.mark.parametrize(
    ("reading", "extra", "problems"),
    [
        (HEALTHY, health.SecurityState([RING]), []),
        (C_DOWN, health.SecurityState(), ["c does not answer: refused"]),
        (healthy_except(server("d")), health.SecurityState(), ["d is a server, and nobody declared it"]),
        (
            healthy_except(replace(server("c"), version="1.15.0")),
            health.SecurityState(),
            ["servers of several versions: b has 1.14.11, c has 1.15.0; an upgrade was cut off, run it again"],
        ),
        (
            HEALTHY,
            health.SecurityState([{**RING, "Keys": {"old": 3, "new": 2}}], open_door=True),
            [
                "not all members have the same gossip keys; a run of the site brings them together",
                "a client without a token may read keys: the default policy is not deny",
            ],
        ),
        (ClusterView(NAMES, error="no leader"), health.SecurityState(), ["the cluster can't be asked: no leader"]),
    ],
)
def test_health_check_reports_cluster_problems(
    reading: ClusterView, extra: health.SecurityState, problems: list[str]
) -> None:
    assert health.find_problems(NAMES, reading, extra) == problems


def test_mixed_versions_are_accepted_during_an_upgrade() -> None:
    assert (
        health.find_problems(
            NAMES, healthy_except(replace(server("c"), version="1.15.0")), health.SecurityState(), upgrading=True
        )
        == []
    )


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        pytest.param({"a": [], "b": [], "c": []}, False, id="all servers are empty"),
        pytest.param({"a": [], "b": ["a", "b"], "c": "refused"}, True, id="one server knows of a cluster"),
        pytest.param(
            {"a": [], "b": [], "c": "refused"},
            "c may have its data, but does not answer",
            id="one server is unreachable",
        ),
        pytest.param({"a": "refused", "b": "refused"}, "a, b may have its data", id="all servers are unreachable"),
    ],
)
def test_existing_cluster_is_detected_from_server_responses(found: dict[str, Any], expected: bool | str) -> None:
    verdict = bootstrap.detect_cluster(found)
    assert expected in verdict if isinstance(expected, str) and isinstance(verdict, str) else verdict == expected


@pytest.mark.parametrize(
    ("ring", "accepted", "former", "requests"),
    [
        pytest.param(RING, ["old"], [], [], id="unchanged"),
        pytest.param(RING, ["old", "new"], [], [("POST", "new")], id="key added"),
        pytest.param(
            {**RING, "Keys": {"old": 3, "new": 2}},
            ["old", "new"],
            [],
            [("POST", "new")],
            id="one member lacks the new key",
        ),
        pytest.param(
            {**RING, "Keys": {"old": 3, "new": 3}}, ["new", "old"], [], [("PUT", "new")], id="primary key switched"
        ),
        pytest.param(
            {"NumNodes": 3, "Keys": {"old": 3, "new": 3}, "PrimaryKeys": {"new": 3}},
            ["new"],
            ["old", "older"],
            [("DELETE", "old")],
            id="old key retired",
        ),
        pytest.param({**RING, "Keys": {"old": 3, "theirs": 3}}, ["old"], [], [], id="unmanaged key is kept"),
        pytest.param(RING, [], ["old"], [], id="no keys declared"),
    ],
)
def test_gossip_keyring_plan_follows_the_secret(
    ring: dict[str, Any], accepted: list[str], former: list[str], requests: list[tuple[str, str]]
) -> None:
    found = plan([ring], accepted, former)
    assert [request[:2] for request in found] == requests
    assert not any(key in request.words for request in found for key in ("new", "older"))
