# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore indices from a snapshot. An existing index is never replaced."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._backup.restic import StoredBackup
from .._cluster.members import OutcomeUnknown, path
from .._host.run import Failed
from .._host.wait import until
from . import accounts, snapshots
from .catalog import AUTOMATIC, TEST_RESTORE_PREFIX, Snapshot, is_data, matches, stream_or_index
from .client import Client, read, write, write_with_retry
from .guard import abbreviate
from .health import INDEX

#: Seconds to wait for a shard to start recovering.
RECOVERY_START_TIMEOUT = 120
SHARDS = "/_cat/shards?format=json&h=index,prirep,state"
#: How many earlier clusters are remembered. A snapshot's metadata is limited to 1,024 bytes.
_ANCESTORS = 20


@dataclass(frozen=True)
class RestoreRequest:
    """A restore request.

    `names`: index patterns; empty means all missing indices. `prefix`: prepended to the restored names.
    `global_state`: `auto`, `always` or `never`.
    """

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
    """A restore plan, with index names as in the snapshot.

    `names`: the indices to restore. `left`: those skipped because they exist. `global_state`: restore that too.
    `detach`: remove the lifecycle policy from the indices. `notes`: warnings for the operator.
    """

    names: Sequence[str] = ()
    left: Sequence[str] = ()
    global_state: bool = False
    detach: bool = False
    notes: Sequence[str] = ()


def plan(request: RestoreRequest, snapshot: Snapshot, cluster: Cluster) -> Plan:
    """Decide what to restore. Raises Failed if a requested index exists, or if the snapshot has nothing to restore."""
    selected = [
        name
        for name in snapshot.names
        if name in request.names or (matches(name, request.names or ["*"]) and not matches(name, AUTOMATIC))
    ]
    existing = [name for name in selected if request.prefix + name in cluster.names]
    selective = bool(request.names or request.prefix)
    if existing and selective:
        raise Failed(
            f"nothing was restored: {abbreviate([request.prefix + name for name in existing])} exists. "
            "Delete it first, or restore under another name with elasticsearch_restore_prefix"
        )
    if not selected and request.global_state != "always":
        raise Failed(
            f"nothing was restored: snapshot {snapshot} has no matching application indices. To restore only its "
            "users and templates, add -e elasticsearch_restore_global_state=always"
        )
    conflict = _global_state_conflict(snapshot, cluster)
    global_state = request.global_state == "always" or (
        request.global_state == "auto" and not selective and not conflict
    )
    notes = []
    if global_state:
        notes.append(
            "API keys were restored from the snapshot: run `holdfast deploy` to renew the keys and users of other "
            "services"
        )
    elif request.global_state == "auto" and not selective:
        notes.append(
            f"users, roles, API keys, templates, policies and settings were not restored, because {conflict}. To "
            "restore them too, add -e elasticsearch_restore_global_state=always"
        )
    if existing and snapshot.cluster != cluster.uuid:
        notes.append(f"not restored, because the cluster has indices with the same names: {abbreviate(existing)}")
    if selective:
        notes.append(
            "the restored indices have no lifecycle policy, because it could delete them immediately due to their "
            "age. To resume rollover and deletion, set index.lifecycle.name again"
        )
    return Plan([name for name in selected if name not in existing], existing, global_state, selective, notes)


def _global_state_conflict(snapshot: Snapshot, cluster: Cluster) -> str:
    """Return why restoring the global state could overwrite live state; empty for a new, unused cluster."""
    if snapshot.cluster == cluster.uuid:
        return "this cluster has its own, newer ones"
    if data := sorted(filter(is_data, cluster.names)):
        return f"this cluster already has indices ({abbreviate(data)})"
    return "this cluster already has API keys" if cluster.api_keys else ""


def inspect(client: Client) -> Cluster:
    """Query the running cluster."""
    indices = read(client, "/_cat/indices?format=json&h=index&expand_wildcards=all")
    names = {stream_or_index(str(row["index"])) for row in indices}
    return Cluster(snapshots.cluster_uuid(client), names, accounts.has_api_keys(client))


def missing(shards: Sequence[Mapping[str, Any]], names: Sequence[str]) -> tuple[list[str], bool]:
    """Return the indices and data streams that are not available yet, and whether any primary shard is recovering.

    shards: rows of `_cat/shards`. names: the names in the cluster, including any prefix.
    """
    rows = [(stream_or_index(str(row["index"])), str(row["state"])) for row in shards if row["prirep"] == "p"]
    inactive = {name for name, state in rows if state not in ("STARTED", "RELOCATING")}
    known = {name for name, _ in rows}
    waiting = sorted(name for name in names if name in inactive or name not in known)
    return waiting, any(state == "INITIALIZING" for _, state in rows)


def unavailable(client: Client, names: Sequence[str], seconds: float) -> list[str]:
    """Wait for indices, and return those still unavailable once no shard has been recovering for `seconds`."""
    since = time.monotonic()
    while True:
        pending, recovering = missing(read(client, SHARDS), names)
        if recovering:
            since = time.monotonic()
        if not pending or time.monotonic() > since + seconds:
            return pending
        time.sleep(1)


def _start(client: Client, copy: StoredBackup, planned: Plan, prefix: str) -> None:
    body: dict[str, Any] = {
        "indices": list(planned.names) or ["-*"],
        "include_global_state": planned.global_state,
        "include_aliases": not prefix,
        # Without the global state, system indices are left unchanged.
        **({} if planned.global_state else {"feature_states": ["none"]}),
        **({"ignore_index_settings": ["index.lifecycle.name"]} if planned.detach else {}),
        **({"rename_pattern": "^(.+)$", "rename_replacement": f"{prefix}$1"} if prefix else {}),
    }
    try:
        write(client, f"{path('_snapshot', copy.repository, copy.id)}/_restore", "POST", body)
    except OutcomeUnknown as error:
        # The restore has started if its indices appear, which the caller waits for.
        if not planned.names:
            raise Failed(f"it is unknown whether the global state was restored: {error}") from error


def _await(client: Client, names: Sequence[str]) -> None:
    if pending := unavailable(client, names, RECOVERY_START_TIMEOUT):
        raise Failed(
            f"{len(pending)} of {len(names)} indices were not restored: {abbreviate(pending)}. GET "
            "_cluster/allocation/explain gives the reason. Delete them before you restore again"
        )


def restore(client: Client, snapshot: Snapshot, found: Plan, prefix: str) -> int:
    """Run a restore plan, wait until the indices are available, and return the document count. Raises Failed."""
    names = [prefix + name for name in found.names]
    saved = accounts.save(client) if found.global_state else None
    if names or found.global_state:
        _start(client, snapshot.copy, found, prefix)
    if saved is not None:
        # The indices and the new security index appear together. Applications may log in long before recovery ends.
        _await_listed(client, names)
        _await(client, snapshot.system)
        accounts.reapply(client, saved)
    _await(client, names)
    # An interrupted restore, or the loss of a member, leaves indices that exist and cannot be read.
    if broken := unavailable(client, found.left, 10):
        raise Failed(
            f"{len(names)} indices were restored, but not {abbreviate(broken)}: the cluster has them with unassigned "
            "primary shards. Start the members that hold them, or delete them and restore again"
        )
    rows = read(client, "/_cat/indices?format=json&h=index,docs.count&expand_wildcards=all")
    restored = set(names)
    return sum(int(row["docs.count"] or 0) for row in rows if stream_or_index(row["index"]) in restored)


def _await_listed(client: Client, names: Sequence[str]) -> None:
    """Wait until the restore has started, in case the response to the request was lost. Raises Failed."""

    def poll() -> str:
        listed = {stream_or_index(row["index"]) for row in read(client, SHARDS)}
        return "the restore has not started" if names and listed.isdisjoint(names) else ""

    if reason := until(poll, RECOVERY_START_TIMEOUT, 1):
        raise Failed(f"{reason} after {RECOVERY_START_TIMEOUT} s: run it again")


def supersede(client: Client, snapshot: Snapshot) -> None:
    """Record that this cluster continues the snapshot's cluster, so that later restores prefer its own snapshots."""
    ancestors = [*snapshot.replaces, snapshot.cluster][-_ANCESTORS:]
    write_with_retry(client, "/_cluster/settings", "PUT", {"persistent": {snapshots.REPLACES: " ".join(ancestors)}})


def documents(client: Client, index: str) -> set[str]:
    """Return the document IDs of a small index."""
    return {str(hit["_id"]) for hit in read(client, f"{path(index)}/_search?size=1000")["hits"]["hits"]}


def verify_snapshot(client: Client, copy: StoredBackup, expected: set[str]) -> None:
    """Test-restore the health check index from a snapshot. Raises Failed if documents are missing."""
    test_index = TEST_RESTORE_PREFIX + INDEX
    delete_path = f"{path(test_index)}?ignore_unavailable=true"
    write(client, delete_path, "DELETE")
    try:
        _start(client, copy, Plan([INDEX]), TEST_RESTORE_PREFIX)
        _await(client, [test_index])
        if lost := expected - documents(client, test_index):
            raise Failed(f"snapshot {copy} is readable but is missing {len(lost)} of {len(expected)} documents")
    finally:
        write(client, delete_path, "DELETE")
