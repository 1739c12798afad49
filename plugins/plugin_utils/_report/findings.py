# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge backups, restores, certificates and secrets. Pure functions; times are Unix times.

What was not measured or cannot be read is UNKNOWN, never MET.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from .._status.summary import CERTIFICATE_WARNING
from .targets import Target

#: From best to worst. NO_TARGET is a value that was measured, with nothing to compare it to.
LEVELS = NO_TARGET, MET, UNKNOWN, MISSED = ("none", "met", "unknown", "missed")
#: Seconds after which a restore no longer proves anything. The alert BackupRestoreUntested uses the same threshold.
PROOF_LIFETIME = 35 * 86400
#: A backup is overdue after this many intervals, as in `verify`.
BACKUP_GRACE = 1.5
Entry = Mapping[str, Any]


@dataclass(frozen=True)
class Finding:
    """One judged value, with a line of detail."""

    level: str
    text: str
    detail: str = ""


@dataclass(frozen=True)
class Recovery:
    """What the audit log proves about a service or the site."""

    restore: Finding
    rto: Finding
    rpo: Finding


def worst(findings: Iterable[Finding]) -> str:
    """Return the worst level, or UNKNOWN if there is nothing to judge."""
    return max((finding.level for finding in findings), key=LEVELS.index, default=UNKNOWN)


def epoch(text: str) -> float:
    """Parse an ISO 8601 time."""
    return datetime.fromisoformat(text).timestamp()


def moment(seconds: float) -> str:
    """Format a time to the minute."""
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%d %H:%M UTC")


def span(seconds: float) -> str:
    """Format a duration in its two largest units, such as `1 h 5 min`."""
    rest, parts = max(round(seconds), 0), list[tuple[int, str]]()
    for unit, length in (("d", 86400), ("h", 3600), ("min", 60), ("s", 1)):
        count, rest = divmod(rest, length)
        if count or parts:
            parts.append((count, unit))
    return " ".join(f"{count} {unit}" for count, unit in parts[:2] if count) or "0 s"


def repository(entry: Entry, interval: float, now: float) -> Finding:
    """Judge the latest backup in one repository of `backup list`. interval: the seconds allowed between backups."""
    if entry["error"]:
        return Finding(UNKNOWN, "cannot be read", entry["error"])
    if not entry["backups"]:
        return Finding(MISSED, "no backup")
    latest = epoch(entry["backups"][0]["time"])
    text = f"{span(now - latest)} ago"
    if now - latest > BACKUP_GRACE * interval:
        return Finding(MISSED, text, f"overdue: due every {span(interval)}")
    return Finding(MET, text, moment(latest))


def last_backup(repositories: Sequence[Entry], interval: float, now: float) -> Finding:
    """Judge a service's backups: the age of the latest, at the level of the worst repository."""
    if not repositories:
        return Finding(MISSED, "no backup", "no repository is configured")
    findings = [repository(entry, interval, now) for entry in repositories]
    level, current = worst(findings), sum(finding.level == MET for finding in findings)
    detail = f"repositories up to date: {current} of {len(findings)}"
    times = [epoch(entry["backups"][0]["time"]) for entry in repositories if entry["backups"]]
    if not times:
        return Finding(level, "no backup" if level == MISSED else "cannot be read", detail)
    return Finding(level, f"{span(now - max(times))} ago", detail)


def _restore(attempts: Sequence[Entry], now: float) -> Finding:
    passed = [record for record in attempts if record.get("outcome") == "succeeded"]
    age = now - epoch(passed[-1]["time"]) if passed else 0
    text = f"{span(age)} ago" if passed else "never"
    finished = [record for record in attempts if record.get("outcome") != "started"]
    if finished and (last := finished[-1]).get("outcome") != "succeeded":
        return Finding(MISSED, text, f"the {last['operation']} of {moment(epoch(last['time']))} failed")
    if attempts and (last := attempts[-1]).get("outcome") == "started":
        return Finding(UNKNOWN, text, f"the {last['operation']} of {moment(epoch(last['time']))} has not finished")
    if not passed:
        return Finding(UNKNOWN, text, "no drill or restore is recorded")
    if age > PROOF_LIFETIME:
        return Finding(UNKNOWN, text, f"older than {span(PROOF_LIFETIME)}")
    return Finding(MET, text, f"{passed[-1]['operation']} of {moment(epoch(passed[-1]['time']))}")


def _measured(attempts: Sequence[Entry], keys: Sequence[str], target: float, now: float) -> Finding:
    """Judge the latest successful record that has one of these metrics. `seconds` is the record's own duration."""
    goal = f"target {span(target)}"
    for record in reversed(attempts):
        values = {**record.get("figures", {}), "seconds": record.get("seconds")}
        value = next((number for key in keys if (number := _number(values.get(key))) is not None), None)
        if record.get("outcome") != "succeeded" or value is None:
            continue
        detail = f"{goal}; in a {record['operation']}"
        if value > target:
            return Finding(MISSED, span(value), detail)
        if (age := now - epoch(record["time"])) > PROOF_LIFETIME:
            return Finding(UNKNOWN, span(value), f"{detail} {span(age)} ago")
        return Finding(MET, span(value), detail)
    return Finding(UNKNOWN, "not measured", goal)


def _number(value: Any) -> float | None:
    try:
        return float(value)
    except (TypeError, ValueError):
        return None


def restores(service: str, records: Iterable[Entry]) -> list[Entry]:
    """Return the audit log's records of a service's drills and restores."""
    return [one for one in records if one["operation"] in ("drill", "restore") and one.get("service") == service]


def recovery(service: str, records: Iterable[Entry], target: Target, now: float, *, trusted: bool) -> Recovery:
    """Judge a service's drills and restores. trusted: the audit log passed its integrity check."""
    attempts = restores(service, records)
    findings = (
        _restore(attempts, now),
        _measured(attempts, ("rto_seconds", "seconds"), target.rto, now),
        _measured(attempts, ("rpo_seconds", "rpo"), target.rpo, now),
    )
    if trusted:
        return Recovery(*findings)
    unverified = {"level": UNKNOWN, "detail": "the audit log is not verified"}
    return Recovery(*(replace(one, **unverified) if one.level == MET else one for one in findings))


def audit_log(count: int, faults: Sequence[str], witnesses: int) -> Finding:
    """Judge the audit log. count: its records. witnesses: the hosts that have stored a head of its chain."""
    if faults:
        return Finding(MISSED, "failed its integrity check", "; ".join(faults[:3]))
    if not count:
        return Finding(UNKNOWN, "empty", "no operation is recorded on this controller")
    if not witnesses:
        return Finding(UNKNOWN, "not verified", "no reachable host has witnessed this log")
    return Finding(MET, "intact", f"{count} records, checked against {witnesses} of the hosts")


def certificate(expires: float, now: float) -> Finding:
    """Judge a certificate by its expiry time, which is 0 if it cannot be read."""
    if not expires:
        return Finding(MISSED, "cannot be read")
    if expires <= now:
        return Finding(MISSED, "expired", moment(expires))
    level = MISSED if expires - now < CERTIFICATE_WARNING else MET
    return Finding(level, f"in {span(expires - now)}", moment(expires))


def secret(entry: Entry, now: float) -> Finding:
    """Judge a secret of `holdfast secrets` by its next rotation."""
    if "phase" in entry:
        return Finding(UNKNOWN, "in progress", f"since {moment(epoch(entry['began']))}")
    if not entry["created"]:
        return Finding(UNKNOWN, "age unknown")
    if not entry["due"]:
        return Finding(NO_TARGET, "not scheduled")
    due = epoch(entry["due"])
    if due <= now:
        return Finding(MISSED, f"overdue by {span(now - due)}", moment(due))
    return Finding(MET, f"in {span(due - now)}", moment(due))
