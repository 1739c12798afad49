# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reproducible archives of binaries: entries are sorted, owned by root, and timestamped at the Unix epoch."""

from __future__ import annotations

import hashlib
import tarfile
from collections.abc import Mapping
from pathlib import Path
from typing import IO


def create_tar(target: Path | IO[bytes]) -> tarfile.TarFile:
    """Open an archive for writing, always in GNU format."""
    if isinstance(target, Path):
        return tarfile.open(target, "w", format=tarfile.GNU_FORMAT)
    return tarfile.open(fileobj=target, mode="w", format=tarfile.GNU_FORMAT)


def archive(binaries: Mapping[str, Path], target: Path) -> None:
    """Write the archive from which hosts install binaries."""
    with create_tar(target) as output:
        for name in sorted(binaries):
            add_binary(output, name, binaries[name])


def add_binary(output: tarfile.TarFile, name: str, path: Path) -> None:
    """Add an executable file."""
    entry = tarfile.TarInfo(name)
    entry.size, entry.mode = path.stat().st_size, 0o755
    with path.open("rb") as source:
        output.addfile(entry, source)


def sha256(path: Path) -> str:
    """Return the SHA-256 checksum of a file."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
