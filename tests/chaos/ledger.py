# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start a writer outside the failure and collect its ledger: every attempted write and its outcome."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar

from tests.lab.machine import LabError
from tests.lab.running import RunningLab

from .writer import WORKERS

WRITER = Path(__file__).with_name("writer.py")


@dataclass(frozen=True)
class Entry:
    """One write.

    begun, ended: seconds on the machine's monotonic clock, which its labs share. wall: the wall-clock time at the end.
    outcome: `acknowledged`, `failed` (definitely not written) or `indeterminate`.
    """

    number: int
    outcome: str
    begun: float
    ended: float
    wall: float
    reason: str = ""


def parse(journal: str) -> list[Entry]:
    """Return the entries sorted by number. An attempt without a recorded outcome is indeterminate and takes no time."""
    entries: dict[int, Entry] = {}
    for line in journal.splitlines(keepends=True):
        if not line.endswith("\n"):  # truncated by an interrupted write
            continue
        event, number_, monotonic_, wall_, reason = line.rstrip("\n").split(" ", 4)
        number, monotonic, wall = int(number_), float(monotonic_), float(wall_)
        started = entries[number].begun if number in entries else monotonic
        outcome = "indeterminate" if event == "attempted" else event
        entries[number] = Entry(number, outcome, started, monotonic, wall, reason)
    return [entries[number] for number in sorted(entries)]


class Ledger:
    """A writer on a lab host."""

    place: ClassVar[str] = "/var/tmp/holdfast-chaos"
    workers: ClassVar[int] = WORKERS

    def __init__(self, lab: RunningLab, host: str, rate: float, first: int = 1) -> None:
        self.lab, self.host, self.first, self.rate = lab, host, first, rate

    def start(self, client: Path, settings: dict[str, Any]) -> None:
        """Start writing with a client script. The settings may contain a password, so they are passed on stdin."""
        self.discard()
        for name, source in (("writer.py", WRITER), ("client.py", client)):
            self._run(
                f"umask 077; mkdir -p {self.place}; cat > {self.place}/{name}", source.read_text(encoding="utf-8")
            )
        self._run(
            f"python3 {self.place}/writer.py > {self.place}/pid",
            json.dumps({"client": settings, "rate": self.rate, "first": self.first, "workers": self.workers}),
        )

    def last_error(self) -> str:
        """Return the writer's last error."""
        return self._run(f"grep -v -e ^attempted -e ^acknowledged {self.place}/journal | tail -n 1 || true").strip()

    def last_acknowledged(self) -> float:
        """Return the monotonic end time of the latest acknowledged write, or 0 if there is none."""
        latest = self._run(f"tail -n 4000 {self.place}/journal | grep ^acknowledged | tail -n 1 || true")
        return float(latest.split()[2]) if latest else 0.0

    def collect(self, keep: Path) -> list[Entry]:
        """Stop the writer, save the journal to a file, and return all entries."""
        stop_command = "kill $p 2>/dev/null && echo yes; while kill -0 $p 2>/dev/null; do sleep 0.2; done"
        alive = self._run(f"p=$(cat {self.place}/pid); {stop_command}")
        errors = self._run(f"cat {self.place}/errors") or ("" if alive else "no error output; it was killed early")
        if errors:
            raise LabError(f"the writer on {self.host} failed: {errors}")
        journal = self._run(f"cat {self.place}/journal")
        keep.write_text(journal, encoding="utf-8")
        return parse(journal)

    def discard(self) -> None:
        """Stop the writer if it is still running, and remove its files from the host."""
        self._run(f"test ! -s {self.place}/pid || kill $(cat {self.place}/pid) 2>/dev/null; rm -rf {self.place}")

    def _run(self, command: str, stdin: str = "") -> str:
        return self.lab.run(self.host, command, stdin)


class Requests(Ledger):
    """An HTTP client that runs alongside the writer.

    It keeps its rate even if every request times out. A lower rate during a failure would hide how many requests fail.
    """

    place = "/var/tmp/holdfast-chaos-requests"
    workers = 20

    def __init__(self, lab: RunningLab, host: str) -> None:
        super().__init__(lab, host, rate=15.0)

    def start_requests(self, url: str) -> None:
        """Start sending requests."""
        self.start(Path(__file__).with_name("web_client.py"), {"url": url, "timeout": 1})


@contextmanager
def writing(ledger: Ledger, client: Path, settings: Mapping[str, Any], name: str) -> Iterator[list[Entry]]:
    """Write during the block. Afterwards, the list holds the entries and `<name>.journal` holds the journal."""
    entries: list[Entry] = []
    ledger.start(client, dict(settings))
    try:
        yield entries
        entries += ledger.collect(ledger.lab.lab.home / f"{name}.journal")
    finally:
        ledger.discard()
