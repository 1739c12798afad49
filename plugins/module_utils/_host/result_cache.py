# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cache of unchanged module results. A module is skipped while none of the paths that it depends on has changed.

A module that changed nothing stores its result, a digest of its request, and the metadata of each path that it
inspected, like Git's index. docs/decisions/0030-settled.md explains why this is safe.
"""

from __future__ import annotations

import glob
import hmac
import json
import os
import stat
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from . import durable

ROOT = Path("/var/lib/holdfast/settled")
#: The files that map account names to IDs.
ACCOUNTS = ("/etc/passwd", "/etc/group")
#: Two changes within this interval (ns) may leave the same timestamps: file system granularity can be as coarse as 2 s.
TIMESTAMP_GRANULARITY = 2_000_000_000
#: The index of the first timestamp in the list that `fingerprint` returns.
_TIMES = 5

_began = time.time_ns()


def save(
    mark: str, answer: Mapping[str, Any], paths: Iterable[str], patterns: Iterable[str] = (), root: Path = ROOT
) -> bool:
    """Cache the result of a module that changed nothing. Returns whether it was cached.

    mark: `<name> <digest>` from the controller; nothing is cached without it. paths: all paths that the result depends
    on. patterns: glob patterns; the result depends on each match, and on the set of matches staying the same.
    Nothing is cached if a path changed after this module started, or shortly before.
    """
    name, _, digest = mark.partition(" ")
    if not digest:
        return False
    with suppress(OSError):  # a full disk must not fail a module that has nothing to change
        matches = {pattern: sorted(glob.glob(pattern)) for pattern in patterns}  # noqa: PTH207 - they are absolute
        fingerprints = {
            path: fingerprint(path) for path in [*paths, *(path for matched in matches.values() for path in matched)]
        }
        if any(
            time_ns > _began - TIMESTAMP_GRANULARITY for state in fingerprints.values() for time_ns in state[_TIMES:]
        ):
            return False
        root.mkdir(mode=0o700, exist_ok=True)
        record = {
            "digest": digest,
            "answer": answer,
            "made": time.time_ns(),
            "patterns": matches,
            "paths": fingerprints,
        }
        durable.write(root / f"{name}.json", json.dumps(record), 0o600)
        return True
    return False


def valid_entries(key: str, root: Path = ROOT) -> dict[str, dict[str, Any]]:
    """Return the valid entries as {name: {"tag", "answer"}}. The tag is the HMAC of the digest under the run's key."""
    entries = {}
    for file in sorted(root.glob("*.json")):
        with suppress(OSError, ValueError, KeyError, TypeError, AttributeError):  # other formats are not valid
            record = json.loads(file.read_text(encoding="utf-8"))
            if _is_valid(record):
                tag = hmac.new(key.encode(), record["digest"].encode(), "sha256").hexdigest()
                entries[file.stem] = {"tag": tag, "answer": record["answer"]}
    return entries


def _is_valid(record: Mapping[str, Any]) -> bool:
    return (
        record["made"] <= time.time_ns()  # otherwise the clock jumped back, and a change may have the old timestamps
        and all(sorted(glob.glob(pattern)) == matched for pattern, matched in record["patterns"].items())  # noqa: PTH207
        and all(fingerprint(path) == state for path, state in record["paths"].items())
    )


def fingerprint(path: str) -> list[int]:
    """Return the metadata that reveals a change to a path, or an empty list if it does not exist. Raises OSError.

    For a directory, only the type, mode and owner count. With a trailing slash its timestamps also count, which reveals
    added and removed entries. For a symlink, the target also counts.
    """
    try:
        link = os.lstat(path)
        access = [link.st_mode, link.st_uid, link.st_gid]
        if stat.S_ISDIR(link.st_mode) and not path.endswith("/"):
            return access
        target = os.stat(path)  # noqa: PTH116 - as above
    except (FileNotFoundError, NotADirectoryError):
        return []
    return [*access, target.st_ino, target.st_size, target.st_mtime_ns, max(link.st_ctime_ns, target.st_ctime_ns)]
