# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Audit log heads witnessed by a host: one file per chain, with one `<sequence> <hash>` line per head."""

from __future__ import annotations

import os
import re
from pathlib import Path

ROOT = Path("/var/lib/holdfast/evidence")


def heads(text: str) -> list[list[object]]:
    """Parse a file's heads into [sequence, hash] pairs, skipping any line truncated by a crash."""
    matches = (re.fullmatch(r"(\d+) ([0-9a-f]{64})", line) for line in text.splitlines())
    return [[int(match[1]), match[2]] for match in matches if match]


def read(root: Path = ROOT) -> dict[str, list[list[object]]]:
    """Return {chain: heads} as recorded on this host. Raises OSError."""
    paths = sorted(root.iterdir()) if root.is_dir() else []
    return {path.name: heads(path.read_text(encoding="ascii", errors="replace")) for path in paths}


def record_head(chain: str, sequence: int, own: str, root: Path = ROOT) -> bool:
    """Append a head, and return whether it is new on this host. Heads are never removed. Raises OSError."""
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    path = root / chain
    if path.exists() and [sequence, own] in heads(path.read_text(encoding="ascii", errors="replace")):
        return False
    descriptor = os.open(path, os.O_RDWR | os.O_APPEND | os.O_CREAT, 0o600)
    try:
        size = os.fstat(descriptor).st_size
        torn = size and os.pread(descriptor, 1, size - 1) != b"\n"
        os.write(descriptor, f"{chr(10) if torn else ''}{sequence} {own}\n".encode("ascii"))
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
    return True
