# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Listing of PostgreSQL backups and the point-in-time recovery window. No running server is needed."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from .._backup.repository import Backup, Repository
from .._host.run import Failed
from . import pgbackrest_choice as choice
from . import recovery
from .pgbackrest_choice import SEGMENT_BYTES
from .repo_files import list_files

SETTINGS = Path("/etc/holdfast/postgresql/backup.json")
SEGMENT = re.compile(r"/([0-9A-F]{24})-")


def window(
    backups: Sequence[choice.Backup], lineage: choice.TimelineHistory, archived: Mapping[str, float]
) -> tuple[float, float] | None:
    """Return the start and end of the recovery window, or None if no backup is followed by continuous WAL.

    archived: the archive time of each WAL segment, by segment name. Retention keeps weekly backups without the
    WAL between them, so the window starts at the first backup after the last gap.
    """
    times: dict[int, float] = {}
    for name, when in archived.items():
        timeline, number = int(name[:8], 16), int(name[8:16], 16) << 8 | int(name[16:], 16)
        if timeline == lineage.timeline or number * SEGMENT_BYTES < lineage.left.get(timeline, 0):
            times[number] = max(when, times.get(number, 0))
    first = last = max(times, default=-1)
    while first - 1 in times:
        first -= 1
    starts = [
        one.stop
        for one in backups
        if lineage.holds(one) and not one.damaged and first <= (one.end - 1) // SEGMENT_BYTES <= last
    ]
    return (min(starts), max(times[last], *starts)) if starts else None


def _archived(place: recovery.Instance, archives: Sequence[str]) -> dict[str, float]:
    times = {}
    for archive in archives:
        for path, time in list_files(place.config, 1, f"archive/{place.stanza}/{archive}", recurse=True).items():
            if segment := SEGMENT.search(path):
                times[segment[1]] = time
    return times


def _read(stanza: str, store: str) -> Repository:
    place = recovery.Instance("", "", "", stanza, config=f"/etc/pgbackrest/stores/{store}.conf")
    try:
        catalog = recovery.read_catalog(place, choice.Target())
        (repository,) = catalog.repositories
        if repository.problem or not catalog.backups:
            return Repository(store, stanza, error=repository.problem)
        system = max(catalog.backups, key=lambda one: one.stop).system
        backups = [one for one in catalog.backups if one.system == system]
        lineage = catalog.lineages.get(system, choice.TimelineHistory(1))
        span = window(backups, lineage, _archived(place, repository.archives.get(system, ())))
    except Failed as error:
        return Repository(store, stanza, error=str(error))

    def note(one: choice.Backup) -> str:
        if one.system != system:
            return f"of the previous cluster {one.system}"
        if one.damaged:
            return "damaged pages"
        return "" if catalog.holds(one) else f"on the abandoned timeline {one.timeline}"

    return Repository(store, stanza, [Backup(one.label, one.stop, note(one)) for one in catalog.backups], window=span)


def repositories(_service: str) -> list[Repository]:
    """List the repositories in parallel, so that an unreachable one does not delay the others."""
    if not SETTINGS.exists():
        return []
    settings = json.loads(SETTINGS.read_text(encoding="utf-8"))
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda store: _read(settings["stanza"], store), settings["stores"]))
