# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The observed state of a Redis Cluster (shards, each a primary with replicas), and the steps to reconcile it.

Decisions are separate from I/O. The nodes are the source of truth. The declared names and zones determine only the
initial primaries, and which primary an empty node replicates.
https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._host.run import Failed
from . import cluster
from .client import Access, Argument, Client, Error, parse_info, split_address

SLOTS = 16384
#: With fewer primaries, losing one also loses the majority (cluster specification, Failure detection).
MIN_PRIMARIES = 3

Ranges = tuple[tuple[int, int], ...]


@dataclass(frozen=True)
class Peer:
    """One line of CLUSTER NODES. primary: the ID of the node's primary. bus: its cluster bus port."""

    id: str
    address: str
    flags: frozenset[str] = frozenset()
    primary: str = ""
    slots: Ranges = ()
    bus: int = 0

    @property
    def is_lost(self) -> bool:
        """Whether this node ID is no longer reachable at its address."""
        return bool(self.flags & {"fail", "noaddr"}) and "handshake" not in self.flags


@dataclass(frozen=True)
class Node:
    """The state that a declared member reports. view: its CLUSTER NODES, by ID. offset: its replication offset.

    state: its cluster_state (`ok` when the cluster is usable). error: why the query failed.
    """

    name: str
    zone: str
    address: str
    id: str = ""
    view: Mapping[str, Peer] = field(default_factory=dict, repr=False)
    linked: bool = False
    loading: bool = False
    offset: int = 0
    keys: int = 0
    state: str = "ok"
    error: str = ""

    @property
    def slots(self) -> Ranges:
        """The slots that this node serves."""
        return self.view[self.id].slots if self.id in self.view else ()

    @property
    def primary(self) -> str:
        """The ID of this node's primary, or an empty string if it is not a replica."""
        return self.view[self.id].primary if self.id in self.view else ""


@dataclass(frozen=True)
class ClusterView:
    """The observed state of all declared members, by name."""

    nodes: Mapping[str, Node]

    @property
    def reachable(self) -> list[Node]:
        """The reachable nodes, sorted by name."""
        return [node for _, node in sorted(self.nodes.items()) if not node.error]

    @property
    def primaries(self) -> list[Node]:
        """The reachable primaries."""
        return [node for node in self.reachable if node.slots]

    def name_of(self, id: str) -> str:  # noqa: A002 - the Redis term
        """Return the name of the member with this ID, or the shortened ID if no member has it."""
        return next((node.name for node in self.reachable if node.id == id), id[:8])

    def replicas_of(self, node: Node) -> list[Node]:
        """Return the replicas of a primary."""
        return [other for other in self.reachable if other.primary == node.id]


@dataclass(frozen=True)
class Step:
    """A command for one member, with its description."""

    node: str
    command: Sequence[Argument]
    text: str


def parse_slots(words: Sequence[str]) -> Ranges:
    """Parse the slots at the end of a CLUSTER NODES line, skipping slots in migration (`[1-<-id]`)."""
    slots = []
    for word in words:
        if not word.startswith("["):
            first, _, last = word.partition("-")
            slots.append((int(first), int(last or first)))
    return tuple(slots)


def parse_peers(text: str) -> dict[str, Peer]:
    """Parse the output of CLUSTER NODES into peers by ID."""
    by_id = {}
    for line in text.splitlines():
        words = line.split()
        if len(words) >= 8:  # noqa: PLR2004 - the fields before the slots
            flags = frozenset(words[2].split(","))
            primary = "" if words[3] == "-" else words[3]
            address, _, bus = words[1].split(",")[0].partition("@")
            by_id[words[0]] = Peer(words[0], address, flags, primary, parse_slots(words[8:]), int(bus or 0))
    return by_id


def count_slots(slots: Ranges) -> int:
    """Count the slots in the ranges."""
    return sum(last - first + 1 for first, last in slots)


def unassigned_slots(reading: ClusterView) -> Ranges:
    """Return the slots that are assigned neither to a reachable node nor to a known unreachable one."""
    assigned = bytearray(SLOTS)
    ids = {node.id for node in reading.reachable}
    claims = [node.slots for node in reading.reachable]
    claims += [peer.slots for node in reading.reachable for peer in node.view.values() if peer.id not in ids]
    for first, last in (pair for slots in claims for pair in slots):
        assigned[first : last + 1] = b"\1" * (last - first + 1)
    return merge_slots(slot for slot in range(SLOTS) if not assigned[slot])


def merge_slots(slots: Iterable[int]) -> Ranges:
    """Merge sorted slot numbers into ranges."""
    merged: list[tuple[int, int]] = []
    for slot in slots:
        merged[-1:] = [(merged[-1][0], slot)] if merged and merged[-1][1] == slot - 1 else [*merged[-1:], (slot, slot)]
    return tuple(merged)


def format_slots(slots: Ranges) -> str:
    """Format slot ranges for messages."""
    return ", ".join(f"{first}-{last}" if last > first else str(first) for first, last in slots)


def split_slots(slots: Ranges, parts: int) -> list[Ranges]:
    """Split slots, in order, into parts of equal size."""
    all_slots = [slot for first, last in slots for slot in range(first, last + 1)]
    bounds = [len(all_slots) * part // parts for part in range(parts + 1)]
    return [merge_slots(all_slots[begin:end]) for begin, end in zip(bounds, bounds[1:])]


def initial_primaries(zones: Mapping[str, str], replicas: int, number: int = 0) -> list[str]:
    """Choose the initial primaries round-robin across zones: `number` of them, or as many as can have replicas.

    zones: the zone of each declared member. Raises Failed if losing one zone would stop the cluster.
    """
    shards = len(zones) // (1 + replicas)
    required = MIN_PRIMARIES * (1 + replicas)
    if replicas < 1 or shards < MIN_PRIMARIES:
        raise Failed(
            f"redis_topology: cluster requires at least {required} members ({MIN_PRIMARIES} primaries with "
            f"{max(replicas, 1)} replica each, or losing a host loses its slots), but there are {len(zones)}. With "
            "fewer members, use redis_topology: sentinel"
        )
    queues = [sorted(name for name in zones if zones[name] == zone) for zone in sorted(set(zones.values()))]
    primaries = [queue[turn] for turn in range(len(zones)) for queue in queues if turn < len(queue)]
    primaries = primaries[: number or shards]
    overloaded = [
        zone for zone, total in Counter(zones[name] for name in primaries).items() if 2 * total >= len(primaries)
    ]
    if overloaded:
        raise Failed(
            f"redis_topology: cluster requires members in three zones; with {', '.join(sorted(set(zones.values())))}, "
            f"losing zone {overloaded[0]} would leave no majority of the primaries"
        )
    return primaries


def seed_node(reading: ClusterView) -> Node | None:
    """Return the target for CLUSTER MEET: the node with the most complete view, or None if no node is reachable."""
    coverage = {
        node.name: (sum(count_slots(peer.slots) for peer in node.view.values()), len(node.view))
        for node in reading.reachable
    }
    return max(reading.reachable, key=lambda node: coverage[node.name], default=None)


def plan_meets(reading: ClusterView) -> list[Step]:
    """Plan CLUSTER MEET for nodes that have not joined yet. Raises Failed if one belongs to a different cluster."""
    seed, planned = seed_node(reading), []
    for node in reading.reachable:
        if seed is None or not seed.id or node is seed or (node.id in seed.view and seed.id in node.view):
            continue
        if node.slots and any(peer.slots for peer in seed.view.values()):
            raise Failed(
                f"{node.name} serves slots {format_slots(node.slots)} in a different cluster than {seed.name} "
                "and cannot be in both. Empty the data directory of the wrong one, then rerun"
            )
        # Without the last argument, the node would use the server port plus 10000 as the bus port.
        command: list[Argument] = ["CLUSTER", "MEET", *split_address(seed.address), seed.view[seed.id].bus]
        planned.append(Step(node.name, command, f"{node.name} joins the cluster"))
    return planned


def plan_stale_id_cleanup(reading: ClusterView) -> list[Step]:
    """Plan CLUSTER FORGET for the old IDs of members that lost their data, once other nodes own their slots."""
    own = {node.address: node.id for node in reading.reachable}
    planned = []
    for node in reading.reachable:
        for peer in node.view.values():
            former = peer.id != own.get(peer.address, peer.id) or "noaddr" in peer.flags
            if peer.is_lost and former and not peer.slots and peer.id != node.primary:
                planned.append(_forget_step(node, peer))
    return planned


def _forget_step(node: Node, peer: Peer) -> Step:
    return Step(node.name, ("CLUSTER", "FORGET", peer.id), f"{node.name} forgets {peer.id[:8]}")


def unreachable_slots(reading: ClusterView) -> dict[str, Ranges]:
    """Return the slots of unreachable primaries, by the address that the other nodes list."""
    ids = {node.id for node in reading.reachable}
    claims = (peer for node in reading.reachable for peer in node.view.values())
    held = {slots for node in reading.primaries for slots in node.slots}
    by_address = {
        peer.address: tuple(pair for pair in peer.slots if pair not in held) for peer in claims if peer.id not in ids
    }
    return {address: slots for address, slots in by_address.items() if slots}


def plan_forced_failovers(reading: ClusterView) -> list[Step]:
    """Force a failover where a primary returned with a new ID: it is never marked as failed, so none would start."""
    candidates: dict[str, Node] = {}
    for node in reading.reachable:
        leader = node.view.get(node.primary)
        if leader and leader.slots and "noaddr" in leader.flags:
            candidates[leader.id] = max(node, candidates.get(leader.id, node), key=lambda candidate: candidate.offset)
    return [
        Step(node.name, ("CLUSTER", "FAILOVER", "FORCE"), f"{node.name} is promoted: its primary has lost its data")
        for node in candidates.values()
    ]


def plan_slot_assignment(reading: ClusterView, replicas: int) -> list[Step]:
    """Plan the assignment of unassigned slots during bootstrap. Raises Failed if slots were lost."""
    unassigned = unassigned_slots(reading)
    if not unassigned:
        return []
    zones = {name: node.zone for name, node in reading.nodes.items()}
    unreachable = sorted(set(zones) - {node.name for node in reading.reachable})
    with_data = sorted(node.name for node in reading.reachable if node.keys)
    if unreachable or with_data:
        reason = f"{', '.join(unreachable)} is not responding" if unreachable else f"{', '.join(with_data)} has data"
        raise Failed(
            f"slots {format_slots(unassigned)} are unassigned and will not be reassigned while {reason}: "
            "bootstrapping a cluster requires all members to be reachable and empty"
        )
    names = initial_primaries(zones, replicas) if not reading.primaries else [node.name for node in reading.primaries]
    if reading.primaries and len(names) < len(zones) // (1 + replicas):  # an interrupted bootstrap
        names = [name for name in initial_primaries(zones, replicas) if not reading.nodes[name].slots] or names
    planned = []
    for name, share in zip(names, split_slots(unassigned, len(names))):
        command: list[Argument] = ["CLUSTER", "ADDSLOTSRANGE", *(number for pair in share for number in pair)]
        planned.append(Step(name, command, f"{name} is assigned slots {format_slots(share)}"))
    return planned


def plan_replication(reading: ClusterView) -> list[Step]:
    """Plan CLUSTER REPLICATE for nodes without a shard, preferring the neediest primary in another zone."""
    primaries = {node.id: node for node in reading.primaries}
    unreachable = {
        peer.id for node in reading.reachable for peer in node.view.values() if peer.slots and peer.id not in primaries
    }
    unassigned = [
        node
        for node in reading.reachable
        if not node.slots and node.primary not in primaries and node.primary not in unreachable
    ]
    pairs = match_replicas(
        {node.name: node.zone for node in unassigned},
        {node.name: node.zone for node in primaries.values()},
        {node.name: len(reading.replicas_of(node)) for node in primaries.values()},
    )
    return [
        Step(
            name,
            ("CLUSTER", "REPLICATE", reading.nodes[primary_name].id),
            f"{name} becomes a replica of {primary_name}",
        )
        for name, primary_name in sorted(pairs.items())
    ]


def match_replicas(
    free: Mapping[str, str], primaries: Mapping[str, str], replica_counts: Mapping[str, int]
) -> dict[str, str]:
    """Choose a primary for each unassigned node.

    First give as many primaries as possible a replica in another zone, then prefer those with the fewest replicas.
    free, leading: the zones of the unassigned nodes and of the primaries, by name. have: each primary's replica count.
    """
    taken: dict[str, str] = {}  # primary: replica

    def assign(replica: str, seen: set[str]) -> bool:
        """Find an augmenting path in the matching (Kuhn's algorithm)."""
        for primary_name in sorted(primaries):
            if replica_counts[primary_name] or primary_name in seen or primaries[primary_name] == free[replica]:
                continue
            seen.add(primary_name)
            if primary_name not in taken or assign(taken[primary_name], seen):
                taken[primary_name] = replica
                return True
        return False

    for replica in sorted(free):
        assign(replica, set())
    assignments = {replica: primary_name for primary_name, replica in taken.items()}
    numbers = Counter(replica_counts) + Counter(taken.keys())
    for replica in sorted(set(free) - set(assignments)):
        if primaries:
            assignments[replica] = min(
                sorted(primaries), key=lambda candidate: (primaries[candidate] == free[replica], numbers[candidate])
            )
            numbers[assignments[replica]] += 1
    return assignments


def overloaded_zone(reading: ClusterView) -> str:
    """Return the zone whose loss would leave no majority of the primaries, or an empty string."""
    number = Counter(node.zone for node in reading.primaries)
    return next((zone for zone, total in sorted(number.items()) if 2 * total >= len(reading.primaries)), "")


def plan_rebalance(reading: ClusterView) -> list[Step]:
    """Plan one switchover out of a zone that has too many primaries, but only while the cluster is healthy."""
    zone, number = overloaded_zone(reading), Counter(node.zone for node in reading.primaries)
    if not zone or len(reading.reachable) < len(reading.nodes) or convergence_problems(reading):
        return []
    candidates = [
        (number[replica.zone], replica.name, node.name)
        for node in reading.primaries
        if node.zone == zone
        for replica in reading.replicas_of(node)
        if number[replica.zone] + 1 < number[zone]
    ]
    if not candidates:
        return []
    _, name, former = min(candidates)
    return [
        Step(name, ("CLUSTER", "FAILOVER"), f"{name} replaces {former} as primary: zone {zone} has too many primaries")
    ]


def next_steps(reading: ClusterView, replicas: int) -> list[Step]:
    """Return the next steps, or an empty list if the cluster needs none. Raises Failed if it cannot be reconciled.

    Each kind of step waits until the earlier kinds have completed and propagated.
    """
    planned = plan_meets(reading) or plan_forced_failovers(reading) or plan_stale_id_cleanup(reading)
    if not planned and not discovery_problems(reading):
        planned = plan_slot_assignment(reading, replicas) or plan_replication(reading)
    return planned or plan_rebalance(reading)


def discovery_problems(reading: ClusterView) -> list[str]:
    """Describe the members that have not discovered each other yet."""
    return [
        f"{node.name} has not discovered {other.name} yet"
        for node in reading.reachable
        for other in reading.reachable
        if other.id not in node.view or node.view[other.id].flags & {"handshake", "noaddr", "fail"}
    ]


def member_problem(reading: ClusterView, node: Node, behind: int = cluster.MAX_LAG) -> str:
    """Return why a member is not in service, or an empty string. behind: the maximum replication lag in bytes."""
    if node.error:
        return f"{node.name} is down: {node.error}"
    if node.loading:
        return f"{node.name} is still loading its data"
    if node.state != "ok":
        return f"{node.name} rejects commands: the cluster state is {node.state}"
    if node.slots:
        return ""
    if not node.primary:
        return f"{node.name} has no slots and is not a replica"
    if not node.linked:
        return f"{node.name} has no replication link to {reading.name_of(node.primary)}"
    leader = next((other for other in reading.reachable if other.id == node.primary), None)
    lag_bytes = leader.offset - node.offset if leader else 0
    return f"{node.name} lags by {lag_bytes} bytes (limit: {behind})" if lag_bytes > behind else ""


def convergence_problems(reading: ClusterView) -> list[str]:
    """Return the reasons why the reachable nodes have not converged yet."""
    return discovery_problems(reading) + [
        reason for node in reading.reachable if (reason := member_problem(reading, node))
    ]


def find_problems(reading: ClusterView, replicas: int) -> list[str]:
    """Return the cluster's problems as messages that name the affected members."""
    problems = [reason for _, node in sorted(reading.nodes.items()) if (reason := member_problem(reading, node))]
    problems += discovery_problems(reading)
    unassigned = unassigned_slots(reading) if reading.reachable else ()
    if unassigned:
        problems.append(f"slots {format_slots(unassigned)} are unassigned")
    for node in reading.primaries:
        remote_replicas = [
            other
            for other in reading.replicas_of(node)
            if other.zone != node.zone and not member_problem(reading, other)
        ]
        if len(remote_replicas) < min(replicas, 1):
            problems.append(
                f"{node.name} is the primary for slots {format_slots(node.slots)} and has no replica in another zone"
            )
    zone = overloaded_zone(reading)
    if zone:
        problems.append(
            f"zone {zone} has so many primaries that losing it would stop the cluster; the next deploy moves one"
        )
    declared = {node.address for node in reading.nodes.values()}
    for address, slots in sorted(unreachable_slots(reading).items()):
        problems.append(f"slots {format_slots(slots)} are assigned to {address}, which is not responding")
    unknown = {
        peer.address for node in reading.reachable for peer in node.view.values() if peer.address not in declared
    }
    problems += [
        f"{other} is in the cluster but is not declared; remove it with `holdfast remove`" for other in sorted(unknown)
    ]
    return problems


def query_from_params(params: Mapping[str, Any]) -> ClusterView:
    """Query all members listed in the module parameters."""
    return query_cluster(params["members"], params["zones"], cluster.access_from_params(params, 3))


def query_cluster(members: Mapping[str, str], zones: Mapping[str, str], access: Access) -> ClusterView:
    """Query all members. The arguments map their names to addresses and zones."""
    return ClusterView(
        {name: query_node(name, zones.get(name, ""), address, access) for name, address in members.items()}
    )


def query_node(name: str, zone: str, address: str, access: Access) -> Node:
    """Query one member."""
    try:
        with access.client(address) as client:
            replies = client.pipeline([("CLUSTER", "NODES"), ("INFO",), ("DBSIZE",), ("CLUSTER", "INFO")])
    except Failed as error:
        return Node(name, zone, address, error=str(error))
    error_text = next((reply.text for reply in replies if isinstance(reply, Error)), "")
    if error_text and not error_text.startswith("LOADING"):
        return Node(name, zone, address, error=error_text)
    view = parse_peers(replies[0]) if not isinstance(replies[0], Error) else {}
    member = cluster.parse_member(name, address, parse_info(replies[1]))
    return Node(
        name,
        zone,
        address,
        id=next((peer.id for peer in view.values() if "myself" in peer.flags), ""),
        view=view,
        linked=member.linked,
        loading=member.loading,
        offset=member.offset,
        keys=replies[2] if isinstance(replies[2], int) else 0,
        state=parse_info(replies[3]).get("cluster_state", "") if not isinstance(replies[3], Error) else "unknown",
    )


def apply_steps(reading: ClusterView, planned: Collection[Step], access: Access) -> None:
    """Send each step's command to its member. Raises Failed."""
    for step in planned:
        access.call(reading.nodes[step.node].address, *step.command)


def plan_removal(reading: ClusterView, name: str, address: str) -> list[Step]:
    """Plan CLUSTER FORGET for a stopped member. Raises Failed while it has slots or another member is down.

    address: the member's address, because it may no longer be declared.
    """
    own = reading.nodes.get(name)
    removed_address = address or (own.address if own else "")
    others = [node for node in reading.nodes.values() if node.name != name]
    unreachable = sorted(node.name for node in others if node.error)
    if unreachable:
        raise Failed(
            f"{name} cannot be removed while {', '.join(unreachable)} is down: gossip from there would add it back"
        )
    planned = []
    for node in others:
        for peer in node.view.values():
            if peer.address != removed_address:
                continue
            if peer.slots or node.primary == peer.id:
                raise Failed(
                    f"{name} is still the primary for slots {format_slots(peer.slots)}; wait until a replica is "
                    "promoted. If it has no replica, first add a member, which becomes its replica"
                )
            planned.append(_forget_step(node, peer))
    return planned


def probe(reading: ClusterView, name: str, access: Access) -> list[str]:
    """Write a key to each shard through redirections, read it from the shard's nodes, and return the problems.

    name: the member that runs the probe, used in the key names.
    """
    start = reading.nodes[name].address
    try:
        with access.client(start) as client:
            keys = _probe_keys(client, name, reading)
    except Failed as error:
        return [str(error)]
    problems = []
    for node in reading.primaries:
        if node.name not in keys:
            problems.append(f"no probe key hashes to a slot of {node.name}")
            continue
        try:
            problems += _probe_shard(reading, node, keys[node.name], start, access)
        except Failed as error:
            problems.append(f"a write to {node.name} failed: {error}")
    return problems


def _probe_keys(client: Client, name: str, reading: ClusterView) -> dict[str, str]:
    """Find a probe key for each primary."""
    names = [f"holdfast:verify:{name}:{number}" for number in range(64 * max(1, len(reading.primaries)))]
    slots = client.call_all([("CLUSTER", "KEYSLOT", key) for key in names])
    keys: dict[str, str] = {}
    for key, slot in zip(names, slots):
        for node in reading.primaries:
            if any(first <= slot <= last for first, last in node.slots):
                keys.setdefault(node.name, key)
    return keys


def _probe_shard(reading: ClusterView, node: Node, key: str, start: str, access: Access) -> list[str]:
    """Write a key, following MOVED as a client does, and read it from the primary and its replicas."""
    address, value = start, f"{key} {node.offset}"
    replicas = reading.replicas_of(node)
    for _ in range(3):
        with access.client(address) as client:
            reply, acknowledged = client.pipeline([("SET", key, value, "EX", 60), ("WAIT", len(replicas), 5000)])
        if not (isinstance(reply, Error) and reply.text.startswith("MOVED ")):
            break
        address = reply.text.split()[2]
    if isinstance(reply, Error):
        return [f"a write to {node.name} was rejected: {reply.text}"]
    problems = []
    if acknowledged != len(replicas):
        problems.append(f"a write to {node.name} reached {acknowledged} of {len(replicas)} replicas in 5 s")
    for other in [node, *replicas]:
        with access.client(other.address) as client:
            actual = client.pipeline([("READONLY",), ("GET", key)])[1]
        if actual != value:
            problems.append(f"{other.name} is missing the value written to {node.name}")
    return problems
