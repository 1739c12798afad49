# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replace the pods that started before one of their Secrets changed.

A pod reads its environment once, and few programs read a mounted file twice. The cluster itself shows which pods are
stale, so an interrupted run loses no restart.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from .._host.wait import until
from . import applyset
from . import client as kube
from .apply import wait_until_ready
from .applyset import Key
from .client import Client, Object

#: With a Secret's name, the pod annotation that has the Secret's version.
_PREFIX = "credentials.platform.holdfast/"
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")


@dataclass(frozen=True)
class Stale:
    """A pod that has an old version of a Secret. workload: what replaces the pod, or None."""

    pod: Key
    secret: Object
    workload: Object | None


def secret_names(spec: Any) -> Iterator[str]:
    """Yield the Secrets in a pod's volumes and environment."""
    if isinstance(spec, list):
        for item in spec:
            yield from secret_names(item)
    elif isinstance(spec, dict):
        for field, value in spec.items():
            if field in ("secret", "secretRef", "secretKeyRef") and isinstance(value, dict):
                yield value.get("secretName") or value.get("name", "")
            else:
                yield from secret_names(value)


def changed_at(secret: Object) -> str:
    """Return when Holdfast last changed a Secret; empty if it has only created it."""
    metadata = secret["metadata"]
    times = [entry["time"] for entry in metadata["managedFields"] if entry["manager"] == applyset.MANAGER]
    return max((one for one in times if one > metadata["creationTimestamp"]), default="")


def is_stale(pod: Object, secret: Object, now: float) -> bool:
    """Return whether a pod may still use an old version of a Secret. On a lost node, a pod never ends."""
    metadata, name = pod["metadata"], secret["metadata"]["name"]
    return (
        metadata["creationTimestamp"] <= changed_at(secret)
        and (metadata.get("annotations") or {}).get(_PREFIX + name) != secret["metadata"]["resourceVersion"]
        and pod["status"].get("phase") not in ("Succeeded", "Failed")
        and ("deletionTimestamp" not in metadata or kube.parse_timestamp(metadata["deletionTimestamp"]) > now)
        and name in secret_names(pod["spec"])
    )


def find(client: Client, secrets: Sequence[Key]) -> list[Stale]:
    """Return the stale pods of these Secrets."""
    changed = defaultdict(list)
    for key in secrets:
        live = client.get(f"/api/v1/namespaces/{key.namespace}/secrets/{key.name}")
        if live and changed_at(live):
            changed[key.namespace].append(live)
    return [
        Stale(Key("", "Pod", namespace, pod["metadata"]["name"]), secret, _workload(client, pod))
        for namespace, lives in changed.items()
        for pod in client.items(f"/api/v1/namespaces/{namespace}/pods")
        for secret in lives
        if is_stale(pod, secret, time.time())
    ]


def _workload(client: Client, owned: Object) -> Object | None:
    for owner in owned["metadata"].get("ownerReferences") or ():
        if owner["apiVersion"] == "apps/v1":
            plural = f"{owner['kind'].lower()}s"
            live = client.get(f"/apis/apps/v1/namespaces/{owned['metadata']['namespace']}/{plural}/{owner['name']}")
            return live if live is None or live["kind"] in _WORKLOADS else _workload(client, live)
    return None


def restart(client: Client, stale: Sequence[Stale], *, check: bool) -> list[str]:
    """Start one rolling update of each workload that has not had it yet, and return their names."""
    versions: dict[Key, dict[str, str]] = defaultdict(dict)
    for one in stale:
        name, version = _PREFIX + one.secret["metadata"]["name"], one.secret["metadata"]["resourceVersion"]
        if one.workload and one.workload["spec"]["template"]["metadata"].get("annotations", {}).get(name) != version:
            versions[applyset.key(one.workload)][name] = version
    for key, added in () if check else versions.items():
        path = f"/apis/apps/v1/namespaces/{key.namespace}/{key.kind.lower()}s/{key.name}"
        patch = {"spec": {"template": {"metadata": {"annotations": added}}}}
        client.request("PATCH", path, patch, kube.MERGE, fieldManager="holdfast-credentials")
    return sorted(map(str, versions))


def wait(client: Client, secrets: Sequence[Key], seconds: float) -> list[str]:
    """Wait until the workloads have replaced their stale pods. On timeout, return the reasons."""
    workloads: dict[Key, Object] = {}

    def poll() -> list[str]:
        stale = [(one.pod, one.workload) for one in find(client, secrets) if one.workload]
        workloads.update({applyset.key(workload): workload for _, workload in stale})
        unready = wait_until_ready(client, list(workloads.values()), 0)
        return unready + sorted({f"{pod} still has the old credentials" for pod, _ in stale})

    return until(poll, seconds, pause=1)
