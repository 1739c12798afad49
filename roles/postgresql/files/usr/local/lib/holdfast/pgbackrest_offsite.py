#!/usr/bin/python3
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upload the leader's WAL to the off-site bucket. Runs as postgres on every member, and idles on replicas.

PostgreSQL never waits for this process. A segment that it has recycled in the meantime is read from a backup store, so
an outage of the bucket needs no space on the leader and leaves no gap.
"""

from __future__ import annotations

import contextlib
import json
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pgbackrest_postgresql as backups

#: Seconds between checks for new WAL, after a failure, between metric updates, and between full comparisons.
POLL_INTERVAL, RETRY_INTERVAL, METRIC_INTERVAL, COMPARE_INTERVAL = 2, 10, 10, 3600
#: Seconds to transfer one segment.
TRANSFER_TIMEOUT = 300


def completed(wal: Path) -> set[str]:
    """Return the complete segments and the timeline history files in pg_wal."""
    marked = {file.stem for file in (wal / "archive_status").iterdir() if backups.SEGMENT.fullmatch(file.stem)}
    return {file.name for file in wal.iterdir() if file.name in marked or file.suffix == ".history"}


def is_leader(data: Path) -> bool:
    """Return whether a data directory belongs to a leader, running or not. Its last WAL follows its shutdown."""
    recovering = ("standby.signal", "recovery.signal", "backup_label", "backup.manifest")
    return (data / "global/pg_control").exists() and not any((data / name).exists() for name in recovering)


def write_metric(synced: float) -> None:
    """Record that the bucket has all WAL that was complete at this time."""
    (backups.STATE / backups.SYNCED_FILE).parent.mkdir(exist_ok=True)
    name = "holdfast_offsite_synced_timestamp_seconds"
    lines = [f"# HELP {name} When the bucket last had all complete WAL.", f"# TYPE {name} gauge"]
    backups.write(backups.SYNCED_FILE, "\n".join([*lines, f'{name}{{service="postgresql"}} {synced:.0f}', ""]))


@dataclass
class Uploader:
    """The uploads of one leader. uploaded: the files in pg_wal that the bucket has."""

    settings: Mapping[str, Any]
    uploaded: set[str] = field(default_factory=set)
    compared: float = 0
    reported: float = 0

    @property
    def wal(self) -> Path:
        """The directory pg_wal."""
        return Path(self.settings["data"], "pg_wal")

    def sync(self) -> None:
        """Upload all WAL that the bucket lacks, oldest first. Raises Failed or OSError."""
        now, local, recycled = time.time(), completed(self.wal), set[str]()
        # Unless pg_wal still has an uploaded segment, later ones may have been recycled unseen.
        if now - self.compared > COMPARE_INTERVAL or not any(map(backups.SEGMENT.fullmatch, self.uploaded & local)):
            self.uploaded, recycled = self.compare() if local else (set(), set())
            self.compared = now
        # A lost segment must not hold up the later ones, which the next backup needs.
        if lost := [name for name in sorted((local | recycled) - self.uploaded) if not self.upload(name)]:
            raise backups.Failed(f"{lost[0]} is neither in pg_wal nor in a reachable backup store")
        self.uploaded = local
        if now - self.reported >= METRIC_INTERVAL:
            write_metric(now)
            self.reported = now

    def compare(self) -> tuple[set[str], set[str]]:
        """Return the bucket's segments, and the backup stores' segments since the bucket's latest backup."""
        system = backups.system(self.settings)

        def contents(store: str) -> dict[str, Any]:
            return backups.filter_by_cluster(backups.info(self.settings, store), system)

        held, stored = contents(backups.OFFSITE), set[str]()
        if start := max((backup["archive"]["start"] for backup in held["backup"]), default=""):
            for store in backups.archive_stores(self.settings):
                with contextlib.suppress(backups.Failed):  # the other store has the same WAL
                    stored |= backups.segments(self.settings, store, contents(store))
        return backups.segments(self.settings, backups.OFFSITE, held), {name for name in stored if name >= start}

    def upload(self, name: str) -> bool:
        """Upload one file, and return whether it could be found."""
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, name)
            with contextlib.suppress(FileNotFoundError):
                shutil.copyfile(self.wal / name, file)
            # PostgreSQL renames a segment before it overwrites it.
            found = (file.exists() and (self.wal / name).exists()) or self.download(file)
            if found:
                self.transfer(backups.OFFSITE, "archive-push", str(file))
            return found

    def download(self, file: Path) -> bool:
        """Read a segment from the first backup store that has it, and return whether one did."""
        for store in backups.archive_stores(self.settings):
            with contextlib.suppress(backups.Failed):
                self.transfer(store, "archive-get", file.name, str(file))
                return True
        return False

    def transfer(self, store: str, *arguments: str) -> None:
        """Run an archive command of pgBackRest on one repository."""
        config, stanza = backups.STORE_CONFIG.format(store), self.settings["stanza"]
        backups.pgbackrest(config, stanza, "--no-archive-async", *arguments, timeout=TRANSFER_TIMEOUT)


def main() -> None:
    uploader, last_error = None, ""
    while True:
        settings = json.loads(backups.CONFIG.read_text(encoding="utf-8"))
        error, metric = "", backups.STATE / backups.SYNCED_FILE
        if not settings.get("uploader"):  # the bucket was removed from the site
            metric.unlink(missing_ok=True)
            return
        if not is_leader(Path(settings["data"])):
            uploader = None
            metric.unlink(missing_ok=True)
        else:
            if uploader is None or uploader.settings != settings:
                uploader = Uploader(settings)
            try:
                if not metric.exists():  # a new leader's lag counts from now
                    write_metric(time.time())
                uploader.sync()
            except (backups.Failed, OSError, subprocess.TimeoutExpired) as failure:
                uploader, error = None, str(failure)
        if error != last_error:
            print(error or "the upload has resumed", file=sys.stderr, flush=True)
        last_error = error
        time.sleep(RETRY_INTERVAL if error else POLL_INTERVAL)


if __name__ == "__main__":
    main()
