# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep every controller from using or recreating claims while they are restored.

An admission policy does that for any kind of workload, and changes none. It outlives a killed run, so no application
starts on a partly restored volume.
"""

from __future__ import annotations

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
    namespaces = {"key": "kubernetes.io/metadata.name", "operator": "In"}
    policy = {
        "matchConstraints": {
            "namespaceSelector": {"matchExpressions": [namespaces | {"values": [one.namespace for one in volumes]}]},
            "resourceRules": [rule | {"resources": ["pods", "persistentvolumeclaims"]}],
        },
        "variables": [{"name": "restoring", "expression": json.dumps(claims)}, {"name": "used", "expression": _USED}],
        "validations": [{"expression": _ALLOWED, "message": "`holdfast restore velero` has not finished this volume"}],
    }
    for path, kind, spec in (
        (_POLICY, "ValidatingAdmissionPolicy", policy),
        (_BINDING, "ValidatingAdmissionPolicyBinding", {"policyName": NAME, "validationActions": ["Deny"]}),
    ):
        metadata = {"name": NAME, "annotations": {_NOTE: json.dumps([backup, claims])}}
        manifest = {"apiVersion": _API.removeprefix("/apis/"), "kind": kind, "metadata": metadata, "spec": spec}
        client.request("PATCH", path, manifest, kube.APPLY, fieldManager=NAME, force="true")
    present = [one for one in volumes if client.get(f"/api/v1/namespaces/{one.namespace}")]
    if why := until(lambda: [str(one) for one in present if not _is_blocked(client, one)], 60, pause=1):
        raise Failed(f"the admission policy {NAME} has no effect on {', '.join(why)}")


def _is_blocked(client: Client, volume: Volume) -> bool:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
    path = f"/api/v1/namespaces/{volume.namespace}/persistentvolumeclaims"
    try:
        client.request("POST", path, {"metadata": {"name": volume.claim}, "spec": spec}, dryRun="All")
    except ApiError as error:
        # A LimitRange can reject this claim before any policy sees it.
        return NAME in str(error) or error.reason == "Forbidden"
    return False


def lower(client: Client, volumes: Sequence[Volume]) -> None:
    """Remove the policy, and wake the controllers, which otherwise retry after up to 16 minutes."""
    resources.delete(client, [_BINDING, _POLICY], 60)
    until(lambda: [str(one) for one in volumes if _is_blocked(client, one)], 10, pause=1)
    for namespace in sorted({one.namespace for one in volumes}):
        for plural in ("replicasets", "statefulsets", "daemonsets"):
            collection = f"/apis/apps/v1/namespaces/{namespace}/{plural}"
            for workload in client.items(collection):
                for value in ("done", None) if workload["spec"].get("replicas", 1) else ():
                    patch = {"metadata": {"annotations": {_NOTE: value}}}
                    client.request("PATCH", f"{collection}/{workload['metadata']['name']}", patch, kube.MERGE)
