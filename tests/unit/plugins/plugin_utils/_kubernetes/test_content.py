# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Kubernetes objects generated from a site's variables, and the errors for invalid variables."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.kubernetes import FilterModule

HOSTS = [
    {"name": "app-a1", "address": "10.0.1.21", "zone": "a", "fqdn": "app-a1.example.org"},
    {"name": "db-b1", "address": "10.0.2.11", "zone": "b", "fqdn": "db-b1.example.org"},
]
POOLS = {"app-a1": "application", "db-b1": "data"}
TAINT = {"key": "dedicated", "value": "data", "effect": "NoSchedule"}


def content(**declared: Any) -> dict[str, Any]:
    """Return the filter's result for the given role variables."""
    settings = {"region": "north", "service_network": "10.96.0.0/16", "storage_classes": {"fast": {}}, **declared}
    variables = {f"kubernetes_content_{name}": value for name, value in settings.items()}
    found: dict[str, Any] = FilterModule().filters()["kubernetes_content"](variables, HOSTS, POOLS)
    return found


def objects(**declared: Any) -> dict[tuple[str, str], dict[str, Any]]:
    return {(entry["kind"], entry["metadata"]["name"]): entry for entry in content(**declared)["objects"]}


def test_node_labels_identities_and_dns_address_come_from_the_site() -> None:
    found = content()
    assert found["nodes"]["db-b1"]["labels"] == {
        "topology.kubernetes.io/zone": "b",
        "topology.kubernetes.io/region": "north",
        "platform.holdfast/pool": "data",
    }
    assert found["identities"]["app-a1"] == ["10.0.1.21", "app-a1", "app-a1.example.org"]
    assert found["dns_address"] == "10.96.0.10"


def test_node_settings_override_pool_settings() -> None:
    pools = {"data": {"labels": {"disk": "ssd", "cpu": "8"}, "annotations": {"a": "1"}, "taints": [TAINT]}}
    nodes = {"db-b1": {"labels": {"disk": "nvme"}, "taints": [{**TAINT, "value": "this"}]}}
    found = content(pools=pools, nodes=nodes)["nodes"]
    assert {found["db-b1"]["labels"][name] for name in ("disk", "cpu")} == {"nvme", "8"}
    assert found["db-b1"]["annotations"] == {"a": "1"}
    assert found["db-b1"]["taints"] == [{**TAINT, "value": "this"}]
    assert found["app-a1"]["taints"] == []


def test_namespace_defaults_to_deny_policy_and_baseline_pod_security() -> None:
    found = objects(namespaces={"shop": {}})
    assert found["Namespace", "shop"]["metadata"]["labels"] == {
        "pod-security.kubernetes.io/enforce": "baseline",
        "pod-security.kubernetes.io/audit": "restricted",
        "pod-security.kubernetes.io/warn": "restricted",
    }
    assert found["NetworkPolicy", "deny"]["spec"] == {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    assert found["NetworkPolicy", "names"]["spec"]["policyTypes"] == ["Egress"]


def test_namespace_settings_generate_the_matching_objects() -> None:
    shop = {
        "pod_security": {"enforce": "restricted"},
        "deny": False,
        "quota": {"pods": 5},
        "limits": {"default": {"memory": "1Gi"}},
        "allow": {"web": {"podSelector": {}, "ingress": [{}]}},
        "disruption_budgets": {"web": {"selector": {}, "maxUnavailable": 1}},
        "autoscalers": {"web": {"maxReplicas": 4}, "jobs": {"maxReplicas": 9, "metrics": []}},
    }
    found = objects(namespaces={"shop": shop})
    assert found["Namespace", "shop"]["metadata"]["labels"]["pod-security.kubernetes.io/enforce"] == "restricted"
    assert found["ResourceQuota", "quota"]["spec"] == {"hard": {"pods": "5"}}
    assert found["LimitRange", "containers"]["spec"]["limits"] == [{"type": "Container", "default": {"memory": "1Gi"}}]
    assert {name for kind, name in found if kind == "NetworkPolicy"} == {"web"}
    assert found["PodDisruptionBudget", "web"]["spec"]["maxUnavailable"] == 1
    autoscaler = found["HorizontalPodAutoscaler", "web"]["spec"]
    assert (autoscaler["scaleTargetRef"]["kind"], autoscaler["scaleTargetRef"]["name"]) == ("Deployment", "web")
    utilization = {
        entry["resource"]["name"]: entry["resource"]["target"]["averageUtilization"] for entry in autoscaler["metrics"]
    }
    assert (autoscaler["maxReplicas"], utilization) == (4, {"cpu": 70, "memory": 80})
    assert found["HorizontalPodAutoscaler", "jobs"]["spec"]["metrics"] == []


def test_access_generates_role_bindings_and_cluster_role_bindings() -> None:
    found = objects(access={"view": ["developers"]}, namespaces={"shop": {"access": {"edit": ["sales", "work:sales"]}}})
    role_binding, cluster_role_binding = found["RoleBinding", "site:edit"], found["ClusterRoleBinding", "site:view"]
    assert (role_binding["metadata"]["namespace"], role_binding["roleRef"]["name"]) == ("shop", "edit")
    assert [entry["name"] for entry in role_binding["subjects"]] == ["sales", "work:sales"]
    assert (cluster_role_binding["roleRef"]["name"], cluster_role_binding["subjects"][0]["name"]) == (
        "view",
        "developers",
    )


@pytest.mark.parametrize(
    ("declared", "problem"),
    [
        ({"service_network": "10.96.0.0/29"}, 'service_network ("10.96.0.0/29"): not a usable network'),
        ({"service_network": "x"}, 'service_network ("x"): not a usable network'),
        ({"pools": {"dtaa": {}}}, "pools.dtaa: no such node pool; did you mean 'data'?"),
        ({"nodes": {"db-b2": {}}}, "nodes.db-b2: no such node; did you mean 'db-b1'?"),
        ({"pools": {"data": {"label": {}}}}, "pools.data.label ({}): unknown key; did you mean 'labels'?"),
        ({"pools": {"data": {"labels": {"ssd": True}}}}, "labels.ssd (true): YAML reads yes and on as true"),
        (
            {"pools": {"data": {"labels": {"topology.kubernetes.io/zone": "x"}}}},
            "labels.topology.kubernetes.io/zone: the site sets this label",
        ),
        ({"nodes": {"db-b1": {"taints": [{"key": "a"}]}}}, "taints[0].effect: missing; specify NoSchedule, Prefer"),
        ({"nodes": {"db-b1": {"taints": [{"key": "a", "effect": "x"}]}}}, "not one of the possible values"),
        ({"access": {"view": "developers"}}, 'access.view ("developers"): must be a list; a list of groups'),
        ({"namespaces": {"Shop": {}}}, "namespaces.Shop: not a valid name; a DNS label"),
        ({"namespaces": {"shop": {"qota": {}}}}, "namespaces.shop.qota ({}): unknown key; did you mean 'quota'?"),
        ({"namespaces": {"shop": {"pod_security": {"enforce": "strict"}}}}, "not one of the possible values"),
        (
            {"namespaces": {"shop": {"autoscalers": {"web": {}}}}},
            "autoscalers.web.maxReplicas: missing; specify the maximum",
        ),
        ({"namespaces": {"shop": {"allow": {"web": {}}}}}, "allow.web.podSelector: missing; specify the pods"),
        ({"priority_classes": {"x": {}}}, "priority_classes.x.value: missing"),
        ({"priority_classes": {"x": {"value": 2000000000}}}, "an integer up to 1000000000"),
        (
            {"storage_classes": {"a": {"default": True}, "b": {"default": True}}},
            'storage_classes (["a", "b"]): more than one default class',
        ),
        (
            {"local_volumes": [{"node": "app-a2", "path": "/srv/1", "size": "1Gi", "class": "fast"}]},
            "local_volumes[0].node (\"app-a2\"): no such node; did you mean 'app-a1'?",
        ),
        (
            {"local_volumes": [{"node": "app-a1", "path": "/srv/1", "size": "1Gi", "class": "slow"}]},
            'local_volumes[0].class ("slow"): not a local volume class; local volume classes: fast',
        ),
        (
            {"local_volumes": [{"node": "app-a1", "path": "/srv/1", "size": "1Gi", "class": "fast"}] * 2},
            'local_volumes[1].path ("/srv/1"): duplicate path on this node',
        ),
        (
            {"local_volumes": [{"node": "app-a1", "path": "srv/", "size": 1, "class": "fast"}]},
            'path ("srv/"): not valid',
        ),
    ],
)
def test_invalid_setting_is_reported_with_its_variable_name(declared: dict[str, Any], problem: str) -> None:
    with pytest.raises(AnsibleFilterError) as raised:
        content(**declared)
    assert problem in str(raised.value)
    assert "kubernetes_content_" in str(raised.value)


def test_local_volume_is_retained_and_pinned_to_its_node() -> None:
    volume = {"node": "db-b1", "path": "/srv/Volumes/1", "size": "10Gi", "class": "fast"}
    spec = objects(local_volumes=[volume])["PersistentVolume", "db-b1-srv-volumes-1"]["spec"]
    assert spec["local"] == {"path": "/srv/Volumes/1"}
    assert spec["persistentVolumeReclaimPolicy"] == "Retain"
    (term,) = spec["nodeAffinity"]["required"]["nodeSelectorTerms"]
    assert term["matchExpressions"][0]["values"] == ["db-b1"]


def test_reclaim_policy_is_delete_with_a_provisioner_and_retain_without() -> None:
    settings = {"provisioner": "nfs.example.org", "parameters": {"server": "x"}, "expandable": True}
    found = objects(storage_classes={"shared": settings, "fast": {}})
    assert found["StorageClass", "shared"]["reclaimPolicy"] == "Delete"
    assert found["StorageClass", "shared"]["parameters"] == {"server": "x"}
    assert found["StorageClass", "fast"]["provisioner"] == "kubernetes.io/no-provisioner"
    assert found["StorageClass", "fast"]["reclaimPolicy"] == "Retain"
