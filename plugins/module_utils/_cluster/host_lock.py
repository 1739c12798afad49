# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host-local locks: a step keeps running on the host when its controller dies, and the next run waits for it.

A restore has steps on all hosts, and other runs can occur between them. Units that it stopped stay stopped until it
releases them.
"""

from __future__ import annotations

import fcntl
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import datetime, timezone
from pathlib import Path

from .._host import durable
from .._host.run import Failed
from .._host.wait import until

#: Holds one file per unit that a restore keeps stopped, with a human-readable reason. No run starts such a unit.
HELD = Path("/var/lib/holdfast/held")


@contextmanager
def exclusive_lock(lock: Path, busy: str, seconds: float) -> Iterator[None]:
    """Lock the file `lock`. The lock is released when the process exits.

    Raises Failed with the message `busy` if another process holds the lock for longer than `seconds`.
    """
    with lock.open("a", encoding="utf-8") as file:

        def try_lock() -> str:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return busy
            return ""

        if reason := until(try_lock, seconds):
            raise Failed(reason)
        yield


def restore_lock(service: str) -> AbstractContextManager[None]:
    """Serialize the restore and drill steps of a service on this host. Raises Failed after an hour."""
    busy = f"another restore of {service} is still running on this host"
    return exclusive_lock(Path(f"/run/lock/holdfast-{service}-restore.lock"), busy, 3600)


def hold(service: str, units: Iterable[str], root: Path = HELD, way_back: str = "") -> None:
    """Prevent other runs from starting these units until a restore of the service releases them.

    way_back: how to abort the restore, if deleting the hold file is not enough.
    """
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    started_at = datetime.now(timezone.utc).strftime("%Y-%m-%d %H:%M:%S UTC")
    for unit in units:
        message = f"a restore of {service}, started at {started_at}, is unfinished and keeps {unit} stopped"
        durable.write(root / unit, f"{message}\n{way_back}" if way_back else message)


def release(units: Iterable[str], root: Path = HELD) -> None:
    """Allow all runs to start these units again."""
    for unit in units:
        (root / unit).unlink(missing_ok=True)


def check_held(units: Iterable[str], root: Path = HELD) -> None:
    """Raise Failed if a restore keeps one of these units stopped."""
    for file in (root / unit for unit in units):
        if file.is_file():
            message, _, way_back = file.read_text(encoding="utf-8").partition("\n")
            way_back = way_back or f"delete {file} on each host to continue with the existing data"
            raise Failed(f"{message}. Wait for the restore to finish. If it was interrupted, rerun it; or {way_back}")
