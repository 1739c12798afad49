# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The contents of one backup repository, for `backup list`."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from . import restic


@dataclass(frozen=True)
class Backup:
    """One backup. time: Unix time."""

    id: str
    time: float
    note: str = ""


@dataclass(frozen=True)
class Repository:
    """One repository of one cluster. window: the point-in-time recovery range, if WAL is archived."""

    name: str
    cluster: str = ""
    backups: Sequence[Backup] = ()
    error: str = ""
    window: tuple[float, float] | None = None


def _settings(service: str) -> Path:
    return Path("/etc/holdfast/backup", service, "settings.json")


def restic_cluster(service: str) -> str:
    """Return what identifies a service's restic backups on this host; empty without readable settings."""
    try:
        settings = restic.load(str(_settings(service)))
    except restic.BackupError:
        return ""
    return " ".join([settings.cluster, *sorted(settings.repositories.values())])


def list_restic_repositories(service: str) -> list[Repository]:
    """List a service's repositories as configured on this host. Raises BackupError."""
    path = _settings(service)
    if not path.exists():
        return []
    settings = restic.load(str(path))

    def read(name: str) -> Repository:
        try:
            return Repository(
                name,
                settings.cluster,
                [Backup(snapshot.id[:8], snapshot.time) for snapshot in restic.list_backups(settings, name)],
            )
        except restic.BackupError as error:
            return Repository(name, settings.cluster, error=str(error))

    with ThreadPoolExecutor() as pool:
        return list(pool.map(read, settings.repositories))
