# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpack an upstream archive that is more than its binaries."""

from __future__ import annotations

from pathlib import Path

from .._host.run import run

NAME = "current"
SUFFIXES = (".tar.gz", ".tar.zst")


def unpack(archive: Path) -> None:
    """Unpack an archive beside itself, without its top directory if it has only that. Raises Failed or OSError."""
    staging, target = archive.with_name(".unpacking"), archive.with_name(NAME)
    staging.mkdir()
    run(["tar", "-xf", str(archive), "-C", str(staging), "--no-same-owner"], timeout=3600)
    first, *others = [*staging.iterdir()] or [staging]
    (first if first.is_dir() and not first.is_symlink() and not others else staging).rename(target)
    if staging.exists():
        staging.rmdir()
    target.chmod(0o755)
    run(["sync", "--file-system", str(target)])
