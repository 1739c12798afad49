# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The file operations of a transaction: inspect, stage, swap and undo.

New contents are staged in a hidden directory (0700) inside the target directory, or inside its nearest existing
ancestor. Staging on the same file system detects a full disk or a read-only mount before any change is visible, and
makes the swap a rename. Each replaced file stays in the hidden directory as a hard link until the transaction ends.
Undoing therefore needs no disk space or copying, and restores the original inode: bytes, times, attributes and links.
"""

from __future__ import annotations

import contextlib
import errno
import os
import shutil
import stat
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Callable

from . import store, wire
from .plan import State, Step

STAGE = ".holdfast-"
SELINUX = "security.selinux"


class Observer:
    """A cache of path states. `assumed` holds the states that check mode uses instead of reading the disk."""

    def __init__(self, assumed: Mapping[str, State]):
        self._seen: dict[str, State] = dict(assumed)

    def state(self, path: str) -> State:
        if path not in self._seen:
            self._seen[path] = observe(path)
        return self._seen[path]

    def entries(self, path: str) -> list[str]:
        return [entry.name for entry in Path(path).iterdir() if not entry.name.startswith(STAGE)]


def observe(path: str) -> State:
    """Return the state of a path. A symlink is followed only if the path ends in a slash. Raises OSError."""
    try:
        info = Path(path).stat() if path.endswith("/") else Path(path).lstat()
    except (FileNotFoundError, NotADirectoryError):
        return {"type": "absent"}
    owner = {"uid": info.st_uid, "gid": info.st_gid}
    if stat.S_ISLNK(info.st_mode):
        return {"type": "link", "target": str(Path(path).readlink()), **owner}
    owner["mode"] = stat.S_IMODE(info.st_mode)
    if stat.S_ISDIR(info.st_mode):
        return {"type": "dir", **owner}
    if stat.S_ISREG(info.st_mode):
        digest, size = wire.hash_file(Path(path))
        return {"type": "file", "sha256": digest, "size": size, **owner}
    return {"type": "other", **owner}


def existing_ancestor(path: str) -> Path:
    """Return the nearest ancestor of a path that is an existing directory."""
    return next((parent for parent in Path(path).parents if parent.is_dir()), Path("/"))


def stage_directory(path: str, txid: str) -> Path:
    """Return the staging directory for a path, inside its nearest existing ancestor."""
    return existing_ancestor(path) / f"{STAGE}{txid}"


def staging_directories(steps: list[Step], txid: str) -> list[str]:
    """Return the unique staging directories that the steps need."""
    return sorted({str(stage_directory(step.path, txid)) for step in steps if step.action in ("write", "remove")})


def stage(
    steps: list[Step], txid: str, content_of: Callable[[str], wire.Content], *, keep_old: bool = True
) -> list[dict[str, Any]]:
    """Stage all steps next to their targets, without any visible change.

    content_of(sha256) returns the content. Returns the steps as journal entries, with `new` and `old` (paths in the
    staging directory) and the `inode` of the new file. Raises OSError with the target path, or Damaged.
    """
    entries = []
    for number, step in enumerate(steps):
        entry: dict[str, Any] = {
            "action": step.action, "path": step.path, "before": step.before, "after": step.after
        }  # fmt: skip
        entries.append(entry)
        if step.action not in ("write", "remove"):
            continue
        store._step(f"stage {step.path}")
        staging = stage_directory(step.path, txid)
        with store.errors_with_path(step.path):
            staging.mkdir(mode=0o700, exist_ok=True)
            entry["old"] = str(staging / f"old-{number}")
            if step.action == "write":
                entry["new"] = str(staging / f"new-{number}")
                entry["inode"] = _write_new(entry, content_of(step.after["sha256"]))
                if keep_old and step.before["type"] != "absent":
                    _preserve_old(step.path, entry["old"])
    for directory in staging_directories(steps, txid):
        store.sync_directory(Path(directory))
        store.sync_directory(Path(directory).parent)
    return entries


def _write_new(entry: Mapping[str, Any], content: wire.Content) -> int:
    after = entry["after"]
    descriptor = os.open(entry["new"], os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
    with os.fdopen(descriptor, "wb") as stream:
        content.copy_to(stream)
        stream.flush()
        _set_attributes(descriptor, after)
        if entry["before"]["type"] == "file":
            with contextlib.suppress(OSError):  # SELinux is absent, or the file system does not support it
                os.setxattr(descriptor, SELINUX, os.getxattr(entry["path"], SELINUX, follow_symlinks=False))
        os.fsync(descriptor)
        return os.fstat(descriptor).st_ino


def _preserve_old(path: str, old: str) -> None:
    try:
        os.link(path, old, follow_symlinks=False)
    except OSError as error:
        if error.errno not in (errno.EPERM, errno.EOPNOTSUPP, errno.EMLINK):
            raise
        shutil.copy2(path, old, follow_symlinks=False)  # a file system without hard links, such as vfat
        info = os.lstat(path)
        os.chown(old, info.st_uid, info.st_gid, follow_symlinks=False)


def _set_attributes(descriptor: int, state: State) -> None:
    """Set the owner, group and mode of an open file. A nonexistent account (check mode only) is skipped."""
    info = os.fstat(descriptor)
    # Never grant more than both the old and the new mode, even briefly. chown clears setuid, so it precedes chmod.
    os.fchmod(descriptor, stat.S_IMODE(info.st_mode) & state["mode"])
    os.fchown(descriptor, _id_or_unchanged(state["uid"]), _id_or_unchanged(state["gid"]))
    os.fchmod(descriptor, state["mode"])


def _id_or_unchanged(number: int | None) -> int:
    return -1 if number is None else number


def _change_attributes(path: str, state: State) -> None:
    kind = os.O_DIRECTORY if state["type"] == "dir" else 0
    descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK | os.O_CLOEXEC | kind)
    try:
        _set_attributes(descriptor, state)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def swap(entries: list[dict[str, Any]]) -> None:
    """Apply all staged steps in order. Raises OSError with the target path."""
    for entry in entries:
        path, action = entry["path"], entry["action"]
        store._step(f"{action} {path}")
        with store.errors_with_path(path):
            if action == "mkdir":
                Path(path).mkdir(mode=0o700, exist_ok=True)  # hosts that share a file system may create it concurrently
                _change_attributes(path, entry["after"])
            elif action == "attributes":
                _change_attributes(path, entry["after"])
            elif action == "write":
                Path(entry["new"]).rename(path)
            elif action == "remove":
                Path(path).rename(entry["old"])
    _sync_parents(entries)


def undo(entries: list[dict[str, Any]]) -> None:
    """Undo the steps in reverse order. Safe for steps that were never applied or are already undone."""
    for entry in reversed(entries):
        store._step(f"undo {entry['action']} {entry['path']}")
        _undo_one(entry)
    _sync_parents(entries)


def _undo_one(entry: Mapping[str, Any]) -> None:
    path, action, before = entry["path"], entry["action"], entry["before"]
    if action == "mkdir":
        with contextlib.suppress(FileNotFoundError):
            try:
                Path(path).rmdir()
            except OSError as error:
                if error.errno != errno.ENOTEMPTY:  # keep the directory if it contains unmanaged files
                    raise
    elif action == "attributes":
        with contextlib.suppress(FileNotFoundError):
            _change_attributes(path, before)
    elif os.path.lexists(entry["old"]):
        if os.path.lexists(path) and os.path.samestat(os.lstat(path), os.lstat(entry["old"])):
            Path(entry["old"]).unlink()  # never swapped; rename is a no-op for two links to the same file
        else:
            Path(entry["old"]).replace(path)
    elif action == "write" and before["type"] == "absent":
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            if os.lstat(path).st_ino == entry["inode"]:
                Path(path).unlink()


def sweep(stages: list[str], emptied: list[str]) -> None:
    """Remove the staging directories, then the bundle's own directories that are now empty."""
    for directory in stages:
        store._step(f"sweep {directory}")
        shutil.rmtree(directory, ignore_errors=True)
    for directory in emptied:
        store._step(f"rmdir {directory}")
        with contextlib.suppress(OSError):  # already removed, or no longer empty
            Path(directory).rmdir()


def _sync_parents(entries: list[dict[str, Any]]) -> None:
    for parent in sorted({str(Path(entry["path"]).parent) for entry in entries}):
        with contextlib.suppress(FileNotFoundError):  # undo may have removed the directory
            store.sync_directory(Path(parent))
