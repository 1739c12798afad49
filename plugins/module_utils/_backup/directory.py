# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a directory from a backup."""

from __future__ import annotations

import os
import shutil
import stat
import time
from pathlib import Path

from .._host.run import run
from .restic import MANIFEST, BackupError, Settings, StoredBackup, fetch


def restore_directory(settings: Settings, backup: StoredBackup, directory: Path, unit: str = "") -> str:
    """Replace a directory with a backup, all or nothing. Returns the new path of its previous contents, if any.

    unit: the unit that uses the directory. It is stopped during the swap and started afterwards.
    Raises BackupError, also if the directory cannot be replaced or another user could plant a symlink for root.
    """
    if directory.is_symlink() or directory.is_mount():
        raise BackupError(f"{directory} is a symlink or a mount point; specify a directory inside it")
    parent = directory.parent.stat()
    if parent.st_uid or parent.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
        raise BackupError(
            f"{directory.parent} is writable by users other than root; specify the topmost directory they can write to"
        )
    staging = directory.with_name(f"{directory.name}.fetched")
    shutil.rmtree(staging, ignore_errors=True)
    fetch(settings, backup, staging)
    (staging / MANIFEST).unlink()
    if unit:
        run(["systemctl", "stop", "--", unit])
    try:
        return _exchange(staging, directory)
    finally:
        if unit:
            run(["systemctl", "start", "--", unit])


def _exchange(place: Path, directory: Path) -> str:
    if not directory.exists():
        place.rename(directory)
        return ""
    previous = directory.stat()
    os.chown(place, previous.st_uid, previous.st_gid)
    place.chmod(stat.S_IMODE(previous.st_mode))
    kept = directory.with_name(f"{directory.name}.before-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}")
    directory.rename(kept)
    place.rename(directory)
    return str(kept)
