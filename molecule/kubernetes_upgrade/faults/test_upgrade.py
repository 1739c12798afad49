# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A minor version upgrade under write load that is interrupted, blocked and resumed."""

from __future__ import annotations

import json
import re
import subprocess
import time
from collections.abc import Iterator

import pytest

from molecule.kubernetes.conftest import CONTROL, NODES, SITE, TAGS, WORKERS, Cluster
from tests.chaos.judge import acknowledged
from tests.chaos.ledger import Ledger, writing
from tests.chaos.services.kubernetes import Kubernetes
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged, confirm_data_loss
from tests.waiting import eventually

UPGRADE = ROOT / "playbooks/upgrade.yml"
LOCK = ROOT / "artifacts.lock.yml"
BEFORE = "1.35.4"
AFTER = re.findall(r"(?m)^  kubernetes:\n    version: (\S+)$", LOCK.read_text())[0]

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: upgraded}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway,
           labelSelector: {matchLabels: {app: shop}}}
      containers:
        - {name: shop, image: "IMAGE", imagePullPolicy: IfNotPresent}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: keep, namespace: upgraded}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: shop}}}
"""


def versions(cluster: Cluster) -> dict[str, str]:
    """Return the kubelet version of each node."""
    nodes = cluster.get_json("nodes")["items"]
    return {node["metadata"]["name"]: node["status"]["nodeInfo"]["kubeletVersion"] for node in nodes}


def cordoned(cluster: Cluster) -> set[str]:
    """Return the cordoned nodes."""
    return {
        node["metadata"]["name"] for node in cluster.get_json("nodes")["items"] if node["spec"].get("unschedulable")
    }


def upgrade_if_unlocked(lab: RunningLab, *options: str) -> subprocess.CompletedProcess[str]:
    """Run an upgrade and assert that no other controller held the lock."""
    result = lab.play(UPGRADE, "--tags", "kubernetes", *options)
    assert "another controller is active" not in result.stdout
    return result


@pytest.fixture(scope="module")
def older(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    """Deploy the previous version on empty hosts, and yield the options that keep the site at that version."""
    lock = tmp_path_factory.mktemp("lock") / "artifacts.lock.yml"
    text, minor = LOCK.read_text(), re.sub(r"^1\.", "0.", BEFORE)
    text = text.replace(f"\n    version: {AFTER}\n", f"\n    version: {BEFORE}\n")
    lock.write_text(re.sub(r"&staging v\S+", f"&staging v{minor}", text))
    # That kubeadm version expects a different pause image, which this lab never runs.
    ignored = ["SystemVerification", "ImagePull"]
    variables = {"mirror_lock": str(lock), "kubernetes_ignored_checks": ignored}
    options = ["-e", json.dumps({**variables, "kubernetes_worker_ignored_checks": ignored})]
    assert_succeeded(cluster.lab.make("mirror", "NAMES=kubernetes", f"ARGS=-e mirror_lock={lock}"))
    for host in NODES:
        cluster.lab.renew(host)
    # The stores still have the previous cluster's backups.
    confirmation = confirm_data_loss(cluster.lab.play(SITE, *options), "kubernetes")
    assert_succeeded(cluster.lab.play(SITE, *options, *confirmation))
    assert set(versions(cluster).values()) == {f"v{BEFORE}"}
    yield options


def test_a_newer_lock_file_alone_changes_no_version(cluster: Cluster, older: list[str]) -> None:
    lab = cluster.lab
    output = assert_succeeded(lab.play(SITE, *TAGS))
    assert f"stays at that version; the lock file specifies {AFTER}" in output
    assert_unchanged(lab.play(SITE, *TAGS))
    assert (set(versions(cluster).values()), Kubernetes(lab).api_server_versions()) == ({f"v{BEFORE}"}, {f"v{BEFORE}"})
    proxy = cluster.get_json("-n kube-system daemonset kube-proxy")["spec"]["template"]["spec"]["containers"][0]
    assert proxy["image"].endswith(f":v{BEFORE}")
    # A host that joins now would be newer than the cluster.
    lab.renew(WORKERS[1])
    refused = lab.play(SITE)
    assert refused.returncode == 2
    assert f"this host has kubeadm and kubelet v{AFTER}, but the cluster runs v{BEFORE}" in refused.stdout
    assert_succeeded(lab.play(SITE, *older))


def test_an_interrupted_and_blocked_upgrade_resumes_and_loses_no_write(
    cluster: Cluster, older: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    lab, service = cluster.lab, Kubernetes(cluster.lab)
    host = service.clients[0]
    image = lab.evaluate("lookup('holdfast.platform.image', 'pause')")
    cluster.reset_namespace("upgraded")
    cluster.kubectl("apply -f -", SHOP.replace("IMAGE", str(image)))
    cluster.kubectl("-n upgraded rollout status deployment shop --timeout=120s")
    run = "upgrade"
    with writing(Ledger(lab, host, service.rate), service.client, service.prepare(host, run), "upgrade") as entries:
        output = assert_succeeded(lab.play(UPGRADE, "--tags", "kubernetes", "--check"))
        assert "would upgrade" in output
        assert service.api_server_versions() == {f"v{BEFORE}"}
        started = time.monotonic()
        lab.play_and_kill(UPGRADE, "--tags", "kubernetes", when="Upgrade the API servers", after=30)
        # A deployment in the middle of the upgrade reverts nothing.
        midway_versions = service.api_server_versions()
        deployment = lab.play(SITE, *TAGS)
        assert_succeeded(deployment)
        assert midway_versions & {f"v{AFTER}"} <= service.api_server_versions()
        if midway_versions != {f"v{BEFORE}"}:
            assert "an upgrade was interrupted" in deployment.stderr
        # Modules that the killed controller started keep running on the hosts and hold the lock.
        held = eventually(
            lambda: upgrade_if_unlocked(lab, "-e", "kubernetes_node_drain_timeout=20"), 600, "the lock is free"
        )
        assert held.returncode == 2, held.stdout
        assert "is blocked by PodDisruptionBudget keep: 2 pods are healthy, 2 are required" in held.stdout
        kubelet_versions = versions(cluster)
        assert {kubelet_versions[name] for name in CONTROL} == {f"v{AFTER}"}
        cluster.kubectl("-n upgraded delete poddisruptionbudget keep")
        assert_succeeded(lab.play(UPGRADE, "--tags", "kubernetes"))
        seconds = time.monotonic() - started
    assert set(versions(cluster).values()) == {f"v{AFTER}"}
    assert service.api_server_versions() == {f"v{AFTER}"}
    assert not cordoned(cluster)
    cluster.kubectl("-n kube-system rollout status daemonset kube-proxy --timeout=180s")
    numbers, gap = acknowledged(entries)
    with capsys.disabled():
        print(f"\nupgraded in {seconds:.0f} s: {len(numbers)} writes acknowledged, longest gap {gap:.1f} s")
    assert all(numbers <= set(held) for held in service.present(run).values())
    rerun = assert_succeeded(lab.play(UPGRADE, "--tags", "kubernetes"))
    assert "'control_planes': 0, 'nodes': 0" in rerun.replace('"', "'")
    assert_unchanged(lab.play(SITE, *TAGS))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))


def test_a_zone_is_drained_and_uncordoned(cluster: Cluster) -> None:
    lab = cluster.lab
    output = assert_succeeded(lab.make("drain", "ZONE=b"))
    assert "kube-system/" in output or "upgraded/" in output
    remaining = cluster.get_json("pods --all-namespaces --field-selector spec.nodeName=application-b1")["items"]
    assert {owner["kind"] for pod in remaining for owner in pod["metadata"]["ownerReferences"]} == {"DaemonSet"}
    assert cordoned(cluster) == {"control-b1", "application-b1"}
    assert_succeeded(lab.make("undrain", "ZONE=b"))
    assert not cordoned(cluster)
    assert lab.make("drain", "ZONE=x").returncode != 0


@pytest.mark.parametrize("leaves", [WORKERS[1], CONTROL[2]])
def test_a_node_is_removed_and_rejoins(cluster: Cluster, leaves: str) -> None:
    lab = cluster.lab
    assert_succeeded(lab.make("remove", "SERVICE=kubernetes", f"HOST={leaves}"))
    assert leaves not in versions(cluster)
    assert not lab.run(leaves, "ls /etc/kubernetes/manifests/* /etc/kubernetes/*.conf 2>/dev/null", check=False).strip()
    assert_succeeded(lab.play(SITE))
    eventually(lambda: leaves in versions(cluster), 60, "the node has rejoined")
    assert_unchanged(lab.play(SITE, *TAGS))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))


def test_removing_an_unknown_node_is_refused(cluster: Cluster) -> None:
    result = cluster.lab.make("remove", "SERVICE=kubernetes", "HOST=nobody")
    assert result.returncode != 0
    assert 'kubernetes_remove_node is "nobody", which is not a node' in result.stdout.replace('\\"', '"')
