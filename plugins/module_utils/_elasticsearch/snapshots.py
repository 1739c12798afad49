# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Back up an Elasticsearch cluster with snapshots, in repositories that all members can reach.

The role installs this file and its imports on the members, where a timer runs it. Only the master takes snapshots. A
snapshot's `metadata` records its cluster. Snapshots taken by other tools, and those of a previous cluster in the same
repository, are never deleted.
"""

from __future__ import annotations

import json
import secrets
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._backup import restic
from .._backup.restic import StoredBackup
from .._cluster.members import OutcomeUnknown, path
from .._host.run import Failed
from .client import Client, read, write

#: The key of Holdfast's section in a snapshot's metadata.
METADATA_KEY = "holdfast"
#: Maximum number of snapshot requests if the response is lost.
_TRIES = 5
#: Seconds to wait for the primary shards of a member that restarts.
RESTART_TIMEOUT = 300
#: The time format that identifies each retention period. The latest snapshot of a period is kept.
PERIODS = {
    "last": "%Y%m%d%H%M%S",
    "hourly": "%Y%m%d%H",
    "daily": "%Y%m%d",
    "weekly": "%G%V",
    "monthly": "%Y%m",
    "yearly": "%Y",
}
#: The cluster setting that lists the UUIDs of the clusters that this one was restored from. Snapshots repeat it.
REPLACES = "cluster.metadata.holdfast_replaces"


@dataclass(frozen=True)
class Settings:
    """Backup settings.

    `repositories`: repository names. `every`: the interval in seconds. `keep`: the retention count per period.
    `exclude`: patterns of indices to exclude.
    """

    repositories: Sequence[str]
    every: int = 3600
    keep: Mapping[str, Any] = field(default_factory=dict)
    exclude: Sequence[str] = ()

    @property
    def shared(self) -> restic.Settings:
        """The settings for the shared backup code, which checks backup age, writes metrics and takes the lock."""
        names = {name: name for name in self.repositories}
        return restic.Settings("elasticsearch", "", (), names, "", "", self.every, self.keep)


def cluster_uuid(client: Client) -> str:
    """Return the cluster UUID."""
    return str(read(client, "/_cluster/state/version")["cluster_uuid"])


def replaced(client: Client) -> list[str]:
    """Return the UUIDs of the clusters that this one was restored from."""
    return str(read(client, "/_cluster/settings?flat_settings=true")["persistent"].get(REPLACES, "")).split()


def list_snapshots(client: Client, repository: str) -> list[dict[str, Any]]:
    """Return all of Holdfast's snapshots in a repository, as Elasticsearch describes them."""
    entries = read(client, f"{path('_snapshot', repository)}/*")["snapshots"]
    return [entry for entry in entries if METADATA_KEY in (entry.get("metadata") or {})]


def successful_snapshots(repository: str, entries: Sequence[Mapping[str, Any]]) -> list[StoredBackup]:
    """Return the successful snapshots among the results of `list_snapshots`."""
    return [
        StoredBackup(repository, str(entry["snapshot"]), entry["start_time_in_millis"] / 1000)
        for entry in entries
        if entry["state"] == "SUCCESS"
    ]


def own_snapshots(client: Client, settings: Settings) -> dict[str, list[StoredBackup] | str]:
    """Return each repository's snapshots of the running cluster, or the error from reading it."""
    cluster = cluster_uuid(client)
    result: dict[str, list[StoredBackup] | str] = {}
    for name in settings.repositories:
        try:
            entries = list_snapshots(client, name)
            own = [entry for entry in entries if entry["metadata"][METADATA_KEY]["cluster"] == cluster]
            result[name] = successful_snapshots(name, own)
        except Failed as error:
            result[name] = str(error)
    return result


def obsolete_snapshots(
    entries: Sequence[Mapping[str, Any]], cluster: str, keep: Mapping[str, Any], repository: str, now: float
) -> list[str]:
    """Return the names of this cluster's failed and expired snapshots.

    entries: the results of `list_snapshots`. On-demand snapshots are kept for a fixed number of days. The latest
    scheduled snapshot is always kept, and all are kept if no period has a count. Raises Failed for an unknown period.
    """
    if unknown := sorted(set(keep) - set(PERIODS)):
        raise Failed(f"elasticsearch_backup_keep.{unknown[0]}: unknown period; use {', '.join(PERIODS)}")
    counts = {period: -1 if count == "unlimited" else int(count) for period, count in keep.items()}
    own = [
        entry
        for entry in entries
        if entry["metadata"][METADATA_KEY]["cluster"] == cluster and entry["state"] != "IN_PROGRESS"
    ]
    successful = {copy.id: copy for copy in successful_snapshots(repository, own)}
    on_demand = {entry["snapshot"] for entry in own if entry["metadata"][METADATA_KEY]["demanded"]}
    kept = {name for name in on_demand & set(successful) if now - successful[name].time < restic.ON_DEMAND_DAYS * 86400}
    scheduled = sorted((copy for name, copy in successful.items() if name not in on_demand), key=lambda copy: copy.time)
    kept |= {copy.id for copy in (scheduled[-1:] if any(counts.values()) else scheduled)}
    for period, count in counts.items():
        newest = {time.strftime(PERIODS[period], time.gmtime(copy.time)): copy.id for copy in scheduled}
        kept |= set(list(newest.values())[::-1][: None if count < 0 else count])
    return sorted({str(entry["snapshot"]) for entry in own} - kept) if kept else []


def _status(client: Client) -> str:
    return str(read(client, "/_cluster/health")["status"])


def take_snapshot(client: Client, repository: str, cluster: str, exclude: Sequence[str] = (), *, demanded: bool) -> str:
    """Take a snapshot, and wait until it is complete. Returns its name. Raises Failed.

    A member that restarts fails the snapshot of its primary shards, and of indices without replicas until it is back.
    So a cluster that is not green gets a second attempt, once it has all primary shards.
    """
    try:
        return _attempt(client, repository, cluster, exclude, demanded=demanded)
    except Failed:
        if _status(client) == "green":
            raise
        deadline = time.monotonic() + RESTART_TIMEOUT
        while _status(client) == "red":
            if time.monotonic() > deadline:
                raise
            time.sleep(1)
    return _attempt(client, repository, cluster, exclude, demanded=demanded)


def _attempt(client: Client, repository: str, cluster: str, exclude: Sequence[str], *, demanded: bool) -> str:
    name = time.strftime("%Y%m%d%H%M%S", time.gmtime()) + secrets.token_hex(2)
    endpoint = path("_snapshot", repository, name)
    body: dict[str, Any] = {
        "metadata": {METADATA_KEY: {"cluster": cluster, "demanded": demanded, "replaces": replaced(client)}}
    }
    if exclude:
        body["indices"] = ["*", *(f"-{pattern}" for pattern in exclude)]
    for _ in range(_TRIES):
        failure = Failed(f"snapshot {name} was deleted while it was in progress")
        try:
            write(client, endpoint, "PUT", body)
        except Failed as error:
            failure = error
        # Whatever the response was, look the snapshot up by name to see whether it has started.
        if entries := read(client, f"{endpoint}?ignore_unavailable=true")["snapshots"]:
            break
        if not isinstance(failure, OutcomeUnknown):
            raise failure
    while entries and entries[0]["state"] == "IN_PROGRESS":
        time.sleep(1)
        entries = read(client, f"{endpoint}?ignore_unavailable=true")["snapshots"]
    if not entries:
        raise failure
    if entries[0]["state"] != "SUCCESS":
        reasons = {str(entry.get("reason")) for entry in entries[0].get("failures", ())}
        raise Failed(f"snapshot {name} is incomplete: {'; '.join(sorted(reasons))[:500] or entries[0]['state']}")
    return name


def size(client: Client, repository: str, name: str) -> int:
    """Return the total size of a snapshot in bytes, most of which is shared with other snapshots."""
    status = read(client, f"{path('_snapshot', repository, name)}/_status")
    return int(status["snapshots"][0]["stats"]["total"]["size_in_bytes"])


def backup(client: Client, settings: Settings, *, demanded: bool) -> dict[str, dict[str, Any]]:
    """Take a snapshot in every repository and apply retention. A failure in one does not affect the others.

    Returns `id`, `time`, `seconds`, `bytes` and `error` for each repository, and writes them as Prometheus metrics.
    """
    outcome: dict[str, dict[str, Any]] = {}
    with restic.backup_lock(settings.shared):
        cluster = cluster_uuid(client)
        for repository in settings.repositories:
            result: dict[str, Any] = {"id": "", "time": time.time(), "bytes": 0, "error": ""}
            try:
                result["id"] = take_snapshot(client, repository, cluster, settings.exclude, demanded=demanded)
                result["bytes"] = size(client, repository, result["id"])
                for old in obsolete_snapshots(
                    list_snapshots(client, repository), cluster, settings.keep, repository, time.time()
                ):
                    write(client, path("_snapshot", repository, old), "DELETE")
            except Failed as error:
                result["error"] = str(error)
            outcome[repository] = {**result, "seconds": round(time.time() - result["time"], 1)}
        restic.write_metrics(settings.shared, outcome, max(result["bytes"] for result in outcome.values()))
    return outcome


def main() -> int:
    """Run a scheduled backup, and exit with a nonzero status if a repository got no new snapshot.

    The argument is a JSON file with this member's `name`, the Client arguments in `access`, and the fields of Settings.
    """
    config = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    name, client = config.pop("name"), Client(**config.pop("access"))
    try:
        if read(client, "/_cat/master?format=json")[0]["node"] != name:
            print("skipped: only the master takes snapshots")
            return 0
        results = backup(client, Settings(**config), demanded=False)
    except (Failed, restic.BackupError) as error:
        print(f"backup failed: {error}", file=sys.stderr)
        return 1
    for repository, result in results.items():
        print(f"{repository}: {result['error'] or 'snapshot ' + result['id']} ({result['seconds']} s)")
    return 1 if any(result["error"] for result in results.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
