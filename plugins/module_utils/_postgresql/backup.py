# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks and metrics for the backups of a PostgreSQL cluster.

The backup script of the postgresql role takes the backups and reports on them; this module evaluates the report.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._cluster.data_loss import Loss

SCRIPT = "/usr/local/lib/holdfast/pgbackrest_postgresql.py"
# Allows for the hourly check for overdue backups and for the duration of the backup.
GRACE_SECONDS = 2 * 3600


@dataclass(frozen=True)
class Policy:
    """The declared backup policy, in seconds: the interval between full backups and the RPO."""

    every: float
    rpo: float


def abandoned_clusters(info: Sequence[Mapping[str, Any]], offsite: int = 0) -> list[Loss]:
    """Return the clusters that a new cluster would abandon: those with the latest backup in each backup store.

    answer: the parsed `pgbackrest info` output for one stanza. If no store responds, an unknown loss is returned.
    offsite: the number of the off-site repository, which is the only one with backups after the loss of a site.
    """
    losses: dict[str, float] = {}
    unreachable: list[str] = []
    unchecked: list[Loss] = []
    for repository in (one for entry in info for one in entry.get("repo", ())):
        if repository["status"]["code"] not in (0, 1, 2, 3):  # 1 and 3: no stanza yet, 2: no backup yet
            unreachable.append(" ".join(str(repository["status"]["message"]).split()))
            if offsite and repository["key"] == offsite:
                message = f"cannot check the off-site bucket for backups of a previous cluster: {unreachable[-1]}"
                unchecked.append(Loss("postgresql/offsite", message))
    for entry in info:
        systems = {(one["repo-key"], one["id"]): str(one["system-id"]) for one in entry.get("db", ())}
        latest: dict[int, tuple[float, str]] = {}
        for backup in entry.get("backup", ()):
            repo, stop = backup["database"]["repo-key"], backup["timestamp"]["stop"]
            latest[repo] = max(latest.get(repo, (0, "")), (stop, systems[repo, backup["database"]["id"]]))
        for stop, system in latest.values():
            losses[system] = max(stop, losses.get(system, 0))
    if unreachable and len(unreachable) == sum(len(entry.get("repo", ())) for entry in info):
        message = (
            f"no backup store responds ({'; '.join(unreachable)}), so backups of a previous cluster may go unnoticed"
        )
        return [Loss("postgresql/unseen", message)]
    message = (
        "no member has data, but the backup stores have backups of a previous cluster (latest: {}); "
        "restore it with `holdfast restore postgresql`"
    )
    return unchecked + [
        Loss(f"postgresql/{system}", message.format(time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(stop))))
        for system, stop in sorted(losses.items())
    ]


def awaits_initial_backup(report: Mapping[str, Any]) -> bool:
    """Return whether a reachable store has no backup yet, as during a new cluster's initial backup."""
    stores = report.get("stores", {}).values()
    return any(not store.get("error") and not store["backups"] for store in stores)


def has_backup_after_gap(report: Mapping[str, Any]) -> bool:
    """Return whether a full backup starts after the WAL gap; the time between the two stays unrecoverable."""
    fulls = [one for store in report["stores"].values() for one in store.get("backups", ()) if one["type"] == "full"]
    return any(full["archive"]["start"][8:] > report["gap"][8:] for full in fulls)  # ignore the timeline prefix


def describe_gap(report: Mapping[str, Any]) -> str:
    """Describe the consequence of a missing WAL segment."""
    return f"no store has WAL segment {report['gap']}: an earlier backup cannot be recovered past this gap"


def _upload_problems(policy: Policy, name: str, store: Mapping[str, Any]) -> list[str]:
    """Return the problems of the off-site bucket's WAL. Other stores report no `lag`."""
    problems, lag, log = [], store.get("lag", 0), "see journalctl -u holdfast-postgresql-offsite"
    if lag is None:
        problems.append(f"WAL is not being uploaded to store {name}; {log}")
    elif lag > policy.rpo:
        problems.append(f"the WAL in store {name} is {lag:.0f} s behind; {log}")
    if store.get("gap"):
        problems.append(f"store {name} is missing WAL segment {store['gap']}; its next backup makes it healthy again")
    return problems


def find_problems(policy: Policy, report: Mapping[str, Any]) -> list[str]:
    """Return the problems in `report`, the output of the backup script's `report` on the leader (ages in seconds)."""
    problems = []
    for name, store in sorted(report["stores"].items()):
        if store.get("error"):
            problems.append(f"store {name}: {store['error']}")
            continue
        fulls = [backup for backup in store["backups"] if backup["type"] == "full"]
        if not fulls:
            problems.append(f"store {name} has no backup")
            continue
        age = report["now"] - fulls[-1]["timestamp"]["stop"]
        if age > policy.every + GRACE_SECONDS:
            problems.append(
                f"the latest backup in store {name} is {age / 3600:.1f} h old; "
                f"one is due every {policy.every / 3600:g} h"
            )
        if fulls[-1].get("error"):
            problems.append(f"the latest backup in store {name}, {fulls[-1]['label']}, has damaged pages")
        problems += _upload_problems(policy, name, store)
    for name, entry in sorted(report["missed"].items()):
        since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(entry["since"]))
        problems.append(
            f"store {name} is missing WAL starting at {entry['file']} ({since}); its next backup makes it healthy again"
        )
    if report.get("gap") and not has_backup_after_gap(report):
        problems.append(f"{describe_gap(report)}; this is reported until a backup is taken after the gap")
    if report["waiting_seconds"] > policy.rpo:
        problems.append(
            f"{report['waiting']} WAL files are queued for archiving, the oldest for {report['waiting_seconds']:.0f} s"
        )
    return problems


def rollback_blocker(policy: Policy, report: Mapping[str, Any]) -> str:
    """Return why a rollback is impossible: no store has an intact backup, or the latest one is too old.

    Return an empty string if a rollback is possible. One store is enough, so a store outage blocks no operation.
    """
    stores = report["stores"].values()
    backups = [backup for store in stores if not store.get("error") for backup in store["backups"]]
    intact = [backup["timestamp"]["stop"] for backup in backups if backup["type"] == "full" and not backup.get("error")]
    if not intact:
        return "no store has an intact backup"
    age = report["now"] - max(intact)
    if age <= policy.every + GRACE_SECONDS:
        return ""
    return f"the latest backup in any store is {age / 3600:.1f} h old; one is due every {policy.every / 3600:g} h"


def summarize_run(run: Mapping[str, Any]) -> dict[str, Any]:
    """Summarize a backup run: latest label, duration, database size, stored size of one backup, and the stores."""
    succeeded = {name: entry for name, entry in run["stores"].items() if "error" not in entry}
    return {
        "label": max((entry["label"] for entry in succeeded.values()), default=None),
        "seconds": round(sum(entry["seconds"] for entry in succeeded.values()), 1),
        "bytes": max((entry["bytes"] for entry in succeeded.values()), default=0),
        "stored_bytes": max((entry["stored_bytes"] for entry in succeeded.values()), default=0),
        "repositories": ", ".join(sorted(succeeded)),
        "failed": ", ".join(sorted(run["stores"].keys() - succeeded.keys())),
    }
