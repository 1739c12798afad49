# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis restore: the role of each member in a restored sharded cluster, and its nodes.conf."""

from __future__ import annotations

import getpass
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import restore as rules
from ansible_collections.holdfast.platform.plugins.module_utils._redis import shards

ZONES = {"a1": "a", "b1": "b", "c1": "c", "a2": "a", "b2": "b", "c2": "c"}
ADDRESSES = {name: f"10.0.{ord(name[0]) - 96}.{name[1]}:6379" for name in ZONES}


def manifest(number: int = 3) -> dict[str, Any]:
    """Return the manifest data for a backup of `number` shards, in its JSON form."""
    parts = shards.split_slots(((0, shards.SLOTS - 1),), number)
    return {"shards": [{"slots": [list(pair) for pair in part], "file": f"{part[0][0]}.rdb"} for part in parts]}


def member_zones(number: int) -> dict[str, str]:
    """Return the zones of `number` members."""
    return {f"{'abc'[index % 3]}{index // 3 + 1}": "abc"[index % 3] for index in range(number)}


def test_every_shard_has_a_primary_and_a_replica_in_another_zone() -> None:
    places = rules.assign_roles(manifest(), ZONES, 1, "t")
    primaries = {name: place for name, place in places.items() if place.slots}
    assert sorted(ZONES[name] for name in primaries) == ["a", "b", "c"]
    assert sorted(place.file for place in primaries.values()) == ["0.rdb", "10922.rdb", "5461.rdb"]
    assert sum(shards.count_slots(place.slots) for place in primaries.values()) == shards.SLOTS
    replicas = {name: place.primary for name, place in places.items() if not place.slots}
    assert sorted(replicas.values()) == sorted(primaries)
    assert all(ZONES[name] != ZONES[primary] for name, primary in replicas.items())
    assert all(places[name].shard == places[primary].shard for name, primary in replicas.items())
    assert len({place.shard for place in places.values()}) == 3


def test_layout_is_deterministic_and_node_ids_differ_between_restores() -> None:
    assert rules.assign_roles(manifest(), ZONES, 1, "t") == rules.assign_roles(manifest(), ZONES, 1, "t")
    first, second = (rules.assign_roles(manifest(), ZONES, 1, token) for token in "tu")
    assert not {place.id for place in first.values()} & {place.id for place in second.values()}


@pytest.mark.parametrize(("number", "members"), [(3, 6), (3, 8), (3, 9), (5, 10)])
def test_surplus_members_become_replicas(number: int, members: int) -> None:
    places = rules.assign_roles(manifest(number), member_zones(members), 1, "t")
    replica_counts = Counter(place.primary for place in places.values() if place.primary)
    assert sum(1 for place in places.values() if place.slots) == number == len(replica_counts)
    assert sum(replica_counts.values()) == members - number


@pytest.mark.parametrize(
    ("backup", "zones", "problem"),
    [
        ({"keys": 1}, ZONES, "this backup is from the sentinel topology"),
        ({"shards": manifest()["shards"][1:]}, ZONES, "this backup is incomplete: .* slots 0-5460"),
        (
            manifest(4),
            ZONES,
            r"this backup has 4 shards, which require 8 members \(redis_cluster_replicas: 1\), but there are 6",
        ),
        (manifest(), dict.fromkeys(ZONES, "a"), "requires members in three zones"),
    ],
)
def test_backup_that_is_incomplete_or_does_not_fit_is_refused(
    backup: dict[str, Any], zones: dict[str, str], problem: str
) -> None:
    with pytest.raises(Failed, match=problem):
        rules.assign_roles(backup, zones, 1, "t")


def test_generated_nodes_conf_lists_all_members_and_slots() -> None:
    places = rules.assign_roles(manifest(), ZONES, 1, "t")
    text = rules.nodes_file(places, "a2", ADDRESSES, 16379)
    view = shards.parse_peers(text)
    assert {peer.address for peer in view.values()} == set(ADDRESSES.values())
    assert [peer.id for peer in view.values() if "myself" in peer.flags] == [places["a2"].id]
    assert sum(shards.count_slots(peer.slots) for peer in view.values()) == shards.SLOTS
    assert view[places["a2"].id].primary == places[places["a2"].primary].id
    assert text.endswith("vars currentEpoch 3 lastVoteEpoch 0\n")


@pytest.mark.parametrize(
    ("output", "has_shard_ids"),
    [
        ("Redis server v=8.0.2 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=b843bbd074c0e1da", True),
        ("Redis server v=7.2.4 sha=00000000:0 malloc=libc bits=64 build=1", True),
        ("Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=1", False),
    ],
)
def test_shard_ids_are_omitted_before_redis_7_2(output: str, has_shard_ids: bool) -> None:  # noqa: FBT001 - a case of the table
    assert rules.supports_shard_ids(output) is has_shard_ids
    text = rules.nodes_file(
        rules.assign_roles(manifest(), ZONES, 1, "t"), "a2", ADDRESSES, 16379, with_shards=has_shard_ids
    )
    assert ("shard-id=" in text) is has_shard_ids


SETTINGS = {"appendonly": "yes"}
USER = getpass.getuser()


@pytest.fixture
def plan(tmp_path: Path) -> rules.Plan:
    plan = rules.Plan(tmp_path / "data", "t")
    plan.data.mkdir()
    (plan.data / "old").touch()
    return plan


def test_swap_is_idempotent_and_keeps_the_old_data(plan: rules.Plan) -> None:
    rules.prepare(plan, None, USER, SETTINGS, "nodes")
    for _ in range(2):
        rules.swap(plan)
    assert (plan.data / "nodes.conf").read_text() == "nodes"
    assert [path.name for path in plan.previous_dir.iterdir()] == ["old"]


@pytest.mark.parametrize(
    ("settings", "data_file"),
    [
        ({"appendonly": "yes"}, "appendonlydir/appendonly.aof.1.base.rdb"),
        ({"appendonly": "yes", "appendfilename": "other"}, "appendonlydir/other.1.base.rdb"),
        ({"appendonly": "no"}, "dump.rdb"),
    ],
)
def test_backup_is_placed_where_the_server_loads_it(
    plan: rules.Plan, tmp_path: Path, settings: dict[str, str], data_file: str
) -> None:
    (tmp_path / "copy.rdb").write_text("copied")
    rules.prepare(plan, tmp_path / "copy.rdb", USER, settings)
    assert (plan.staging_dir / data_file).read_text() == "copied"
    assert (plan.staging_dir / "appendonlydir").exists() is (settings["appendonly"] == "yes")


@pytest.mark.parametrize(
    ("loaded", "expired", "message"),
    [(7, 1, ""), (8, 0, ""), (0, 0, "it loaded 0 keys, but the backup has 8")],
)
def test_loaded_and_expired_keys_are_checked_against_the_backup(loaded: int, expired: int, message: str) -> None:
    output = f"# Persistence\r\nrdb_last_load_keys_expired:{expired}\r\nrdb_last_load_keys_loaded:{loaded}\r\n"
    assert rules.key_count_problem(output, 8) == message
