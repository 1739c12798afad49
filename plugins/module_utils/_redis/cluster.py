# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The observed state of a Sentinel-managed cluster: members, primary and problems. Decisions are separate from I/O.

The primary is the member that the Sentinels report and that confirms the role itself. Inventory order is irrelevant.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .._host.run import Failed
from .client import Access, Error, parse_fields, parse_info, parse_pairs

#: Options of every module that connects to a cluster, documented in the `redis` doc fragment.
OPTIONS: dict[str, Any] = {
    "members": {"type": "dict", "required": True},
    "sentinels": {"type": "dict", "required": True},
    "cluster": {"type": "str", "required": True},
    "ca": {"type": "path", "required": True},
    "user": {"type": "str", "required": True},
    "passwords": {"type": "list", "elements": "str", "required": True, "no_log": True},
    "topology": {"type": "str", "choices": ["sentinel", "cluster"], "default": "sentinel"},
    "zones": {"type": "dict", "default": {}},
    "replicas": {"type": "int", "default": 1},
}

#: Maximum replication lag of a replica, in bytes.
MAX_LAG = 1024 * 1024


@dataclass(frozen=True)
class Member:
    """The state that a member reports.

    primary: the address of a replica's primary. offset: its replication offset in bytes. attached: the addresses of
    its online replicas. priority: Sentinels promote the lowest value first, and never 0. error: why the query failed.
    """

    name: str
    address: str
    role: str = ""
    primary: str = ""
    linked: bool = False
    offset: int = 0
    attached: tuple[str, ...] = ()
    run_id: str = ""
    priority: int = 100
    loading: bool = False
    facts: Mapping[str, str] = field(default_factory=dict, repr=False)
    error: str = ""


@dataclass(frozen=True)
class Sentinel:
    """The state that a Sentinel reports.

    primary, epoch, flags: the primary's address, configuration epoch and flags. others: the number of other known
    Sentinels. replicas: the known replicas. unusable: the CKQUORUM error, or empty if enough Sentinels are reachable.
    """

    name: str
    address: str
    primary: str = ""
    epoch: int = 0
    others: int = 0
    replicas: tuple[str, ...] = ()
    flags: str = ""
    unusable: str = ""
    error: str = ""


@dataclass(frozen=True)
class ClusterView:
    """The observed state of all declared members and Sentinels, by name."""

    members: Mapping[str, Member]
    sentinels: Mapping[str, Sentinel]

    def name_of(self, address: str) -> str:
        """Return the name of the member at an address, or the address if no member has it."""
        return next((member.name for member in self.members.values() if member.address == address), address)


def join_address(host: str, port: Any) -> str:
    """Format `host:port`, with brackets around an IPv6 address."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def reported_primary(reading: ClusterView) -> str:
    """Return the primary's address according to the Sentinels with the highest epoch, or an empty string."""
    reporting = [sentinel for sentinel in reading.sentinels.values() if not sentinel.error and sentinel.primary]
    if not reporting:
        return ""
    highest_epoch = max(sentinel.epoch for sentinel in reporting)
    return Counter(sentinel.primary for sentinel in reporting if sentinel.epoch == highest_epoch).most_common(1)[0][0]


def live_primary(reading: ClusterView) -> str:
    """Return the address of the live primary, or an empty string if there is currently none.

    If no Sentinel reports a primary, use the only member with that role, or the only one with replicas. Raises Failed
    if that is ambiguous.
    """
    primaries = {member.address: member for member in reading.members.values() if member.role == "master"}
    reported = reported_primary(reading)
    if reported:
        return reported if reported in primaries else ""
    if len(primaries) > 1:
        primaries = {address: member for address, member in primaries.items() if member.attached}
    if len(primaries) > 1:
        names = ", ".join(sorted(reading.name_of(address) for address in primaries))
        raise Failed(f"several members are primaries, and no Sentinel reports which one is correct: {names}")
    return next(iter(primaries), "")


def primary_name(reading: ClusterView) -> str:
    """Return the name of the member that `live_primary` finds."""
    return reading.name_of(live_primary(reading))


def lag(reading: ClusterView, member: Member) -> int:
    """Return a member's replication lag in bytes."""
    primary_offset = max((other.offset for other in reading.members.values() if other.role == "master"), default=0)
    return max(0, primary_offset - member.offset)


def member_problem(reading: ClusterView, member: Member, leader: str, behind: int = MAX_LAG) -> str:
    """Return why a member is not in service, or an empty string. leader: the primary's address."""
    if member.error:
        return f"{member.name} is down: {member.error}"
    if member.loading:
        return f"{member.name} is still loading its data"
    if member.address == leader:
        return "" if member.role == "master" else f"{member.name} should be the primary but is not"
    if member.role == "master":
        return f"{member.name} is a second primary instead of a replica"
    if member.primary != leader:
        expected = reading.name_of(leader) or "a primary"
        return f"{member.name} replicates from {reading.name_of(member.primary)}, not {expected}"
    if not member.linked:
        return f"{member.name} has no replication link to {reading.name_of(leader)}"
    lag_bytes = lag(reading, member)
    return f"{member.name} lags by {lag_bytes} bytes (limit: {behind})" if lag_bytes > behind else ""


def query_cluster(
    members: Mapping[str, str], sentinels: Mapping[str, str], cluster: str, access: Access
) -> ClusterView:
    """Query all members and Sentinels. Both arguments map names to addresses."""
    return ClusterView(
        {name: query_member(name, address, access) for name, address in members.items()},
        {name: query_sentinel(name, address, cluster, access) for name, address in sentinels.items()},
    )


def access_from_params(params: Mapping[str, Any], timeout: float = 5) -> Access:
    """Build the connection settings from module parameters."""
    return Access(params["ca"], params["user"], params["passwords"], timeout)


def access_from_guard(guard: Mapping[str, Any], timeout: float = 5) -> Access:
    """Build the connection settings from the `guard` option."""
    return Access(guard["access"]["ca"], guard["access"]["user"], [guard["access"]["password"]], timeout)


def query_from_params(params: Mapping[str, Any]) -> ClusterView:
    """Query all members and Sentinels listed in the module parameters."""
    return query_cluster(params["members"], params["sentinels"], params["cluster"], access_from_params(params, 3))


def query_member(name: str, address: str, access: Access) -> Member:
    """Query one member."""
    try:
        facts = parse_info(access.call(address, "INFO"))
    except Failed as error:
        return Member(name, address, error=str(error))
    return parse_member(name, address, facts)


def parse_member(name: str, address: str, facts: Mapping[str, str]) -> Member:
    """Build a member from its INFO fields."""
    role = facts.get("role", "")
    is_replica = role == "slave"
    attached = []
    for key, value in facts.items():
        if re.fullmatch(r"slave\d+", key):
            fields = parse_fields(value)
            if fields.get("state") == "online":
                attached.append(join_address(fields["ip"], fields["port"]))
    return Member(
        name,
        address,
        role=role,
        primary=join_address(facts.get("master_host", ""), facts.get("master_port", "")) if is_replica else "",
        linked=facts.get("master_link_status") == "up",
        offset=int(facts.get("slave_repl_offset" if is_replica else "master_repl_offset", 0)),
        attached=tuple(attached),
        run_id=facts.get("run_id", ""),
        priority=int(facts.get("slave_priority", 100)),
        loading=facts.get("loading", "0") != "0",
        facts=facts,
    )


def query_sentinel(name: str, address: str, cluster: str, access: Access) -> Sentinel:
    """Query one Sentinel about the cluster."""
    commands = [("SENTINEL", word, cluster) for word in ("MASTER", "REPLICAS", "CKQUORUM")]
    try:
        with access.client(address) as client:
            master_reply, replicas, quorum_reply = client.pipeline(commands)
    except Failed as error:
        return Sentinel(name, address, error=str(error))
    if isinstance(master_reply, Error):
        return Sentinel(name, address, error=master_reply.text)
    facts = parse_pairs(master_reply)
    replica_entries = [parse_pairs(entry) for entry in replicas] if isinstance(replicas, list) else []
    return Sentinel(
        name,
        address,
        primary=join_address(facts["ip"], facts["port"]),
        epoch=int(facts.get("config-epoch", 0)),
        others=int(facts.get("num-other-sentinels", 0)),
        replicas=tuple(sorted(join_address(entry["ip"], entry["port"]) for entry in replica_entries)),
        flags=facts.get("flags", ""),
        unusable=quorum_reply.text if isinstance(quorum_reply, Error) else "",
    )
