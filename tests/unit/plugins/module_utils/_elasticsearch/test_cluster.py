# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch cluster checks: cluster detection, health, capacity and the guard."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import (
    bootstrap,
    capacity,
    client,
    health,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import View
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.guard import Shard, State, parse_shards
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import (
    ALLOCATION,
    EXCLUDED,
    add_exclusion,
)

NAMES = frozenset("abc")
HEALTHY = View("a", NAMES)
NEW = View(never_joined=True)
#: Health report from 8.19.21 for a member that started without data and without `cluster.initial_master_nodes`.
REPORT = {
    "indicators": {
        "master_is_stable": {
            "status": "red",
            "details": {
                "current_master": {"node_id": None, "name": None},
                "recent_masters": [],
                "cluster_formation": [
                    {
                        "cluster_formation_message": "master not discovered yet, this node has not previously joined a "
                        "bootstrapped cluster, and [cluster.initial_master_nodes] is empty on this node",
                        "name": "a",
                        "node_id": "r3QeyPyRQWeWrwLJpDwPVQ",
                    }
                ],
            },
        }
    }
}


def test_new_member_is_distinguished_from_one_that_lost_its_master() -> None:
    assert client.never_joined(REPORT, "a")
    assert not client.never_joined(REPORT, "b")
    assert not client.never_joined({"indicators": {"master_is_stable": {"status": "green"}}}, "a")


def test_cluster_state_is_parsed_into_master_and_members() -> None:
    reported = {"cluster_uuid": "x", "master_node": "1", "nodes": {"1": {"name": "a"}, "2": {"name": "b"}}}
    assert client.parse_view(reported) == View("a", frozenset("ab"))
    assert client.parse_view({"master_node": None, "nodes": {"1": {"name": "a"}}}) == View("", frozenset("a"))


@pytest.mark.parametrize(
    ("views", "result"),
    [
        pytest.param({"a": HEALTHY, "b": HEALTHY, "c": HEALTHY}, True, id="existing cluster"),
        pytest.param({"a": NEW, "b": NEW, "c": NEW}, False, id="all members are new"),
        pytest.param({"a": HEALTHY, "b": NEW, "c": "refused"}, True, id="a new member beside a cluster"),
        pytest.param(
            {"a": NEW, "b": NEW, "c": "refused"},
            "c may hold the cluster's data",
            id="an unreachable member may have data",
        ),
        pytest.param(
            {"a": NEW, "b": View(), "c": NEW}, "b cannot elect a master", id="an existing member waits for quorum"
        ),
    ],
)
def test_existing_cluster_is_detected_from_member_views(views: dict[str, View | str], result: bool | str) -> None:
    reported = bootstrap.detect_cluster(views)
    assert result in reported if isinstance(result, str) and isinstance(reported, str) else reported is result


@pytest.mark.parametrize(
    ("views", "problems"),
    [
        pytest.param({"a": HEALTHY, "b": HEALTHY, "c": HEALTHY}, [], id="healthy"),
        pytest.param(
            {"a": View("a", frozenset("ab")), "b": View("a", frozenset("ab")), "c": "refused"},
            ["c is unreachable: refused", "a does not see c", "b does not see c"],
            id="one member is down",
        ),
        pytest.param(
            {"a": HEALTHY, "b": HEALTHY, "c": View()}, ["c has not discovered a master"], id="one member is partitioned"
        ),
        pytest.param(
            {"a": View("a", frozenset("a")), "b": View("b", frozenset("b"))},
            ["a does not see b", "b does not see a", "the members report different masters: a, b"],
            id="split brain",
        ),
        pytest.param(
            {"a": HEALTHY, "b": HEALTHY}, ["c is in the cluster but not in the inventory"], id="undeclared member"
        ),
    ],
)
def test_health_check_reports_membership_problems(views: dict[str, View | str], problems: list[str]) -> None:
    assert health.membership_problems(views) == problems


def shard(index: str, state: str = "STARTED", kind: str = "r") -> dict[str, Any]:
    return {"index": index, "prirep": kind, "state": state}


def test_indices_with_unassigned_shards_are_reported_once() -> None:
    shards = [
        shard("fine", kind="p"),
        shard("moves", "RELOCATING"),
        shard("thin", "UNASSIGNED"),
        shard("lost", "UNASSIGNED"),
        shard("lost", "UNASSIGNED", "p"),
    ]
    assert health.unassigned(shards) == [
        "1 indices have unavailable primary shards, such as lost",
        "1 indices are missing replicas, such as thin",
    ]
    assert health.unassigned(shards[:2]) == []


def test_allocation_refusals_are_explained_per_node() -> None:
    def decider(name: str, reported: str, decision: str = "NO") -> dict[str, str]:
        return {"decider": name, "decision": decision, "explanation": reported}

    same_shard, disk_full = decider("same_shard", "it has one"), decider("disk_threshold", "the disk is full")
    nodes = [
        {"node_name": "a", "deciders": [same_shard]},
        {"node_name": "b", "deciders": [disk_full, decider("throttling", "later", "THROTTLE")]},
    ]
    explained = {"node_allocation_decisions": nodes}
    assert health.allocation_denials(explained) == "a: it has one; b: the disk is full"
    assert health.allocation_denials(explained, but=("same_shard",)) == "b: the disk is full"
    assert health.allocation_denials({}) == ""


@pytest.mark.parametrize(
    ("refusing", "problems"),
    [(["node_version"], 0), (["node_version", "disk_threshold"], 2), (["disk_threshold"], 2)],
)
def test_replica_blocked_only_by_node_version_does_not_block_an_upgrade(refusing: list[str], problems: int) -> None:
    deciders = [{"decider": name, "decision": "NO", "explanation": name} for name in refusing]
    responses = {
        "/_cat/shards": [{**shard("new", kind="p"), "shard": "0"}, {**shard("new", "UNASSIGNED"), "shard": "0"}],
        "/_cluster/settings": {"persistent": {}, "transient": {}},
        "/_cluster/allocation/explain": {"node_allocation_decisions": [{"node_name": "a", "deciders": deciders}]},
        "/_all/_settings": {},
    }
    member: Any = SimpleNamespace(request_member=lambda _member, path, **_: responses[path.partition("?")[0]])
    assert len(health.problems(member, "a", "8.19.22")) == problems


@pytest.mark.parametrize(
    ("watermark", "headroom", "free"),
    [("85%", "-1", 1500), ("0.75", "-1", 2500), ("85%", "1kb", 1024), ("2kb", "-1", 2048), ("10b", "200GB", 10)],
)
def test_low_watermark_is_converted_to_reserved_bytes(watermark: str, headroom: str, free: int) -> None:
    settings = {capacity.WATERMARK: watermark, f"{capacity.WATERMARK}.max_headroom": headroom}
    assert capacity.reserved_bytes(settings, 10_000) == pytest.approx(free)


@pytest.mark.parametrize(
    ("holders", "free_space", "zones"),
    [
        pytest.param("ab", 40, ["a", "b"], id="the rebuilt replica does not fit"),
        pytest.param("ab", 60, [], id="the rebuilt replica fits"),
        pytest.param("abc", 0, [], id="a shard present in every zone is not rebuilt"),
        pytest.param("a", 0, [], id="no replica to rebuild from"),
    ],
)
def test_zones_whose_shards_would_not_fit_elsewhere_are_reported(
    holders: str, free_space: int, zones: list[str]
) -> None:
    shards = [{"index": "orders", "shard": "0", "node": node, "store": "100"} for node in holders]
    result = capacity.shortages({node: node for node in "abc"}, dict.fromkeys("abc", free_space), shards)
    assert [message.split()[2] for message in result] == zones


def test_interrupted_restart_or_removal_is_reported() -> None:
    restricted = {"persistent": {ALLOCATION: "primaries"}, "transient": {}}
    assert health.allocation_restrictions(restricted) == [
        f"{ALLOCATION} is primaries, so missing replicas are not allocated"
    ]
    assert health.allocation_restrictions({"persistent": {}, "transient": {}}) == []
    removing = {"persistent": {EXCLUDED: add_exclusion("x-*", "b")}, "transient": {}}
    assert health.allocation_restrictions(removing) == [
        "b is excluded from shard allocation because its removal was interrupted: repeat the removal, or "
        "run `holdfast deploy`"
    ]


def test_write_probe_reports_a_cluster_without_a_master() -> None:
    assert health.probe(SimpleNamespace(), []) == ["no Elasticsearch member has a master"]


def test_mixed_versions_are_reported() -> None:
    nodes = {"nodes": {"1": {"version": "8.19.21"}, "2": {"version": "8.11.0"}}}
    assert health.mixed_versions(nodes) == ["the members run different versions: 8.11.0, 8.19.21"]
    assert health.mixed_versions({"nodes": {"1": {"version": "8.19.21"}}}) == []


ALL_UP = {"a": HEALTHY, "b": HEALTHY, "c": HEALTHY}
#: `orders` has its primary on a and its replica on b. `lonely` is configured without replicas, and is on c.
SHARDS = [
    Shard("orders", "0", "STARTED", "a", primary=True),
    Shard("orders", "0", "STARTED", "b"),
    Shard("lonely", "0", "STARTED", "c", primary=True),
]
C_DOWN = {"a": View("a", frozenset("ab")), "b": View("a", frozenset("ab")), "c": "refused"}


@pytest.mark.parametrize(
    ("state", "name", "reasons"),
    [
        pytest.param(State(ALL_UP, SHARDS), "a", [], id="shards are replicated on other members"),
        pytest.param(State(ALL_UP, SHARDS), "c", [], id="an index without replicas"),
        pytest.param(
            State(ALL_UP, [*SHARDS, Shard("lonely", "0", "UNASSIGNED")]),
            "c",
            ["no other member has an active shard copy of lonely"],
            id="the replica is missing",
        ),
        pytest.param(
            State(ALL_UP, [*SHARDS, Shard("orders", "0", "UNASSIGNED")]), "a", [], id="a second replica is unassigned"
        ),
        pytest.param(
            State(ALL_UP, [*SHARDS, Shard("new", "0", "INITIALIZING", "b")]),
            "a",
            ["shards are initializing or relocating: new"],
            id="a replica is initializing",
        ),
        pytest.param(
            State(C_DOWN, SHARDS),
            "a",
            ["b does not see c", "c is unreachable: refused"],
            id="another member is down",
        ),
        pytest.param(State(C_DOWN, SHARDS), "c", [], id="the member itself is down"),
        pytest.param(State(ALL_UP, error="no member has a master"), "a", ["no member has a master"], id="no master"),
        pytest.param(State({"a": View("a", frozenset("a"))}, SHARDS), "a", [], id="single-node cluster"),
    ],
)
def test_member_may_stop_only_if_other_members_hold_its_shards(state: State, name: str, reasons: list[str]) -> None:
    assert state.reasons(name) == reasons


def test_member_has_recovered_once_all_its_shards_are_started() -> None:
    before = State(ALL_UP, SHARDS)
    assert State(C_DOWN, SHARDS[1:]).missing("c", before)[0] == "a does not see c"
    behind = State(ALL_UP, [Shard("orders", "0", "INITIALIZING", "a"), *SHARDS[1:]])
    assert behind.missing("a", before) == ["a has not caught up with orders"]
    assert State(ALL_UP, SHARDS).missing("a", before) == []
    assert State(ALL_UP, SHARDS[:2]).missing("a", before) == [], "an index that was deleted meanwhile is not waited for"


def test_cat_shards_response_is_parsed() -> None:
    reported = [
        {**shard("x", "RELOCATING", "p"), "shard": "0", "node": "a -> 10.0.0.1 r3QeyPyRQWeWrwLJpDwPVQ b"},
        {**shard("x", "UNASSIGNED"), "shard": "1", "node": None},
    ]
    assert parse_shards(reported) == [Shard("x", "0", "RELOCATING", "a", primary=True), Shard("x", "1", "UNASSIGNED")]
