# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The latest backup is selected by default only if all backups come from one cluster."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.lineage import ambiguity
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import StoredBackup


@pytest.mark.parametrize(
    ("clusters", "indices", "previous"),
    [
        ("a", [5], None),
        ("aaaaa", [1, 2, 3, 4, 5], None),
        ("aaab", [1, 2, 3, 4], 2),
        ("abbbb", [9, 1, 2, 3, 4], 0),
        ("--aa", [1, 2, 3, 4], None),
        ("--bb", [8, 9, 1, 2], 1),
        ("aaa-", [1, 2, 3, 4], None),
        ("---", [1, 2, 3], None),
    ],
)
def test_backups_from_two_clusters_are_reported_as_ambiguous(
    clusters: str, indices: list[int], previous: int | None
) -> None:
    """Each letter is the cluster of one backup; a dash is a backup that records no cluster."""
    backups = [StoredBackup("store", str(number) * 8, number) for number in range(len(clusters))]
    metadata = [
        {"index": i, "keys": 1} | ({} if c == "-" else {"cluster": c}) for c, i in zip(clusters, indices, strict=True)
    ]
    reason = ambiguity("consul", "keys", backups[::-1], lambda backup: metadata[int(backup.time)])
    assert f"-e consul_restore_time={str(previous) * 8}" in reason if previous is not None else reason == ""
