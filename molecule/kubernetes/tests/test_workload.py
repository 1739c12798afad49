# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workload connectivity: pods reach each other across zones, by Service and by DNS name."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest

from molecule.kubernetes.conftest import NODES, Cluster
from molecule.kubernetes.web import LABELS, coredns_image, fetch_from_pod, web_servers
from tests.waiting import eventually

NAMESPACE = "traffic"


@pytest.fixture(scope="module")
def pods(cluster: Cluster) -> Iterator[dict[str, Any]]:
    with web_servers(cluster, NAMESPACE) as pods_by_node:
        yield pods_by_node


def test_pods_reach_each_other_by_ip_service_and_dns_name(cluster: Cluster, pods: dict[str, Any]) -> None:
    assert set(pods) == set(NODES)
    service = cluster.get_json(f"-n {NAMESPACE} service web")["spec"]["clusterIP"]
    urls = [f"http://{pod['status']['podIP']}:8080/health" for pod in pods.values()]
    urls += [f"http://{service}/health"] * 5 + [f"http://web.{NAMESPACE}.svc.cluster.local/health"]
    for node, pod in pods.items():
        assert fetch_from_pod(cluster, pod, urls) == ["OK"] * len(urls), node


@pytest.mark.usefixtures("pods")
def test_a_node_port_is_open_only_to_declared_sources(cluster: Cluster) -> None:
    """inventories/kubernetes opens port 30080 to nodes. Port 30081 is not opened."""

    def fetch(source: str, node: str, port: int, seconds: int) -> str:
        url = f"http://{cluster.lab.address(node)}:{port}/health"
        script = f"import urllib.request; print(urllib.request.urlopen('{url}', timeout={seconds}).read().decode())"
        return cluster.lab.run(source, f'python3 -c "{script}" 2>&1 | tail -n 1').strip()

    for node in NODES:
        source = NODES[NODES.index(node) - 1]
        assert fetch(source, node, 30080, 10) == "OK", node
        assert "timed out" in fetch(source, node, 30081, 2), node
    assert "timed out" in fetch("backup-a1", NODES[0], 30080, 2)


def test_pod_ips_are_in_the_pod_cidr_of_their_node(cluster: Cluster, pods: dict[str, Any]) -> None:
    networks = {node["metadata"]["name"]: node["spec"]["podCIDR"] for node in cluster.get_json("nodes")["items"]}
    assert len(set(networks.values())) == len(NODES)
    for node, pod in pods.items():
        assert pod["status"]["podIP"].rpartition(".")[0] == networks[node].rpartition(".")[0]


def test_pod_logs_are_accessible(cluster: Cluster, pods: dict[str, Any]) -> None:
    """The API server trusts the kubelet certificates."""
    for node, pod in pods.items():
        logs = cluster.kubectl(f"-n {NAMESPACE} logs {pod['metadata']['name']}")
        assert "CoreDNS" in logs, node


def test_every_node_and_pod_has_metrics(cluster: Cluster, pods: dict[str, Any]) -> None:
    def has_metrics() -> bool:
        nodes = json.loads(cluster.kubectl("get --raw /apis/metrics.k8s.io/v1beta1/nodes"))["items"]
        pod_metrics = json.loads(
            cluster.kubectl(f"get --raw /apis/metrics.k8s.io/v1beta1/namespaces/{NAMESPACE}/pods")
        )["items"]
        return {node["metadata"]["name"] for node in nodes} == set(NODES) and len(pod_metrics) == len(pods)

    eventually(has_metrics, 120, "all nodes and pods have metrics", pause=3)


def test_the_autoscaler_scales_up_a_busy_deployment(cluster: Cluster) -> None:
    """The site's `shop` namespace declares an autoscaler for the `web` Deployment."""
    container = {
        "name": "web",
        "image": coredns_image(cluster),
        "args": ["-dns.port", "1053"],
        "resources": {"requests": {"cpu": "5m", "memory": "4Mi"}},  # actual usage is over three times as much
    }
    template = {"metadata": {"labels": LABELS}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [container]}}
    deployment = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"replicas": 1, "selector": {"matchLabels": LABELS}, "template": template},
    }
    cluster.kubectl("apply -f -", json.dumps(deployment))
    try:
        eventually(
            lambda: cluster.get_json("-n shop deployment web")["spec"]["replicas"] == 4, 180, "there are four pods"
        )
    finally:
        cluster.kubectl("-n shop delete deployment web --wait=false")
