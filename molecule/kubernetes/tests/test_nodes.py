# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every node has a local API load balancer and a kubelet with the site's settings."""

from __future__ import annotations

import base64
import json

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock
from molecule.kubernetes.conftest import KUBECTL, Cluster
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded
from tests.waiting import eventually

JOIN_GROUP = "system:bootstrappers:kubeadm:default-node-token"
METRICS_GROUP = "system:bootstrappers:holdfast-metrics"
#: The lock file's artifacts for nodes. The rest belong to other services.
ARTIFACTS = "cni-plugins,containerd,coredns,etcd,flannel,kube-network-policies,kubernetes,metrics-server,pause"


def test_the_load_balancer_listens_only_on_loopback(lab: RunningLab) -> None:
    for host in lab.group("kubernetes_node"):
        rows = lab.run(host, "ss -Hltn 'sport = 7443'").splitlines()
        assert [row.split()[3] for row in rows] == ["127.0.0.1:7443"], host


def test_the_packaged_haproxy_unit_stays_inactive(lab: RunningLab) -> None:
    for host in lab.group("kubernetes_node"):
        lab.run(host, "systemctl start haproxy", check=False)  # as at boot
        states = lab.run(host, "systemctl is-active haproxy kubernetes-balancer", check=False).split()
        assert states == ["inactive", "active"], host


def test_kubelets_use_the_site_settings(lab: RunningLab) -> None:
    control = lab.group("kubernetes")[0]
    for host in lab.group("kubernetes_node"):
        response = lab.run(control, f"{KUBECTL} get --raw /api/v1/nodes/{host}/proxy/configz")
        config = json.loads(response)["kubeletconfig"]
        expected = {
            "protectKernelDefaults": True,
            "seccompDefault": True,
            "podPidsLimit": 4096,
            "rotateCertificates": True,
            "serverTLSBootstrap": True,
            "tlsMinVersion": "VersionTLS12",
            "cgroupDriver": "systemd",
        }
        assert {key: config.get(key) for key in expected} == expected, host
        # kubeadm's settings also apply.
        assert (config["authorization"]["mode"], config["authentication"]["anonymous"]["enabled"]) == ("Webhook", False)
        assert config.get("readOnlyPort", 0) == 0
        assert all("GCM" in suite or "CHACHA20" in suite for suite in config["tlsCipherSuites"])


@pytest.mark.full  # two runs over all nodes
def test_an_mtu_change_reaches_joined_nodes(lab: RunningLab) -> None:
    node = lab.group("kubernetes_node")[-1]
    conflist = "/etc/cni/net.d/10-containerd-net.conflist"

    def mtu() -> int:
        return int(json.loads(lab.run(node, f"cat {conflist}"))["plugins"][0]["mtu"])

    play = (ROOT / "playbooks/site.yml", "--tags", "kubernetes_node")
    before = mtu()
    try:
        assert_succeeded(lab.play(*play, "-e", "kubernetes_node_pod_mtu=1400"))
        assert mtu() == 1400
    finally:
        assert_succeeded(lab.play(*play))
    assert mtu() == before


def test_node_artifacts_match_the_mirror_list(lab: RunningLab) -> None:
    output = assert_succeeded(lab.make("mirror-list", f"NAMES={ARTIFACTS}"))
    listed = {
        tuple(row.split()[:2]) for row in output.splitlines() if " go module " in row or " this collection" in row
    }
    artifact_by_image = {
        image.reference.rpartition("/")[2]: (artifact.name, artifact.version)
        for artifact in lock.load().artifacts.values()
        for image in artifact.images
    }
    installed = set()
    for host in lab.group("kubernetes_node"):
        for path in lab.run(host, "cd /opt/holdfast/artifacts && ls -d */*-*").split():
            name, _, rest = path.partition("/")
            installed.add((name, rest.rpartition("-")[0]))
        references = lab.run(host, "ctr --namespace k8s.io images ls --quiet").split()
        installed |= {
            artifact_by_image[name.rpartition("/")[2]] for name in references if not name.startswith("sha256:")
        }
    assert installed == listed


def test_no_remaining_token_allows_joining_under_an_arbitrary_name(cluster: Cluster) -> None:
    """Workers join under their own names, and the token of `kubeadm init` expires after two minutes.

    Prometheus authenticates with a bootstrap token too. That one stays, and must not be able to request a certificate.
    """

    def groups() -> list[str]:
        tokens = cluster.get_json("-n kube-system secrets --field-selector type=bootstrap.kubernetes.io/token")["items"]
        return [base64.b64decode(token["data"]["auth-extra-groups"]).decode() for token in tokens]

    def may_join(group: str) -> str:
        holder = f"--as system:bootstrap:abcdef --as-group system:bootstrappers --as-group {group}"
        return cluster.kubectl(f"auth can-i create certificatesigningrequests {holder}", check=False).strip()

    eventually(lambda: groups() == [METRICS_GROUP], 180, "only the Prometheus token remains")
    assert (may_join(METRICS_GROUP), may_join(JOIN_GROUP)) == ("no", "yes")
