# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert a site's declared nodes, namespaces, classes and volumes to Kubernetes API objects.

Problems are keyed by variable name, so that users can find them in the inventory.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from ipaddress import ip_network
from typing import Any

from .._site.problems import InvalidError, Problem, nearest, schema_problems

Object = dict[str, Any]

_PREFIX = "kubernetes_content_"
_FILE = "inventory"
#: The provisioner of a class whose volumes are declared individually (kubernetes.io, Storage Classes, "Local").
LOCAL = "kubernetes.io/no-provisioner"
_ZONE, _REGION, _POOL = "topology.kubernetes.io/zone", "topology.kubernetes.io/region", "platform.holdfast/pool"
#: kubeadm and kubelets expect the cluster DNS at the tenth address of the Service CIDR.
_DNS = 10
#: Default autoscaler utilization targets, in percent of the pods' resource requests.
_TARGET_UTILIZATION = {"cpu": 70, "memory": 80}
_RBAC = "rbac.authorization.k8s.io"
_SECURITY = {"enforce": "baseline", "audit": "restricted", "warn": "restricted"}


def content(declared: Mapping[str, Any], hosts: Sequence[Mapping[str, str]], pools: Mapping[str, str]) -> Object:
    """Validate the declared variables and convert them.

    declared: the role's variables by name; hosts: the nodes, as returned by the `hosts` lookup; pools: the pool of each
    host. Returns `nodes` (the desired state of each), `identities` (the names and addresses of each), `objects`
    (manifests) and `dns_address`.

    :raises InvalidError: lists every invalid key and how to fix it.
    """
    problems = schema_problems(declared, "kubernetes_content", _FILE)
    if not problems:
        problems = list(_semantic_problems(declared, [host["name"] for host in hosts], pools))
    if problems:
        raise InvalidError(problems)
    return {
        "nodes": {host["name"]: _node(declared, host, pools.get(host["name"], "")) for host in hosts},
        "identities": {host["name"]: sorted({host["name"], host["fqdn"], host["address"]}) for host in hosts},
        "objects": [
            *_priority_classes(_variable(declared, "priority_classes")),
            *_storage_classes(_variable(declared, "storage_classes")),
            *map(_volume, declared.get(f"{_PREFIX}local_volumes") or ()),
            *_namespaces(_variable(declared, "namespaces")),
            *_role_bindings(_variable(declared, "access")),
        ],
        "dns_address": str(ip_network(declared[f"{_PREFIX}service_network"])[_DNS]),
    }


def _variable(declared: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    return declared.get(f"{_PREFIX}{name}") or {}


def _semantic_problems(
    declared: Mapping[str, Any], names: Sequence[str], pools: Mapping[str, str]
) -> Iterator[Problem]:
    """Yield the problems that the schema cannot detect."""
    network = declared[f"{_PREFIX}service_network"]
    if not _is_large_enough(network):
        fix = "use a network with at least 16 addresses, such as 10.96.0.0/16"
        yield Problem(_FILE, f"{_PREFIX}service_network", network, "not a usable network", fix)
    for part, known in (("pools", sorted({pools[name] for name in names if name in pools})), ("nodes", names)):
        for name, settings in _variable(declared, part).items():
            key = f"{_PREFIX}{part}.{name}"
            if name not in known:
                yield Problem(
                    _FILE, key, None, f"no such {'node' if part == 'nodes' else 'node pool'}", nearest(name, known)
                )
            for label in {_ZONE, _REGION, _POOL} & set(settings.get("labels") or ()):
                yield Problem(_FILE, f"{key}.labels.{label}", None, "the site sets this label", "remove it")
    classes, paths = _variable(declared, "storage_classes"), set()
    defaults = [name for name, settings in classes.items() if settings.get("default")]
    if len(defaults) > 1:
        yield Problem(_FILE, f"{_PREFIX}storage_classes", defaults, "more than one default class", "keep only one")
    for index, volume in enumerate(declared.get(f"{_PREFIX}local_volumes") or ()):
        key, location = f"{_PREFIX}local_volumes[{index}]", (volume["node"], volume["path"])
        if volume["node"] not in names:
            yield Problem(_FILE, f"{key}.node", volume["node"], "no such node", nearest(volume["node"], names))
        local = [name for name, settings in classes.items() if settings.get("provisioner", LOCAL) == LOCAL]
        if volume["class"] not in local:
            fix = nearest(volume["class"], local, "local volume classes")
            yield Problem(_FILE, f"{key}.class", volume["class"], "not a local volume class", fix)
        if _slug(*location) in paths:
            yield Problem(_FILE, f"{key}.path", volume["path"], "duplicate path on this node", "list each path once")
        paths.add(_slug(*location))


def _is_large_enough(network: str) -> bool:
    try:
        return ip_network(network).num_addresses > _DNS
    except ValueError:
        return False


def _node(declared: Mapping[str, Any], host: Mapping[str, str], pool: str) -> Object:
    """Merge the pool's settings with the node's, which take precedence. Taints are identified by key and effect."""
    layers = [_variable(declared, "pools").get(pool) or {}, _variable(declared, "nodes").get(host["name"]) or {}]
    site = {_ZONE: host["zone"], _REGION: declared[f"{_PREFIX}region"], _POOL: pool}
    labels, annotations = (
        {k: v for layer in layers for k, v in (layer.get(part) or {}).items()} for part in ("labels", "annotations")
    )
    taints = {(taint["key"], taint["effect"]): dict(taint) for layer in layers for taint in layer.get("taints") or ()}
    return {"labels": {**labels, **site}, "annotations": annotations, "taints": list(taints.values())}


def _manifest(version: str, kind: str, name: str, namespace: str = "", **more: Any) -> Object:
    metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **more.pop("metadata", {})}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **more}


def _priority_classes(classes: Mapping[str, Any]) -> Iterator[Object]:
    for name, settings in classes.items():
        policy = "PreemptLowerPriority" if settings.get("preempts", True) else "Never"
        fields = {
            "value": settings["value"],
            "description": settings.get("description", ""),
            "preemptionPolicy": policy,
        }
        yield _manifest("scheduling.k8s.io/v1", "PriorityClass", name, **fields)


def _storage_classes(classes: Mapping[str, Any]) -> Iterator[Object]:
    for name, settings in classes.items():
        provisioner = settings.get("provisioner", LOCAL)
        # Bind a claim only when its pod is scheduled, so that the volume is on a node where the pod can run.
        fields: Object = {"provisioner": provisioner, "volumeBindingMode": "WaitForFirstConsumer"}
        fields["reclaimPolicy"] = settings.get("reclaim", "Retain" if provisioner == LOCAL else "Delete")
        fields["allowVolumeExpansion"] = settings.get("expandable", False)
        fields["metadata"] = {
            "annotations": {"storageclass.kubernetes.io/is-default-class": str(settings.get("default", False)).lower()}
        }
        if settings.get("parameters"):
            fields["parameters"] = dict(settings["parameters"])
        if settings.get("mount_options"):
            fields["mountOptions"] = list(settings["mount_options"])
        yield _manifest("storage.k8s.io/v1", "StorageClass", name, **fields)


def _slug(node: str, path: str) -> str:
    return f"{node}-{re.sub('[^a-z0-9]+', '-', path.lower()).strip('-')}"


def _volume(settings: Mapping[str, Any]) -> Object:
    node_match = {"key": "kubernetes.io/hostname", "operator": "In", "values": [settings["node"]]}
    spec = {
        "capacity": {"storage": str(settings["size"])},
        "accessModes": ["ReadWriteOnce"],
        "persistentVolumeReclaimPolicy": "Retain",
        "storageClassName": settings["class"],
        "volumeMode": "Filesystem",
        "local": {"path": settings["path"]},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [node_match]}]}},
    }
    return _manifest("v1", "PersistentVolume", _slug(settings["node"], settings["path"]), spec=spec)


def _namespaces(namespaces: Mapping[str, Any]) -> Iterator[Object]:
    for name, declared in namespaces.items():
        settings = declared or {}
        security = {**_SECURITY, **(settings.get("pod_security") or {})}
        levels = {f"pod-security.kubernetes.io/{mode}": level for mode, level in security.items()}
        yield _manifest("v1", "Namespace", name, metadata={"labels": {**(settings.get("labels") or {}), **levels}})
        if settings.get("quota"):
            hard = {resource: str(quantity) for resource, quantity in settings["quota"].items()}
            yield _manifest("v1", "ResourceQuota", "quota", name, spec={"hard": hard})
        if settings.get("limits"):
            limit = {"type": "Container", **settings["limits"]}
            yield _manifest("v1", "LimitRange", "containers", name, spec={"limits": [limit]})
        yield from _role_bindings(settings.get("access") or {}, name)
        yield from _policies(name, settings)
        for budget, spec in (settings.get("disruption_budgets") or {}).items():
            yield _manifest("policy/v1", "PodDisruptionBudget", budget, name, spec=dict(spec))
        for target, spec in (settings.get("autoscalers") or {}).items():
            yield _manifest(
                "autoscaling/v2", "HorizontalPodAutoscaler", target, name, spec=_autoscaler_spec(target, spec)
            )


def _role_bindings(groups: Mapping[str, Sequence[str]], namespace: str = "") -> Iterator[Object]:
    """Yield role bindings, namespaced or cluster-wide. The prefix avoids built-in bindings named after their role."""
    for role, members in groups.items():
        subjects = [{"apiGroup": _RBAC, "kind": "Group", "name": member} for member in members]
        fields = {"roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": role}, "subjects": subjects}
        kind = "RoleBinding" if namespace else "ClusterRoleBinding"
        yield _manifest(f"{_RBAC}/v1", kind, f"site:{role}", namespace, **fields)


def _autoscaler_spec(target: str, settings: Mapping[str, Any]) -> Object:
    """Return the autoscaler spec for the named Deployment, scaling on CPU and memory unless metrics are set."""
    metrics = [
        {
            "type": "Resource",
            "resource": {"name": name, "target": {"type": "Utilization", "averageUtilization": percent}},
        }
        for name, percent in _TARGET_UTILIZATION.items()
    ]
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}
    return {"scaleTargetRef": deployment, "metrics": metrics, **settings}


def _policies(namespace: str, settings: Mapping[str, Any]) -> Iterator[Object]:
    """Yield policies that deny all traffic except DNS queries, plus the declared allow policies."""
    specs = dict(settings.get("allow") or {})
    if settings.get("deny", True):
        all_pods: Object = {}
        dns_pods = {
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}},
            "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}},
        }
        ports = [{"protocol": protocol, "port": 53} for protocol in ("UDP", "TCP")]
        dns_policy = {
            "podSelector": all_pods,
            "policyTypes": ["Egress"],
            "egress": [{"to": [dns_pods], "ports": ports}],
        }
        specs = {"deny": {"podSelector": all_pods, "policyTypes": ["Ingress", "Egress"]}, "names": dns_policy, **specs}
    for name, spec in specs.items():
        yield _manifest("networking.k8s.io/v1", "NetworkPolicy", name, namespace, spec=dict(spec))
