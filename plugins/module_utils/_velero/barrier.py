# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep every controller from using or recreating claims while they are restored.

An admission policy does that for any kind of workload, and changes none. It outlives a killed run, so no application
starts on a partly restored volume.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence

from .._host.run import Failed
from .._host.wait import until
from .._kubernetes import client as kube
from .._kubernetes.client import ApiError, Client
from . import files, resources
from .backups import Volume

NAME = "holdfast-velero-restore"
_API = "/apis/admissionregistration.k8s.io/v1"
_POLICY, _BINDING = f"{_API}/validatingadmissionpolicies/{NAME}", f"{_API}/validatingadmissionpolicybindings/{NAME}"
_NOTE = "platform.holdfast/restore"
_ALLOWED = (
    f"request.userInfo.username.startsWith('system:serviceaccount:{resources.NAMESPACE}:')"
    f" || '{files.LABEL}' in object.metadata.?labels.orValue({{}})"
    " || !variables.used.exists(name, (request.namespace + '/' + name) in variables.restoring)"
)
_USED = (
    "object.kind == 'Pod' ? object.spec.?volumes.orValue([]).filter(volume, has(volume.persistentVolumeClaim))"
    ".map(volume, volume.persistentVolumeClaim.claimName) : [object.metadata.name]"
)


def unfinished(client: Client) -> tuple[str, list[str]]:
    """Return the backup and the claims of an unfinished restore; both are empty if there is none."""
    policy = client.get(_POLICY)
    backup, claims = json.loads(policy["metadata"]["annotations"][_NOTE]) if policy else ("", [])
    return backup, claims


def raise_for(client: Client, backup: str, volumes: Sequence[Volume]) -> None:
    """Reject new pods that mount these claims, and new claims of these names. Return once that is in effect."""
    claims = sorted(map(str, volumes))
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"]}
    names = sorted({resources.NAMESPACE, *(one.namespace for one in volumes)})
    namespaces = {"key": "kubernetes.io/metadata.name", "operator": "In", "values": names}
    blocked = json.dumps([*claims, f"{resources.NAMESPACE}/{_probe(volumes)}"])
    policy = {
        "matchConstraints": {
            "namespaceSelector": {"matchExpressions": [namespaces]},
            "resourceRules": [rule | {"resources": ["pods", "persistentvolumeclaims"]}],
        },
        "variables": [{"name": "restoring", "expression": blocked}, {"name": "used", "expression": _USED}],
        "validations": [{"expression": _ALLOWED, "message": "`holdfast restore velero` has not finished this volume"}],
    }
    for path, kind, spec in (
        (_POLICY, "ValidatingAdmissionPolicy", policy),
        (_BINDING, "ValidatingAdmissionPolicyBinding", {"policyName": NAME, "validationActions": ["Deny"]}),
    ):
        metadata = {"name": NAME, "annotations": {_NOTE: json.dumps([backup, claims])}}
        manifest = {"apiVersion": _API.removeprefix("/apis/"), "kind": kind, "metadata": metadata, "spec": spec}
        client.request("PATCH", path, manifest, kube.APPLY, fieldManager=NAME, force="true")
    if why := until(lambda: "" if _is_in_effect(client, volumes) else "has no effect", 60, pause=1):
        raise Failed(f"the admission policy {NAME} {why}")


def _probe(volumes: Sequence[Volume]) -> str:
    """Return the name of a claim that only the policy for exactly these volumes rejects."""
    return "probe-" + hashlib.sha256(" ".join(sorted(map(str, volumes))).encode()).hexdigest()[:16]


def _is_in_effect(client: Client, volumes: Sequence[Volume]) -> bool:
    """Try a claim in Velero's namespace. In an application's, a LimitRange could reject it before the policy does."""
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
    path = f"/api/v1/namespaces/{resources.NAMESPACE}/persistentvolumeclaims"
    try:
        client.request("POST", path, {"metadata": {"name": _probe(volumes)}, "spec": spec}, dryRun="All")
    except ApiError as error:
        if NAME not in str(error):
            raise
        return True
    return False


def lower(client: Client, volumes: Sequence[Volume]) -> None:
    """Remove the policy, and wake the controllers, which otherwise retry after up to 16 minutes."""
    resources.delete(client, [_BINDING, _POLICY], 60)
    until(lambda: "is in effect" if _is_in_effect(client, volumes) else "", 10, pause=1)
    for namespace in sorted({one.namespace for one in volumes}):
        for plural in ("replicasets", "statefulsets", "daemonsets"):
            collection = f"/apis/apps/v1/namespaces/{namespace}/{plural}"
            for workload in client.items(collection):
                for value in ("done", None) if workload["spec"].get("replicas", 1) else ():
                    patch = {"metadata": {"annotations": {_NOTE: value}}}
                    client.request("PATCH", f"{collection}/{workload['metadata']['name']}", patch, kube.MERGE)
