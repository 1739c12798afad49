# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a member leaves an Elasticsearch cluster: its copies go to the others, it has no vote any more, and it stops.

For the time of it the cluster has two orders, to give the member no copies and no vote. The first one bears a mark, so
that a run of the site finds what a removal left that was cut off.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import (
    Client,
    insist,
    read,
    views,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.guard import (
    SHARDS,
    Shard,
    State,
    read_shards,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.health import refusals
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import (
    EXCLUDED,
    LEAVES,
    excluding,
    not_excluding,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

VOTES = "/_cluster/voting_config_exclusions"
#: Seconds for the others to notice that a member has stopped.
GONE = 30


@dataclass(frozen=True)
class Members:
    """Who is in the cluster: what each one does by name, its identity by name, and the identities that vote."""

    roles: Mapping[str, Collection[str]]
    identities: Mapping[str, str]
    voters: frozenset[str]

    def silent_voter(self) -> str:
        """Return the identity of the one voter that is not there; empty when there is none, or no telling which."""
        silent = sorted(self.voters - set(self.identities.values()))
        return silent[0] if len(silent) == 1 else ""

    def obstacle(self, name: str) -> str:
        """Say why the cluster can't go on without a member, whatever it holds; empty when it can."""
        others = {member: roles for member, roles in self.roles.items() if member != name}
        for what, role in (("be master", "master"), ("hold data", "data")):
            if any(one.startswith(role) for one in self.roles.get(name, ())) and not any(
                one.startswith(role) for roles in others.values() for one in roles
            ):
                return f"{name} is the only member that can {what}"
        return ""


def read_members(nodes: Mapping[str, Any], state: Mapping[str, Any]) -> Members:
    """Read `_nodes` with names and roles, and the metadata `cluster_coordination` of a cluster's state."""
    found = nodes.get("nodes", {})
    return Members(
        {node["name"]: frozenset(node["roles"]) for node in found.values()},
        {node["name"]: identity for identity, node in found.items()},
        frozenset(state["metadata"]["cluster_coordination"]["last_committed_config"]),
    )


def members(client: Client) -> Members:
    """Ask who is there. Raises Failed."""
    nodes = read(client, "/_nodes/_all/_none?filter_path=nodes.*.name,nodes.*.roles")
    return read_members(nodes, read(client, "/_cluster/state/metadata?filter_path=**.last_committed_config"))


def stuck(client: Client, shard: Shard) -> str:
    """Say why no other member can have a shard that is to leave; empty when one can, or will be able to."""
    body = {"index": shard.index, "shard": int(shard.number), "primary": shard.primary, "current_node": shard.member}
    said = read(client, "/_cluster/allocation/explain", body=body)
    if said.get("can_move_to_other_node") != "no":
        return ""
    return refusals(said)


def held(client: Client, name: str) -> list[str]:
    """Say what a member still has to give away; empty when the others have all of it.

    A copy that no other member may have stays where it is, when there is another one: the index has one fewer then,
    until there is a new member. Raises Failed when the only copy has no other place.
    """
    shards = read_shards(read(client, SHARDS))
    own = [shard for shard in shards if shard.member == name]
    if moving := [shard for shard in shards if shard.state in ("INITIALIZING", "RELOCATING")]:
        return [f"{len(own)} shards are on it, and {len(moving)} on their way"]
    elsewhere = {(shard.index, shard.number) for shard in shards if shard.works and shard.member != name}
    for shard in own:
        if not (why := stuck(client, shard)):
            return [f"{len(own)} shards are on it"]
        if (shard.index, shard.number) not in elsewhere:
            raise Failed(f"{name} has the only copy of {shard.index}, and no other member can have it: {why}")
    return []


def _excluded(client: Client) -> str:
    return str(read(client, "/_cluster/settings?flat_settings=true")["persistent"].get(EXCLUDED, ""))


def _exclude(client: Client, value: str | None) -> None:
    insist(client, "/_cluster/settings", "PUT", {"persistent": {EXCLUDED: value}})


def leave(client: Client, name: str, known: Sequence[str], seconds: float, *, check: bool, clock: Clock = REAL) -> bool:
    """Let the others have all that a member holds, and its vote. Returns whether there was anything to do.

    known: the declared members. Raises Failed; then everything is as it was.
    """
    found = members(client)
    there = name in found.roles
    silent = found.silent_voter() if {*known} - {name} <= found.roles.keys() and not there else ""
    if not there and name not in known:
        raise Failed(f"{name} is no member. Known are {', '.join(sorted({*known, *found.roles}))}")
    # What would keep it from stopping in the end.
    why = [found.obstacle(name), *(State(views(client)).reasons(name) if there and name in known else ())]
    if there and EXCLUDED in read(client, "/_cluster/settings?flat_settings=true")["transient"]:
        why.append(f"the transient setting {EXCLUDED} would keep its shards from moving: clear it")
    if any(why):
        raise Failed(f"{name} can't leave: {'; '.join(filter(None, why))}")
    vote = found.identities.get(name, silent)
    if check or not vote:
        return bool(vote)

    def look() -> list[str]:
        if LEAVES not in (value := _excluded(client)):  # or a run of the site has taken it back meanwhile
            _exclude(client, excluding(value, name))
        return held(client, name) if there else []

    try:
        rest = until(look, seconds, 2, clock)
        if vote in found.voters and not rest:
            insist(client, f"{VOTES}?node_ids={vote}", "POST")
    except BaseException:
        stay(client)
        raise
    if rest:
        stay(client)
        raise Failed(f"{name} can't leave yet: {rest[0]} after {seconds:g} s")
    return True


def stay(client: Client) -> bool:
    """Take back the orders that a removal gave. Returns whether there were any."""
    value = _excluded(client)
    if LEAVES not in value:
        return False
    insist(client, f"{VOTES}?wait_for_removal=false", "DELETE")
    _exclude(client, not_excluding(value))
    return True


def left(client: Client, name: str, clock: Clock = REAL) -> bool:
    """Make sure that a member is gone, and take the orders back in any case. Raises Failed while it runs."""

    def look() -> str:
        return (
            f"{name} still runs: stop it first, or cut its host off for good" if name in members(client).roles else ""
        )

    try:
        if reason := until(look, GONE, 1, clock):
            raise Failed(reason)
    finally:
        changed = stay(client)
    return changed
