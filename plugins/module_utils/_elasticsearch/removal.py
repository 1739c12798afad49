# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a member from an Elasticsearch cluster: relocate its shards, exclude it from voting, and check that it stops.

During the removal, the cluster has an allocation exclusion and a voting exclusion for the member. The allocation
exclusion contains a marker, so that the next deployment can clean up after an interrupted removal.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from .client import Client, read, views, write_with_retry
from .guard import SHARDS, Shard, State, parse_shards
from .health import allocation_denials
from .plan import EXCLUDED, REMOVAL_MARKER, add_exclusion, remove_exclusion

VOTING_EXCLUSIONS = "/_cluster/voting_config_exclusions"
#: Seconds to wait for the cluster to notice that a member has stopped.
LEAVE_TIMEOUT = 30


@dataclass(frozen=True)
class Members:
    """The cluster's nodes: roles and node IDs by name, and the node IDs in the voting configuration."""

    roles: Mapping[str, Collection[str]]
    identities: Mapping[str, str]
    voters: frozenset[str]

    def absent_voter(self) -> str:
        """Return the node ID of the only absent voter; empty if there is none or more than one."""
        absent = sorted(self.voters - set(self.identities.values()))
        return absent[0] if len(absent) == 1 else ""

    def removal_blocker(self, name: str) -> str:
        """Return why the cluster needs this member's node roles; empty if it does not."""
        others = {member: roles for member, roles in self.roles.items() if member != name}
        for capability, role in (("be master", "master"), ("hold data", "data")):
            if any(node_role.startswith(role) for node_role in self.roles.get(name, ())) and not any(
                node_role.startswith(role) for roles in others.values() for node_role in roles
            ):
                return f"{name} is the only member that can {capability}"
        return ""


def parse_members(nodes: Mapping[str, Any], state: Mapping[str, Any]) -> Members:
    """Parse `_nodes` with names and roles, and the `cluster_coordination` metadata of the cluster state."""
    by_id = nodes.get("nodes", {})
    return Members(
        {node["name"]: frozenset(node["roles"]) for node in by_id.values()},
        {node["name"]: node_id for node_id, node in by_id.items()},
        frozenset(state["metadata"]["cluster_coordination"]["last_committed_config"]),
    )


def members(client: Client) -> Members:
    """Query the cluster's nodes and voters. Raises Failed."""
    nodes = read(client, "/_nodes/_all/_none?filter_path=nodes.*.name,nodes.*.roles")
    return parse_members(nodes, read(client, "/_cluster/state/metadata?filter_path=**.last_committed_config"))


def relocation_blocker(client: Client, shard: Shard) -> str:
    """Return why a shard cannot move to another member; empty if it can, now or later."""
    body = {"index": shard.index, "shard": int(shard.number), "primary": shard.primary, "current_node": shard.member}
    explanation = read(client, "/_cluster/allocation/explain", body=body)
    if explanation.get("can_move_to_other_node") != "no":
        return ""
    return allocation_denials(explanation)


def pending_relocations(client: Client, name: str) -> list[str]:
    """Describe the shards that a member must still relocate; empty once the others have all its data.

    A shard that cannot move is left behind if another copy exists. The index then lacks a replica until a member is
    added. Raises Failed if the only copy of a shard cannot move.
    """
    shards = parse_shards(read(client, SHARDS))
    own = [shard for shard in shards if shard.member == name]
    if moving := [shard for shard in shards if shard.state in ("INITIALIZING", "RELOCATING")]:
        return [f"it still has {len(own)} shards, and {len(moving)} are initializing or relocating"]
    elsewhere = {(shard.index, shard.number) for shard in shards if shard.is_active and shard.member != name}
    for shard in own:
        if not (reason := relocation_blocker(client, shard)):
            return [f"it still has {len(own)} shards"]
        if (shard.index, shard.number) not in elsewhere:
            raise Failed(
                f"{name} has the only copy of {shard.index}, which cannot be relocated to another member: {reason}"
            )
    return []


def _excluded(client: Client) -> str:
    return str(read(client, "/_cluster/settings?flat_settings=true")["persistent"].get(EXCLUDED, ""))


def _exclude(client: Client, value: str | None) -> None:
    write_with_retry(client, "/_cluster/settings", "PUT", {"persistent": {EXCLUDED: value}})


def drain(client: Client, name: str, seconds: float, *, check: bool) -> bool:
    """Relocate a member's shards and exclude it from voting. Return whether there was anything to do.

    The client has the declared members. Raises Failed after rolling back the exclusions.
    """
    cluster, known = members(client), client.members
    present = name in cluster.roles
    absent_id = cluster.absent_voter() if {*known} - {name} <= cluster.roles.keys() and not present else ""
    if not present and name not in known:
        raise Failed(f"{name} is not a member. Known members: {', '.join(sorted({*known, *cluster.roles}))}")
    # Fail early on anything that would later prevent the member from stopping.
    blockers = [
        cluster.removal_blocker(name),
        *(State(views(client)).reasons(name) if present and name in known else ()),
    ]
    if present and EXCLUDED in read(client, "/_cluster/settings?flat_settings=true")["transient"]:
        blockers.append(f"the transient setting {EXCLUDED} would prevent its shards from relocating: clear it")
    if any(blockers):
        raise Failed(f"{name} cannot be removed: {'; '.join(filter(None, blockers))}")
    node_id = cluster.identities.get(name, absent_id)
    if check or not node_id:
        return bool(node_id)

    def poll() -> list[str]:
        if REMOVAL_MARKER not in (value := _excluded(client)):  # not set yet, or cleared by a concurrent deployment
            _exclude(client, add_exclusion(value, name))
        return pending_relocations(client, name) if present else []

    try:
        if remaining := until(poll, seconds, 2):
            raise Failed(f"{name} cannot be removed yet: {remaining[0]} after {seconds:g} s")  # noqa: TRY301
        if node_id in cluster.voters:
            write_with_retry(client, f"{VOTING_EXCLUSIONS}?node_ids={node_id}", "POST")
    except BaseException:
        clear_exclusions(client)
        raise
    return True


def clear_exclusions(client: Client) -> bool:
    """Clear the exclusions of a removal, and return whether there were any."""
    value = _excluded(client)
    if REMOVAL_MARKER not in value:
        return False
    write_with_retry(client, f"{VOTING_EXCLUSIONS}?wait_for_removal=false", "DELETE")
    _exclude(client, remove_exclusion(value))
    return True


def finish_removal(client: Client, name: str) -> bool:
    """Wait for a member to leave, and always clear the exclusions. Raises Failed if it is still running."""
    try:
        if until(lambda: name if name in members(client).roles else "", LEAVE_TIMEOUT, 1):
            raise Failed(f"{name} is still running: stop it first, or disconnect its host permanently")
    finally:
        changed = clear_exclusions(client)
    return changed
