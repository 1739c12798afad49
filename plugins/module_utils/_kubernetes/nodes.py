# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile node labels, annotations and taints: set declared ones, remove undeclared ones, keep unmanaged ones."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._host.run import Failed
from . import client as kube
from .client import ApiError, Client, Object

Taint = dict[str, str]

#: The field manager for nodes, separate from the one for ApplySets so that their fields do not mix.
MANAGER = "holdfast-nodes"
#: Annotation that lists the managed taints. The taint list is atomic (`listType=atomic`), so managedFields cannot.
_MANAGED_TAINTS = "platform.holdfast/taints"
_PARTS = ("labels", "annotations", "taints")
EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
#: Attempts per node when a concurrent write causes a conflict.
_TRIES = 5


class NodeNotFoundError(Failed):
    """The node does not exist in the cluster."""


@dataclass(frozen=True)
class NodeSpec:
    """The declared labels, annotations and taints of a node."""

    labels: Mapping[str, str] = field(default_factory=dict)
    annotations: Mapping[str, str] = field(default_factory=dict)
    taints: Sequence[Taint] = ()


def parse(declared: Mapping[str, Mapping[str, Any]]) -> dict[str, NodeSpec]:
    """Parse the declarations by node. Raises Failed listing every problem with its node, key and fix."""
    problems = [problem for name, node in declared.items() for problem in _problems(f"nodes.{name}", node)]
    if problems:
        raise Failed("; ".join(problems))
    return {
        name: NodeSpec(
            node.get("labels") or {},
            node.get("annotations") or {},
            [_taint(taint) for taint in node.get("taints") or []],
        )
        for name, node in declared.items()
    }


def _problems(where: str, node: Mapping[str, Any]) -> list[str]:
    problems = [
        f"{where}.{key}: is unknown; valid keys: labels, annotations, taints" for key in node if key not in _PARTS
    ]
    for part in ("labels", "annotations"):
        for key, value in (node.get(part) or {}).items():
            if not isinstance(value, str):
                problems.append(f"{where}.{part}.{key}: is {value!r}, but must be a string; quote the value")
    seen = set()
    for index, taint in enumerate(node.get("taints") or []):
        taint_path = f"{where}.taints[{index}]"
        if not taint.get("key"):
            problems.append(f"{taint_path}.key: is missing; set a value such as dedicated")
        if taint.get("effect") not in EFFECTS:
            problems.append(f"{taint_path}.effect: is {taint.get('effect')!r}; use one of {', '.join(EFFECTS)}")
        if not isinstance(taint.get("value", ""), str):
            problems.append(f"{taint_path}.value: is {taint['value']!r}, but must be a string; quote the value")
        pair = (taint.get("key"), taint.get("effect"))
        if pair in seen:
            problems.append(f"{taint_path}: {pair[0]} with {pair[1]} is declared twice; remove the duplicate")
        seen.add(pair)
    return problems


def _taint(declared: Mapping[str, Any]) -> Taint:
    """Normalize a taint as the API does, omitting an empty value."""
    return {key: declared[key] for key in ("key", "value", "effect") if declared.get(key)}


def _taint_id(taint: Mapping[str, str]) -> tuple[str, str]:
    """Return the identity of a taint. The API allows each effect once per key."""
    return taint["key"], taint["effect"]


def desired_taints(live: Mapping[str, Any], wanted: NodeSpec) -> list[Taint]:
    """Return the node's desired taints: unmanaged ones in their current order, then the declared ones."""
    declared = {_taint_id(taint): taint for taint in wanted.taints}
    managed = {
        tuple(pair) for pair in json.loads((live["metadata"].get("annotations") or {}).get(_MANAGED_TAINTS, "[]"))
    }
    current = (live.get("spec") or {}).get("taints") or []
    current_by_id = {_taint_id(taint): taint for taint in current}
    kept = [taint for taint in current if _taint_id(taint) not in declared and _taint_id(taint) not in managed]
    # An existing taint with the same key, effect and value keeps its timestamp, even if someone else set it.
    own = [
        current_by_id[pair]
        if pair in current_by_id and current_by_id[pair].get("value", "") == taint.get("value", "")
        else taint
        for pair, taint in declared.items()
    ]
    return [*kept, *own]


def taints_patch(live: Mapping[str, Any], wanted: NodeSpec) -> Object | None:
    """Return one patch that sets the taints and records the managed ones; None if nothing needs to change.

    The patch includes the node's resourceVersion, so the API rejects it after a concurrent write.
    """
    metadata = live["metadata"]
    managed = json.dumps(sorted(_taint_id(taint) for taint in wanted.taints)) if wanted.taints else None
    desired = desired_taints(live, wanted)
    if desired == ((live.get("spec") or {}).get("taints") or []) and managed == (metadata.get("annotations") or {}).get(
        _MANAGED_TAINTS
    ):
        return None
    patch_metadata = {"resourceVersion": metadata["resourceVersion"], "annotations": {_MANAGED_TAINTS: managed}}
    return {"metadata": patch_metadata, "spec": {"taints": desired or None}}


def manifest(live: Mapping[str, Any], wanted: NodeSpec) -> Object:
    """Return the manifest that applies labels and annotations. The UID prevents it from creating a missing node."""
    metadata = {name: live["metadata"][name] for name in ("name", "uid")}
    declared = {"labels": dict(wanted.labels), "annotations": dict(wanted.annotations)}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {**metadata, **declared}}


def owned_keys(live: Mapping[str, Any], part: str) -> set[str]:
    """Return the labels or annotations that this module applied earlier, according to managedFields.

    Source: https://kubernetes.io/docs/reference/using-api/server-side-apply/#managers
    """
    names: set[str] = set()
    for entry in live["metadata"].get("managedFields") or ():
        if entry.get("manager") == MANAGER and entry.get("operation") == "Apply":
            fields = (entry.get("fieldsV1") or {}).get("f:metadata", {}).get(f"f:{part}", {})
            names |= {name.removeprefix("f:") for name in fields if name.startswith("f:")}
    return names


def managed_view(node: Mapping[str, Any], live: Mapping[str, Any], wanted: NodeSpec) -> Object:
    """Return the parts of a node that this module manages, ignoring what others write concurrently."""

    def part(name: str, declared: Mapping[str, str]) -> dict[str, str]:
        managed = owned_keys(live, name) | set(declared)
        return {key: value for key, value in (node["metadata"].get(name) or {}).items() if key in managed}

    return {
        "labels": part("labels", wanted.labels),
        "annotations": part("annotations", wanted.annotations),
        "taints": (node.get("spec") or {}).get("taints") or [],
    }


def reconcile(client: Client, name: str, wanted: NodeSpec, *, check: bool) -> tuple[Object, Object]:
    """Reconcile one node and return its state before and after. Raises NodeNotFoundError and Failed."""
    tries = _TRIES
    while True:
        live = client.get(f"/api/v1/nodes/{name}")
        if live is None:
            raise NodeNotFoundError(f"{name}: no such node in the cluster")
        try:
            return managed_view(live, live, wanted), _patch_node(client, live, wanted, check=check)
        except ApiError as error:
            tries -= 1
            if error.status != HTTPStatus.CONFLICT or not tries:
                raise Failed(f"{name}: {error}") from error


def _patch_node(client: Client, live: Mapping[str, Any], wanted: NodeSpec, *, check: bool) -> Object:
    path = f"/api/v1/nodes/{live['metadata']['name']}"
    query = {"fieldManager": MANAGER, **({"dryRun": "All"} if check else {})}
    patch = taints_patch(live, wanted)
    if patch:
        client.request("PATCH", path, patch, kube.MERGE, **query)
    after = client.request("PATCH", path, manifest(live, wanted), kube.APPLY, force="true", **query)
    return {**managed_view(after, live, wanted), "taints": desired_taints(live, wanted)}
