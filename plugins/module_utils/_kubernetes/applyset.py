# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pure logic for a set of Kubernetes objects: parsing, apply order, diffs, pruning and readiness.

A set is an ApplySet: its members have a label, and a parent object lists their kinds and namespaces, so that objects
that are no longer declared can be found (github.com/kubernetes/enhancements, KEP-3659, "Design Details: ApplySet
Specification"). kubectl can list and delete it like one of its own ApplySets.
"""

from __future__ import annotations

import base64
import copy
import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._host.run import Failed
from .client import Object, conditions, not_ready_reason

#: The field manager for server-side apply.
MANAGER = "holdfast"
PART_OF = "applyset.kubernetes.io/part-of"
_ID = "applyset.kubernetes.io/id"
_TOOLING = "applyset.kubernetes.io/tooling"
_KINDS = "applyset.kubernetes.io/contains-group-kinds"
_NAMESPACES = "applyset.kubernetes.io/additional-namespaces"
#: Key in the parent's data that lists the members, one per line. Data can hold 1 MiB, annotations only 256 KiB.
_MEMBERS = "members"
#: Metadata that the server sets, unrelated to the declared manifest.
_SERVER_FIELDS = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp", "selfLink")
#: Apply order: namespaces and CRDs; everything else; workloads that spread across nodes, which may need a pod network
#: applied earlier; and last the admission configuration, which could reject other objects.
_FIRST, SPREAD, _LAST = (
    ("Namespace", "CustomResourceDefinition"),
    ("Deployment", "StatefulSet"),
    ("Validating", "Mutating"),
)
#: Namespaces that the API never deletes (kubernetes, plugin/pkg/admission/namespace/lifecycle).
_IMMORTAL = ("default", "kube-system", "kube-public")
HIDDEN = "(hidden)"
#: Annotation in which client-side `kubectl apply` stores the full manifest.
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@dataclass(frozen=True, order=True)
class Key:
    """The identity of an object, independent of its API version."""

    group: str
    kind: str
    namespace: str
    name: str

    @property
    def full_kind(self) -> str:
        """The group-qualified kind, such as `Deployment.apps`, because kind names are only unique within a group."""
        return f"{self.kind}.{self.group}" if self.group else self.kind

    def __str__(self) -> str:
        return f"{self.full_kind} {self.namespace}/{self.name}" if self.namespace else f"{self.full_kind} {self.name}"

    @classmethod
    def parse(cls, text: str) -> Key:
        """Parse the string form of a key."""
        full, _, location = text.partition(" ")
        kind, _, group = full.partition(".")
        namespace, _, name = location.rpartition("/")
        return cls(group, kind, namespace, name)


def key(manifest: Mapping[str, Any]) -> Key:
    """Return the key of a manifest or live object."""
    metadata = manifest["metadata"]
    group = str(manifest["apiVersion"]).rpartition("/")[0]
    return Key(group, manifest["kind"], metadata.get("namespace", ""), metadata["name"])


def parse(documents: Sequence[Any]) -> list[Object]:
    """Return a set's manifests, with Lists flattened and empty documents dropped. Raises Failed with every error."""
    manifests: list[Object] = []
    problems: list[str] = []
    seen: set[Key] = set()
    for index, manifest in enumerate(_flatten(documents)):
        where = f"objects[{index}]"
        problem = _validation_error(manifest)
        if problem:
            problems.append(f"{where}{problem}")
            continue
        object_key = key(manifest)
        if object_key in seen:
            problems.append(f"{where}: {object_key} is declared twice; remove the duplicate")
        seen.add(object_key)
        manifests.append(copy.deepcopy(manifest))
    if problems:
        raise Failed("; ".join(problems))
    return manifests


def _flatten(documents: Iterable[Any]) -> Iterable[Any]:
    for document in documents:
        if isinstance(document, Mapping) and str(document.get("kind", "")).endswith("List") and "items" in document:
            yield from document["items"] or []
        elif document is not None:
            yield document


def _validation_error(manifest: Any) -> str:
    if not isinstance(manifest, Mapping):
        return (
            f": is {type(manifest).__name__}; a Kubernetes object must be a mapping with apiVersion, kind and metadata"
        )
    for name in ("apiVersion", "kind"):
        if not isinstance(manifest.get(name), str) or not manifest[name]:
            return f".{name}: is missing; set a value such as {'apps/v1' if name == 'apiVersion' else 'Deployment'}"
    metadata = manifest.get("metadata")
    if not isinstance(metadata, Mapping) or not isinstance(metadata.get("name"), str) or not metadata["name"]:
        return f".metadata.name: is missing; a {manifest['kind']} in a set needs a fixed name, not generateName"
    for name in ("labels", "annotations"):
        entries = metadata.get(name) or {}
        invalid = [label for label, value in entries.items() if not isinstance(value, str)]
        if invalid:
            return f".metadata.{name}.{invalid[0]}: is {entries[invalid[0]]!r}, but must be a string; quote the value"
    return ""


def waves(manifests: Sequence[Object]) -> list[list[Object]]:
    """Group manifests into waves that are applied in order. Order within a wave does not matter."""
    first = [manifest for manifest in manifests if manifest["kind"] in _FIRST]
    spread = [manifest for manifest in manifests if manifest["kind"] in SPREAD]
    last = [manifest for manifest in manifests if manifest["kind"].startswith(_LAST)]
    rest = [
        manifest for manifest in manifests if manifest not in first and manifest not in spread and manifest not in last
    ]
    return [wave for wave in (first, rest, spread, last) if wave]


def applyset_id(name: str, namespace: str, kind: str = "ConfigMap") -> str:
    """Return the ID of the ApplySet with this parent, which must be in the core API group."""
    digest = hashlib.sha256(f"{name}.{namespace}.{kind}.".encode()).digest()
    return f"applyset-{base64.urlsafe_b64encode(digest).decode().rstrip('=')}-v1"


def with_member_label(manifest: Object, part_of: str) -> Object:
    """Return the manifest with the set's membership label."""
    metadata = manifest["metadata"]
    labels = {**(metadata.get("labels") or {}), PART_OF: part_of}
    return {**manifest, "metadata": {**metadata, "labels": labels}}


@dataclass(frozen=True)
class Scope:
    """The scope of a set: its kinds (such as `Deployment.apps`), its namespaces and its members.

    members is None if the parent does not list them, as with parents written by Holdfast 0.1.
    """

    kinds: frozenset[str] = frozenset()
    namespaces: frozenset[str] = frozenset()
    members: frozenset[Key] | None = frozenset()


def scope_of(keys: Iterable[Key]) -> Scope:
    """Return the scope that covers these objects."""
    members = list(keys)
    kinds = frozenset(member.full_kind for member in members)
    return Scope(kinds, frozenset(member.namespace for member in members if member.namespace), frozenset(members))


def parent(name: str, namespace: str, scope: Scope) -> Object:
    """Return the manifest of the set's parent object."""
    annotations = {_TOOLING: "holdfast/v1", _KINDS: ",".join(sorted(scope.kinds))}
    others = sorted(scope.namespaces - {namespace})
    if others:
        annotations[_NAMESPACES] = ",".join(others)
    metadata = {"name": name, "namespace": namespace, "labels": {_ID: applyset_id(name, namespace)}}
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {**metadata, "annotations": annotations},
        "data": {_MEMBERS: "\n".join(sorted(map(str, scope.members or ())))},
    }


def parse_parent(configmap: Mapping[str, Any]) -> Scope:
    """Return the scope recorded in a parent object. Raises Failed if it is not a parent or another tool owns it."""
    metadata = configmap["metadata"]
    annotations, where = metadata.get("annotations") or {}, f"ConfigMap {metadata['namespace']}/{metadata['name']}"
    if _ID not in (metadata.get("labels") or {}):
        raise Failed(f"{where}: already exists and is not an ApplySet parent; choose another name for the set")
    if not str(annotations.get(_TOOLING, "")).startswith("holdfast/"):
        raise Failed(f"{where}: is an ApplySet parent of {annotations.get(_TOOLING)}; choose another name for the set")
    kinds, namespaces = (
        frozenset(filter(None, annotations.get(name, "").split(","))) for name in (_KINDS, _NAMESPACES)
    )
    member_list = (configmap.get("data") or {}).get(_MEMBERS)
    members = None if member_list is None else frozenset(map(Key.parse, member_list.splitlines()))
    return Scope(kinds, namespaces | {metadata["namespace"]}, members)


def is_in_another_set(live: Mapping[str, Any], part_of: str) -> bool:
    """Return whether a live object is a member of another set."""
    label = (live["metadata"].get("labels") or {}).get(PART_OF)
    return label is not None and label != part_of


def without_server_fields(obj: Mapping[str, Any]) -> Object:
    """Return a copy of an object without its status and server-set metadata."""
    stripped = copy.deepcopy({name: value for name, value in obj.items() if name != "status"})
    for name in _SERVER_FIELDS:
        stripped["metadata"].pop(name, None)
    return stripped


def diff_sides(before: Object | None, after: Object | None) -> tuple[Object, Object]:
    """Return both sides of a diff, empty where the object does not exist. Secret values are masked."""
    sides = tuple(without_server_fields(side) if side else {} for side in (before, after))
    if "Secret" in [side.get("kind") for side in sides]:
        for part in ("data", "stringData"):
            values = [side.get(part) or {} for side in sides]
            for side, own, other, label in zip(sides, values, reversed(values), ("old", "new")):
                side[part] = {
                    name: HIDDEN if other.get(name) == value else f"{HIDDEN}, {label}" for name, value in own.items()
                }
        for side in sides:
            (side.get("metadata") or {}).get("annotations", {}).pop(_LAST_APPLIED, None)
    return sides[0], sides[1]


def ansible_diff(key: str, before: Object, after: Object) -> dict[str, str]:
    """Format both sides as an Ansible diff. An empty side means that the object does not exist."""
    sides = {
        name: json.dumps(side, indent=2, sort_keys=True) + "\n" if side else ""
        for name, side in (("before", before), ("after", after))
    }
    return {"before_header": key, "after_header": key, **sides}


def was_declared(live: Mapping[str, Any], recorded: Scope) -> bool:
    """Return whether a live object with the set's label was really declared in the set.

    The label alone is not proof: controllers propagate it and users copy it. So an object with an owner is excluded,
    and the parent must list the object. If the parent predates member lists, it must list the object's namespace, and
    managedFields must show that Holdfast applied the object.
    """
    object_key, metadata = key(live), live["metadata"]
    if metadata.get("ownerReferences"):
        return False
    if recorded.members is not None:
        return object_key in recorded.members
    applied = any(
        entry.get("manager") == MANAGER and entry.get("operation") == "Apply"
        for entry in metadata.get("managedFields") or ()
    )
    return applied and (not object_key.namespace or object_key.namespace in recorded.namespaces)


def find_prunable(members: Mapping[Key, Object], declared: Iterable[Key], recorded: Scope) -> list[Object]:
    """Return the objects that are no longer declared and not already terminating.

    Namespaces come last: deleting one deletes its contents, which should be pruned individually first.
    """
    protected = {*declared, *(Key("", "Namespace", "", name) for name in _IMMORTAL)}
    candidates = [
        live
        for object_key, live in members.items()
        if object_key not in protected and "deletionTimestamp" not in live["metadata"] and was_declared(live, recorded)
    ]
    return sorted(candidates, key=lambda live: (live["kind"] in _FIRST, str(key(live))))


def unready_reason(live: Mapping[str, Any], away: int = 0) -> str:
    """Return why an object is not ready; empty if it is, or if its kind has no readiness check.

    The rules follow `kubectl rollout status`, or the status conditions for kinds that have them.
    away: the number of nodes that are down; their DaemonSet pods are not waited for.
    """
    kind = key(live).full_kind
    if kind in _REQUIRED_CONDITIONS:
        return _unmet_condition(live, _REQUIRED_CONDITIONS[kind])
    if kind == _JOB:
        return _job(live)
    if kind not in _ROLLOUT_CHECKS:
        return ""
    status = live.get("status") or {}
    if status.get("observedGeneration", 0) < live["metadata"].get("generation", 0):
        return "its controller has not observed the latest generation yet"
    if kind == "DaemonSet.apps":
        status = {**status, "desiredNumberScheduled": status.get("desiredNumberScheduled", 0) - away}
    return _ROLLOUT_CHECKS[kind](live.get("spec") or {}, status)


def count_unready_nodes(nodes: Iterable[Mapping[str, Any]]) -> int:
    """Count the nodes that are not ready."""
    return sum(1 for node in nodes if not_ready_reason(node))


def nodes_reporting_not_ready(nodes: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the nodes whose kubelet reports Ready=False. Nodes that are down are Unknown, and are excluded."""
    return [node["metadata"]["name"] for node in nodes if conditions(node).get("Ready", {}).get("status") == "False"]


def _deployment(spec: Mapping[str, Any], status: Mapping[str, Any]) -> str:
    desired = spec.get("replicas", 1)
    updated, available, total = (status.get(f"{name}eplicas", 0) for name in ("updatedR", "availableR", "r"))
    if updated < desired:
        return f"{updated} of {desired} replicas are updated"
    if total > updated:
        return f"{total - updated} old replicas are pending termination"
    return "" if available >= updated else f"{available} of {updated} replicas are available"


def _daemon_set(spec: Mapping[str, Any], status: Mapping[str, Any]) -> str:
    desired = status.get("desiredNumberScheduled", 0)
    updated = status.get("updatedNumberScheduled", 0)
    if (spec.get("updateStrategy") or {}).get("type") != "OnDelete" and updated < desired:
        return f"{updated} of {desired} nodes have the updated pod"
    available = status.get("numberAvailable", 0)
    return "" if available >= desired else f"{available} of {desired} pods are available"


def _stateful_set(spec: Mapping[str, Any], status: Mapping[str, Any]) -> str:
    desired = spec.get("replicas", 1)
    ready, updated = status.get("readyReplicas", 0), status.get("updatedReplicas", 0)
    if ready < desired:
        return f"{ready} of {desired} pods are ready"
    partition = ((spec.get("updateStrategy") or {}).get("rollingUpdate") or {}).get("partition", 0)
    if (spec.get("updateStrategy") or {}).get("type") == "OnDelete" or updated >= desired - partition:
        return ""
    return f"{updated} of {desired} pods are updated"


def _job(live: Mapping[str, Any]) -> str:
    met = {kind: condition for kind, condition in conditions(live).items() if condition["status"] == "True"}
    if "Failed" in met:
        return f"Failed: {_explanation(met['Failed'])}"
    return "" if "Complete" in met else "still running"


def _unmet_condition(live: Mapping[str, Any], kind: str) -> str:
    condition = conditions(live).get(kind)
    if condition is None:
        return f"not {kind} yet"
    return "" if condition["status"] == "True" else f"not {kind}: {_explanation(condition)}"


def _explanation(condition: Mapping[str, Any]) -> str:
    return str(condition.get("message") or condition.get("reason") or "?")


def has_readiness_check(manifest: Mapping[str, Any]) -> bool:
    """Return whether there is a readiness check for the manifest's kind."""
    return key(manifest).full_kind in (_JOB, *_ROLLOUT_CHECKS, *_REQUIRED_CONDITIONS)


_JOB = "Job.batch"
_ROLLOUT_CHECKS = {"Deployment.apps": _deployment, "DaemonSet.apps": _daemon_set, "StatefulSet.apps": _stateful_set}
_REQUIRED_CONDITIONS = {
    "CustomResourceDefinition.apiextensions.k8s.io": "Established",
    "APIService.apiregistration.k8s.io": "Available",
}


def pod_problems(pods: Iterable[Mapping[str, Any]]) -> str:
    """Return why pods cannot run, as reported by the scheduler or kubelet; empty if nothing blocks them."""
    problems = {}
    for pod in pods:
        status = pod.get("status") or {}
        scheduled = conditions(pod).get("PodScheduled", {})
        if scheduled.get("status") == "False":
            problems[f"{scheduled.get('reason', '')}: {scheduled.get('message', '')}"] = pod["metadata"]["name"]
        for entry in [*(status.get("initContainerStatuses") or []), *(status.get("containerStatuses") or [])]:
            state = (entry.get("state") or {}).get("waiting") or {}
            if state.get("reason") not in (None, "ContainerCreating", "PodInitializing"):
                detail = f": {state['message']}" if state.get("message") else ""
                problems[f"{entry['name']} {state['reason']}{detail}"] = pod["metadata"]["name"]
    return "; ".join(f"pod {name}: {text}" for text, name in problems.items())
