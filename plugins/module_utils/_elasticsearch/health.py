# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Does an Elasticsearch cluster do its work? All that is wrong, in words."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import path
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import ALL, Client, View
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import ALLOCATION, EXCLUDED, LEAVES
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.versions import unreadable
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: The index in which it tries itself.
INDEX = "holdfast-verify"


def judge(views: Mapping[str, View | str]) -> list[str]:
    """Say what is wrong with the members, from what each says."""
    found = [f"{member} gives no answer: {view}" for member, view in views.items() if isinstance(view, str)]
    seen = {member: view for member, view in views.items() if isinstance(view, View)}
    found += [f"{member} hears of no master" for member, view in seen.items() if not view.master]
    served = {member: view for member, view in seen.items() if view.master}
    for member, view in served.items():
        if missing := sorted(set(views) - view.nodes):
            found.append(f"{member} does not see {', '.join(missing)}")
    masters = {view.master for view in served.values()}
    if len(masters) > 1:
        found.append(f"the members follow several masters: {', '.join(sorted(masters))}")
    strange = sorted({node for view in served.values() for node in view.nodes} - set(views))
    return found + [f"{node} is a member, and nobody declared it" for node in strange]


def unassigned(shards: Iterable[Mapping[str, Any]]) -> list[str]:
    """Say which indices lack copies of their data. shards: as `_cat/shards` lists them."""
    lost: set[str] = set()
    few: set[str] = set()
    for shard in shards:
        if shard["state"] != "STARTED" and shard["state"] != "RELOCATING":
            (lost if shard["prirep"] == "p" else few).add(str(shard["index"]))
    said = (("can't be read or written in part", lost), ("lack copies", few - lost))
    return [f"{len(names)} indices {what}, such as {', '.join(sorted(names)[:5])}" for what, names in said if names]


def refusals(explained: Mapping[str, Any], *, but: Collection[str] = ()) -> str:
    """Say why members may not have a copy. explained: as `_cluster/allocation/explain` gives it; but: which of its
    deciders don't count."""
    found = {
        f"{node['node_name']}: {decider['explanation']}"
        for node in explained.get("node_allocation_decisions", ())
        for decider in node.get("deciders", ())
        if decider["decision"] == "NO" and decider["decider"] not in but
    }
    return "; ".join(sorted(found))


def hindrance(client: Client, member: str) -> str:
    """Say why a copy that is missing is not made; empty when none is, or when it only takes its time."""
    try:
        explained = client.ask(member, "/_cluster/allocation/explain", seconds=ALL)
    except Failed:  # so it says that none is missing
        return ""
    return refusals(explained, but=("same_shard",))  # the members that have one already


def awaits_upgrade(explained: Mapping[str, Any]) -> bool:
    """Whether a member could take a replica if it were not older than the primary's member."""
    return any(
        {decider["decider"] for decider in node.get("deciders", ()) if decider["decision"] == "NO"} == {"node_version"}
        for node in explained.get("node_allocation_decisions", ())
    )


def _needs_upgrade(client: Client, member: str, shard: Mapping[str, Any]) -> bool:
    if shard["prirep"] == "p" or shard["state"] != "UNASSIGNED":
        return False
    body = {"index": shard["index"], "shard": int(shard["shard"]), "primary": False}
    return awaits_upgrade(client.ask(member, "/_cluster/allocation/explain", method="POST", body=body, seconds=ALL))


def versions(nodes: Mapping[str, Any]) -> list[str]:
    """Say which versions the members have when there are several. nodes: as `_nodes` lists them."""
    found = sorted({str(node["version"]) for node in nodes["nodes"].values()})
    return [f"the members have different versions: {', '.join(found)}"] if len(found) > 1 else []


def narrowed(settings: Mapping[str, Any]) -> list[str]:
    """Say whether copies are kept from being made. settings: as `_cluster/settings?flat_settings` gives them."""
    now = {**settings["persistent"], **settings["transient"]}
    value, excluded = now.get(ALLOCATION, "all"), now.get(EXCLUDED, "")
    found = [f"{ALLOCATION} is {value}, so that lost copies are not made anew"] if value != "all" else []
    if LEAVES in excluded:
        name = excluded.rpartition(",")[2]
        found.append(f"{name} gets no copies, since its removal was cut off: remove it, or run the site")
    return found


def problems(client: Client, member: str, becomes: str = "") -> list[str]:
    """Say what is the same for all, as one member knows it. becomes: the version of an upgrade. Raises Failed."""
    shards = client.ask(member, "/_cat/shards?format=json&h=index,shard,prirep,state", seconds=ALL)
    if becomes:  # the upgrade is the repair for these replicas
        shards = [shard for shard in shards if not _needs_upgrade(client, member, shard)]
    settings = client.ask(member, "/_cluster/settings?flat_settings=true")
    found = unassigned(shards)
    if found and (why := hindrance(client, member)):
        found.append(f"copies can't be made: {why}")
    found += narrowed(settings)
    if not becomes:
        return [*found, *versions(client.ask(member, "/_nodes/_all/_none?filter_path=nodes.*.version"))]
    indices = client.ask(member, "/_all/_settings?flat_settings=true&expand_wildcards=all", seconds=ALL)
    if old := unreadable(indices, becomes):
        found.append(f"{becomes} can't read {', '.join(old[:5])} ({len(old)} in all): reindex or delete them first")
    return found


def probe(client: Client, members: Sequence[str], *, replicated: bool = True) -> list[str]:
    """Let each member store a document, and another one find it; what went wrong.

    replicated: whether a replica has to store the document too.
    """
    found = []
    for writer, reader in zip(members, [*members[1:], members[0]]):
        text = f"{time.time():.6f}"
        copies = min(2, len(members)) if replicated else 1
        store = f"{path(INDEX, '_doc', writer)}?refresh=true&wait_for_active_shards={copies}&timeout=20s"
        try:
            client.ask(writer, store, method="PUT", body={"written": text}, seconds=ALL)
            query = {"query": {"ids": {"values": [writer]}}}
            hits = client.ask(reader, f"{path(INDEX)}/_search", method="POST", body=query)["hits"]["hits"]
        except Failed as error:
            why = hindrance(client, reader)
            found.append(f"a document does not get through from {writer} to {reader}: {error}{why and f' ({why})'}")
            continue
        if text not in [hit["_source"]["written"] for hit in hits]:
            found.append(f"{writer} took a document, and {reader} does not find it")
    return found
