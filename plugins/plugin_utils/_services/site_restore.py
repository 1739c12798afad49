# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decisions of a whole-site restore: whether it may start, which backups it uses, and its RTO and RPO. No I/O.

The journal has `started` and `cutoff` (Unix times), `to` (the requested time or None) and an entry for each service:
its `state` (pending, restored, or empty if its loss was confirmed), the `target` for its restore, the `point` in time
that its data will be from, and the `repository` and `backup` that provide it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from ...module_utils._backup.restic import OFFSITE, BackupError, StoredBackup, choose, parse_time
from ...module_utils._cluster.data_loss import Loss
from .._runs import columns, human

Entry = Mapping[str, Any]
_UNPLANNED = {"state": "pending", "target": "", "point": None, "repository": "", "backup": "", "requested": ""}


def empty_start(service: str, reason: str) -> Loss:
    """Return the loss that lets a service start without its data."""
    return Loss(f"{service}/empty", f"{service} cannot be restored: {reason}. It can only start empty")


def merge_journals(journals: Sequence[Entry]) -> dict[str, Any]:
    """Return the unfinished restore, or an empty mapping. A killed run may have updated only some of the hosts."""
    found = sorted(filter(None, journals), key=lambda journal: journal["saved"])
    if not found:
        return {}
    entries = [item for journal in found for item in journal["services"].items()]
    return {**found[-1], "services": dict(sorted(entries, key=lambda item: item[1]["state"] == "restored"))}


def refusals(journal: Entry, occupied: Mapping[str, Mapping[str, str]], to: float | None) -> list[str]:
    """Return why the restore must not start or resume. occupied: each host's signs of data, by service."""
    reasons = [
        f"{host} is not empty: {sign}; `holdfast restore {service}` restores a service that has data"
        for host, signs in sorted(occupied.items())
        for service, sign in signs.items()
        if service not in journal.get("services", ())
    ]
    restored = [name for name, entry in journal.get("services", {}).items() if entry["state"] == "restored"]
    if restored and journal["to"] != to:
        earlier = f"--to {_format(journal['to'])}" if journal["to"] else "no --to"
        reasons.append(f"{', '.join(restored)} was already restored with {earlier}; resume with the same time")
    return reasons


def _format(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).isoformat()


def _point_in_time(repositories: Sequence[Entry], moment: float | None) -> dict[str, Any]:
    """Select the recovery target of a service with a continuous archive."""
    covering = [one for one in repositories if moment is None or parse_time(one["earliest"]) <= moment]
    if not covering:
        raise BackupError(f"its recovery window starts at {min(one['earliest'] for one in repositories)}")
    best = max(covering, key=lambda one: one["latest"])
    end = parse_time(best["latest"])
    point = min(end, moment or end)
    base = next(one["id"] for one in best["backups"] if not one["note"] and parse_time(one["time"]) <= point)
    target = _format(point) if point < end else ""
    return {"target": target, "point": point, "repository": best["repository"], "backup": f"{base} and WAL"}


def select(repositories: Sequence[Entry], journal: Entry, requested: str) -> dict[str, Any]:
    """Select a service's backup. Raises BackupError if there is none.

    repositories: the service's, as `backup_list.merge` returns them. requested: its own restore variable, if set.
    Without a requested time, the start of the restore is the cutoff: a later backup could be of an empty service.
    """
    errors = [f"{one['repository'] or 'its host'}: {one['error']}" for one in repositories if one["error"]]
    try:
        if continuous := [one for one in repositories if one["point_in_time"]]:
            chosen = _point_in_time(continuous, parse_time(requested) if requested else journal["to"])
        else:
            target = requested or _format(journal["to"] or journal["cutoff"])
            stored = [
                StoredBackup(one["repository"], backup["id"], parse_time(backup["time"]) - 1)
                for one in repositories
                for backup in one["backups"]
            ]
            backup = choose(stored, target[:8] if target.isalnum() else target)
            chosen = {"target": target, "point": backup.time, "repository": backup.repository, "backup": backup.id}
    except BackupError as error:
        raise BackupError("; ".join([str(error), *errors])) from error
    unread = next((one["error"] for one in repositories if one["repository"] == OFFSITE), None)
    return {**_UNPLANNED, **chosen, "requested": requested, "warning": unread}


def plan(
    journal: Entry,
    requested: Mapping[str, str],
    listed: Mapping[str, Sequence[Entry]],
    confirmed: Collection[str],
) -> tuple[dict[str, Any], list[Loss]]:
    """Return the journal with an entry for each service, and a loss for each service that has no backup.

    requested: every restorable service in restore order, with its own restore variable. listed: the repositories of
    those that can list their backups before they run. A resumed restore keeps its earlier choices.
    """
    services, losses = {}, []
    for name, wish in requested.items():
        earlier = journal["services"].get(name, {})
        if earlier.get("state") in ("restored", "empty"):
            services[name] = earlier
        elif empty_start(name, "").name in confirmed:
            services[name] = {**_UNPLANNED, "state": "empty"}
        elif earlier and earlier["requested"] == wish:
            services[name] = earlier
        elif name not in listed:
            target = wish or _format(journal["to"] or journal["cutoff"])
            services[name] = {**_UNPLANNED, "target": target, "requested": wish}
        else:
            try:
                services[name] = select(listed[name], journal, wish)
            except BackupError as error:
                losses.append(empty_start(name, str(error)))
    return {**journal, "services": services}, losses


def plan_lines(journal: Entry, now: float) -> list[str]:
    """Return the plan as a table."""

    def row(name: str, entry: Entry) -> tuple[str, ...]:
        if entry["point"] is None:
            note = "starts empty" if entry["state"] == "empty" else f"its last backup before {entry['target']}"
            return name, "-", "-", "-", note
        done = " (already restored)" if entry["state"] == "restored" else ""
        age = human.duration(now - entry["point"])
        return name, human.timestamp(entry["point"]), age, entry["repository"] or "-", (entry["backup"] or "-") + done

    services = journal["services"]
    rows = [("SERVICE", "RESTORES TO", "AGE", "REPOSITORY", "BACKUP"), *(row(*item) for item in services.items())]
    warnings = [
        f"Warning: {name} may have a newer off-site backup: {entry['warning']}"
        for name, entry in services.items()
        if entry.get("warning")
    ]
    return [*columns.aligned(rows), *warnings, "The old hosts must stay off: they would write to the same backups."]


def summarize(journal: Entry, failed_at: float | None, now: float) -> tuple[dict[str, Any], list[str]]:
    """Return the metrics for the audit log, and the summary. failed_at: when the site was lost, if known."""
    origin = failed_at or journal["started"]
    metrics: dict[str, Any] = {"rto_seconds": round(now - origin), "measured_from": human.timestamp(origin)}
    rows = [("SERVICE", "RESTORED TO", "RPO", "RESTORED AFTER")]
    for name, entry in journal["services"].items():
        after = _minutes(entry["finished"] - origin) if entry["state"] == "restored" else "started empty"
        if entry["point"] is None:
            rows.append((name, "-", "-", after))
            continue
        rpo = metrics[f"{name}_rpo_seconds"] = round(max(0, origin - entry["point"]))
        metrics["rpo_seconds"] = max(rpo, metrics.get("rpo_seconds", 0))
        rows.append((name, human.timestamp(entry["point"]), _minutes(rpo), after))
    basis = "the failure" if failed_at else "the start of the restore (--failed-at sets the time of the failure)"
    verdict = f"The site is restored and verified. RTO: {_minutes(now - origin)}."
    return metrics, [*columns.aligned(rows), "", verdict, f"RTO and RPO count from {basis}."]


def _minutes(seconds: float) -> str:
    return "{} min {:02} s".format(*divmod(round(seconds), 60))
