# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks for an Elasticsearch cluster, each of which returns a list of problems."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial
from http import HTTPStatus
from typing import Any

from .._cluster.members import path
from .._host.run import Failed
from .client import CLUSTER_TIMEOUT, Client, View, ignore_status
from .plan import ALLOCATION, EXCLUDED, REMOVAL_MARKER
from .versions import unreadable

#: The index for test documents.
INDEX = "holdfast-verify"


def membership_problems(views: Mapping[str, View | str]) -> list[str]:
    """Return the membership problems that the members' views show."""
    errors = [f"{member} is unreachable: {view}" for member, view in views.items() if isinstance(view, str)]
    reachable = {member: view for member, view in views.items() if isinstance(view, View)}
    errors += [f"{member} has not discovered a master" for member, view in reachable.items() if not view.master]
    with_master = {member: view for member, view in reachable.items() if view.master}
    for member, view in with_master.items():
        if missing := sorted(set(views) - view.nodes):
            errors.append(f"{member} does not see {', '.join(missing)}")
    masters = {view.master for view in with_master.values()}
    if len(masters) > 1:
        errors.append(f"the members report different masters: {', '.join(sorted(masters))}")
    undeclared = sorted({node for view in with_master.values() for node in view.nodes} - set(views))
    return errors + [f"{node} is in the cluster but not in the inventory" for node in undeclared]


def unassigned(shards: Iterable[Mapping[str, Any]]) -> list[str]:
    """Report the indices with inactive shards, given the rows of `_cat/shards`."""
    primaries: set[str] = set()
    replicas: set[str] = set()
    for shard in shards:
        if shard["state"] != "STARTED" and shard["state"] != "RELOCATING":
            (primaries if shard["prirep"] == "p" else replicas).add(str(shard["index"]))
    groups = (("have unavailable primary shards", primaries), ("are missing replicas", replicas - primaries))
    return [
        f"{len(names)} indices {problem}, such as {', '.join(sorted(names)[:5])}" for problem, names in groups if names
    ]


def allocation_denials(explanation: Mapping[str, Any], *, but: Collection[str] = ()) -> str:
    """Return why a shard cannot be allocated, from a `_cluster/allocation/explain` response.

    but: the allocation deciders to ignore.
    """
    reasons = {
        f"{node['node_name']}: {decider['explanation']}"
        for node in explanation.get("node_allocation_decisions", ())
        for decider in node.get("deciders", ())
        if decider["decision"] == "NO" and decider["decider"] not in but
    }
    return "; ".join(sorted(reasons))


def allocation_blocker(client: Client, member: str) -> str:
    """Return why an unassigned shard cannot be allocated; empty if there is none or its allocation is only pending."""
    try:
        explanation = client.request_member(member, "/_cluster/allocation/explain", seconds=CLUSTER_TIMEOUT)
    except Failed:  # the API fails if no shard is unassigned
        return ""
    return allocation_denials(explanation, but=("same_shard",))  # ignore members that already have a copy


def awaits_upgrade(explanation: Mapping[str, Any]) -> bool:
    """Whether a member could take a replica if it were not older than the primary's member."""
    return any(
        {decider["decider"] for decider in node.get("deciders", ()) if decider["decision"] == "NO"} == {"node_version"}
        for node in explanation.get("node_allocation_decisions", ())
    )


def _needs_upgrade(client: Client, member: str, shard: Mapping[str, Any]) -> bool:
    if shard["prirep"] == "p" or shard["state"] != "UNASSIGNED":
        return False
    body = {"index": shard["index"], "shard": int(shard["shard"]), "primary": False}
    return awaits_upgrade(
        client.request_member(member, "/_cluster/allocation/explain", method="POST", body=body, seconds=CLUSTER_TIMEOUT)
    )


def mixed_versions(nodes: Mapping[str, Any]) -> list[str]:
    """Report mixed versions, given the response of `_nodes`."""
    distinct = sorted({str(node["version"]) for node in nodes["nodes"].values()})
    return [f"the members run different versions: {', '.join(distinct)}"] if len(distinct) > 1 else []


def allocation_restrictions(settings: Mapping[str, Any]) -> list[str]:
    """Report settings that restrict shard allocation, given the response of `_cluster/settings?flat_settings`."""
    effective = {**settings["persistent"], **settings["transient"]}
    value, excluded = effective.get(ALLOCATION, "all"), effective.get(EXCLUDED, "")
    errors = [f"{ALLOCATION} is {value}, so missing replicas are not allocated"] if value != "all" else []
    if REMOVAL_MARKER in excluded:
        name = excluded.rpartition(",")[2]
        errors.append(
            f"{name} is excluded from shard allocation because its removal was interrupted: repeat the removal, or "
            "run `holdfast deploy`"
        )
    return errors


def problems(client: Client, member: str, becomes: str = "") -> list[str]:
    """Query one member for cluster-wide problems. Raises Failed.

    becomes: the target version of an upgrade.
    """
    get = partial(client.request_member, member)
    shards = get("/_cat/shards?format=json&h=index,shard,prirep,state", seconds=CLUSTER_TIMEOUT)
    if becomes:  # the upgrade itself fixes these replicas
        shards = [shard for shard in shards if not _needs_upgrade(client, member, shard)]
    settings = get("/_cluster/settings?flat_settings=true")
    errors = unassigned(shards)
    if errors and (reason := allocation_blocker(client, member)):
        errors.append(f"shards cannot be allocated: {reason}")
    errors += allocation_restrictions(settings)
    if not becomes:
        return [*errors, *mixed_versions(get("/_nodes/_all/_none?filter_path=nodes.*.version"))]
    indices = get("/_all/_settings?flat_settings=true&expand_wildcards=all", seconds=CLUSTER_TIMEOUT)
    if old := unreadable(indices, becomes):
        errors.append(f"{becomes} cannot read {', '.join(old[:5])} ({len(old)} in total): reindex or delete them first")
    return errors


def probe(client: Client, members: Sequence[str], *, replicated: bool = True) -> list[str]:
    """Index a document on each member, search for it on another, and return the failures.

    replicated: whether a replica has to store the document too.
    """
    if not members:
        return ["no Elasticsearch member has a master"]
    errors = []
    for writer, reader in zip(members, [*members[1:], members[0]]):
        timestamp = f"{time.time():.6f}"
        copies = min(2, len(members)) if replicated else 1
        endpoint = f"{path(INDEX, '_doc', writer)}?refresh=true&wait_for_active_shards={copies}&timeout=20s"
        try:
            if len(client.urls) == 1:  # the default replica would stay unassigned
                with ignore_status(HTTPStatus.BAD_REQUEST):  # the index exists
                    index = {"settings": {"auto_expand_replicas": "0-1"}}
                    client.request_member(writer, path(INDEX), method="PUT", body=index, seconds=CLUSTER_TIMEOUT)
            client.request_member(writer, endpoint, method="PUT", body={"written": timestamp}, seconds=CLUSTER_TIMEOUT)
            query = {"query": {"ids": {"values": [writer]}}}
            hits = client.request_member(reader, f"{path(INDEX)}/_search", method="POST", body=query)["hits"]["hits"]
        except Failed as error:
            reason = allocation_blocker(client, reader)
            errors.append(
                f"failed to index a document on {writer} and search for it on {reader}: "
                f"{error}{reason and f' ({reason})'}"
            )
            continue
        if timestamp not in [hit["_source"]["written"] for hit in hits]:
            errors.append(f"a document indexed on {writer} was not found on {reader}")
    return errors
