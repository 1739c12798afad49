# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detection of declared log files that are not visible in the mount namespace of the collector's unit."""

from __future__ import annotations

import glob
import re
from collections.abc import Mapping, Sequence
from pathlib import Path

from .._host.run import Failed, run


def directory(pattern: str) -> str:
    """Return the directory above the first wildcard of a pattern, which is what the unit mounts."""
    return str(Path(re.sub(r"[*?\[{].*", "x", pattern)).parent)


def matches(pattern: str) -> list[str]:
    """Return the files that a pattern matches on the host. Like the collector, this supports `**` and `{a,b}`."""
    choice = re.search(r"\{([^{}]*)\}", pattern)
    if choice:
        before, after = pattern[: choice.start()], pattern[choice.end() :]
        return sorted({name for alternative in choice[1].split(",") for name in matches(before + alternative + after)})
    names = glob.glob(pattern, recursive=True)  # noqa: PTH207 - Path.glob takes no absolute pattern
    return sorted(name for name in names if name.isprintable() and Path(name).is_file())


def inodes(paths: Sequence[str], pid: str = "") -> dict[str, str]:
    """Return device and inode of the paths that exist, as the host or a process sees them. Raises Failed."""
    # Under /proc/PID/root, an absolute symlink would resolve to the host's files.
    enter = ["nsenter", "--target", pid, "--mount", "--"] if pid else []
    stat = ["xargs", "-0", "-r", "stat", "--dereference", "--format=%d:%i %n", "--"]
    result = run([*enter, *stat], stdin="\0".join(paths), timeout=60, check=False)
    if result.status not in (0, 123):  # 123: stat did not find every path
        raise Failed(f"cannot list the files that the collector sees: {result.err.strip()[-300:]}")
    return {name: inode for inode, _, name in (line.partition(" ") for line in result.out.splitlines())}


def explain(pattern: str, path: str) -> str:
    """Explain why a path that matches a pattern is hidden, and how to fix it."""
    target = str(Path(path).resolve())
    if target != str(Path(path)):
        cause = f"a symbolic link points to {target}, outside the collector's sandbox. Declare the real path"
    else:
        cause = "it was created or replaced after the collector started. Restart holdfast-collector.service"
    return f"{pattern}: the collector cannot see {path}: {cause}"


def hidden(patterns: Sequence[str], pid: str) -> list[str]:
    """Return one problem for each pattern whose directory or files the process does not see. Raises Failed."""
    paths: Mapping[str, list[str]] = {pattern: [directory(pattern), *matches(pattern)] for pattern in patterns}
    names = sorted({name for group in paths.values() for name in group})
    before, inside, after = inodes(names), inodes(names, pid), inodes(names)
    # Ignore files that were rotated during the check.
    unseen = {name for name, inode in before.items() if after.get(name) == inode != inside.get(name)}
    first = {pattern: next((name for name in group if name in unseen), "") for pattern, group in paths.items()}
    return [explain(pattern, name) for pattern, name in first.items() if name]
