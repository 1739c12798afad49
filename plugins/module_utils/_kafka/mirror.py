# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run MirrorMaker on one broker while the cluster is a standby, and fence a cluster that has been replaced.

A unit runs this file on every broker of a pair, with the path of the member's settings and MirrorMaker's command.
"""

from __future__ import annotations

import json
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._host import durable
from .._host.run import Failed
from . import cluster, metrics, progress, role
from .client import Client

FILE = metrics.FILE.with_name("standby.prom")
INTERVAL = 5
#: MirrorMaker never restarts a task that has failed, so it is restarted after this many seconds without progress.
STALL = 300


def _sample(own: role.Role, moment: float) -> str:
    return metrics.sample("standby_synced_timestamp_seconds", moment, role=own.name, generation=str(own.generation))


def synced(own: role.Role) -> float:
    """Return the time up to which this member knows the cluster in this role to have all records, or 0."""
    series, _, value = (FILE.read_text(encoding="utf-8") if FILE.exists() else "").rpartition(" ")
    return float(value) if series == _sample(own, 0).rpartition(" ")[0] else 0


class Mirror:
    """One member's part. `step` may raise Failed."""

    def __init__(self, settings: Mapping[str, Any], command: Sequence[str]) -> None:
        self.name, self.command = settings["name"], command
        self.local, self.remote = Client(settings), Client(settings["peer"])
        self.process: subprocess.Popen[bytes] | None = None
        self._reset(role.Role())

    def _reset(self, own: role.Role) -> None:
        self.role, self.progress = own, progress.Progress(self.local, self.remote)
        #: The active site's end offsets at one time, and the first of those records that is missing since another.
        self.target: tuple[float, dict[tuple[str, int], int]] | None = None
        self.missing = ("", time.monotonic())

    def stop(self) -> None:
        """Stop MirrorMaker, if it runs here."""
        if self.process:
            self.process.terminate()
            try:
                self.process.wait(60)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        self.process = None

    def _measure(self) -> None:
        self.target = self.target or (time.time(), progress.ends(self.remote))
        missing = self.progress.missing(self.target[1])
        if not missing:
            durable.write(FILE, _sample(self.role, self.target[0]), 0o644)
            self.target = None
        if not missing or missing != self.missing[0]:
            self.missing = (missing, time.monotonic())

    def step(self) -> None:
        """Compare the two sites once."""
        cluster.wait(self.local, 0, partitions=False)
        peer = role.find(self.remote)
        own = role.yield_to(self.local, role.read(self.local), peer)
        if own != self.role:
            self._reset(own)
        if own.name == role.ACTIVE or not synced(own):
            durable.write(FILE, _sample(own, time.time() if own.name == role.ACTIVE else 0), 0o644)
        follows = own.name == role.STANDBY and peer and peer.name != role.STANDBY and peer.generation == own.generation
        # All members choose the same broker. One MirrorMaker needs no port to reach others.
        if not follows or self.local.broker != self.name or time.monotonic() - self.missing[1] > STALL:
            self.stop()
            self.missing = ("", time.monotonic())
        elif not self.process or self.process.poll() is not None:
            self.process = subprocess.Popen(self.command)  # noqa: S603 - from the unit
        if follows:
            self._measure()


def main(path: str, *command: str) -> None:
    """Run until the site is no longer one of a pair."""
    file, reported = Path(path), ""
    mirror = Mirror(json.loads(file.read_bytes()), command)
    while json.loads(file.read_bytes())["peer"]:
        try:
            mirror.step()
        except Failed as error:
            if str(error) != reported:
                sys.stderr.write(f"{error}\n")
            reported = str(error)
        time.sleep(INTERVAL)
    FILE.unlink(missing_ok=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
