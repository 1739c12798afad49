# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bundle state stored on a host.

    /var/lib/holdfast/bundles/          0700 root
        lock                            shared by all bundles, so that two cannot claim the same path concurrently
        <name>/objects/<sha256>         deduplicated file contents
        <name>/generations/<n>.json     the manifest of generation n; 0 holds the original files that were replaced
        <name>/current                  the active generation, its transaction ID, and the directories it created
        <name>/journal.json             exists while a transaction is in progress (see `engine`)
        <name>/pending.json             {unit: reload|restart} that is required and has not been performed yet
        <name>/deferred.json            {path: {content, effects}}: certificates to install at the next apply
        <name>/outcome.json             the outcome of the last transaction that required confirmation

Every file is replaced by renaming a synced temporary file, so a reader sees either the old or the new version.
"""

from __future__ import annotations

import contextlib
import fcntl
import itertools
import json
import os
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from . import wire
from .plan import Refused

ROOT = Path("/var/lib/holdfast/bundles")
LOCK_WAIT = 10.0


def _step(name: str) -> None:
    """Mark a transaction step. This is a no-op that tests replace to kill the process at that step."""


def sync_directory(path: Path) -> None:
    """Make renames in a directory durable."""
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


@contextlib.contextmanager
def errors_with_path(path: Path | str) -> Iterator[None]:
    """Add the path to any OSError raised in this context. Write errors, such as a full disk, do not include one."""
    try:
        yield
    except OSError as error:
        raise OSError(error.errno, error.strerror, str(path)) from error


def write_durably(path: Path, text: str, mode: int = 0o600) -> None:
    """Replace a root-owned file atomically, so that it survives a power failure. Raises OSError."""
    new = path.with_name(f".{path.name}.new")
    descriptor = os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
    with errors_with_path(path), os.fdopen(descriptor, "w", encoding="utf-8") as stream:
        os.fchmod(descriptor, mode)
        stream.write(text)
        stream.flush()
        os.fsync(descriptor)
    new.replace(path)
    sync_directory(path.parent)


def read_json(path: Path) -> dict[str, Any] | None:
    """Return the parsed JSON file, or None if it does not exist. Raises OSError, ValueError."""
    try:
        return dict(json.loads(path.read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None


@contextlib.contextmanager
def host_lock(root: Path, owner: str, wait: float | None = None) -> Iterator[None]:
    """Hold the host-wide bundle lock. Raises Refused if it is not acquired within `wait` seconds (LOCK_WAIT)."""
    wait = LOCK_WAIT if wait is None else wait
    descriptor = os.open(root / "lock", os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
    try:
        deadline = time.monotonic() + wait
        while True:
            try:
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except BlockingIOError:
                if time.monotonic() >= deadline:
                    holder = os.pread(descriptor, 200, 0).decode(errors="replace").strip() or "another run"
                    raise Refused(
                        f"{holder} is applying a bundle on this host and did not finish within {wait:.0f} s; "
                        "wait for it to finish, then run again."
                    ) from None
                time.sleep(0.05)
        os.ftruncate(descriptor, 0)
        os.pwrite(descriptor, f"bundle {owner}, process {os.getpid()}\n".encode(), 0)
        yield
    finally:
        os.close(descriptor)


class Store:
    """The state of one bundle. Check mode does not call `create`, so reads of missing state return empty results."""

    def __init__(self, name: str, root: Path = ROOT):
        self.name = name
        self.root = root
        self.directory = root / name
        self.objects = self.directory / "objects"
        self.generations = self.directory / "generations"
        self.watch = self.directory / "watch"

    def create(self) -> None:
        """Create the directories, readable only by root. Raises OSError."""
        if not self.root.exists():
            self.root.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
            self.root.mkdir(mode=0o700, exist_ok=True)
        for directory in (self.directory, self.objects, self.generations):
            directory.mkdir(mode=0o700, exist_ok=True)

    def cache_dependencies(self) -> list[str]:
        """Return the paths that a cached "unchanged" result for the active bundle depends on.

        A trailing slash means that the directory's entries also count. See `_host/result_cache`.
        """
        current_state = self.current_state()
        record = self.generation(current_state["generation"]) or {"files": {}, "directories": {}}
        managed = [*record["files"], *record["directories"]]
        # Directories that are no longer needed are removed once they are empty.
        unused = [
            path
            for path in current_state["made"]
            if not any(f"{managed_path}/".startswith(f"{path}/") for managed_path in managed)
        ]
        state = [
            "current",
            "journal.json",
            "pending.json",
            "deferred.json",
            f"generations/{current_state['generation']}.json",
        ]
        return [*managed, *(f"{path}/" for path in unused), *(str(self.directory / name) for name in state)]

    # -- generations -------------------------------------------------------------------------------------------------
    def current_state(self) -> dict[str, Any]:
        """Return {"generation": number, "txid": the transaction that activated it, "made": the directories it owns}."""
        return read_json(self.directory / "current") or {"generation": 0, "txid": "", "made": []}

    def current(self) -> int:
        """Return the number of the active generation, or 0 if there is none."""
        return int(self.current_state()["generation"])

    def set_current(self, current_state: dict[str, Any]) -> None:
        write_durably(self.directory / "current", json.dumps(current_state))

    def numbers(self) -> list[int]:
        """Return the numbers of the retained generations, oldest first, excluding 0."""
        return sorted(int(path.stem) for path in self.generations.glob("[1-9]*.json"))

    def generation(self, number: int) -> dict[str, Any] | None:
        """Return the record of a generation, or None for 0 or a generation that is not retained."""
        return read_json(self.generations / f"{number}.json") if number else None

    def originals(self) -> dict[str, Any] | None:
        """Return the record of generation 0, the original files that the bundle replaced, or None if there are none."""
        return read_json(self.generations / "0.json")

    def write_generation(self, number: int, record: dict[str, Any]) -> None:
        write_durably(self.generations / f"{number}.json", json.dumps(record, sort_keys=True))

    def delete_generation(self, number: int) -> None:
        (self.generations / f"{number}.json").unlink(missing_ok=True)

    # -- journal, pending effects and outcome ------------------------------------------------------------------------
    def journal(self) -> dict[str, Any] | None:
        return read_json(self.directory / "journal.json")

    def write_journal(self, journal: dict[str, Any]) -> None:
        write_durably(self.directory / "journal.json", json.dumps(journal))

    def close_journal(self) -> None:
        (self.directory / "journal.json").unlink(missing_ok=True)
        sync_directory(self.directory)

    def pending(self) -> dict[str, str]:
        return read_json(self.directory / "pending.json") or {}

    def write_pending(self, effects: dict[str, str]) -> None:
        if effects:
            write_durably(self.directory / "pending.json", json.dumps(effects, sort_keys=True))
        else:
            (self.directory / "pending.json").unlink(missing_ok=True)

    def deferred(self) -> dict[str, Any]:
        return read_json(self.directory / "deferred.json") or {}

    def write_deferred(self, deferred: dict[str, Any]) -> None:
        if deferred:
            write_durably(self.directory / "deferred.json", json.dumps(deferred, sort_keys=True))
        else:
            (self.directory / "deferred.json").unlink(missing_ok=True)

    def outcome(self) -> dict[str, Any]:
        return read_json(self.directory / "outcome.json") or {}

    def write_outcome(self, **outcome: Any) -> None:
        """Record the outcome of a transaction: txid, confirmed, and either reason or result."""
        write_durably(self.directory / "outcome.json", json.dumps(outcome))

    # -- objects -----------------------------------------------------------------------------------------------------
    def has(self, sha256: str) -> bool:
        return (self.objects / sha256).is_file()

    def is_intact(self, sha256: str) -> bool:
        return self.has(sha256) and wire.hash_file(self.objects / sha256)[0] == sha256

    def forget(self, sha256: str) -> None:
        """Delete a corrupt object, so that the next run transfers it again."""
        (self.objects / sha256).unlink(missing_ok=True)

    def content(self, sha256: str) -> wire.Content | None:
        path = self.objects / sha256
        try:
            return wire.Content(sha256, path.stat().st_size, path=path)
        except FileNotFoundError:
            return None

    def add(self, content: wire.Content) -> None:
        """Store a content durably. Raises OSError, Damaged."""
        if self.has(content.sha256):
            return
        new = self.objects / f".{content.sha256}"
        descriptor = os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
        try:
            with errors_with_path(self.objects), os.fdopen(descriptor, "wb") as stream:
                content.copy_to(stream)
                stream.flush()
                os.fsync(descriptor)
            new.replace(self.objects / content.sha256)
        finally:
            new.unlink(missing_ok=True)

    def collect_garbage(self, keep: int) -> None:
        """Delete all generations except the newest `keep`, the current one and 0, then delete unreferenced objects."""
        current = self.current()
        for number in self.numbers()[:-keep]:
            if number != current:
                self.delete_generation(number)
        records = [self.originals() or {}, *(self.generation(number) or {} for number in self.numbers())]
        used = {state["sha256"] for record in records for state in record.get("files", {}).values()}
        for path in self.objects.iterdir():
            if path.name not in used:
                path.unlink()


def owned_by_others(root: Path, name: str) -> dict[str, dict[str, Any]]:
    """Return {path: {"bundle", "state"}} for the paths that other bundles on the host own or are about to own."""
    owned: dict[str, dict[str, Any]] = {}
    if not root.is_dir():
        return owned
    for directory in sorted(root.iterdir()):
        if directory.name == name or not directory.is_dir():
            continue
        other = Store(directory.name, root)
        journal = other.journal() or {}
        for number in {other.current(), journal.get("generation", 0)}:
            record = other.generation(number) or {}
            for path, state in {**record.get("files", {}), **record.get("directories", {})}.items():
                owned[path] = {"bundle": other.name, "state": state}
    return owned


def carried_out(names: Iterable[str], units: Iterable[str], root: Path = ROOT) -> None:
    """Clear the pending effects of the bundles for these units. Raises Refused if a transaction holds the host lock."""
    for name, unit in itertools.product(names, units):
        if (root / name / "pending.json").exists():
            with host_lock(root, name):
                store = Store(name, root)
                pending = store.pending()
                if pending.pop(unit, None):
                    store.write_pending(pending)
