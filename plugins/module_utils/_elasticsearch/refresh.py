# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make a standby's application indices equal to those in a snapshot of the active site.

An existing index is closed and restored in place, so only the segments that it lacks are downloaded.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from .._cluster.members import OutcomeUnknown, path
from .._host.run import Failed
from .._host.wait import until
from . import catalog, restore, snapshots
from .catalog import TELEMETRY, Snapshot, is_data, matches, stream_or_index
from .client import Client, read, write, write_with_retry
from .guard import abbreviate

#: The snapshot that an index was refreshed from. No node has this attribute, so the setting has no effect.
MARKER = "index.routing.allocation.exclude.holdfast_refresh"
#: Seconds to wait for a snapshot of the standby, during which no index can be closed or deleted.
SNAPSHOT_TIMEOUT = 3600


@dataclass(frozen=True)
class Local:
    """An index or data stream of the standby. source: its MARKER. shards: 0 for a data stream."""

    source: str
    shards: int


@dataclass(frozen=True)
class Plan:
    """The names to delete, to close, and then to restore."""

    delete: Sequence[str]
    close: Sequence[str]
    restore: Sequence[str]


def choose(client: Client, repository: str) -> Snapshot:
    """Return the other site's latest snapshot. Raises Failed."""
    available, errors = catalog.load(client, [repository])
    if errors:
        raise Failed(errors[0])
    own = snapshots.cluster_uuid(client)
    if not (others := [snapshot for snapshot in available if snapshot.cluster != own]):
        raise Failed(f"repository {repository} has no snapshot of the other site: run `holdfast backup` there")
    return catalog.choose(others, own)


def follows(name: str, patterns: Sequence[str]) -> bool:
    """Return whether the standby takes an index or data stream from the active site."""
    return is_data(name) and matches(name, patterns) and not matches(name, TELEMETRY)


def plan(snapshot: str, wanted: Mapping[str, int], local: Mapping[str, Local], broken: Collection[str]) -> Plan:
    """Decide what to change. An index that the snapshot lacks is deleted only if a refresh created it.

    wanted: the shard count of each name in the snapshot, as in Local. broken: the local names that cannot be read.
    """
    current = {name for name, one in local.items() if one.source == snapshot and name not in broken}
    outdated = sorted(wanted.keys() - current)
    close = [name for name in outdated if name in local and local[name].shards == wanted[name] > 0]
    obsolete = [name for name, one in local.items() if one.source and name not in wanted]
    return Plan(
        sorted([*obsolete, *(name for name in outdated if name in local and name not in close)]), close, outdated
    )


def read_local(client: Client, patterns: Sequence[str]) -> tuple[dict[str, Local], list[str]]:
    """Return the standby's indices and data streams that follow the active site, and the closed ones among them."""
    keys = f"{MARKER},index.number_of_shards,index.verified_before_close"
    local, closed = {}, []
    for index, entry in read(client, f"/_all/_settings/{keys}?flat_settings=true&expand_wildcards=all").items():
        name, settings = stream_or_index(index), entry["settings"]
        if follows(name, patterns):
            shards = int(settings["index.number_of_shards"]) if name == index else 0
            local[name] = Local(settings.get(MARKER, ""), shards)
            closed += [name] if "index.verified_before_close" in settings else []
    return local, closed


def _restore(client: Client, snapshot: Snapshot, names: Sequence[str], patterns: Sequence[str]) -> None:
    body: dict[str, Any] = {
        "indices": list(names),
        "feature_states": ["none"],
        "index_settings": {MARKER: snapshot.copy.id},
        "ignore_index_settings": ["index.lifecycle.name"],  # the standby must not roll over or delete by itself
    }
    with suppress(OutcomeUnknown):  # the markers show whether the restore has started
        write(client, f"{path('_snapshot', snapshot.copy.repository, snapshot.copy.id)}/_restore", "POST", body)

    def not_started() -> str:
        local, closed = read_local(client, patterns)
        started = {name for name, one in local.items() if one.source == snapshot.copy.id and name not in closed}
        return "" if started.issuperset(names) else "the restore did not start"

    if reason := until(not_started, restore.RECOVERY_START_TIMEOUT, 1):
        raise Failed(reason)
    if pending := restore.unavailable(client, names, restore.RECOVERY_START_TIMEOUT):
        raise Failed(f"{abbreviate(pending)} was not restored; GET _cluster/allocation/explain gives the reason")


def prepare(client: Client, snapshot: Snapshot, patterns: Sequence[str]) -> Plan:
    """Compare the cluster with a snapshot, after a restore that is still running has finished. Raises Failed."""
    endpoint = f"{path('_snapshot', snapshot.copy.repository, snapshot.copy.id)}?index_details=true"
    details = read(client, endpoint)["snapshots"][0]["index_details"]
    wanted = {name: details.get(name, {}).get("shard_count", 0) for name in snapshot.names if follows(name, patterns)}
    local, closed = read_local(client, patterns)
    return plan(snapshot.copy.id, wanted, local, [*closed, *restore.unavailable(client, list(local), 1)])


def apply(client: Client, snapshot: Snapshot, patterns: Sequence[str], planned: Plan) -> None:
    """Run a plan, and wait until the indices can be read. Safe to rerun with a new plan. Raises Failed."""
    if until(lambda: "running" if read(client, "/_snapshot/_status")["snapshots"] else "", SNAPSHOT_TIMEOUT, 5):
        raise Failed(f"a snapshot of this cluster is still running after {SNAPSHOT_TIMEOUT} s")
    local, _ = read_local(client, patterns)
    for name in (name for name in planned.delete if name in local):
        endpoint = path(name) if local[name].shards else path("_data_stream", name)
        write(client, endpoint, "DELETE")
    for name in planned.close:
        write_with_retry(client, f"{path(name)}/_close?wait_for_active_shards=0", "POST")
    if planned.restore:
        _restore(client, snapshot, planned.restore, patterns)
