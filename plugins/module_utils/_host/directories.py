# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create public and private directories, and lock a directory."""

from __future__ import annotations

import fcntl
import os
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path


def make_public(path: Path) -> None:
    """Create a directory and its missing parents, world-readable regardless of root's umask."""
    for directory in [*reversed(path.parents), path]:
        with suppress(FileExistsError):
            directory.mkdir(mode=0o755)
            directory.chmod(0o755)


@contextmanager
def private_files(texts: Mapping[str, str]) -> Iterator[dict[str, Path]]:
    """Write the strings to temporary files for tools that need a path, in a directory that only root can access."""
    with tempfile.TemporaryDirectory(prefix="holdfast-") as directory:
        files = {name: Path(directory, name) for name in texts}
        for name, file in files.items():
            file.touch(mode=0o600)
            file.write_text(texts[name], encoding="utf-8")
        yield files


@contextmanager
def locked(directory: Path) -> Iterator[None]:
    """Lock the directory against concurrent calls. Process exit releases the lock."""
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)
