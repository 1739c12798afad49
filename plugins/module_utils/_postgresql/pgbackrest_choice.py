# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Selection of the recovery target and the backup: pure functions over the output of `pgbackrest info --output=json`.

Output format: https://pgbackrest.org/command.html, section Info Command.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any

from .._host.run import Failed

SEGMENT_BYTES = 16 * 1024 * 1024
#: A timestamp with a time zone: 2026-11-21 14:03:00+01:00, 2026-11-21T13:03:00.5Z
_TIME = re.compile(
    r"(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d(?:\.\d{1,6})?))?\s*(Z|UTC|[+-]\d\d(?::?\d\d)?)?", re.IGNORECASE
)
#: Restore points have names of up to 63 bytes (PostgreSQL, pg_create_restore_point).
_NAME = re.compile(r"[^\x00-\x1f'\"\\]{1,63}")


@dataclass(frozen=True)
class Target:
    """A recovery target. `kind` is `newest`, `time`, `xid` or `name`; `value` is in PostgreSQL's format, times in UTC.

    exclusive: stop just before the transaction (xid), or before commits at exactly that time. timeline: the timeline
    to follow, 0 for the latest.
    """

    kind: str = "newest"
    value: str = ""
    exclusive: bool = False
    timeline: int = 0

    def __str__(self) -> str:
        """Return a readable description of the target."""
        description = "the latest state" if self.kind == "newest" else f"{self.kind} {self.value}"
        return (
            description
            + (" (exclusive)" if self.exclusive else "")
            + (f" on timeline {self.timeline}" if self.timeline else "")
        )

    @property
    def moment(self) -> datetime | None:
        """The target time, or None for other kinds of target."""
        return datetime.strptime(self.value, "%Y-%m-%d %H:%M:%S.%f%z") if self.kind == "time" else None


@dataclass(frozen=True)
class Backup:
    """One backup in one repository. `start` and `stop` are Unix timestamps; `size` is the database size in bytes.

    end: the LSN at which the backup is consistent, as an integer; 0 if pgBackRest does not report it.
    """

    label: str
    repo: int
    kind: str
    start: float
    stop: float
    size: int
    timeline: int
    damaged: bool
    system: str
    end: int = 0


@dataclass(frozen=True)
class Repository:
    """One repository: its read error (empty if it is readable) and its contents by system identifier.

    newest_wal: the latest WAL segment. archives: the WAL archive directories.
    """

    key: int
    problem: str
    newest_wal: Mapping[str, str]
    archives: Mapping[str, Sequence[str]] = field(default_factory=dict)


@dataclass(frozen=True)
class TimelineHistory:
    """The timeline that recovery follows, and the LSN at which it branched off each ancestor timeline."""

    timeline: int
    left: Mapping[int, int] = field(default_factory=dict)

    def holds(self, backup: Backup) -> bool:
        """Return whether the backup is in this timeline's history, not on a branch abandoned by an earlier restore.

        PostgreSQL rejects other backups (StartupXLOG: "requested timeline is not a child of this server's history").
        """
        return backup.timeline == self.timeline or backup.end <= self.left.get(backup.timeline, -1)


@dataclass(frozen=True)
class Catalog:
    """The repository contents for one stanza. `lineages` covers the systems that have more than one timeline.

    versions: the major version of each system.
    """

    repositories: Sequence[Repository] = ()
    backups: Sequence[Backup] = ()
    lineages: Mapping[str, TimelineHistory] = field(default_factory=dict)
    versions: Mapping[str, str] = field(default_factory=dict)

    def holds(self, backup: Backup) -> bool:
        """Return whether the backup can be recovered to the end of its system's timeline."""
        lineage = self.lineages.get(backup.system)
        return lineage is None or lineage.holds(backup)


def parse_time(text: str) -> datetime:
    """Parse a timestamp with a time zone into UTC. Raises Failed if it is invalid or has no time zone."""
    match = _TIME.fullmatch(text.strip())
    if not match:
        raise Failed(f"time: '{text}' is not a valid time; use the format 2026-11-21 14:03:00+00:00")
    day, minute, second, zone = match.groups()
    if not zone:
        raise Failed(f"time: '{text}' has no time zone; use {text.strip()}+00:00 for UTC")
    if zone.upper() in ("Z", "UTC"):
        zone = "+0000"
    zone = zone.replace(":", "").ljust(5, "0")
    seconds, _, fraction = (second or "00").partition(".")
    try:
        moment = datetime.strptime(f"{day} {minute}:{seconds}.{fraction.ljust(6, '0')}{zone}", "%Y-%m-%d %H:%M:%S.%f%z")
    except ValueError as error:
        raise Failed(f"time: '{text}' does not exist: {error}") from error
    return moment.astimezone(timezone.utc)


def parse_target(
    *,
    time: str | None = None,
    xid: str | int | None = None,
    name: str | None = None,
    exclusive: bool = False,
    timeline: int = 0,
    now: datetime,
) -> Target:
    """Parse the requested recovery target. Raises Failed for multiple targets, a future time or an invalid value."""
    targets = {kind: value for kind, value in (("time", time), ("xid", xid), ("name", name)) if value not in (None, "")}
    if len(targets) > 1:
        raise Failed(f"{' and '.join(targets)}: specify only one of them")
    if exclusive and "time" not in targets and "xid" not in targets:
        raise Failed("exclusive: is only valid with time or xid")
    if not targets:
        return Target(timeline=timeline)
    ((kind, raw),) = targets.items()
    value = str(raw)
    if kind == "time":
        moment = parse_time(value)
        if moment > now:
            raise Failed(f"time: {moment.isoformat(' ')} is in the future; it is now {now.isoformat(' ', 'seconds')}")
        value = moment.strftime("%Y-%m-%d %H:%M:%S.%f+0000")
    elif kind == "xid" and not (value.isdigit() and int(value) > 2):
        raise Failed(f"xid: '{value}' is not a transaction ID; use a number above 2, as from pg_current_xact_id()")
    elif kind == "name" and not _NAME.fullmatch(value):
        raise Failed("name: a restore point name must have at most 63 characters and no quotes or backslashes")
    return Target(kind, value, exclusive, timeline)


def parse_info(text: str, stanza: str) -> Catalog:
    """Parse the repositories and backups from `pgbackrest info` output. Raises Failed if the output is invalid."""
    try:
        info = json.loads(text, strict=False)  # with a wrong key, error messages quote arbitrary bytes
    except ValueError as error:
        raise Failed(f"pgbackrest info: output is not JSON (is the key wrong?): {text[:300]}") from error
    stanza_info = next((entry for entry in info if entry["name"] == stanza), None)
    if stanza_info is None:
        raise Failed(f"no repository has the stanza '{stanza}'; was it ever backed up?")
    systems = {(entry["repo-key"], entry["id"]): str(entry["system-id"]) for entry in stanza_info.get("db", ())}
    newest: dict[int, dict[str, str]] = {}
    archives: dict[int, dict[str, list[str]]] = {}
    for entry in stanza_info.get("archive", ()):
        repo, system = entry["database"]["repo-key"], entry["database"]["id"]
        system = systems.get((repo, system), "")
        if entry.get("max"):
            latest_by_system = newest.setdefault(repo, {})
            latest_by_system[system] = max(entry["max"], latest_by_system.get(system, ""))
        archives.setdefault(repo, {}).setdefault(system, []).append(entry["id"])
    repositories = [
        Repository(
            entry["key"], _problem(entry["status"]), newest.get(entry["key"], {}), archives.get(entry["key"], {})
        )
        for entry in stanza_info.get("repo", ())
    ]
    backups = tuple(_backup(entry, systems) for entry in stanza_info.get("backup", ()))
    versions = {str(entry["system-id"]): str(entry.get("version", "")) for entry in stanza_info.get("db", ())}
    return Catalog(tuple(repositories), backups, versions=versions)


def _problem(status: Mapping[str, Any]) -> str:
    # 0: OK. 2: no valid backups, which is reported elsewhere together with the requested target.
    return "" if status["code"] in (0, 2) else " ".join(str(status["message"]).split())


def _backup(entry: Mapping[str, Any], systems: Mapping[tuple[int, int], str]) -> Backup:
    repo = entry["database"]["repo-key"]
    return Backup(
        label=entry["label"],
        repo=repo,
        kind=entry["type"],
        start=entry["timestamp"]["start"],
        stop=entry["timestamp"]["stop"],
        size=entry["info"]["size"],
        timeline=int(entry["archive"]["start"][:8], 16),
        damaged=bool(entry.get("error")),
        system=systems.get((repo, entry["database"]["id"]), ""),
        end=parse_lsn((entry.get("lsn") or {}).get("stop") or ""),
    )


def parse_lsn(text: str) -> int:
    """Convert an LSN (`16/B374D848`) to an integer; 0 if there is none."""
    high, slash, low = text.partition("/")
    return (int(high, 16) << 32 | int(low, 16)) if slash else 0


def parse_history(timeline: int, text: str) -> TimelineHistory:
    """Parse a timeline history file.

    Each line is `<parent timeline> <switchpoint LSN> <reason>` (PostgreSQL, access/transam/timeline.c).
    """
    lines = (line.split() for line in text.splitlines() if not line.startswith("#"))
    return TimelineHistory(timeline, {int(columns[0]): parse_lsn(columns[1]) for columns in lines if len(columns) > 1})


def select_backup(target: Target, catalog: Catalog, label: str | None = None) -> Backup:
    """Select the latest intact backup that ends before the target and from which the target is reachable.

    `label` selects that backup instead, even if it is damaged. If several repositories have the backup, the lowest
    repository number wins. If no backup is suitable, raises Failed with the problem of each repository or backup.
    """
    errors = [f"repository {one.key}: {one.problem}" for one in catalog.repositories if one.problem]
    readable = {one.key for one in catalog.repositories if not one.problem}
    if not readable:
        raise Failed(f"no repository can be read: {'; '.join(errors) or 'none is configured'}")
    available = sorted((one for one in catalog.backups if one.repo in readable), key=lambda one: (-one.stop, one.repo))
    if not available:
        raise Failed("; ".join(["no backup in the readable repositories", *errors]))
    matching = [one for one in available if label in (None, "", one.label)]
    if not matching:
        raise Failed(f"set: backup {label} does not exist; available backups: {', '.join(_labels(available))}")
    moment = target.moment
    before = [one for one in matching if moment is None or one.stop < moment.timestamp()]
    if not before:
        oldest = matching[-1]
        ended = datetime.fromtimestamp(oldest.stop, timezone.utc).isoformat(" ")
        message = f"no backup ends before {target}; the oldest, {oldest.label}, ended at {ended}"
        raise Failed("; ".join([f"{message} on timeline {oldest.timeline}", *errors]))
    reachable = [one for one in before if catalog.holds(one)]
    if not reachable:
        candidates = ", ".join(
            f"{label} (timeline {on})" for label, on in sorted({(one.label, one.timeline) for one in before})
        )
        message = (
            f"the recovery target ({target}) is not reachable from {candidates} on this timeline; "
            "if an earlier restore abandoned that history, select its timeline"
        )
        raise Failed("; ".join([f"{message} (postgresql_restore_timeline)", *errors]))
    intact = [one for one in reachable if label or not one.damaged]
    if not intact:
        message = f"there are damaged pages in {', '.join(_labels(reachable))}; to use such a backup anyway, select it"
        raise Failed("; ".join([f"{message} (postgresql_restore_set)", *errors]))
    return intact[0]


def require_version(catalog: Catalog, backup: Backup, version: str) -> None:
    """Raise Failed if the backup is from the other side of a major upgrade, so `version` cannot recover it."""
    needed = catalog.versions.get(backup.system)
    if needed and needed != version:
        raise Failed(
            f"backup {backup.label} is of PostgreSQL {needed}, but postgresql_version is {version}; choose another "
            "target, or see docs/operations/postgresql-upgrade.md"
        )


def _labels(backups: Iterable[Backup]) -> list[str]:
    return sorted({one.label for one in backups}, reverse=True)


def restore_options(target: Target, backup: Backup) -> list[str]:
    """Return the options for `pgbackrest restore`. Recovery pauses at the target; promotion is a separate step.

    The latest state has no target to pause at, so it uses a standby without a primary, which replays all WAL and waits.
    """
    options = [f"--set={backup.label}", f"--repo={backup.repo}"]
    if target.kind == "newest":
        options.append("--type=standby")
    else:
        options += [f"--type={target.kind}", f"--target={target.value}", "--target-action=pause"]
    if target.exclusive:
        options.append("--target-exclusive")
    if target.timeline:
        options.append(f"--target-timeline={target.timeline}")
    return options


def newest_wal(repositories: Iterable[Repository], system: str, timeline: int = 0) -> str:
    """Return the latest WAL segment in any readable repository, on one timeline or on any (0); empty if none."""
    segments = [
        one.newest_wal[system] for one in repositories if not one.problem and one.newest_wal.get(system)
    ]  # segment names sort by timeline, then by position
    return max((one for one in segments if timeline in (0, int(one[:8], 16))), default="")


def segment(timeline: int, lsn: str) -> str:
    """Return the name of the WAL segment that contains the byte before an LSN (the last replayed byte).

    PostgreSQL: XLogFileName in src/include/access/xlog_internal.h.
    """
    high, low = (int(part, 16) for part in lsn.split("/"))
    number = (((high << 32) | low) - 1) // SEGMENT_BYTES
    per_id = 0x100000000 // SEGMENT_BYTES
    return f"{timeline:08X}{number // per_id:08X}{number % per_id:08X}"
