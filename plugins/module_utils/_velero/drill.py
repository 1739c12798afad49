# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore the latest backup of each location into a temporary namespace. No application starts."""

from __future__ import annotations

import time
from typing import Any

from .._backup.drill import metrics
from .._backup.restic import StoredBackup
from .._host.run import Failed
from .._kubernetes.client import Client
from . import backups, files, resources

NAMESPACE = "holdfast-drill"
_PATH = f"/api/v1/namespaces/{NAMESPACE}"


def _clean_up(client: Client) -> None:
    if (live := client.get(_PATH)) and files.LABEL not in live["metadata"]["labels"]:
        raise Failed(f"the drill needs the namespace {NAMESPACE}, which Holdfast did not create; delete it")
    restores = resources.items(client, "restores", labelSelector=f"{files.LABEL}=drill")
    resources.delete(client, [_PATH, *(f"{resources.API}/restores/{one['metadata']['name']}" for one in restores)], 300)


def _test(client: Client, backup: StoredBackup, seconds: float) -> dict[str, Any]:
    started, volumes = time.monotonic(), backups.volumes(client, backup)
    labels = {files.LABEL: "drill", "pod-security.kubernetes.io/enforce": "baseline"}
    resources.create(client, "/api/v1/namespaces", {"metadata": {"name": NAMESPACE, "labels": labels}})
    sources = [one["metadata"]["name"] for one in client.items("/api/v1/namespaces")]
    # Velero unpacks the whole backup. Service accounts are in every namespace, and do nothing without their bindings.
    spec = {
        "backupName": backup.id,
        "includedNamespaces": sources,
        "namespaceMapping": dict.fromkeys(sources, NAMESPACE),
        "includedResources": ["serviceaccounts"],
    }
    restore = files.restore_objects(client, "drill", spec, seconds)
    # One at a time, and in an emptyDir: if a disk fills up, the kubelet evicts the pod that uses the most of it.
    target = files.Target(NAMESPACE, {"emptyDir": {}})
    size = sum(files.download(client, volume, target, restore, seconds) for volume in volumes)
    durations = {"rpo_seconds": time.time() - backup.time, "recover_seconds": time.monotonic() - started}
    return metrics(backup, {"volumes": len(volumes), "bytes": size}, durations)


def drill(client: Client, seconds: float) -> tuple[dict[str, Any], list[str]]:
    """Return the `statistics` of the oldest tested backup, a `summary` of all, and warnings. Raises Failed."""
    if not (locations := [one.name for one in backups.repositories(client)]):
        raise Failed("Velero has no schedule; run `holdfast deploy velero`")
    results, warnings = [], []
    _clean_up(client)  # after a killed drill
    for location in locations:
        backup, _ = backups.select(client, "", location)
        try:
            results.append(_test(client, backup, seconds))
        except Failed as error:
            raise Failed(f"backup {backup.id} failed the drill: {error}") from error
        finally:
            _clean_up(client)
        warnings += backups.uncovered(client, backup)
    oldest = max(results, key=lambda result: result["statistics"]["rpo_seconds"])
    return {"statistics": oldest["statistics"], "summary": "\n".join(one["summary"] for one in results)}, warnings
