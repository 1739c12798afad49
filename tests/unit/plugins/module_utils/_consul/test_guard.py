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


C_DOWN = healthy_except(server("c", healthy=False, alive=False), unreachable={"c": "refused"})


@pytest.mark.parametrize(
    ("view", "name", "reasons"),
    [
        pytest.param(HEALTHY, "a", [], id="the leader"),
        pytest.param(HEALTHY, "b", [], id="a follower"),
        pytest.param(
            C_DOWN,
            "b",
            ["c is unreachable: refused", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="another server is down",
        ),
        pytest.param(
            healthy_except(server("c", healthy=False, alive=False)),
            "b",
            ["c is down", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="another server is partitioned",
        ),
        pytest.param(
            healthy_except(unreachable={"c": "refused"}),
            "b",
            ["c is unreachable: refused", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="another server has just died",
        ),
        pytest.param(
            healthy_except(leaderless=frozenset("c")),
            "b",
            ["c has no contact with the leader yet", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="another server has just started",
        ),
        pytest.param(C_DOWN, "c", [], id="the server itself is down"),
        pytest.param(
            healthy_except(server("c", voter=False)),
            "b",
            ["c is not a voter yet", "1 of 2 voters would remain healthy, but the quorum is 2"],
            id="another server is not a voter yet",
        ),
        pytest.param(
            healthy_except(server("c", healthy=False)),
            "b",
            [
                "c is not healthy: it lags behind the leader or has lost contact",
                "1 of 3 voters would remain healthy, but the quorum is 2",
            ],
            id="another server lags",
        ),
        pytest.param(
            ClusterView(NAMES, {}, {name: server(name) for name in "ab"}),
            "b",
            ["c has not joined the cluster", "1 of 2 voters would remain healthy, but the quorum is 2"],
            id="another server never joined",
        ),
        pytest.param(
            healthy_except(replace(server("a"), leader=False)), "b", ["no server is the leader"], id="no leader"
        ),
        pytest.param(ClusterView(NAMES, error="no leader"), "b", ["cannot query Consul: no leader"], id="no quorum"),
        pytest.param(ClusterView(("a",), {}, {"a": server("a")}), "a", [], id="single server"),
        pytest.param(
            ClusterView(NAMES, unjoined=frozenset(NAMES), error="no leader"), "a", [], id="cluster never bootstrapped"
        ),
    ],
)
def test_guard_lists_reasons_against_stopping_a_server(view: ClusterView, name: str, reasons: list[str]) -> None:
    assert State(view).reasons(name) == reasons


def test_successor_is_most_current_healthy_voter_if_transfer_is_supported() -> None:
    newer = healthy_except(replace(server("a"), version="1.22.1+ent"))
    assert (State(newer).is_leader("a"), State(newer).successor("a")) == (True, "c")
    assert State(replace(newer, servers={**newer.servers, "c": server("c", healthy=False)})).successor("a") == "b"
    assert State(replace(newer, servers={"a": newer.servers["a"]})).successor("a") == ""
    assert State(HEALTHY).successor("a") == ""


def test_server_has_recovered_once_it_is_a_healthy_voter() -> None:
    state = State(HEALTHY)
    assert state.missing("b", state) == []
    assert State(healthy_except(server("b", voter=False))).missing("b", state) == ["b is not a voter yet"]
    assert State(C_DOWN).missing("c", state) == ["c is unreachable: refused"]
    assert State(healthy_except(leaderless=frozenset("b"))).missing("b", state) == [
        "b has no contact with the leader yet"
    ]
    assert State(ClusterView(NAMES, error="no leader")).missing("b", state) == ["no leader"]


@pytest.mark.parametrize(
    ("view", "message"),
    [
        (C_DOWN, ""),
        (
            healthy_except(server("b", healthy=False, alive=False)),
            "c was not removed: of the 2 remaining servers, b is not healthy, and quorum needs 2",
        ),
        (ClusterView(("c",), {}, {"c": server("c")}), "c is the only server"),
        (ClusterView(NAMES, error="no leader"), "c was not removed: no leader"),
    ],
)
def test_server_removal_requires_a_healthy_remaining_quorum(view: ClusterView, message: str) -> None:
    if not message:
        removal.check_removable("c", view)
        return
    with pytest.raises(Failed, match=message):
        removal.check_removable("c", view)


RING = {"NumNodes": 3, "Keys": {"K1": 3}, "PrimaryKeys": {"K1": 3}}


@pytest.mark.parametrize(
    ("view", "extra", "problems"),
    [
        (HEALTHY, health.SecurityState([RING]), []),
        (C_DOWN, health.SecurityState(), ["c is unreachable: refused"]),
        (healthy_except(server("d")), health.SecurityState(), ["d is a server but is not declared"]),
        (
            healthy_except(replace(server("c"), version="1.15.0")),
            health.SecurityState(),
            ["servers run different versions: b runs 1.14.11, c runs 1.15.0; an upgrade was interrupted, rerun it"],
        ),
        (
            HEALTHY,
            health.SecurityState([{**RING, "Keys": {"K1": 3, "K2": 2}}], anonymous_read=True),
            [
                "gossip keys differ between members; deploy the site to synchronize them",
                "a client without a token can read keys: the default ACL policy is not deny",
            ],
        ),
        (ClusterView(NAMES, error="no leader"), health.SecurityState(), ["cannot query the cluster: no leader"]),
    ],
)
def test_health_check_reports_cluster_problems(
    view: ClusterView, extra: health.SecurityState, problems: list[str]
) -> None:
    assert health.find_problems(NAMES, view, extra) == problems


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
            "c may have cluster data but is unreachable",
            id="one server is unreachable",
        ),
        pytest.param({"a": "refused", "b": "refused"}, "a, b may have cluster data", id="all servers are unreachable"),
    ],
)
def test_existing_cluster_is_detected_from_server_responses(found: dict[str, Any], expected: bool | str) -> None:
    verdict = bootstrap.detect_cluster(found)
    assert expected in verdict if isinstance(expected, str) and isinstance(verdict, str) else verdict == expected


@pytest.mark.parametrize(
    ("ring", "accepted", "former", "requests"),
    [
        pytest.param(RING, ["K1"], [], [], id="unchanged"),
        pytest.param(RING, ["K1", "K2"], [], [("POST", "K2")], id="key added"),
        pytest.param(
            {**RING, "Keys": {"K1": 3, "K2": 2}},
            ["K1", "K2"],
            [],
            [("POST", "K2")],
            id="one member lacks the new key",
        ),
        pytest.param(
            {**RING, "Keys": {"K1": 3, "K2": 3}}, ["K2", "K1"], [], [("PUT", "K2")], id="primary key switched"
        ),
        pytest.param(
            {"NumNodes": 3, "Keys": {"K1": 3, "K2": 3}, "PrimaryKeys": {"K2": 3}},
            ["K2"],
            ["K1", "K0"],
            [("DELETE", "K1")],
            id="old key retired",
        ),
        pytest.param({**RING, "Keys": {"K1": 3, "theirs": 3}}, ["K1"], [], [], id="unmanaged key is kept"),
        pytest.param(RING, [], ["K1"], [], id="no keys declared"),
    ],
)
def test_gossip_keyring_plan_follows_the_secret(
    ring: dict[str, Any], accepted: list[str], former: list[str], requests: list[tuple[str, str]]
) -> None:
    found = plan([ring], accepted, former)
    assert [request[:2] for request in found] == requests
    assert not any(key in request.description for request in found for key in ("K0", "K1", "K2"))
