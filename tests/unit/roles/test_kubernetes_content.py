# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that the role applies, with its defaults and with every site option set.

tests/integration/kubernetes checks the same objects against a real API server.
"""

from __future__ import annotations

import json
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import applyset, nodes
from tests.kubernetes_content import EVERYTHING, HOSTS, IMAGES, ROLE, play, rendered

pytestmark = pytest.mark.ansible

Objects = dict[str, dict[str, Any]]


@pytest.fixture(scope="module")
def everything(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    return rendered(tmp_path_factory.mktemp("everything"), EVERYTHING)


@pytest.fixture(scope="module")
def defaults(tmp_path_factory: pytest.TempPathFactory) -> Objects:
    found = rendered(tmp_path_factory.mktemp("defaults"), {})
    return {str(applyset.key(obj)): obj for obj in applyset.parse(found["objects"])}


def test_rendered_objects_and_nodes_are_well_formed(everything: dict[str, Any]) -> None:
    assert len(applyset.parse(everything["objects"])) == len(everything["objects"])
    assert set(nodes.parse(everything["nodes"])) == set(HOSTS)


def test_containers_use_site_images_if_not_present_and_set_requests(defaults: Objects) -> None:
    found = {}
    for obj in defaults.values():
        for container in (obj.get("spec") or {}).get("template", {}).get("spec", {}).get("containers", []):
            found[container["name"]] = container["image"]
            assert container["imagePullPolicy"] == "IfNotPresent"
            assert container["resources"]["requests"]
    # kube-proxy must never be newer than an API server, so its version comes from the cluster.
    assert found == {**IMAGES, "kube-proxy": f"{IMAGES['kube-proxy'].rpartition(':')[0]}:$(KUBERNETES_VERSION)"}


def test_config_change_rolls_only_the_affected_workloads(everything: dict[str, Any], defaults: Objects) -> None:
    def config_annotation(obj: dict[str, Any]) -> str:
        return str(obj["spec"]["template"]["metadata"]["annotations"]["platform.holdfast/config"])

    customized = {str(applyset.key(obj)): obj for obj in everything["objects"]}
    for key in ("DaemonSet.apps kube-system/kube-proxy", "Deployment.apps kube-system/coredns"):
        assert config_annotation(customized[key]) != config_annotation(defaults[key])
    flannel = "DaemonSet.apps kube-system/flannel"
    assert config_annotation(customized[flannel]) == config_annotation(defaults[flannel])


def test_config_maps_contain_the_declared_settings(everything: dict[str, Any]) -> None:
    data = {obj["metadata"]["name"]: obj["data"] for obj in everything["objects"] if obj["kind"] == "ConfigMap"}
    proxy = yaml.safe_load(data["kube-proxy"]["config.conf"])
    assert proxy["mode"] == "nftables"
    assert proxy["conntrack"] == {"maxPerCore": 0, "min": 0}
    config = yaml.safe_load(data["kube-proxy"]["kubeconfig.conf"])
    assert config["clusters"][0]["cluster"]["server"] == "https://127.0.0.1:7443"
    network = json.loads(data["flannel"]["net-conf.json"])
    assert network["Backend"] == {"Type": "vxlan", "Port": 8472}
    assert "forward . 10.0.1.53 10.0.2.53 {\n" in data["coredns"]["Corefile"]


def test_flannel_and_metrics_server_are_omitted_when_disabled(tmp_path: Any) -> None:
    found = rendered(tmp_path, {"kubernetes_content_cni": "none", "kubernetes_content_metrics_replicas": 0})
    names = {obj["metadata"]["name"] for obj in found["objects"]}
    assert not names & {"flannel", "metrics-server", "v1beta1.metrics.k8s.io"}


def test_network_policies_are_enforced_only_when_enabled(everything: dict[str, Any], defaults: Objects) -> None:
    """Namespaces deny traffic by default, so enforcing policies without an opt-in would disconnect applications."""
    enforcer = "DaemonSet.apps kube-system/kube-network-policies"
    assert enforcer in {str(applyset.key(obj)) for obj in everything["objects"]}
    assert enforcer not in defaults


def test_custom_cni_plugin_replaces_flannel_and_kube_proxy(tmp_path: Any) -> None:
    """The plugin's manifests replace flannel, and also kube-proxy if the plugin does its job."""
    plugin = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "plugin", "namespace": "kube-system"}}
    role_vars = {"site_cni": "none", "kubernetes_content_cni_objects": [plugin], "kubernetes_content_kube_proxy": False}
    found = rendered(tmp_path, role_vars)["objects"]
    assert [obj["metadata"]["name"] for obj in found if obj["kind"] == "DaemonSet"] == ["plugin"]
    assert "kube-proxy" not in {obj["metadata"]["name"] for obj in found}


def test_verify_reports_all_problems_in_one_message(tmp_path: Any) -> None:
    """Without a cluster, every check reports a problem."""
    result = play(tmp_path, {}, yaml.safe_load((ROLE / "tasks/verify.yml").read_text(encoding="utf-8")))
    assert result.returncode != 0
    (message,) = [line for line in result.stdout.splitlines() if "Kubernetes: " in line]
    for part in ("admin.conf: does not exist", "drift from the inventory: nodes ", "would be created: "):
        assert part in message
