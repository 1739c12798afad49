# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The snapshots in a cluster's repositories, and which of them a restore takes."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._copies import restic
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import snapshots
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.health import INDEX
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: What is put before the name of our own index when a snapshot is tested.
TRIAL = "copy-of-"
#: Indices and data streams that Holdfast or Elasticsearch creates in any cluster, at any moment.
AUTOMATIC = (
    INDEX,
    TRIAL + INDEX,
    "ilm-history-*",
    ".slm-history-*",
    ".watcher-history-*",
    ".monitoring-*",
    ".logs-deprecation.*",
    ".logs-elasticsearch.deprecation-*",
)
#: Logs and traces, which arrive as soon as a cluster runs.
TELEMETRY = ("holdfast-logs-*", "holdfast-traces-*")
#: Stands for the UUID of the running cluster.
CURRENT = "current"


def matches(name: str, patterns: Sequence[str]) -> bool:
    """Whether a name matches any of the patterns."""
    return any(fnmatchcase(name, pattern) for pattern in patterns)


def owner(index: str) -> str:
    """Name the data stream that an index belongs to (`.ds-<stream>-<date>-<number>`), or the index itself."""
    return index[4:].rsplit("-", 2)[0] if index.startswith((".ds-", ".fs-")) else index


def is_data(name: str) -> bool:
    """Whether an index or data stream shows that somebody has used the cluster."""
    return not name.startswith(".") and not matches(name, AUTOMATIC)


@dataclass(frozen=True)
class Snapshot:
    """A complete snapshot. `names` are its indices and data streams, `system` the indices of its feature states, and
    `replaces` the clusters that its cluster was restored from."""

    copy: restic.Copy
    cluster: str
    names: Sequence[str] = ()
    system: Sequence[str] = ()
    replaces: Sequence[str] = ()

    @classmethod
    def of(cls, repository: str, described: Mapping[str, Any]) -> Snapshot:
        """Read an entry of `GET _snapshot/<repository>/*`."""
        mark = described["metadata"][snapshots.MARK]
        system = {name for feature in described.get("feature_states") or () for name in feature["indices"]}
        plain = {name for name in described["indices"] if owner(name) == name} - system
        return cls(
            restic.Copy(repository, described["snapshot"], described["start_time_in_millis"] / 1000),
            mark["cluster"],
            sorted(plain | set(described.get("data_streams") or ())),
            sorted(system),
            mark.get("replaces", ()),
        )

    def has(self, patterns: Sequence[str]) -> bool:
        """Whether every pattern matches something in it."""
        return all(any(fnmatchcase(name, pattern) for name in self.names) for pattern in patterns)

    def __str__(self) -> str:
        return f"{self.copy.id} of {restic.spell(self.copy.time)} in {self.copy.repository}"


def load(client: Client, repositories: Sequence[str]) -> tuple[list[Snapshot], list[str]]:
    """Return Holdfast's complete snapshots, oldest first, and a message for each repository that cannot be read."""
    found: list[Snapshot] = []
    errors = []
    for name in repositories:
        try:
            found += [Snapshot.of(name, one) for one in snapshots.listed(client, name) if one["state"] == "SUCCESS"]
        except Failed as error:
            errors.append(f"repository {name} cannot be read: {error}")
    return sorted(found, key=lambda one: one.copy.time), errors


def listing(found: Sequence[Snapshot], current: str, patterns: Sequence[str] = ()) -> list[str]:
    """Describe the snapshots that have all patterns, newest first."""
    return [
        f"{one}: cluster {CURRENT if one.cluster == current else one.cluster}, "
        f"{sum(map(is_data, one.names))} indices and data streams"
        for one in reversed(found)
        if one.has(patterns)
    ]


def choose(
    found: Sequence[Snapshot], current: str, *, target: str = "", cluster: str = "", patterns: Sequence[str] = ()
) -> Snapshot:
    """Return the newest snapshot that fits. Raises Failed if none does, or if it could be of several clusters.

    found: oldest first. current: the running cluster's UUID. target: a snapshot's name, or the latest time.
    cluster: a UUID or CURRENT. patterns: what the snapshot must contain.
    """
    if not found:
        raise Failed("no readable repository has a complete snapshot made by Holdfast")
    fitting = [one for one in found if cluster in ("", one.cluster) or (cluster, one.cluster) == (CURRENT, current)]
    if not fitting:
        raise Failed(f"elasticsearch_restore_cluster: no snapshot is of cluster {cluster}. {_clusters(found, current)}")
    fitting = _up_to(fitting, target)
    if not any(one.has(patterns) for one in fitting):
        raise Failed(
            f"no snapshot that fits has {', '.join(patterns)}; the newest, {fitting[-1]}, has "
            f"{', '.join(list(filter(is_data, fitting[-1].names))[:20]) or 'no indices'}"
        )
    fitting = [one for one in fitting if one.has(patterns)]
    # A new cluster that has never held application data is not the one that anybody wants back.
    used = {one.cluster for one in fitting if any(is_data(name) and not matches(name, TELEMETRY) for name in one.names)}
    if used and not patterns:
        fitting = [one for one in fitting if one.cluster in used]
    superseded = {older for one in fitting for older in one.replaces}
    fitting = [one for one in fitting if one.cluster not in superseded] or fitting
    if len({one.cluster for one in fitting}) > 1:
        raise Failed(
            "nothing was restored, because the snapshots are of several clusters. Choose one with "
            f"-e elasticsearch_restore_cluster=UUID. {_clusters(fitting, current)}"
        )
    return fitting[-1]


def _up_to(found: Sequence[Snapshot], target: str) -> list[Snapshot]:
    """Keep the snapshots that a name selects, or those made up to a time. Raises Failed if none is left."""
    if re.fullmatch(r"[0-9a-f]{8,64}", target):
        if named := [one for one in found if one.copy.id.startswith(target)]:
            return named
        raise Failed(f"there is no snapshot {target}; the newest is {found[-1]}")
    if older := [one for one in found if not target or one.copy.time <= restic.when(target)]:
        return older
    raise Failed(f"no snapshot is older than {target}; the oldest is {found[0]}")


def _clusters(found: Sequence[Snapshot], current: str) -> str:
    newest = {one.cluster: one for one in found}
    return "; ".join(
        f"Cluster {uuid}{' (the running one)' if uuid == current else ''}: newest snapshot {one}, "
        f"{sum(map(is_data, one.names))} indices and data streams"
        for uuid, one in newest.items()
    )
