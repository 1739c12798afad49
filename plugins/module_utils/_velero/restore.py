# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore claims from a backup into new volumes. The previous volumes are kept, and no other object changes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from .._backup.restic import StoredBackup
from .._host.run import Failed
from .._kubernetes import client as kube
from .._kubernetes.apply import wait_until_ready
from .._kubernetes.client import Client, Object
from . import backups, barrier, files, resources
from .backups import Volume

#: Seconds for the applications to shut down, and to start again.
STOP_TIMEOUT, START_TIMEOUT = 900, 300


@dataclass(frozen=True)
class Plan:
    """A restore. replaced: the name of each claim's current volume, by the claim's path."""

    backup: StoredBackup
    volumes: Sequence[Volume]
    replaced: dict[str, str]
    warnings: Sequence[str]


def _claim_path(volume: Volume) -> str:
    return f"/api/v1/namespaces/{volume.namespace}/persistentvolumeclaims/{volume.claim}"


def _users(client: Client, volumes: Sequence[Volume]) -> dict[str, Object]:
    """Return the pods that mount one of the claims, by path."""
    claims = set(map(str, volumes))
    return {
        f"/api/v1/namespaces/{namespace}/pods/{pod['metadata']['name']}": pod
        for namespace in sorted({one.namespace for one in volumes})
        for pod in client.items(f"/api/v1/namespaces/{namespace}/pods")
        for mounted in pod["spec"].get("volumes", ())
        if f"{namespace}/{mounted.get('persistentVolumeClaim', {}).get('claimName')}" in claims
    }


def _is_irreplaceable(pod: Object) -> bool:
    metadata = pod["metadata"]
    ended = resources.status(pod).get("phase") in ("Succeeded", "Failed")
    return not (ended or metadata.get("ownerReferences") or files.LABEL in metadata.get("labels", {}))


def plan(client: Client, wanted: str, location: str, namespaces: Collection[str]) -> Plan:
    """Select the backup and what to replace. Changes nothing. Raises Failed or BackupError."""
    begun, blocked = barrier.unfinished(client)
    # A backup that was taken since then lacks the blocked claims.
    backup, errors = backups.select(client, wanted or begun, location)
    volumes = backups.volumes(client, backup, namespaces)
    if left := sorted(set(blocked) - set(map(str, volumes))):
        raise Failed(f"an unfinished restore of {begun} includes {', '.join(left)}; select these claims too")
    pods = _users(client, volumes)
    if bare := [path.partition("/namespaces/")[2] for path, pod in pods.items() if _is_irreplaceable(pod)]:
        raise Failed(f"nothing was changed: no controller would recreate {', '.join(bare)}; delete them first")
    replaced, warnings = {}, [*errors, *([] if namespaces else backups.uncovered(client, backup))]
    for volume in volumes:
        name = (client.get(_claim_path(volume)) or {"spec": {}})["spec"].get("volumeName")
        live = client.get(f"/api/v1/persistentvolumes/{name}") if name else None
        if live and "pv.kubernetes.io/provisioned-by" not in live["metadata"].get("annotations", {}):
            warnings.append(f"{volume} has a static volume: its files are overwritten, and newer files stay")
        else:
            replaced[_claim_path(volume)] = name if live else ""
    return Plan(backup, volumes, replaced, warnings)


def run(client: Client, planned: Plan, seconds: float) -> int:
    """Carry out a plan, and return the number of restored bytes. Raises Failed; a rerun starts over."""
    volumes = planned.volumes
    if not volumes:
        return 0
    barrier.raise_for(client, planned.backup.id, volumes)
    try:
        for name in filter(None, planned.replaced.values()):
            patch = {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}
            client.request("PATCH", f"/api/v1/persistentvolumes/{name}", patch, kube.MERGE)
        resources.delete(client, list(_users(client, volumes)), STOP_TIMEOUT)
        resources.delete(client, list(planned.replaced), STOP_TIMEOUT)
        # Velero recreates the missing claims without their volumes, so that new ones are provisioned.
        spec = {
            "backupName": planned.backup.id,
            "includedNamespaces": sorted({one.namespace for one in volumes}),
            "includedResources": ["persistentvolumeclaims", "persistentvolumes"],
        }
        restore = files.restore_objects(client, "restore", spec, seconds)

        def download(volume: Volume) -> int:
            target = files.Target(volume.namespace, {"persistentVolumeClaim": {"claimName": volume.claim}})
            return files.download(client, volume, target, restore, seconds)

        size = sum(kube.map_concurrently(download, volumes))
        resources.delete(client, list(_users(client, volumes)), STOP_TIMEOUT)
    except Failed as error:
        raise Failed(f"{error}. The claims' pods stay stopped until a rerun completes the restore") from error
    barrier.lower(client, volumes)
    return size


def unready(client: Client, planned: Plan) -> list[str]:
    """Wait for the workloads of the restored namespaces, and return why any is still not ready."""
    workloads = [
        {**workload, "apiVersion": "apps/v1", "kind": kind}
        for namespace in sorted({one.namespace for one in planned.volumes})
        for kind in ("Deployment", "StatefulSet", "DaemonSet")
        for workload in client.items(f"/apis/apps/v1/namespaces/{namespace}/{kind.lower()}s")
    ]
    return wait_until_ready(client, workloads, START_TIMEOUT)
