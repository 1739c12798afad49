# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect backups of more than one cluster.

After a total loss, somebody may bootstrap an empty cluster, whose backups are then the newest.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._copies.restic import Copy


def ambiguity(backups: Sequence[Copy], describe: Callable[[Copy], Mapping[str, Any]]) -> str:
    """Return why the newest backup cannot be taken without being named; empty if all are of one cluster.

    describe returns the `figures` of a backup's manifest, and is slow. Older backups name no cluster: for them, a Raft
    index that went down shows that a new cluster began.
    """
    ordered, about = sorted(backups, key=lambda backup: backup.time), cache(describe)
    if len(ordered) < 2:  # noqa: PLR2004 - nothing to choose from
        return ""
    newest = ordered[-1]
    cluster = about(newest).get("cluster")
    low, high = 0, len(ordered) - 1
    while low < high:  # find the first backup of the newest cluster
        middle = (low + high) // 2
        low, high = (low, middle) if about(ordered[middle]).get("cluster") == cluster else (middle + 1, high)
    if low == 0:
        return ""
    previous = ordered[low - 1]
    named = cluster and about(previous).get("cluster")
    if not named and about(previous)["index"] <= about(ordered[low])["index"]:
        return ""
    return (
        f"there are backups of more than one Consul cluster. The newest is {newest}, with {about(newest)['keys']} "
        f"keys. The last of the previous cluster is {previous}, with {about(previous)['keys']} keys. Name the one to "
        f"restore, such as -e consul_restore_time={previous.id[:8]} (holdfast: --to {previous.id[:8]})"
    )
