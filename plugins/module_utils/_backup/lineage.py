# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect backups of more than one cluster.

After a total loss, an operator may bootstrap an empty cluster, whose backups then become the latest.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any

from .._host.run import Failed
from . import restic
from .restic import StoredBackup


def refuse_ambiguity(settings: restic.Settings, counted: str) -> None:
    """Raise Failed if the reachable repositories contain backups of more than one cluster. counted: see `ambiguity`."""
    listed = [listing for listing in restic.list_all_backups(settings).values() if not isinstance(listing, str)]
    backups = [backup for listing in listed for backup in listing]

    def describe(backup: StoredBackup) -> dict[str, Any]:
        return dict(restic.read_manifest(settings, backup)["figures"])

    if reason := ambiguity(settings.service, counted, backups, describe):
        raise Failed(f"Nothing was restored: {reason}")


def ambiguity(
    service: str, counted: str, backups: Sequence[StoredBackup], describe: Callable[[StoredBackup], Mapping[str, Any]]
) -> str:
    """Return the reason why a backup must be selected explicitly; empty if all backups are from one cluster.

    `describe` returns the `figures` of a backup's manifest, and is slow. Older backups have no cluster ID; for those, a
    drop in the Raft index indicates a new cluster. counted: the statistic to show for each.
    """
    ordered, metadata = sorted(backups, key=lambda backup: backup.time), cache(describe)
    if len(ordered) < 2:  # noqa: PLR2004 - nothing to choose from
        return ""
    newest = ordered[-1]
    cluster = metadata(newest).get("cluster")
    low, high = 0, len(ordered) - 1
    while low < high:  # find the first backup of the newest cluster
        middle = (low + high) // 2
        low, high = (low, middle) if metadata(ordered[middle]).get("cluster") == cluster else (middle + 1, high)
    if low == 0:
        return ""
    previous = ordered[low - 1]
    have_ids = cluster and metadata(previous).get("cluster")
    if not have_ids and metadata(previous)["index"] <= metadata(ordered[low])["index"]:
        return ""
    sizes = [f"{backup}, with {metadata(backup)[counted]} {counted}" for backup in (newest, previous)]
    return (
        f"there are backups of more than one {service.capitalize()} cluster. The latest is {sizes[0]}. The last of "
        f"the previous cluster is {sizes[1]}. Select one to restore, for example with "
        f"-e {service}_restore_time={previous.id[:8]} (holdfast: --to {previous.id[:8]})"
    )
