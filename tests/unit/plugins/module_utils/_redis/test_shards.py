# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis Cluster: the observed state, the next steps to converge, and which member may stop."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import shards
from ansible_collections.holdfast.platform.plugins.module_utils._redis.shards import ClusterView, Node, Peer, Ranges
from ansible_collections.holdfast.platform.plugins.module_utils._redis.shards_guard import State

ZONES = {"a1": "a", "b1": "b", "c1": "c", "a2": "a", "b2": "b", "c2": "c"}
THIRDS: tuple[Ranges, ...] = (((0, 5460),), ((5461, 10921),), ((10922, 16383),))
#: The slots of each primary and the primary of each replica in a healthy cluster.
PRIMARY_SLOTS: dict[str, Ranges] = dict(zip(("a1", "b1", "c1"), THIRDS, strict=True))
REPLICA_OF = {"a2": "b1", "b2": "c1", "c2": "a1"}


def address(name: str) -> str:
    return f"10.0.{ord(name[0]) - 96}.{name[1]}:6379"


def cluster(
    slots: Mapping[str, Ranges] | None = None,
    replica_of: Mapping[str, str] | None = None,
    *,
    down: tuple[str, ...] = (),
    unjoined: tuple[str, ...] = (),
    extra: tuple[Peer, ...] = (),
    **changes: Any,
) -> ClusterView:
    """Return a cluster whose nodes share one view. down: unreachable nodes. unjoined: nodes that have not joined.

    extra: additional entries in the shared view. changes: fields to override on all nodes.
    """
    slots = PRIMARY_SLOTS if slots is None else slots
    replica_of = REPLICA_OF if replica_of is None else replica_of
    peers = {
        name: Peer(
            name * 4,
            address(name),
            frozenset({"fail"} if name in down else ()),
            replica_of[name] * 4 if name in replica_of else "",
            slots.get(name, ()),
        )
        for name in ZONES
    }
    common = {peer.id: peer for name, peer in peers.items() if name not in unjoined} | {peer.id: peer for peer in extra}
    nodes = {}
    for name, zone in ZONES.items():
        own = peers[name]
        node = Node(name, zone, address(name), own.id, {own.id: own} if name in unjoined else common)
        node = replace(node, linked=name in replica_of, offset=100, **changes)
        nodes[name] = Node(name, zone, address(name), error="no response") if name in down else node
    return ClusterView(nodes)


def step_descriptions(reading: ClusterView) -> list[str]:
    return [step.text for step in shards.next_steps(reading, 1)]


FRESH = cluster({}, {}, unjoined=tuple(ZONES), state="fail")
MET = cluster({}, {}, state="fail")
#: Zone a failed and recovered. Its replica in zone c was promoted, so c has two of the three primaries.
UNBALANCED = cluster({"c2": THIRDS[0], "b1": THIRDS[1], "c1": THIRDS[2]}, {"a1": "c2", "a2": "b1", "b2": "c1"})


@pytest.mark.parametrize(
    ("observed", "result"),
    [
        (cluster(), []),
        pytest.param(
            FRESH, [f"{name} joins the cluster" for name in ("a2", "b1", "b2", "c1", "c2")], id="no nodes have met"
        ),
        pytest.param(
            MET,
            ["a1 is assigned slots 0-5460", "b1 is assigned slots 5461-10921", "c1 is assigned slots 10922-16383"],
            id="no slots are assigned",
        ),
        pytest.param(
            cluster({"b1": THIRDS[1]}, {}, state="fail"),
            ["a1 is assigned slots 0-5460", "c1 is assigned slots 10922-16383"],
            id="slot assignment was interrupted",
        ),
        pytest.param(
            cluster(replica_of={}),
            ["a2 becomes a replica of b1", "b2 becomes a replica of c1", "c2 becomes a replica of a1"],
            id="no replicas are assigned",
        ),
        pytest.param(
            cluster(replica_of={"a2": "b1", "c2": "a1"}),
            ["b2 becomes a replica of c1"],
            id="an empty member becomes a replica",
        ),
        pytest.param(
            cluster(unjoined=("b2",), replica_of={"a2": "b1", "c2": "a1"}),
            ["b2 joins the cluster"],
            id="one member is new",
        ),
        pytest.param(cluster(down=("c2",)), [], id="a replica is down"),
        pytest.param(
            UNBALANCED, ["a1 replaces c2 as primary: zone c has too many primaries"], id="a zone has too many primaries"
        ),
        pytest.param(
            cluster(extra=(Peer("old", ":0", frozenset({"noaddr"})),)),
            [f"{name} forgets old" for name in sorted(ZONES)],
            id="stale node ID",
        ),
        pytest.param(
            cluster(
                {name: PRIMARY_SLOTS[name] for name in ("b1", "c1")},
                {**REPLICA_OF, "c2": "old"},
                extra=(Peer("old" * 4, ":0", frozenset({"noaddr"}), "", THIRDS[0]),),
            ),
            ["c2 is promoted: its primary has lost its data"],
            id="a primary restarted empty before it was marked as failed",
        ),
    ],
)
def test_next_steps_converge_the_cluster(observed: ClusterView, result: list[str]) -> None:
    assert sorted(step_descriptions(observed)) == sorted(result)


def test_primaries_are_not_rebalanced_while_a_replica_is_disconnected() -> None:
    nodes = {**UNBALANCED.nodes, "b2": replace(UNBALANCED.nodes["b2"], linked=False)}
    assert shards.next_steps(ClusterView(nodes), 1) == []


@pytest.mark.parametrize(
    ("observed", "reason"),
    [
        pytest.param(
            cluster({}, {}, down=("b1",)), "not be reassigned while b1 is not responding", id="a member is down"
        ),
        pytest.param(
            cluster({"a1": THIRDS[0], "b1": THIRDS[1]}, keys=1),
            "slots 10922-16383 are unassigned and will not be reassigned while a1, .* has data",
            id="slots of a lost shard stay unassigned",
        ),
    ],
)
def test_slots_are_not_assigned_while_a_member_is_down_or_has_data(observed: ClusterView, reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        shards.next_steps(observed, 1)


def test_member_of_another_cluster_is_refused() -> None:
    with pytest.raises(Failed, match="c1 serves slots 10922-16383 in a different cluster than a1"):
        shards.next_steps(cluster(unjoined=("c1",)), 1)


@pytest.mark.parametrize(
    ("zones", "replicas", "reason"),
    [
        ({"a1": "a", "b1": "b", "c1": "c"}, 1, "cluster requires at least 6 members .* but there are 3. .* sentinel"),
        (ZONES, 0, "cluster requires at least 3 members"),
        (
            {name: zone.replace("c", "b") for name, zone in ZONES.items()},
            1,
            "three zones; with a, b, losing zone a would",
        ),
        (ZONES, 2, "requires at least 9 members"),
    ],
)
def test_bootstrap_rejects_unsuitable_member_zone_or_replica_counts(
    zones: dict[str, str], replicas: int, reason: str
) -> None:
    with pytest.raises(Failed, match=reason):
        shards.initial_primaries(zones, replicas)


def test_successor_in_another_zone_beats_a_slightly_higher_offset() -> None:
    nodes = dict(cluster(replica_of={"a2": "a1", "b2": "c1", "c2": "a1"}).nodes)
    nodes["a2"] = replace(nodes["a2"], offset=101)
    assert State(ClusterView(nodes)).successor("a1") == "c2"


@pytest.mark.parametrize(
    ("observed", "name", "reasons", "successor"),
    [
        (cluster(), "a1", [], "c2"),
        (cluster(), "a2", [], ""),
        pytest.param(cluster(down=("c2",)), "a2", ["c2 is down: no response"], "", id="another member is down"),
        pytest.param(
            cluster(down=("c2",)),
            "a1",
            ["c2 is down: no response", "a1 is the primary for slots 0-5460, and no replica can be promoted"],
            "",
            id="the primary's replica is down",
        ),
        pytest.param(cluster(down=("c2",)), "c2", [], "", id="the member itself is down"),
        pytest.param(cluster(replica_of={"a2": "b1"}), "c2", [], "", id="the member has no shard yet"),
        pytest.param(cluster(replica_of={"a2": "b1", "c2": "a1"}), "a2", [], "", id="another member has no shard yet"),
    ],
)
def test_guard_lists_reasons_against_stopping_and_names_the_successor(
    observed: ClusterView, name: str, reasons: list[str], successor: str
) -> None:
    state = State(observed)
    assert (state.reasons(name), state.successor(name)) == (reasons, successor)


@pytest.mark.parametrize(
    ("observed", "problems"),
    [
        (cluster(), []),
        (UNBALANCED, ["zone c has so many primaries"]),
        (
            cluster(replica_of={**REPLICA_OF, "c2": "b1"}),
            ["a1 is the primary for slots 0-5460 and has no replica in another zone"],
        ),
        (
            cluster(extra=(Peer("x", "10.0.9.9:6379"),)),
            ["10.0.9.9:6379 is in the cluster but is not declared; remove it with `holdfast remove`"],
        ),
        (
            cluster(replica_of={"b2": "c1", "a2": "b1"}, down=("a1", "c2")),
            ["a1 is down", "c2 is down", "slots 0-5460 are assigned to 10.0.1.1:6379"],
        ),
    ],
)
def test_health_check_reports_cluster_problems(observed: ClusterView, problems: list[str]) -> None:
    result = shards.find_problems(observed, 1)
    assert len(result) >= len(problems)
    assert all(any(part in message for message in result) for part in problems), result
    assert bool(result) == bool(problems)


def test_forget_is_refused_for_a_primary_or_while_another_member_is_down() -> None:
    with pytest.raises(Failed, match="a1 is still the primary for slots 0-5460"):
        shards.plan_removal(cluster(), "a1", "")
    failed_over = cluster({"c2": THIRDS[0], "b1": THIRDS[1], "c1": THIRDS[2]}, {"a2": "b1", "b2": "c1"}, down=("a1",))
    assert {step.node for step in shards.plan_removal(failed_over, "a1", "")} == set(ZONES) - {"a1"}
    with pytest.raises(Failed, match="a2 cannot be removed while b2 is down"):
        shards.plan_removal(cluster(down=("b2",)), "a2", "")


def test_cluster_meet_uses_the_actual_bus_port() -> None:
    """Redis would add 10000 to the server's port."""
    nodes = {}
    for name, zone in ZONES.items():
        own = shards.parse_peers(f"{name * 4} {address(name)}@10022 myself,master - 0 0 0 connected")
        nodes[name] = Node(name, zone, address(name), name * 4, own)
    commands = {step.node: tuple(step.command) for step in shards.plan_meets(ClusterView(nodes))}
    assert commands == {name: ("CLUSTER", "MEET", "10.0.1.1", 6379, 10022) for name in ZONES if name != "a1"}


def test_cluster_nodes_output_is_parsed() -> None:
    result = shards.parse_peers(
        "07c 10.0.0.1:6379@16379,host myself,master - 0 1426238316232 2 connected 0-5 7 [93-<-e7d]\n"
        "e7d 10.0.0.2:6379@16379 slave,fail 07c 1426238317239 0 2 disconnected\n"
    )
    slots = ((0, 5), (7, 7))
    assert result["07c"] == Peer("07c", "10.0.0.1:6379", frozenset({"myself", "master"}), "", slots, 16379)
    assert (result["e7d"].primary, result["e7d"].is_lost) == ("07c", True)
