# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpack a tar or zip file without writing outside the target directory.

tarfile's own filter needs Python 3.11.4, which Debian 12 does not have, and zipfile loses modes and symbolic links.
"""

from __future__ import annotations

import lzma
import os
import shutil
import stat
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path, PurePosixPath
from typing import IO

from .._host.directories import make_public
from .._host.run import Failed

MAX_BYTES, MAX_ENTRIES = 8 << 30, 500_000


@dataclass(frozen=True)
class _Entry:
    """A member of an archive. mode: with the type's bits. link: the target of a symbolic link."""

    name: str
    mode: int
    size: int
    link: str
    open: Callable[[], IO[bytes] | None]


def _tar_entries(path: Path) -> Iterator[_Entry]:
    with tarfile.open(path) as archive:
        sizes: dict[str, int] = {}
        for one in archive:
            kinds = {stat.S_IFDIR: one.isdir(), stat.S_IFLNK: one.issym(), stat.S_IFREG: one.isreg() or one.islnk()}
            kind = next((kind for kind, matches in kinds.items() if matches), stat.S_IFIFO)
            if one.islnk() and one.linkname not in sizes:
                raise Failed(f"{one.name!r} is a hard link to {one.linkname!r}, which is not a file of the archive")
            size = sizes[one.linkname] if one.islnk() else one.size
            if kind == stat.S_IFREG:
                sizes[one.name] = size
            yield _Entry(one.name, kind | one.mode & 0o777, size, one.linkname, partial(archive.extractfile, one))


def _zip_entries(path: Path) -> Iterator[_Entry]:
    with zipfile.ZipFile(path) as archive:
        for one in archive.infolist():
            mode, link = one.external_attr >> 16, ""
            if stat.S_ISLNK(mode):
                with archive.open(one) as content:
                    link = os.fsdecode(content.read(4096))
            kind = stat.S_IFDIR if one.is_dir() else stat.S_IFLNK if link else stat.S_IFREG
            yield _Entry(one.filename, kind | mode & 0o777, one.file_size, link, partial(archive.open, one))


def unpack(path: Path, name: str, target: Path) -> None:
    """Unpack an archive into a new directory, readable by all. name: its file name. Raises Failed."""
    try:
        _write(_zip_entries(path) if name.endswith((".zip", ".whl")) else _tar_entries(path), target)
    except (OSError, EOFError, RuntimeError, tarfile.TarError, zipfile.BadZipFile, zlib.error, lzma.LZMAError) as error:
        raise Failed(f"{name}: cannot be unpacked: {error}") from error
    except Failed as error:
        raise Failed(f"{name}: {error}") from error


def _write(entries: Iterator[_Entry], target: Path) -> None:
    make_public(target)
    root, links, size = target.resolve(), {}, 0
    for count, entry in enumerate(entries, 1):
        relative, size = PurePosixPath(entry.name), size + entry.size
        if size > MAX_BYTES or count > MAX_ENTRIES:
            raise Failed(f"has more than {MAX_BYTES >> 30} GiB or {MAX_ENTRIES} entries")
        if relative.is_absolute() or ".." in relative.parts:
            raise Failed(f"{entry.name!r} is outside the archive's directory")
        place = root / relative
        if not place.parent.is_dir():
            make_public(place.parent)
        if stat.S_ISDIR(entry.mode):
            make_public(place)
        elif stat.S_ISLNK(entry.mode):
            links[place] = entry
        elif stat.S_ISREG(entry.mode) and (content := entry.open()):
            with content, place.open("wb") as file:
                shutil.copyfileobj(content, file)
            place.chmod(0o755 if entry.mode & 0o111 else 0o644)
        else:
            raise Failed(f"{entry.name!r} is not a file, a directory or a link")
    # All directories exist by now, so nothing is written through a link.
    for place, entry in links.items():
        place.symlink_to(entry.link)
    for place, entry in links.items():
        if PurePosixPath(entry.link).is_absolute() or not place.resolve().is_relative_to(root):
            raise Failed(f"{entry.name!r} is a link to {entry.link!r}, which is outside the archive's directory")
