# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore indices from a snapshot. An existing index is never replaced."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Unsure, path
from ansible_collections.holdfast.platform.plugins.module_utils._copies.restic import Copy
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import accounts, snapshots
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.catalog import (
    AUTOMATIC,
    TRIAL,
    Snapshot,
    is_data,
    matches,
    owner,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, insist, read, write
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.health import INDEX
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until

#: Seconds in which a shard has to begin its recovery.
BEGIN = 120
SHARDS = "/_cat/shards?format=json&h=index,prirep,state"
#: How many earlier clusters are remembered. A snapshot's metadata is limited to 1,024 bytes.
_ANCESTORS = 20


@dataclass(frozen=True)
class Wish:
    """What to restore: index patterns (none means all that are missing), a prefix for the restored names, and whether
    to restore the global state: `auto`, `always` or `never`."""

    names: Sequence[str] = ()
    prefix: str = ""
    global_state: str = "auto"


@dataclass(frozen=True)
class Cluster:
    """The running cluster: its UUID, all indices and data streams, and whether it has valid API keys."""

    uuid: str
    names: Collection[str] = ()
    api_keys: bool = False


@dataclass(frozen=True)
class Plan:
    """`names` are restored and `left` exist already, both as the snapshot calls them. `whole`: the global state is
    restored too. `detach`: the indices lose their lifecycle policy. `notes` are for the operator."""

    names: Sequence[str] = ()
    left: Sequence[str] = ()
    whole: bool = False
    detach: bool = False
    notes: Sequence[str] = ()


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:5]) + (f" and {len(names) - 5} more" if len(names) > 5 else "")


def plan(wish: Wish, snapshot: Snapshot, cluster: Cluster) -> Plan:
    """Decide what to restore. Raises Failed if a requested index exists, or if the snapshot has nothing to restore."""
    wanted = [
        name
        for name in snapshot.names
        if name in wish.names or (matches(name, wish.names or ["*"]) and not matches(name, AUTOMATIC))
    ]
    left = [name for name in wanted if wish.prefix + name in cluster.names]
    selective = bool(wish.names or wish.prefix)
    if left and selective:
        raise Failed(
            f"nothing was restored: {_some([wish.prefix + name for name in left])} exists. Delete it first, or restore "
            "under another name with elasticsearch_restore_prefix"
        )
    if not wanted and wish.global_state != "always":
        raise Failed(
            f"nothing was restored: snapshot {snapshot} has no application indices that match. For its users and "
            "templates alone, add -e elasticsearch_restore_global_state=always"
        )
    obstacle = _obstacle(snapshot, cluster)
    whole = wish.global_state == "always" or (wish.global_state == "auto" and not selective and not obstacle)
    notes = []
    if whole:
        notes.append(
            "API keys are now those of the snapshot: run the site to renew the keys and users of other services"
        )
    elif wish.global_state == "auto" and not selective:
        notes.append(
            f"users, roles, API keys, templates, policies and settings were not restored, because {obstacle}. To "
            "restore them too, add -e elasticsearch_restore_global_state=always"
        )
    if left and snapshot.cluster != cluster.uuid:
        notes.append(f"not restored, because the cluster has indices of the same names: {_some(left)}")
    if selective:
        notes.append(
            "the restored indices have no lifecycle policy, which could delete them at once for their age. To resume "
            "rollover and deletion, set index.lifecycle.name again"
        )
    return Plan([name for name in wanted if name not in left], left, whole, selective, notes)


def _obstacle(snapshot: Snapshot, cluster: Cluster) -> str:
    """Explain why restoring the global state could undo something live; empty for a new, unused cluster."""
    if snapshot.cluster == cluster.uuid:
        return "this cluster has its own, newer ones"
    if data := sorted(filter(is_data, cluster.names)):
        return f"this cluster already has indices ({_some(data)})"
    return "this cluster already has API keys" if cluster.api_keys else ""


def inspect(client: Client) -> Cluster:
    """Query the running cluster."""
    indices = read(client, "/_cat/indices?format=json&h=index&expand_wildcards=all")
    names = {owner(str(one["index"])) for one in indices}
    return Cluster(snapshots.identity(client), names, accounts.has_api_keys(client))


def missing(shards: Sequence[Mapping[str, Any]], names: Sequence[str]) -> tuple[list[str], bool]:
    """Name the indices and data streams that are not available yet, and tell whether any primary shard is recovering.

    shards: as `_cat/shards` lists them. names: as they are called in the cluster.
    """
    rows = [(owner(str(one["index"])), str(one["state"])) for one in shards if one["prirep"] == "p"]
    late = {name for name, state in rows if state not in ("STARTED", "RELOCATING")}
    known = {name for name, _ in rows}
    waiting = sorted(name for name in names if name in late or name not in known)
    return waiting, any(state == "INITIALIZING" for _, state in rows)


def _unavailable(client: Client, names: Sequence[str], seconds: float) -> list[str]:
    """Wait for indices. Returns those that are still unavailable after no shard has recovered for some seconds."""
    since = time.monotonic()
    while True:
        left, moving = missing(read(client, SHARDS), names)
        if moving:
            since = time.monotonic()
        if not left or time.monotonic() > since + seconds:
            return left
        time.sleep(1)


def _start(client: Client, copy: Copy, found: Plan, prefix: str) -> None:
    body: dict[str, Any] = {
        "indices": list(found.names) or ["-*"],
        "include_global_state": found.whole,
        "include_aliases": not prefix,
        # Without global state Elasticsearch's own indices stay as they are.
        **({} if found.whole else {"feature_states": ["none"]}),
        **({"ignore_index_settings": ["index.lifecycle.name"]} if found.detach else {}),
        **({"rename_pattern": "^(.+)$", "rename_replacement": f"{prefix}$1"} if prefix else {}),
    }
    try:
        write(client, f"{path('_snapshot', copy.repository, copy.id)}/_restore", "POST", body)
    except Unsure as error:
        # The restore has begun if its indices appear, which the caller waits for.
        if not found.names:
            raise Failed(f"it is unknown whether the global state was restored: {error}") from error


def _await(client: Client, names: Sequence[str]) -> None:
    if left := _unavailable(client, names, BEGIN):
        raise Failed(
            f"{len(left)} of {len(names)} indices were not restored: {_some(left)}. GET _cluster/allocation/explain "
            "gives the reason. Delete them before you restore again"
        )


def restore(client: Client, snapshot: Snapshot, found: Plan, prefix: str = "") -> int:
    """Carry out a plan, and wait until all of it is available. Returns the number of documents. Raises Failed."""
    names = [prefix + name for name in found.names]
    saved = accounts.save(client) if found.whole else None
    if names or found.whole:
        _start(client, snapshot.copy, found, prefix)
    if saved is not None:
        # The indices and the new security index appear in one step. Applications may log in long before all is back.
        _await_listed(client, names)
        _await(client, snapshot.system)
        accounts.reapply(client, saved)
    _await(client, names)
    # An interrupted restore, or the loss of a member, leaves indices that exist and cannot be read.
    if broken := _unavailable(client, found.left, 10):
        raise Failed(
            f"{len(names)} indices were restored, but not {_some(broken)}: the cluster has them with unassigned "
            "primary shards. Start the members that hold them, or delete them and restore again"
        )
    rows = read(client, "/_cat/indices?format=json&h=index,docs.count&expand_wildcards=all")
    restored = set(names)
    return sum(int(row["docs.count"] or 0) for row in rows if owner(row["index"]) in restored)


def _await_listed(client: Client, names: Sequence[str]) -> None:
    """Wait until the restore has begun, in case the answer to its request was lost. Raises Failed."""

    def look() -> str:
        listed = {owner(row["index"]) for row in read(client, SHARDS)}
        return "the restore has not begun" if names and listed.isdisjoint(names) else ""

    if reason := until(look, BEGIN, 1):
        raise Failed(f"{reason} after {BEGIN} s: run it again")


def supersede(client: Client, snapshot: Snapshot) -> None:
    """Record that this cluster continues the snapshot's cluster, so that later restores prefer its own snapshots."""
    ancestors = [*snapshot.replaces, snapshot.cluster][-_ANCESTORS:]
    insist(client, "/_cluster/settings", "PUT", {"persistent": {snapshots.REPLACES: " ".join(ancestors)}})


def documents(client: Client, index: str) -> set[str]:
    """Name the documents of a small index."""
    return {str(hit["_id"]) for hit in read(client, f"{path(index)}/_search?size=1000")["hits"]["hits"]}


def prove(client: Client, copy: Copy, expected: set[str]) -> None:
    """Read the index in which Holdfast tries itself back from a copy. Raises Failed when documents are missing."""
    trial = TRIAL + INDEX
    gone = f"{path(trial)}?ignore_unavailable=true"
    write(client, gone, "DELETE")
    try:
        _start(client, copy, Plan([INDEX]), TRIAL)
        _await(client, [trial])
        if lost := expected - documents(client, trial):
            raise Failed(f"copy {copy} can be read, and lacks {len(lost)} of {len(expected)} documents")
    finally:
        write(client, gone, "DELETE")
