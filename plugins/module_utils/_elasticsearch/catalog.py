# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the snapshots in a cluster's repositories and select one to restore."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

from .._backup import restic
from .._host.run import Failed
from . import snapshots
from .client import Client
from .health import INDEX

#: Prefix for the health check index when it is test-restored from a snapshot.
TEST_RESTORE_PREFIX = "copy-of-"
#: The index that a drill restores to.
DRILL_INDEX = "holdfast-drill"
#: Indices and data streams that Holdfast or Elasticsearch may create automatically in any cluster.
AUTOMATIC = (
    INDEX,
    TEST_RESTORE_PREFIX + INDEX,
    DRILL_INDEX,
    "ilm-history-*",
    ".slm-history-*",
    ".watcher-history-*",
    ".monitoring-*",
    ".logs-deprecation.*",
    ".logs-elasticsearch.deprecation-*",
)
#: Logs and traces, which arrive as soon as a cluster runs.
TELEMETRY = ("holdfast-logs-*", "holdfast-traces-*")
#: Alias for the UUID of the running cluster.
CURRENT = "current"


def matches(name: str, patterns: Sequence[str]) -> bool:
    """Whether a name matches any of the patterns."""
    return any(fnmatchcase(name, pattern) for pattern in patterns)


def stream_or_index(index: str) -> str:
    """Return the data stream of a backing index (`.ds-<stream>-<date>-<number>`), or else the index name."""
    return index[4:].rsplit("-", 2)[0] if index.startswith((".ds-", ".fs-")) else index


def is_data(name: str) -> bool:
    """Whether an index or data stream holds user data."""
    return not name.startswith(".") and not matches(name, AUTOMATIC)


@dataclass(frozen=True)
class Snapshot:
    """A successful snapshot.

    `names` are its indices and data streams, `system` the indices of its feature states, and `replaces` the clusters
    that its cluster was restored from.
    """

    copy: restic.StoredBackup
    cluster: str
    names: Sequence[str] = ()
    system: Sequence[str] = ()
    replaces: Sequence[str] = ()

    @classmethod
    def of(cls, repository: str, info: Mapping[str, Any]) -> Snapshot:
        """Parse an entry of `GET _snapshot/<repository>/*`."""
        metadata = info["metadata"][snapshots.METADATA_KEY]
        system = {name for feature in info.get("feature_states") or () for name in feature["indices"]}
        plain = {name for name in info["indices"] if stream_or_index(name) == name} - system
        return cls(
            restic.StoredBackup(repository, info["snapshot"], info["start_time_in_millis"] / 1000),
            metadata["cluster"],
            sorted(plain | set(info.get("data_streams") or ())),
            sorted(system),
            metadata.get("replaces", ()),
        )

    def has(self, patterns: Sequence[str]) -> bool:
        """Whether every pattern matches an index or data stream in the snapshot."""
        return all(any(fnmatchcase(name, pattern) for name in self.names) for pattern in patterns)

    def __str__(self) -> str:
        return f"{self.copy.id} of {restic.format_time(self.copy.time)} in {self.copy.repository}"


def load(client: Client, repositories: Sequence[str]) -> tuple[list[Snapshot], list[str]]:
    """Return Holdfast's complete snapshots, oldest first, and a message for each repository that cannot be read."""
    available: list[Snapshot] = []
    errors = []
    for name in repositories:
        try:
            available += [
                Snapshot.of(name, snapshot)
                for snapshot in snapshots.list_snapshots(client, name)
                if snapshot["state"] == "SUCCESS"
            ]
        except Failed as error:
            errors.append(f"repository {name} cannot be read: {error}")
    return sorted(available, key=lambda snapshot: snapshot.copy.time), errors


def listing(available: Sequence[Snapshot], current: str, patterns: Sequence[str] = ()) -> list[str]:
    """Describe the snapshots that match all patterns, newest first."""
    return [
        f"{snapshot}: cluster {CURRENT if snapshot.cluster == current else snapshot.cluster}, "
        f"{sum(map(is_data, snapshot.names))} indices and data streams"
        for snapshot in reversed(available)
        if snapshot.has(patterns)
    ]


def choose(
    found: Sequence[Snapshot], current: str, *, target: str = "", cluster: str = "", patterns: Sequence[str] = ()
) -> Snapshot:
    """Return the latest matching snapshot. Raises Failed if none matches, or if snapshots of several clusters do.

    found: oldest first. current: the running cluster's UUID. target: a snapshot name, or the latest allowed time.
    cluster: a UUID or CURRENT. patterns: the indices that the snapshot must contain.
    """
    if not found:
        raise Failed("no readable repository has a complete snapshot taken by Holdfast")
    candidates = [
        snapshot
        for snapshot in found
        if cluster in ("", snapshot.cluster) or (cluster, snapshot.cluster) == (CURRENT, current)
    ]
    if not candidates:
        raise Failed(
            f"elasticsearch_restore_cluster: cluster {cluster} has no snapshots. {_describe_clusters(found, current)}"
        )
    candidates = _filter_by_target(candidates, target)
    if not any(snapshot.has(patterns) for snapshot in candidates):
        raise Failed(
            f"no matching snapshot contains {', '.join(patterns)}; the latest, {candidates[-1]}, contains "
            f"{', '.join(list(filter(is_data, candidates[-1].names))[:20]) or 'no indices'}"
        )
    candidates = [snapshot for snapshot in candidates if snapshot.has(patterns)]
    # Ignore new clusters that have never held application data.
    used = {
        snapshot.cluster
        for snapshot in candidates
        if any(is_data(name) and not matches(name, TELEMETRY) for name in snapshot.names)
    }
    if used and not patterns:
        candidates = [snapshot for snapshot in candidates if snapshot.cluster in used]
    superseded = {older for snapshot in candidates for older in snapshot.replaces}
    candidates = [snapshot for snapshot in candidates if snapshot.cluster not in superseded] or candidates
    if len({snapshot.cluster for snapshot in candidates}) > 1:
        raise Failed(
            "nothing was restored, because snapshots of several clusters match. Choose one with "
            f"-e elasticsearch_restore_cluster=UUID. {_describe_clusters(candidates, current)}"
        )
    return candidates[-1]


def _filter_by_target(available: Sequence[Snapshot], target: str) -> list[Snapshot]:
    """Filter snapshots by name or by latest time. Raises Failed if none remains."""
    if re.fullmatch(r"[0-9a-f]{8,64}", target):
        if named := [snapshot for snapshot in available if snapshot.copy.id.startswith(target)]:
            return named
        raise Failed(f"there is no snapshot {target}; the latest is {available[-1]}")
    if older := [snapshot for snapshot in available if not target or snapshot.copy.time <= restic.parse_time(target)]:
        return older
    raise Failed(f"no snapshot is older than {target}; the oldest is {available[0]}")


def _describe_clusters(available: Sequence[Snapshot], current: str) -> str:
    newest = {snapshot.cluster: snapshot for snapshot in available}
    return "; ".join(
        f"Cluster {uuid}{' (the running one)' if uuid == current else ''}: latest snapshot {snapshot}, "
        f"{sum(map(is_data, snapshot.names))} indices and data streams"
        for uuid, snapshot in newest.items()
    )
