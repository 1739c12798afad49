# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restoring a Redis cluster from a backup, and removing a member from the Sentinels.

The restored primary starts from the backup, in the format that its settings load. The other members start empty and
replicate from it. Redis Cluster nodes also get a generated nodes.conf: they form a new cluster, with node IDs that are
unknown to the previous one.
"""

from __future__ import annotations

import hashlib
import re
import shutil
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._host.as_owner import as_owner, make_directory
from .._host.run import Failed
from .._host.wait import until
from . import cluster, data, shards
from .client import Access, parse_info, split_address
from .cluster import ClusterView
from .snapshot import coverage_problem

NODES = "nodes.conf"
#: Seconds for a Sentinel to rediscover the cluster. It finds other Sentinels every 2 s, and replicas every 10 s.
DISCOVERY_TIMEOUT = 60


@dataclass(frozen=True)
class Plan:
    """The restore of one member: its data directory, and a token that identifies this restore."""

    data: Path
    token: str

    @property
    def staging_dir(self) -> Path:
        """The staging directory that holds the restored data until the swap."""
        return self.data.with_name(f"{self.data.name}.restored")

    @property
    def previous_dir(self) -> Path:
        """The directory that keeps the previous data."""
        return self.data.with_name(f"{self.data.name}.before-{self.token}")


@dataclass(frozen=True)
class NodeRole:
    """A node's role in a restored Redis Cluster.

    Every node has a node ID, a shard ID and the shard's epoch. A primary has slots and the backup file with their
    data. A replica has the name of its primary.
    """

    id: str
    shard: str
    epoch: int
    slots: shards.Ranges = ()
    file: str = ""
    primary: str = ""


def assign_roles(
    statistics: Mapping[str, Any], zones: Mapping[str, str], replicas: int, token: str
) -> dict[str, NodeRole]:
    """Assign a role to each member from the backup's manifest, independently of the previous cluster.

    zones: the zone of each member. token: identifies this restore. Raises Failed if the backup cannot be restored on
    these members.
    """
    backup_shards: Sequence[Mapping[str, Any]] = statistics.get("shards", ())
    if not backup_shards:
        raise Failed(
            "this backup is from the sentinel topology, but redis_topology is cluster; choose a Redis Cluster backup"
        )
    problem = coverage_problem([pair for shard in backup_shards for pair in shard["slots"]])
    if problem:
        raise Failed(f"this backup is incomplete: {problem}")
    required = len(backup_shards) * (1 + replicas)
    if len(zones) < required:
        raise Failed(
            f"this backup has {len(backup_shards)} shards, which require {required} members (redis_cluster_replicas: "
            f"{replicas}), but there are {len(zones)}; add members, or choose a backup with fewer shards"
        )

    def generate_id(what: str) -> str:
        """Generate a unique 160-bit ID in the format that Redis uses."""
        return hashlib.sha1(f"{token} {what}".encode()).hexdigest()  # noqa: S324 - not used for security

    primaries = shards.initial_primaries(zones, replicas, len(backup_shards))
    roles = {}
    for epoch, (name, shard) in enumerate(zip(primaries, backup_shards), 1):
        slots = tuple((pair[0], pair[1]) for pair in shard["slots"])
        roles[name] = NodeRole(generate_id(name), generate_id(f"shard {epoch}"), epoch, slots, str(shard["file"]))
    unassigned = {name: zone for name, zone in zones.items() if name not in roles}
    pairs = shards.match_replicas(unassigned, {name: zones[name] for name in primaries}, dict.fromkeys(primaries, 0))
    for name, primary in pairs.items():
        roles[name] = NodeRole(generate_id(name), roles[primary].shard, roles[primary].epoch, primary=primary)
    return roles


def supports_shard_ids(output: str) -> bool:
    """Return whether this Redis stores shard IDs in nodes.conf (7.2 and later), from `redis-server --version`.

    These versions treat a file without shard IDs as an older format, and a primary then omits itself from its shard.
    """
    match = re.search(r"\bv=(\d+)\.(\d+)", output)
    return match is None or (int(match[1]), int(match[2])) >= (7, 2)


def nodes_file(
    places: Mapping[str, NodeRole], own: str, addresses: Mapping[str, str], bus: int, *, with_shards: bool = True
) -> str:
    """Render a member's initial nodes.conf, which Redis then maintains (redis/src/cluster_legacy.c, clusterLoadConfig).

    own: the member's name. bus: the cluster bus port. with_shards: see `supports_shard_ids`.
    """
    lines = []
    for name, role in sorted(places.items()):
        host, port = split_address(addresses[name])
        flags = ("myself," if name == own else "") + ("slave" if role.primary else "master")
        primary = places[role.primary].id if role.primary else "-"
        shard_field = f",,shard-id={role.shard}" if with_shards else ""
        slots = [shards.format_slots((pair,)) for pair in role.slots]
        words = [role.id, f"{host}:{port}@{bus}{shard_field}", flags, primary, "0 0", str(role.epoch)]
        lines.append(" ".join([*words, "connected", *slots]))
    epoch = max(role.epoch for role in places.values())
    return "\n".join([*lines, f"vars currentEpoch {epoch} lastVoteEpoch 0"]) + "\n"


def move_problems(plan: Plan) -> list[str]:
    """Return the reasons why the previous data cannot be moved aside."""
    if plan.data.is_mount():
        return [f"{plan.data} is a mount point and cannot be renamed; mount that disk at {plan.data.parent}"]
    return []


def prepare(plan: Plan, snapshot: Path | None, owner: str, config: Mapping[str, str], nodes: str = "") -> None:
    """Stage the restored data next to the current data, without touching the running member.

    snapshot: only for a primary. config: the server's settings. nodes: the nodes.conf of a Redis Cluster node. `member`
    adds the remaining files: the current users and the replication source. Raises Failed without changing anything.
    """
    with as_owner(plan.staging_dir.parent):
        shutil.rmtree(plan.staging_dir, ignore_errors=True)
    make_directory(plan.staging_dir, owner)
    with snapshot.open("rb") if snapshot else nullcontext() as source, as_owner(plan.staging_dir):
        if nodes:
            (plan.staging_dir / NODES).write_text(nodes, encoding="utf-8")
        if source:
            with (plan.staging_dir / data.SNAPSHOT).open("wb") as target:
                shutil.copyfileobj(source, target)
            data.convert_format(plan.staging_dir, config)


def key_count_problem(output: str, keys: int) -> str:
    """Check in the INFO output that the server loaded this many keys. Returns the mismatch, or an empty string."""
    facts = parse_info(output)
    loaded = int(facts["rdb_last_load_keys_loaded"]) + int(facts["rdb_last_load_keys_expired"])
    return "" if loaded == keys else f"it loaded {loaded} keys, but the backup has {keys}"


def swap(plan: Plan) -> None:
    """Move the previous data aside and the staged data into place. The member must be stopped. Safe to rerun."""
    with as_owner(plan.data.parent):
        if not plan.staging_dir.exists():
            return
        if plan.data.exists() and plan.previous_dir.exists():
            shutil.rmtree(plan.data)  # recreated after the previous data was moved aside
        if plan.data.exists():
            plan.data.rename(plan.previous_dir)
        plan.staging_dir.rename(plan.data)


def removal_problem(reading: ClusterView, name: str) -> str:
    """Return why a member cannot be removed yet: it is still the primary, or another member is unhealthy."""
    try:
        leader = cluster.live_primary(reading)
    except Failed as error:
        return str(error)
    if not leader or reading.name_of(leader) == name:
        return f"{name} is still the primary; wait until the Sentinels have promoted another member, then rerun"
    unhealthy = [
        other.name
        for other in reading.members.values()
        if other.name != name and cluster.member_problem(reading, other, leader)
    ]
    unhealthy += [
        f"the Sentinel of {peer.name}" for peer in reading.sentinels.values() if peer.name != name and peer.error
    ]
    if unhealthy:
        return f"{name} cannot be removed while {', '.join(sorted(unhealthy))} is not in service; recover that first"
    return ""


def stale_sentinels(reading: ClusterView, name: str, address: str) -> list[str]:
    """Return the Sentinels that still list the member as a replica, or count more Sentinels than remain."""
    remaining = [peer for peer in reading.sentinels.values() if peer.name != name]
    return sorted(peer.name for peer in remaining if address in peer.replicas or peer.others > len(remaining) - 1)


def reset_sentinels(reading: ClusterView, name: str, address: str, cluster_name: str, access: Access) -> list[str]:
    """Reset each Sentinel that still lists the member, one at a time, and return their names.

    A Sentinel cannot vote until it has rediscovered the cluster, so the next reset waits for that. Raises Failed.
    """
    stale = stale_sentinels(reading, name, address)
    remaining: Mapping[str, str] = {peer.name: peer.address for peer in reading.sentinels.values() if peer.name != name}
    servers = {peer.address for peer in reading.members.values() if peer.name != name}
    peers = len(remaining) - 1
    for sentinel in stale:
        access.call(remaining[sentinel], "SENTINEL", "RESET", cluster_name)

        def discovery_problem(sentinel: str = sentinel) -> str:
            view = cluster.query_sentinel(sentinel, remaining[sentinel], cluster_name, access)
            if view.error:
                return view.error
            missing = ", ".join(sorted(servers - {view.primary, *view.replicas}))
            if missing or view.others != peers:
                return f"found {view.others} of {peers} other Sentinels; missing servers: {missing or 'none'}"
            return ""

        reason = until(discovery_problem, DISCOVERY_TIMEOUT, 1)
        if reason:
            raise Failed(
                f"the Sentinel of {sentinel} has not rediscovered the other members "
                f"after {DISCOVERY_TIMEOUT} s: {reason}"
            )
    return stale
