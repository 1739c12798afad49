# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Objects that a deletion takes with it: a namespace's contents, a CRD's custom resources, a volume's claim."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from .._cluster.data_loss import Loss
from . import applyset
from . import client as kube
from .applyset import Key
from .client import Client, Object, Resource

#: Kinds whose objects are created and deleted automatically in any namespace.
_TRANSIENT = ("Endpoints", "Event", "Lease")
#: Objects that Kubernetes creates in every namespace.
_NAMESPACE_DEFAULTS = (("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default"))
#: Prefix of the data loss confirmation name, for each kind that contains other objects.
_CONFIRMATION_PREFIXES = {
    "Namespace": "namespace",
    "CustomResourceDefinition.apiextensions.k8s.io": "definition",
    "PersistentVolume": "volume",
}
#: Maximum number of objects listed in a message; the rest are only counted.
_MAX_LISTED = 5


def confirmation_name(live: Mapping[str, Any]) -> str:
    """Return the name that confirms deleting an object and its contents; empty if it cannot contain anything."""
    key = applyset.key(live)
    return f"{_CONFIRMATION_PREFIXES[key.full_kind]}/{key.name}" if key.full_kind in _CONFIRMATION_PREFIXES else ""


def contents(client: Client, live: Mapping[str, Any], served: Iterable[Resource]) -> list[Object]:
    """Return the objects that `live` contains. served: all kinds in the cluster."""
    if live["kind"] == "PersistentVolume":
        # Deleting a bound volume cannot be undone: it is removed as soon as its claim is.
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": live["spec"].get("claimRef")}
        return [claim] if (live.get("status") or {}).get("phase") == "Bound" else []
    if live["kind"] == "Namespace":
        targets = [(kind, kind.path(live["metadata"]["name"])) for kind in served if kind.namespaced]
    else:
        defined = (live["spec"]["group"], live["spec"]["names"]["plural"])
        targets = [(kind, kind.path()) for kind in served if (kind.group, kind.plural) == defined]

    def read(target: tuple[Resource, str]) -> list[Object]:
        kind, path = target
        return [{"apiVersion": kind.api_version, "kind": kind.kind, **obj} for obj in client.items(path)]

    return [obj for objects in kube.map_concurrently(read, targets) for obj in objects]


def unmanaged_objects(objects: Iterable[Mapping[str, Any]], ours: Collection[Key]) -> list[Key]:
    """Return the unmanaged objects among the contents, whose loss a user would notice.

    Excludes managed objects, objects that the cluster creates itself, and objects whose owner is also in the list.
    """
    with_uid = [obj for obj in objects if "uid" in obj["metadata"]]
    uids = {obj["metadata"]["uid"] for obj in with_uid}
    return sorted(
        applyset.key(obj)
        for obj in with_uid
        if applyset.key(obj) not in ours
        and obj["kind"] not in _TRANSIENT
        and (obj["kind"], obj["metadata"]["name"]) not in _NAMESPACE_DEFAULTS
        and not any(owner["uid"] in uids for owner in obj["metadata"].get("ownerReferences") or ())
    )


def describe_loss(live: Mapping[str, Any], unmanaged: Collection[Key], unavailable: Collection[str]) -> Loss | None:
    """Describe the data loss from deleting an object; None if nothing would be lost."""
    reasons = []
    if unmanaged:
        listed = ", ".join(map(str, sorted(unmanaged)[:_MAX_LISTED])) + (
            ", ..." if len(unmanaged) > _MAX_LISTED else ""
        )
        reasons.append(f"contains {len(unmanaged)} unmanaged object{'s' if len(unmanaged) > 1 else ''} ({listed})")
    if unavailable and live["kind"] == "Namespace":
        reasons.append(f"may contain objects of {', '.join(unavailable)}, whose API is currently unavailable")
    description = f"{applyset.key(live)} is no longer declared, but {' and '.join(reasons)}"
    return Loss(confirmation_name(live), description) if reasons else None


def is_kept(key: Key, kept: Collection[Key]) -> bool:
    """Return whether an object or its namespace is kept. Policies and quotas there still protect other workloads."""
    return key in kept or Key("", "Namespace", "", key.namespace) in kept
