# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard, the bootstrap, the placement of replicas and the changes of topics."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.guard import TransientReason
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kafka import health, placement, storage, topics
from ansible_collections.holdfast.platform.plugins.module_utils._kafka.client import Server
from ansible_collections.holdfast.platform.plugins.module_utils._kafka.cluster import Partition, View
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile.plan import Change

SERVERS = {name: Server(node, name, 9092, 9292, 9192) for node, name in enumerate("abc", 1)}
ALL = (1, 2, 3)
HEALTHY = View(
    SERVERS,
    dict.fromkeys("abc", ("controller", "broker")),
    1,
    dict.fromkeys(ALL, b""),
    frozenset(ALL),
    [Partition("t", 0, ALL, ALL, 2)],
)


@pytest.mark.parametrize(
    ("changes", "reason", "transient"),
    [
        ({"current": frozenset({1, 2})}, "the controller quorum would be lost (not caught up: c)", False),
        ({"partitions": [Partition("t", 0, ALL, (1, 2), 2)]}, "as c is behind", True),
        ({"partitions": [Partition("t", 0, (1,), (1,), 1)]}, "t-0 can never spare a replica", False),
        ({"error": "the controller quorum has no leader"}, "no leader", False),
    ],
)
def test_the_guard_refuses(changes, reason, transient) -> None:
    assert HEALTHY.reasons("a") == []
    [found] = replace(HEALTHY, **changes).reasons("a")
    assert reason in found
    assert isinstance(found, TransientReason) is transient


def test_a_member_that_is_behind_may_restart_and_is_not_healthy() -> None:
    view = replace(HEALTHY, current=frozenset({1, 2}), partitions=[Partition("t", 0, ALL, (1, 2), 2)])
    assert view.reasons("c") == []
    assert health.problems(view, []) == ["c has not caught up with the metadata log"]
    assert health.problems(view, ["a"]) == []


def test_a_member_that_left_only_the_inventory_is_reported() -> None:
    [problem] = health.problems(replace(HEALTHY, voters=dict.fromkeys((*ALL, 4), b"")), [])
    assert problem.startswith("node 4 is in the cluster but not in the inventory")


@pytest.mark.parametrize(
    ("found", "recorded", "confirmed", "expected"),
    [
        ({"a": "", "b": "x", "c": None}, "", [], "x"),
        ({"a": "", "b": ""}, "", [], ""),
        ({"a": "", "b": ""}, "x", ["kafka/x"], ""),
    ],
)
def test_an_empty_member_joins_or_bootstraps(found, recorded, confirmed, expected) -> None:
    assert storage.choose(found, recorded, confirmed) == expected


@pytest.mark.parametrize(
    ("found", "message"),
    [
        ({"a": "", "b": None}, "b may have cluster data"),
        ({"a": "", "b": ""}, "--confirm-data-loss kafka/x"),
        ({"a": "x", "b": "y", "c": ""}, "different clusters"),
    ],
)
def test_an_empty_directory_alone_is_not_formatted(found, message) -> None:
    with pytest.raises(Failed, match=message):
        storage.choose(found, "x", ["kafka/earlier"])


def spread(count):
    return [Partition("t", index, (*ALL, *ALL)[index % 3 :][:3], ALL, 2) for index in range(count)]


def test_a_new_broker_takes_half_of_its_zones_replicas_and_leaders() -> None:
    moves = placement.fill(spread(12), {1: "a", 2: "b", 3: "c", 4: "b"})
    assert Counter(node for replicas in moves.values() for node in replicas) == {1: 6, 3: 6, 4: 6}
    assert sum(replicas[0] == 4 for replicas in moves.values()) == 2
    assert placement.fill(spread(12), {1: "a", 2: "b", 3: "c"}) == {}


def test_replicas_leave_for_the_same_zone_if_it_has_a_broker() -> None:
    moves = placement.evacuate(spread(3), {1: "a", 3: "c", 4: "a", 5: "b"}, 2)
    assert list(moves.values()) == [[1, 5, 3], [5, 3, 1], [3, 1, 5]]
    with pytest.raises(Failed, match="add a broker"):
        placement.evacuate(spread(3), {1: "a", 3: "c"}, 2)


def change(**desired):
    current = {"partitions": 3, "replicas": 3, "settings": {"ratio": "1.0", "policy": "compact,delete"}}
    return Change(("topic", "t"), "topic t", current | desired if desired else None, current)


@pytest.mark.parametrize(
    ("desired", "message"),
    [
        ({}, "kafka/t/01010101)"),
        ({"partitions": 4}, "kafka/t/01010101/4)"),
        ({"partitions": 2}, "Kafka cannot remove any"),
        ({"replicas": 4}, "kafka_topics.t.replicas (4)"),
    ],
)
def test_a_confirmation_for_an_earlier_topic_or_count_does_not_apply(desired, message) -> None:
    earlier = ["kafka/t/02020202", "kafka/t/01010101/3"]
    [refusal] = topics.refusals([change(**desired)], {"t": b"\1" * 16}, earlier)
    assert message in refusal


def test_kafkas_spelling_of_a_value_is_no_difference() -> None:
    assert topics.matches(change(settings={"ratio": "1", "policy": "compact, delete"}))
    assert not topics.matches(change(settings={"ratio": "1"}))
