# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a volume's files without starting its application.

Velero's Restore writes files only into pods that it recreates from the backup, which would run the applications, and
which cannot be selected by name. So this module creates the pod and the PodVolumeRestore that Velero would create.
"""

from __future__ import annotations

from dataclasses import dataclass
from http import HTTPStatus

from .._host.run import Failed
from .._host.wait import until
from .._kubernetes import client as kube
from .._kubernetes.client import ApiError, Client, Object
from . import resources
from .backups import Volume
from .resources import NAMESPACE, status

#: Marks the pods, Restores and namespaces of a drill or a restore.
LABEL = "platform.holdfast/velero"
#: Seconds to provision a volume and to pull Velero's image.
START_TIMEOUT = 600
_RESTRICTED = {
    "runAsNonRoot": True,
    "runAsUser": 65532,
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "seccompProfile": {"type": "RuntimeDefault"},
}


@dataclass(frozen=True)
class Target:
    """Where files go. source: a volume source of a pod in the namespace, such as `{"emptyDir": {}}`."""

    namespace: str
    source: Object


def restore_objects(client: Client, operation: str, spec: Object, seconds: float) -> Object:
    """Run a Restore, and return it. Raises Failed unless it completes."""
    name = resources.unique_name(f"holdfast-{operation}")
    path = resources.start(client, "Restore", {"name": name, "labels": {LABEL: operation}}, spec)
    restore = resources.finish(client, path, seconds)
    if why := resources.failure(restore):
        raise Failed(f"restore {name} is {why}; {resources.LOGS}")
    return restore


def _placement(client: Client, node: str) -> Object:
    """Return what puts a pod on the node that had the volume, if that is usable. A local volume stays there."""
    live = client.get(f"/api/v1/nodes/{node}")
    if not live or kube.not_ready_reason(live) or live["spec"].get("unschedulable"):
        return {}
    hostname = {"kubernetes.io/hostname": live["metadata"]["labels"]["kubernetes.io/hostname"]}
    return {"nodeSelector": hostname, "tolerations": [{"operator": "Exists", "effect": "NoSchedule"}]}


def _create_pod(client: Client, volume: Volume, target: Target, restore: Object) -> Object:
    server = client.request("GET", f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/velero")
    size = {"cpu": "100m", "memory": "128Mi"}

    def manifest(security: Object) -> Object:
        common = {
            "image": server["spec"]["template"]["spec"]["containers"][0]["image"],
            "resources": {"requests": size, "limits": size},
            "securityContext": security,
        }
        helper = {
            "name": "restore-wait",
            "command": ["/velero-restore-helper", restore["metadata"]["uid"]],
            "volumeMounts": [{"name": "data", "mountPath": "/restores/data"}],
        }
        labels = {LABEL: restore["metadata"]["labels"][LABEL], "sidecar.istio.io/inject": "false"}
        spec = {
            "restartPolicy": "Never",
            "automountServiceAccountToken": False,
            "terminationGracePeriodSeconds": 1,
            "initContainers": [common | helper],
            "containers": [common | {"name": "done", "command": ["/velero-restore-helper"]}],
            "volumes": [{"name": "data", **target.source}],
        }
        return {
            "metadata": {"name": resources.unique_name("holdfast-velero"), "labels": labels},
            "spec": spec | _placement(client, volume.source["spec"]["node"]),
        }

    # Only root can remove the marker that Velero leaves in the volume.
    pods = f"/api/v1/namespaces/{target.namespace}/pods"
    try:
        return resources.create(client, pods, manifest({"runAsUser": 0}))
    except ApiError as error:
        if error.status not in (HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY):
            raise
    return resources.create(client, pods, manifest(_RESTRICTED))


def _not_waiting(client: Client, path: str) -> str:
    """Return why a pod's helper does not run, or an empty string."""
    pod = client.request("GET", path)
    state: Object = next((one["state"] for one in status(pod).get("initContainerStatuses", ())), {})
    reason = next((one.get("message") or one.get("reason") for one in state.values()), "")
    return (
        "" if "running" in state else reason or kube.conditions(pod).get("PodScheduled", {}).get("message", "pending")
    )


def _fill(client: Client, pod: Object, volume: Volume, restore: Object, seconds: float) -> int:
    """Have the node agent write a volume's files into a pod. pod: its metadata."""
    path = f"/api/v1/namespaces/{pod['namespace']}/pods/{pod['name']}"
    if why := until(lambda: _not_waiting(client, path), min(seconds, START_TIMEOUT), pause=1):
        raise Failed(f"pod {pod['namespace']}/{pod['name']} did not start: {why}")
    source, owner = volume.source, {key: restore["metadata"][key] for key in ("name", "uid")}
    labels = {"restore-name": owner["name"], "restore-uid": owner["uid"], "pod-uid": pod["uid"]}
    metadata = {
        "name": pod["name"],
        "ownerReferences": [{"apiVersion": "velero.io/v1", "kind": "Restore", "controller": True, **owner}],
        "labels": {f"velero.io/{key}": value for key, value in labels.items()},
    }
    spec = {key: source["spec"].get(key, "") for key in ("backupStorageLocation", "repoIdentifier", "uploaderType")}
    spec |= {"pod": {"kind": "Pod", **{key: pod[key] for key in ("namespace", "name", "uid")}}, "volume": "data"}
    spec |= {"snapshotID": status(source)["snapshotID"], "sourceNamespace": volume.namespace}
    done = resources.finish(client, resources.start(client, "PodVolumeRestore", metadata, spec), seconds)
    if why := resources.failure(done):
        raise Failed(why)
    until(lambda: "" if _not_waiting(client, path) else "the helper is removing its marker", 15, pause=1)
    return int(status(done).get("progress", {}).get("totalBytes", 0))


def download(client: Client, volume: Volume, target: Target, restore: Object, seconds: float) -> int:
    """Write a volume's files to a target, as part of a Restore. Return their size. Raises Failed."""
    if not status(volume.source).get("snapshotID"):
        return 0  # the volume was empty
    pod = _create_pod(client, volume, target, restore)["metadata"]
    try:
        return _fill(client, pod, volume, restore, seconds)
    except Failed as error:
        raise Failed(f"volume {volume}: {error}") from error
    finally:
        client.request_unless_stale("DELETE", f"/api/v1/namespaces/{target.namespace}/pods/{pod['name']}", None)
