# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host side of the ledger: writes numbers through a service's client and records the outcome of each.

Reads its settings as JSON from standard input. `client.py` in the same directory defines a class `Client`:

- `Client(settings)` connects; when that fails, nothing was written.
- `write(number)` returns once the write was acknowledged.
- `refused(error)` returns whether an error from `write` guarantees that nothing was written.
- `close()` never fails.

Each journal line is `WORD NUMBER MONOTONIC WALL REASON`. An attempt is recorded before it is made, so a writer that
crashes leaves no unrecorded data in the service.
"""

from __future__ import annotations

import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, Protocol, TextIO

WORKERS = 6
MAX_WORKERS = 40
HANG_SECONDS = 1.0
PAUSE = 0.3


class Connection(Protocol):
    """The interface of a service's client."""

    def write(self, number: int) -> None: ...
    def refused(self, error: Exception) -> bool: ...
    def close(self) -> None: ...


class Writer:
    """A writer with a steady rate. A worker that hangs for a second is replaced by a new one, up to MAX_WORKERS."""

    def __init__(
        self, connect: Callable[[], Connection], journal: TextIO, rate: float, first: int = 1, workers: int = WORKERS
    ) -> None:
        self.connect, self.journal, self.rate, self.workers = connect, journal, rate, workers
        self.stopped = threading.Event()
        self._lock = threading.Lock()
        self._number = first - 1
        self._due = time.monotonic()
        self._busy: dict[int, float] = {}
        self._threads: list[threading.Thread] = []

    def note(self, outcome: str, number: int, reason: str = "") -> None:
        """Write one line of the journal."""
        reason = " ".join(reason.split())
        with self._lock:
            self.journal.write(f"{outcome} {number} {time.monotonic():.4f} {time.time():.4f} {reason}\n")
            self.journal.flush()

    def run(self) -> None:
        """Keep enough workers running until stopped."""
        while not self.stopped.wait(0.1):
            self._threads = [thread for thread in self._threads if thread.is_alive()]
            for _ in range(min(self.workers - self._free(), MAX_WORKERS - len(self._threads))):
                thread = threading.Thread(target=self._work, daemon=True)
                self._threads.append(thread)
                thread.start()

    def _free(self) -> int:
        late = time.monotonic() - HANG_SECONDS
        with self._lock:
            return len(self._threads) - sum(since < late for since in self._busy.values())

    def _turn(self) -> int:
        """Wait for this worker's turn and return the number to write. Missed turns are skipped."""
        with self._lock:
            self._due = max(self._due + 1 / self.rate, time.monotonic() - 1 / self.rate)
            self._number += 1
            number, due = self._number, self._due
        time.sleep(max(0.0, due - time.monotonic()))
        return number

    def _work(self) -> None:
        connection: Connection | None = None
        thread_id = threading.get_ident()
        while not self.stopped.is_set() and self._free() <= self.workers:
            number = self._turn()
            self.note("attempted", number)
            self._busy[thread_id] = time.monotonic()
            outcome, reason, connected = "failed", "", connection is not None
            try:
                connection = connection or self.connect()
                connected = True
                connection.write(number)
                outcome = "acknowledged"
            except Exception as error:  # noqa: BLE001 - whatever a client raises is an outcome
                reason = f"{type(error).__name__}: {error}"
                if connected and connection is not None and not connection.refused(error):
                    outcome = "indeterminate"
            with self._lock:
                del self._busy[thread_id]
            self.note(outcome, number, reason)
            if reason:
                if connection is not None:
                    connection.close()
                connection = None
                self.stopped.wait(PAUSE)
        if connection is not None:
            connection.close()


def main() -> None:
    """Fork into the background, print the process ID, and write until SIGTERM."""
    settings: dict[str, Any] = json.load(sys.stdin)
    here = Path(__file__).resolve().parent
    sys.path.insert(0, str(here))
    from client import Client

    journal = (here / "journal").open("w", encoding="utf-8")
    if child := os.fork():
        print(child, flush=True)
        return
    os.setsid()
    devnull = os.open(os.devnull, os.O_RDWR)
    errors = os.open(here / "errors", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    for number, target in ((0, devnull), (1, errors), (2, errors)):
        os.dup2(target, number)
    load = (settings["rate"], settings["first"], settings["workers"])
    writer = Writer(lambda: Client(settings["client"]), journal, *load)
    signal.signal(signal.SIGTERM, lambda *_: writer.stopped.set())
    writer.run()
    time.sleep(1)  # let in-flight writes finish; the rest get no outcome
    os._exit(0)


if __name__ == "__main__":
    main()
