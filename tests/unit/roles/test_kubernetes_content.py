# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role sends to the API: with its defaults, and with all that a site can declare. tests/integration/kubernetes
asks a real API server about the same."""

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
    return {str(applyset.key(one)): one for one in applyset.parse(found["objects"])}


def test_all_is_well_formed(everything: dict[str, Any]) -> None:
    assert len(applyset.parse(everything["objects"])) == len(everything["objects"])
    assert set(nodes.parse(everything["nodes"])) == set(HOSTS)


def test_programs_have_the_site_s_images_and_never_ask_a_registry_twice(defaults: Objects) -> None:
    found = {}
    for one in defaults.values():
        for container in (one.get("spec") or {}).get("template", {}).get("spec", {}).get("containers", []):
            found[container["name"]] = container["image"]
            assert container["imagePullPolicy"] == "IfNotPresent"
            assert container["resources"]["requests"]
    # Never newer than an API server, so the cluster says of which version it is.
    assert found == {**IMAGES, "kube-proxy": f"{IMAGES['kube-proxy'].rpartition(':')[0]}:$(KUBERNETES_VERSION)"}


def test_a_change_of_a_configuration_rolls(everything: dict[str, Any], defaults: Objects) -> None:
    def mark(one: dict[str, Any]) -> str:
        return str(one["spec"]["template"]["metadata"]["annotations"]["platform.holdfast/config"])

    others = {str(applyset.key(one)): one for one in everything["objects"]}
    for key in ("DaemonSet.apps kube-system/kube-proxy", "Deployment.apps kube-system/coredns"):
        assert mark(others[key]) != mark(defaults[key])
    flannel = "DaemonSet.apps kube-system/flannel"
    assert mark(others[flannel]) == mark(defaults[flannel])


def test_what_programs_read_is_what_is_declared(everything: dict[str, Any]) -> None:
    data = {one["metadata"]["name"]: one["data"] for one in everything["objects"] if one["kind"] == "ConfigMap"}
    proxy = yaml.safe_load(data["kube-proxy"]["config.conf"])
    assert proxy["mode"] == "nftables"
    assert proxy["conntrack"] == {"maxPerCore": 0, "min": 0}
    config = yaml.safe_load(data["kube-proxy"]["kubeconfig.conf"])
    assert config["clusters"][0]["cluster"]["server"] == "https://127.0.0.1:7443"
    network = json.loads(data["flannel"]["net-conf.json"])
    assert network["Backend"] == {"Type": "vxlan", "Port": 8472}
    assert "forward . 10.0.1.53 10.0.2.53 {\n" in data["coredns"]["Corefile"]


def test_what_a_site_leaves_out_is_not_there(tmp_path: Any) -> None:
    found = rendered(tmp_path, {"kubernetes_content_cni": "none", "kubernetes_content_metrics_replicas": 0})
    names = {one["metadata"]["name"] for one in found["objects"]}
    assert not names & {"flannel", "metrics-server", "v1beta1.metrics.k8s.io"}


def test_policies_are_enforced_only_where_the_site_says_so(everything: dict[str, Any], defaults: Objects) -> None:
    """Namespaces are closed by default: a cluster that began to enforce that unasked would cut off its programs."""
    enforcer = "DaemonSet.apps kube-system/kube-network-policies"
    assert enforcer in {str(applyset.key(one)) for one in everything["objects"]}
    assert enforcer not in defaults


def test_a_network_plugin_of_one_s_own_is_one_setting(tmp_path: Any) -> None:
    """Its manifests take flannel's place, and kube-proxy's if it does that work."""
    plugin = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "plugin", "namespace": "kube-system"}}
    own = {"site_cni": "none", "kubernetes_content_cni_objects": [plugin], "kubernetes_content_kube_proxy": False}
    found = rendered(tmp_path, own)["objects"]
    assert [one["metadata"]["name"] for one in found if one["kind"] == "DaemonSet"] == ["plugin"]
    assert "kube-proxy" not in {one["metadata"]["name"] for one in found}


def test_verify_tells_all_that_is_wrong(tmp_path: Any) -> None:
    """Where there is no cluster at all, each of its checks has something to say."""
    done = play(tmp_path, {}, yaml.safe_load((ROLE / "tasks/verify.yml").read_text(encoding="utf-8")))
    assert done.returncode != 0
    (told,) = [line for line in done.stdout.splitlines() if "Kubernetes: " in line]
    for part in ("admin.conf: is not there", "not as they are declared: nodes ", "would be created: "):
        assert part in told
