# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the latest snapshot: restore its indices one at a time to a hidden index of the live cluster, and search them.

Only a cluster with the repository's plugins and credentials can read a snapshot, so there is no temporary server.
Elasticsearch verifies the checksum of every file that it restores.
"""

from __future__ import annotations

import math
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any

from .._backup.drill import metrics
from .._cluster.members import OutcomeUnknown, path
from .._host.run import Failed
from .._host.wait import until
from . import capacity, catalog, snapshots
from .catalog import DRILL_INDEX
from .client import Client, read, write
from .restore import RECOVERY_START_TIMEOUT

#: Proves that a drill created the index. No node has this attribute, so the setting has no effect.
MARKER = "index.routing.allocation.exclude.holdfast_drill"
SETTINGS = {MARKER: "true", "index.hidden": True, "index.number_of_replicas": 0, "index.auto_expand_replicas": "false"}


def disk_problem(details: Mapping[str, Mapping[str, Any]], headroom: Collection[float]) -> str:
    """Return why an index would not fit, or an empty string.

    details: a snapshot's `index_details`. headroom: each data node's free bytes below the low disk watermark.
    """
    for name, index in details.items():
        shards = max(index["shard_count"], 1)
        needed = math.ceil(shards / len(headroom)) * index["size_in_bytes"] / shards
        if needed > min(headroom):
            return (
                f"index {name} needs {needed / 2**20:.0f} MiB on a node, but the fullest node has "
                f"{max(min(headroom), 0) / 2**20:.0f} MiB left below the low disk watermark"
            )
    return ""


def root_cause(details: str) -> str:
    """Return the innermost exception of a shard's `unassigned.details`, which is a Java stack trace."""
    return details.rpartition("Caused by: ")[2].partition("\n")[0][:400]


def _settings(client: Client) -> dict[str, Any] | None:
    found = read(client, f"/{DRILL_INDEX}/_settings?flat_settings=true&ignore_unavailable=true")
    return next((entry["settings"] for entry in found.values()), None)


def clean(client: Client, seconds: float) -> None:
    """Delete the drill's index, waiting for a snapshot that includes it. Raises Failed if it is not a drill's."""

    def attempt() -> str:
        settings = _settings(client)
        if settings is None:
            return ""
        if MARKER not in settings:
            raise Failed(f"an index {DRILL_INDEX} exists that no drill created; drills need that name")
        try:
            write(client, f"/{DRILL_INDEX}", "DELETE")
        except Failed as error:
            return str(error)
        return ""

    if reason := until(attempt, seconds, 2):
        raise Failed(f"cannot delete the index {DRILL_INDEX}: {reason}")


def _restore(client: Client, snapshot: catalog.Snapshot, index: str, seconds: float) -> None:
    """Restore one index, and wait for its shards. Raises Failed as soon as a shard fails."""
    body = {
        "indices": [index],
        "rename_pattern": "^.+$",
        "rename_replacement": DRILL_INDEX,
        "include_aliases": False,
        "feature_states": ["none"],
        "index_settings": SETTINGS,
        "ignore_index_settings": ["index.lifecycle.name"],
    }
    with suppress(OutcomeUnknown):  # the index appears if the restore has started
        write(client, f"{path('_snapshot', snapshot.copy.repository, snapshot.copy.id)}/_restore", "POST", body)
    if until(lambda: "" if _settings(client) else "missing", RECOVERY_START_TIMEOUT):
        raise Failed("the restore did not start")

    def poll() -> str:
        # An index is yellow while it is being restored.
        status = read(client, f"/_cluster/health/{DRILL_INDEX}")["status"]
        if status == "red":
            rows = read(client, f"/_cat/shards/{DRILL_INDEX}?format=json&h=state,unassigned.details")
            cause = next(filter(None, (row["unassigned.details"] for row in rows)), "no node accepts it")
            raise Failed(f"a shard cannot be restored: {root_cause(cause)}")
        return "" if status == "green" else f"it is not restored after {seconds:g} s"

    if reason := until(poll, seconds):
        raise Failed(reason)


def _count(client: Client, shards: int) -> int:
    result = read(client, f"/{DRILL_INDEX}/_search?size=10&track_total_hits=true")
    if result["_shards"]["successful"] != shards:
        raise Failed(f"{result['_shards']['successful']} shards answered a search, but the snapshot has {shards}")
    return int(result["hits"]["total"]["value"])


def drill(client: Client, repositories: Sequence[str], seconds: float) -> tuple[dict[str, Any], list[str]]:
    """Test the running cluster's latest snapshot, and return the metrics and warnings. Raises Failed.

    seconds: the timeout for each index. System indices are left out, because they cannot be renamed.
    """
    if not repositories:
        raise Failed("elasticsearch has no backups: set elasticsearch_repositories, and deploy")
    clean(client, seconds)
    available, warnings = catalog.load(client, repositories)
    if warnings and not available:
        raise Failed("; ".join(warnings))
    snapshot = catalog.choose(available, snapshots.cluster_uuid(client), cluster=catalog.CURRENT)
    age, started, searching, documents = time.time() - snapshot.copy.time, time.monotonic(), 0.0, 0
    endpoint = f"{path('_snapshot', snapshot.copy.repository, snapshot.copy.id)}?index_details=true"
    details = read(client, endpoint)["snapshots"][0]["index_details"]
    details = {name: index for name, index in details.items() if name not in (*snapshot.system, DRILL_INDEX)}
    if not details:
        raise Failed(f"snapshot {snapshot} has no index to restore")
    if problem := disk_problem(details, capacity.node_headroom(lambda endpoint: read(client, endpoint)).values()):
        raise Failed(f"drill of elasticsearch: nothing was changed, because {problem}")
    for name, index in sorted(details.items()):
        try:
            _restore(client, snapshot, name, seconds)
            restored = time.monotonic()
            documents += _count(client, index["shard_count"])
            searching += time.monotonic() - restored
        except Failed as error:
            raise Failed(f"snapshot {snapshot} failed the drill: index {name}: {error}") from error
        finally:
            clean(client, seconds)
    timings = {
        "rpo_seconds": age,
        "recover_seconds": time.monotonic() - started - searching,
        "verify_seconds": searching,
    }
    return metrics(snapshot.copy, {"indices": len(details), "documents": documents}, timings), warnings
