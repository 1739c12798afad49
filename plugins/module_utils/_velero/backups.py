# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take, list, check, select and relocate Velero's backups."""

from __future__ import annotations

import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from .._backup import restic
from .._backup.repository import Backup, Repository
from .._backup.restic import StoredBackup
from .._host.run import Failed
from .._host.wait import until
from .._kubernetes.client import MERGE, Client, Object, parse_timestamp
from . import resources
from .resources import BACKUP, COMPLETED, SCHEDULE, items, status

#: A backup is due at least daily, and may take some hours.
OVERDUE = 30 * 3600
#: Seconds for Velero to reach a bucket and to list it. It tries once a minute.
SYNC_TIMEOUT = 300


@dataclass(frozen=True)
class Volume:
    """The backup of one claim's files. source: Velero's PodVolumeBackup."""

    namespace: str
    claim: str
    source: Object

    def __str__(self) -> str:
        return f"{self.namespace}/{self.claim}"


def _schedules(client: Client) -> dict[str, Object]:
    """Return the site's schedules by location. Each has the name of its location."""
    found = {one["metadata"]["name"]: one for one in items(client, "schedules")}
    return {name: one for name, one in found.items() if one["spec"]["template"].get("storageLocation") == name}


def _completed(backups: Sequence[Object], location: str) -> list[StoredBackup]:
    """Return a schedule's usable backups, each with the time at which it had read all data."""
    return [
        StoredBackup(location, one["metadata"]["name"], parse_timestamp(status(one)["completionTimestamp"]))
        for one in backups
        if one["metadata"].get("labels", {}).get(SCHEDULE) == location and status(one).get("phase") == COMPLETED
    ]


def _unavailable(location: Object) -> str:
    state = status(location)
    return "" if state.get("phase") == "Available" else state.get("message") or "Velero has not reached it yet"


def repositories(client: Client) -> list[Repository]:
    """Return each scheduled location with its backups."""
    backups, schedules = items(client, "backups"), _schedules(client)
    return [
        Repository(name, "", [Backup(one.id, one.time) for one in _completed(backups, name)], _unavailable(location))
        for location in items(client, "backupstoragelocations")
        if (name := location["metadata"]["name"]) in schedules
    ]


def problems(client: Client, seconds: float) -> list[str]:
    """Return what is wrong with the locations and their latest backups. seconds: how long a location may be down."""
    found = until(lambda: [f"{one.name}: {one.error}" for one in repositories(client) if one.error], seconds, pause=2)
    backups = sorted(items(client, "backups"), key=_started)
    for name, schedule in _schedules(client).items():
        own = [one for one in backups if one["metadata"].get("labels", {}).get(SCHEDULE) == name]
        ended = [one for one in own if status(one).get("phase") in (COMPLETED, *resources.FAILED)]
        if ended and resources.failure(ended[-1]):
            found.append(_explain(client, ended[-1]))
        created = parse_timestamp(schedule["metadata"]["creationTimestamp"])
        if (age := time.time() - max([created, *(one.time for one in _completed(own, name))])) > OVERDUE:
            found.append(f"{name}: no backup has completed for {age / 3600:.0f} h")
    return found


def _started(backup: Object) -> str:
    """Return when a backup began. An invalid one never did, and one from a bucket is older than its object."""
    return str(status(backup).get("startTimestamp") or backup["metadata"]["creationTimestamp"])


def _explain(client: Client, backup: Object) -> str:
    name = backup["metadata"]["name"]
    causes = [
        f"volume {one['spec']['volume']} of pod {one['spec']['pod']['namespace']}/{one['spec']['pod']['name']}: {why}"
        for one in items(client, "podvolumebackups", labelSelector=f"{BACKUP}={name}")
        if (why := resources.failure(one))
    ]
    return "; ".join([f"backup {name} is {resources.failure(backup)}", *(causes or [resources.LOGS])])


def relocate(client: Client, location: str, prefix: str) -> bool:
    """Start a location over below another prefix, and delete nothing in its bucket. Return whether that is a change."""
    path = f"{resources.API}/backupstoragelocations/{location}"
    if client.request("GET", path)["spec"]["objectStorage"].get("prefix") == prefix:
        return False
    client.request(
        "PATCH", path, {"spec": {"objectStorage": {"prefix": prefix}}}, MERGE, fieldManager="holdfast-velero"
    )
    return True


def take(client: Client, seconds: float) -> list[StoredBackup]:
    """Run each schedule's backup now. Raises Failed if any fails, after all were tried."""
    if not (schedules := _schedules(client)):
        raise Failed("Velero has no schedule; run `holdfast deploy velero`")
    taken, failures = [], []
    for name, schedule in schedules.items():
        metadata = {"name": resources.unique_name(name), "labels": {SCHEDULE: name}}
        path = resources.start(client, "Backup", metadata, schedule["spec"]["template"])
        backup = resources.finish(client, path, seconds)
        taken += _completed([backup], name)
        failures += [_explain(client, backup)] if resources.failure(backup) else []
    if failures:
        raise Failed(". ".join(failures))
    return taken


def select(client: Client, wanted: str, location: str = "") -> tuple[StoredBackup, list[str]]:
    """Return the latest backup, the latest before a time, or one by name, and the errors of unreadable locations.

    A cluster that was restored itself knows only older backups until Velero has listed the buckets again.
    """
    scheduled = list(_schedules(client))
    if location and location not in scheduled:
        raise Failed(f"velero_restore_repository: {location} is not one of {', '.join(scheduled)}")

    def unsynchronized() -> dict[str, str]:
        return {
            name: _unavailable(one) or "Velero has not listed it recently"
            for one in items(client, "backupstoragelocations")
            if (name := one["metadata"]["name"]) == location or not location
            if _unavailable(one) or time.time() - _synchronized(one) > 120  # noqa: PLR2004 - two of Velero's intervals
        }

    until(lambda: list(unsynchronized()), SYNC_TIMEOUT, pause=2)
    errors, backups = unsynchronized(), items(client, "backups")
    names = [location] if location else scheduled
    listings = {name: errors.get(name) or _completed(backups, name) for name in names}
    named = [one for name in names if name not in errors for one in _completed(backups, name) if one.id == wanted]
    if named:
        return named[0], []
    if wanted and not wanted[0].isdigit():
        raise Failed(f"{wanted} is not a completed backup; see `holdfast backup list velero`")
    return restic.select(listings, wanted)


def _synchronized(location: Object) -> float:
    return parse_timestamp(status(location).get("lastSyncedTime") or "1970-01-01T00:00:00Z")


def volumes(client: Client, backup: StoredBackup, namespaces: Collection[str] = ()) -> list[Volume]:
    """Return the claims whose files a backup has. Raises Failed if one of `namespaces` has none."""
    found = {
        (one["spec"]["pod"]["namespace"], claim): one
        for one in items(client, "podvolumebackups", labelSelector=f"{BACKUP}={backup.id}")
        if (claim := (one["metadata"].get("annotations") or {}).get("velero.io/pvc-name"))
    }
    if absent := sorted(set(namespaces) - {namespace for namespace, _ in found}):
        raise Failed(f"velero_restore_namespaces: backup {backup.id} has no volume in {', '.join(absent)}")
    return [Volume(*key, source) for key, source in sorted(found.items()) if not namespaces or key[0] in namespaces]


def uncovered(client: Client, backup: StoredBackup) -> list[str]:
    """Return a warning for the bound claims that are older than a backup, but whose files it does not have."""
    covered = set(map(str, volumes(client, backup)))
    missing = [
        name
        for claim in client.items("/api/v1/persistentvolumeclaims")
        if (name := f"{claim['metadata']['namespace']}/{claim['metadata']['name']}") not in covered
        and status(claim).get("phase") == "Bound"
        and parse_timestamp(claim["metadata"]["creationTimestamp"]) < backup.time
    ]
    cause = "no running pod mounted them, they are hostPath volumes, or they are excluded"
    return [f"backup {backup.id} lacks the claims {', '.join(missing)}: {cause}"] if missing else []
