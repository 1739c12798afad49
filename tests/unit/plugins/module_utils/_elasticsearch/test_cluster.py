# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cases of an Elasticsearch cluster: whether there is one, and whether all is well."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import capacity, client, founding, health
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import View
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.guard import Shard, State, read_shards
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import (
    ALLOCATION,
    EXCLUDED,
    excluding,
)

NAMES = frozenset("abc")
FINE = View("a", NAMES)
NEW = View(alone=True)
#: What 8.19.21 says of a member that has started without data and without a word of who founds.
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


def test_a_member_without_a_cluster_is_told_from_one_that_lost_its_master() -> None:
    assert client.read_formation(REPORT, "a")
    assert not client.read_formation(REPORT, "b")
    assert not client.read_formation({"indicators": {"master_is_stable": {"status": "green"}}}, "a")


def test_the_state_of_a_cluster_is_read() -> None:
    said = {"cluster_uuid": "x", "master_node": "1", "nodes": {"1": {"name": "a"}, "2": {"name": "b"}}}
    assert client.read_view(said) == View("a", frozenset("ab"))
    assert client.read_view({"master_node": None, "nodes": {"1": {"name": "a"}}}) == View("", frozenset("a"))


@pytest.mark.parametrize(
    ("views", "found"),
    [
        pytest.param({"a": FINE, "b": FINE, "c": FINE}, True, id="a cluster"),
        pytest.param({"a": NEW, "b": NEW, "c": NEW}, False, id="none, and all say so"),
        pytest.param({"a": FINE, "b": NEW, "c": "refused"}, True, id="a new member beside a cluster"),
        pytest.param(
            {"a": NEW, "b": NEW, "c": "refused"}, "c may have the cluster's data", id="who is silent may know"
        ),
        pytest.param({"a": NEW, "b": View(), "c": NEW}, "b can't choose a master", id="an old member waits for others"),
    ],
)
def test_whether_there_is_a_cluster_is_for_its_members_to_say(views: dict[str, View | str], found: bool | str) -> None:
    said = founding.judge(views)
    assert found in said if isinstance(found, str) and isinstance(said, str) else said is found


@pytest.mark.parametrize(
    ("views", "problems"),
    [
        pytest.param({"a": FINE, "b": FINE, "c": FINE}, [], id="all well"),
        pytest.param(
            {"a": View("a", frozenset("ab")), "b": View("a", frozenset("ab")), "c": "refused"},
            ["c gives no answer: refused", "a does not see c", "b does not see c"],
            id="one is down",
        ),
        pytest.param({"a": FINE, "b": FINE, "c": View()}, ["c hears of no master"], id="one is cut off"),
        pytest.param(
            {"a": View("a", frozenset("a")), "b": View("b", frozenset("b"))},
            ["a does not see b", "b does not see a", "the members follow several masters: a, b"],
            id="two clusters",
        ),
        pytest.param({"a": FINE, "b": FINE}, ["c is a member, and nobody declared it"], id="a stranger"),
    ],
)
def test_what_is_wrong_with_the_members(views: dict[str, View | str], problems: list[str]) -> None:
    assert health.judge(views) == problems


def shard(index: str, state: str = "STARTED", kind: str = "r") -> dict[str, Any]:
    return {"index": index, "prirep": kind, "state": state}


def test_indices_without_all_their_copies_are_named_once() -> None:
    shards = [
        shard("fine", kind="p"),
        shard("moves", "RELOCATING"),
        shard("thin", "UNASSIGNED"),
        shard("lost", "UNASSIGNED"),
        shard("lost", "UNASSIGNED", "p"),
    ]
    assert health.unassigned(shards) == [
        "1 indices can't be read or written in part, such as lost",
        "1 indices lack copies, such as thin",
    ]
    assert health.unassigned(shards[:2]) == []


def test_why_a_copy_is_not_made() -> None:
    def decider(name: str, said: str, decision: str = "NO") -> dict[str, str]:
        return {"decider": name, "decision": decision, "explanation": said}

    there, full = decider("same_shard", "it has one"), decider("disk_threshold", "the disk is full")
    nodes = [
        {"node_name": "a", "deciders": [there]},
        {"node_name": "b", "deciders": [full, decider("throttling", "later", "THROTTLE")]},
    ]
    explained = {"node_allocation_decisions": nodes}
    assert health.refusals(explained) == "a: it has one; b: the disk is full"
    assert health.refusals(explained, but=("same_shard",)) == "b: the disk is full"
    assert health.refusals({}) == ""


@pytest.mark.parametrize(
    ("refusing", "problems"),
    [(["node_version"], 0), (["node_version", "disk_threshold"], 2), (["disk_threshold"], 2)],
)
def test_an_upgrade_may_start_when_only_old_members_hold_a_replica_back(refusing: list[str], problems: int) -> None:
    deciders = [{"decider": name, "decision": "NO", "explanation": name} for name in refusing]
    answers = {
        "/_cat/shards": [{**shard("new", kind="p"), "shard": "0"}, {**shard("new", "UNASSIGNED"), "shard": "0"}],
        "/_cluster/settings": {"persistent": {}, "transient": {}},
        "/_cluster/allocation/explain": {"node_allocation_decisions": [{"node_name": "a", "deciders": deciders}]},
        "/_all/_settings": {},
    }
    member: Any = SimpleNamespace(ask=lambda _member, where, **_: answers[where.partition("?")[0]])
    assert len(health.problems(member, "a", "8.19.22")) == problems


@pytest.mark.parametrize(
    ("watermark", "headroom", "free"),
    [("85%", "-1", 1500), ("0.75", "-1", 2500), ("85%", "1kb", 1024), ("2kb", "-1", 2048), ("10b", "200GB", 10)],
)
def test_the_space_that_the_low_watermark_reserves(watermark: str, headroom: str, free: int) -> None:
    settings = {capacity.WATERMARK: watermark, f"{capacity.WATERMARK}.max_headroom": headroom}
    assert capacity.reserve(settings, 10_000) == pytest.approx(free)


@pytest.mark.parametrize(
    ("holders", "room", "zones"),
    [
        pytest.param("ab", 40, ["a", "b"], id="one replica is rebuilt, and does not fit"),
        pytest.param("ab", 60, [], id="it fits"),
        pytest.param("abc", 0, [], id="a copy in every zone is not rebuilt"),
        pytest.param("a", 0, [], id="no replica to rebuild from"),
    ],
)
def test_zones_whose_shards_would_not_fit_elsewhere(holders: str, room: int, zones: list[str]) -> None:
    shards = [{"index": "orders", "shard": "0", "node": node, "store": "100"} for node in holders]
    found = capacity.shortages({node: node for node in "abc"}, dict.fromkeys("abc", room), shards)
    assert [message.split()[2] for message in found] == zones


def test_a_restart_that_was_cut_off_is_seen() -> None:
    narrowed = {"persistent": {ALLOCATION: "primaries"}, "transient": {}}
    assert health.narrowed(narrowed) == [f"{ALLOCATION} is primaries, so that lost copies are not made anew"]
    assert health.narrowed({"persistent": {}, "transient": {}}) == []
    removing = {"persistent": {EXCLUDED: excluding("x-*", "b")}, "transient": {}}
    assert health.narrowed(removing) == ["b gets no copies, since its removal was cut off: remove it, or run the site"]


def test_several_versions_are_a_problem() -> None:
    nodes = {"nodes": {"1": {"version": "8.19.21"}, "2": {"version": "8.11.0"}}}
    assert health.versions(nodes) == ["the members have different versions: 8.11.0, 8.19.21"]
    assert health.versions({"nodes": {"1": {"version": "8.19.21"}}}) == []


ALL = {"a": FINE, "b": FINE, "c": FINE}
#: `orders` has its copies on a and b. `lonely` is configured without replicas, and is on c.
SHARDS = [
    Shard("orders", "0", "STARTED", "a", primary=True),
    Shard("orders", "0", "STARTED", "b"),
    Shard("lonely", "0", "STARTED", "c", primary=True),
]
LESS = {"a": View("a", frozenset("ab")), "b": View("a", frozenset("ab")), "c": "refused"}


@pytest.mark.parametrize(
    ("state", "name", "reasons"),
    [
        pytest.param(State(ALL, SHARDS), "a", [], id="its shards are elsewhere, too"),
        pytest.param(State(ALL, SHARDS), "c", [], id="an index without replicas"),
        pytest.param(
            State(ALL, [*SHARDS, Shard("lonely", "0", "UNASSIGNED")]),
            "c",
            ["nobody else has a copy of lonely"],
            id="the replica is missing",
        ),
        pytest.param(
            State(ALL, [*SHARDS, Shard("orders", "0", "UNASSIGNED")]), "a", [], id="a third copy that has no place"
        ),
        pytest.param(
            State(ALL, [*SHARDS, Shard("new", "0", "INITIALIZING", "b")]),
            "a",
            ["copies are on their way: new"],
            id="one is being made",
        ),
        pytest.param(
            State(LESS, SHARDS),
            "a",
            ["b does not see c", "c does not answer: refused"],
            id="another is down",
        ),
        pytest.param(State(LESS, SHARDS), "c", [], id="it is down itself"),
        pytest.param(State(ALL, error="no member has a master"), "a", ["no member has a master"], id="nobody leads"),
        pytest.param(State({"a": View("a", frozenset("a"))}, SHARDS), "a", [], id="a cluster of one"),
    ],
)
def test_a_member_may_stop_when_the_others_have_all_that_it_has(state: State, name: str, reasons: list[str]) -> None:
    assert state.reasons(name) == reasons


def test_a_member_is_back_when_all_copies_are() -> None:
    before = State(ALL, SHARDS)
    assert State(LESS, SHARDS[1:]).missing("c", before)[0] == "a does not see c"
    behind = State(ALL, [Shard("orders", "0", "INITIALIZING", "a"), *SHARDS[1:]])
    assert behind.missing("a", before) == ["a has not caught up with orders"]
    assert State(ALL, SHARDS).missing("a", before) == []
    assert State(ALL, SHARDS[:2]).missing("a", before) == [], "an index that was deleted meanwhile is not waited for"


def test_shards_are_read_as_the_interface_lists_them() -> None:
    said = [
        {**shard("x", "RELOCATING", "p"), "shard": "0", "node": "a -> 10.0.0.1 r3QeyPyRQWeWrwLJpDwPVQ b"},
        {**shard("x", "UNASSIGNED"), "shard": "1", "node": None},
    ]
    assert read_shards(said) == [Shard("x", "0", "RELOCATING", "a", primary=True), Shard("x", "1", "UNASSIGNED")]
