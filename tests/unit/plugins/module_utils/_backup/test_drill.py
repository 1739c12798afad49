# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions that the drills of restic backups share."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import drill, restic, sandbox
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import StoredBackup
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

OLD, NEW = StoredBackup("a", "1" * 64, 100), StoredBackup("b", "2" * 64, 200)
MEMINFO = "MemTotal:        8388608 kB\nMemFree:            1024 kB\nMemAvailable:    4194304 kB\n"


def test_latest_backup_is_chosen_and_an_unreadable_repository_is_a_warning() -> None:
    assert restic.select({"a": [OLD], "b": [NEW], "c": "timed out"}) == (NEW, ["repository c: timed out"])


def test_without_a_backup_the_error_names_the_unreadable_repositories() -> None:
    with pytest.raises(restic.BackupError, match="no reachable repository has a backup; repository b: timed out"):
        restic.select({"a": [], "b": "timed out"})


@pytest.mark.parametrize(
    ("statistics", "disk_factor", "needed"), [({}, 0, 30), ({}, 1, 60), ({"bytes": 100}, 2, 230), ({"bytes": 1}, 1, 60)]
)
def test_disk_estimate_covers_the_download_and_the_restored_data(statistics, disk_factor, needed) -> None:
    manifest = {"files": {"one": {"bytes": 10}, "two": {"bytes": 20}}, "figures": statistics}
    assert drill.disk_needed(manifest, disk_factor) == needed + drill.DISK_RESERVE


def test_server_gets_a_share_of_the_available_memory_or_is_refused() -> None:
    assert sandbox.memory_limit(MEMINFO, 3 * 2**30) == 3 * 2**30
    with pytest.raises(Failed, match="needs 3073 MiB of memory, but may use only 3072 of the 4096 MiB"):
        sandbox.memory_limit(MEMINFO, 3073 * 2**20)


def test_result_has_the_metrics_of_the_audit_log() -> None:
    assert drill.metrics(NEW, {"keys": 7}, {"rpo_seconds": 61.26, "fetch_seconds": 1.04}) == {
        "statistics": {"copy": "22222222", "repository": "b", "keys": 7, "rpo_seconds": 61.3, "fetch_seconds": 1.0},
        "summary": "backup 22222222 in b, 61.3 s old | keys: 7 | fetch 1.0 s",
    }
