# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Atomic file writes that leave either the old or the new content after a kill or a power failure."""

from __future__ import annotations

import os
from pathlib import Path


def write(path: Path, text: str, mode: int | None = None, owner: tuple[int, int] | None = None) -> None:
    """Replace a file's content. Raises OSError and leaves the file unchanged on failure.

    mode: permissions to set before any content is written. The default follows the umask.
    owner: the UID and GID to set before any content is written.
    """
    temporary = path.with_name(f".{path.name}.new")
    temporary.unlink(missing_ok=True)  # a leftover from a killed writer, or a planted symlink
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if mode is None else mode)
    try:
        with os.fdopen(descriptor, "w", encoding="utf-8") as file:
            if owner:
                os.fchown(descriptor, *owner)
            if mode is not None:
                os.fchmod(descriptor, mode)
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
        temporary.replace(path)
    except OSError:
        temporary.unlink(missing_ok=True)
        raise


def symlink(link: Path, target: Path) -> None:
    """Create or retarget a symlink atomically."""
    staging = link.with_name(f".{link.name}.new")
    staging.unlink(missing_ok=True)
    staging.symlink_to(target)
    staging.replace(link)
