# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add and remove a host's keys in known_hosts files (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT).

Entries are matched by key and never by name, because names may be hashed, be aliases or match several hosts.
"""

from __future__ import annotations

import os
from collections.abc import Collection
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from pathlib import Path

from ...module_utils._host import directories, durable


@dataclass(frozen=True)
class Line:
    """A known_hosts entry: the host names as written, the key type and the key."""

    names: str
    kind: str
    key: str

    @classmethod
    def of(cls, text: str) -> Line | None:
        """Parse a line. Returns None for a marker line, a comment or a blank line."""
        parts = text.split()
        return None if len(parts) < 3 or parts[0][0] in "#@" else cls(*parts[:3])

    @property
    def public(self) -> str:
        return f"{self.kind} {self.key}"


def lines(text: str) -> list[Line]:
    """Return the entries that contain a key."""
    return [line for line in map(Line.of, text.splitlines()) if line]


def missing_entries(text: str, keys: Collection[str]) -> str:
    """Return the lines to add, so that names with one of the keys (`type base64`) have all the keys of that type."""
    existing = lines(text)
    known = {(line.names, line.public) for line in existing}
    missing = (
        (line.names, key)
        for line in existing
        if line.public in keys
        for key in keys
        if key.split()[0] == line.kind and (line.names, key) not in known
    )
    return "".join(f"{names} {key}\n" for names, key in dict.fromkeys(missing))


def without_obsolete_keys(text: str, keys: Collection[str]) -> str:
    """Return the text without the other keys that have exactly the same names and type as one of these keys."""
    own_entries = {(line.names, line.kind) for line in lines(text) if line.public in keys}
    kept = []
    for raw_line in text.splitlines(keepends=True):
        line = Line.of(raw_line)
        if line is None or (line.names, line.kind) not in own_entries or line.public in keys:
            kept.append(raw_line)
    return "".join(kept)


def add_keys(file: Path, keys: Collection[str], *, check: bool) -> bool:
    """Add the missing entries to a file. Returns whether it changed, or would in check mode. Raises OSError."""
    with _locked(file, check=check):
        additions = missing_entries(file.read_text(), keys)
        if additions and not check:
            with file.open("a+b") as stream:
                stream.seek(max(0, stream.tell() - 1))
                start = b"" if stream.read(1) in (b"", b"\n") else b"\n"
                stream.write(start + additions.encode())
                stream.flush()
                os.fsync(stream.fileno())
        return bool(additions)


def remove_obsolete_keys(file: Path, keys: Collection[str], *, check: bool) -> bool:
    """Remove the obsolete entries from a file. Returns the same as `add_keys`. Raises OSError."""
    with _locked(file, check=check):
        text = without_obsolete_keys(file.read_text(), keys)
        if text == file.read_text():
            return False
        if not check:
            durable.write(file, text, file.stat().st_mode & 0o7777)
        return True


def _locked(file: Path, *, check: bool) -> AbstractContextManager[None]:
    """Return a lock for changes to the file, because each Ansible worker updates it for its own host."""
    return nullcontext() if check else directories.locked(file.parent)
