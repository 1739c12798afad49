# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Existing service data on a host, and the file systems that hold or will hold service data."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterable
from pathlib import Path
from typing import Any

#: Maximum number of files counted per data directory. An estimate is enough.
MAX_FILES = 5000
#: Names of the subdirectories that our roles create under the distribution's data directories.
MANAGED_DIRECTORIES = frozenset({"holdfast", "drill"})


def find(patterns: Iterable[str], root: Path = Path("/")) -> dict[str, dict[str, int]]:
    """Return {directory: {bytes, files, written}} for the directories that contain a file matching the patterns.

    written: the latest modification time, as a Unix timestamp. Directories managed by Holdfast are skipped.
    """
    directories = {path.parent for pattern in patterns for path in root.glob(pattern.lstrip("/"))}
    return {
        "/" + str(directory.relative_to(root)): _measure(directory)
        for directory in sorted(directories)
        if not MANAGED_DIRECTORIES & {*directory.parts}
    }


def _measure(place: Path) -> dict[str, int]:
    sizes, written = [], 0.0
    for directory, _, names in os.walk(place):
        for name in names:
            try:
                info = Path(directory, name).lstat()
            except FileNotFoundError:  # a running server may delete files
                continue
            sizes.append(info.st_size)
            written = max(written, info.st_mtime)
            if len(sizes) == MAX_FILES:
                return {"bytes": sum(sizes), "files": MAX_FILES, "written": int(written)}
    return {"bytes": sum(sizes), "files": len(sizes), "written": int(written)}


def space(patterns: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return {mount point: {free, type, read_only}} for the current or future data directories; free is in MiB."""
    mounts = _mounts(Path("/proc/self/mountinfo").read_text(encoding="utf-8"))
    usage = {}
    for pattern in patterns:
        path = Path(pattern.partition("*")[0]).parent
        while not path.exists():
            path = path.parent
        while str(path) not in mounts:
            path = path.parent
        usage[str(path)] = {"free": shutil.disk_usage(path).free // 2**20, **mounts[str(path)]}
    return usage


def _mounts(text: str) -> dict[str, dict[str, Any]]:
    """Parse proc_pid_mountinfo(5): the fifth field is the mount point, and the type follows a single dash."""
    mounts = {}
    for line in text.splitlines():
        first, _, second = line.partition(" - ")
        mount_point = re.sub(r"\\([0-7]{3})", lambda code: chr(int(code[1], 8)), first.split()[4])
        mounts[mount_point] = {"type": second.split()[0], "read_only": "ro" in first.split()[5].split(",")}
    return mounts
