# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects of a release, as Helm sends them to the API, compared with the live ones."""

from __future__ import annotations

import json
from collections.abc import Iterator
from http import HTTPStatus

from .._host.run import Failed, run
from .._kubernetes import applyset
from .._kubernetes import client as kube
from .._kubernetes.apply import Change
from .._kubernetes.client import ApiError, Client, Object

#: Helm's field manager. Applying its manifests under this name changes no field's owner.
MANAGER = "helm"
DEFINITION = "CustomResourceDefinition"
#: Kinds whose deletion takes data with it.
_DATA = (DEFINITION, "Namespace", "PersistentVolume", "PersistentVolumeClaim")


def parse(text: str) -> list[Object]:
    """Parse YAML manifests. Hosts have no YAML library, and kubectl reads YAML exactly as Helm does."""
    argv = ["kubectl", "patch", "--local", "--type=merge", "--patch={}", "--output=json", "--filename=-"]
    result = run(argv, stdin=text, check=False)
    if result.status and "no objects passed" not in result.err:
        raise Failed(result.err.strip()[:500])
    return list(_documents(result.out))


def _documents(text: str) -> Iterator[Object]:
    decoder, position = json.JSONDecoder(), 0
    while (position := text.find("{", position)) >= 0:
        document, position = decoder.raw_decode(text, position)
        yield document


def owner_annotations(namespace: str, name: str) -> dict[str, str]:
    """Return the annotations by which Helm recognizes a release's objects."""
    return {"meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace}


def of_release(client: Client, manifests: list[Object], namespace: str, name: str) -> list[Object]:
    """Return rendered objects with the namespace and the ownership metadata that Helm adds."""
    objects = []
    for manifest in manifests:
        metadata = dict(manifest["metadata"])
        resource = client.resource(manifest["apiVersion"], manifest["kind"])
        own = metadata.pop("namespace", "") or namespace
        if resource is None or resource.namespaced:
            metadata["namespace"] = own
        metadata["labels"] = {**(metadata.get("labels") or {}), "app.kubernetes.io/managed-by": "Helm"}
        metadata["annotations"] = {**(metadata.get("annotations") or {}), **owner_annotations(namespace, name)}
        objects.append({**manifest, "metadata": metadata})
    return objects


def read(client: Client, manifest: Object) -> Object | None:
    """Return the live object, or None."""
    key, resource = applyset.key(manifest), client.resource(manifest["apiVersion"], manifest["kind"])
    return client.get(resource.path(key.namespace, key.name)) if resource else None


def apply(client: Client, manifest: Object, manager: str, *, force: bool, dry_run: bool = False) -> Object:
    """Apply an object on the server. Raises Failed."""
    key, resource = applyset.key(manifest), client.resource(manifest["apiVersion"], manifest["kind"])
    if resource is None:
        raise ApiError(f"the cluster does not serve {manifest['apiVersion']}", HTTPStatus.BAD_REQUEST)
    query = {"fieldManager": manager, "force": str(force).lower(), **({"dryRun": "All"} if dry_run else {})}
    return client.request("PATCH", resource.path(key.namespace, key.name), manifest, kube.APPLY, **query)


def compare(client: Client, manifest: Object, manager: str, *, force: bool) -> Change:
    """Return what applying an object would change. Raises ApiError if the API rejects it."""
    live = read(client, manifest)
    try:
        after = apply(client, manifest, manager, force=force, dry_run=True)
    except ApiError as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
        return Change(manifest, None, None, None)  # its namespace does not exist yet
    if live and live["metadata"]["resourceVersion"] != after["metadata"].get("resourceVersion"):
        live = read(client, manifest)  # a controller wrote in between
    return Change(manifest, None, live, after)


def holds_data(live: Object) -> bool:
    """Return whether Helm would delete data together with a live object."""
    return live["kind"] in _DATA and not is_kept(live)


def is_kept(live: Object) -> bool:
    """Return whether Helm leaves an object in place when its release no longer has it."""
    return (live["metadata"].get("annotations") or {}).get("helm.sh/resource-policy") == "keep"


def kinds_of(definition: Object) -> set[tuple[str, str]]:
    """Return the API versions and the kind that a CRD serves."""
    spec = definition["spec"]
    return {(f"{spec['group']}/{version['name']}", spec["names"]["kind"]) for version in spec["versions"]}
