# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site's `shop` namespace denies all traffic except to port 8080 of `app: web` and DNS queries."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest

from molecule.kubernetes.conftest import NODES, WORKERS, Cluster
from molecule.kubernetes.web import fetch_from_pod, web_servers
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

NODE = WORKERS[0]
OFF = ("-e", "site_network_policies=no")


@dataclass(frozen=True)
class Shop:
    """A pod in the default-deny namespace, and two unrestricted pods: one on the same node, one in another zone."""

    cluster: Cluster
    pod: Any
    others: list[Any]

    def set_app_label(self, app: str) -> None:
        self.cluster.kubectl(f"-n shop label pod till app={app} --overwrite")

    def reachability(self) -> list[bool]:
        url = f"http://{self.pod['status']['podIP']}:8080/health"
        return [fetch_from_pod(self.cluster, other, [url]) == ["OK"] for other in self.others]

    def wait_until(self, *, reached: bool) -> None:
        eventually(lambda: self.reachability() == [reached] * 2, 120, f"reachability of the shop pod is {reached}")

    def verify_errors(self) -> str:
        result = self.cluster.lab.play(ROOT / "playbooks/verify.yml", "--tags", "kubernetes_node", "--limit", NODE)
        return " ".join(result.stdout.split()) if result.returncode else ""


@pytest.fixture(scope="module")
def shop(cluster: Cluster) -> Iterator[Shop]:
    with web_servers(cluster, "customers") as pods:
        spec = cluster.get_json("-n customers daemonset web")["spec"]["template"]["spec"] | {"nodeName": NODE}
        items = [
            cluster.get_json("-n customers configmap web") | {"metadata": {"name": "web"}},
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "till"}, "spec": spec},
        ]
        cluster.kubectl("-n shop apply -f -", json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        try:
            cluster.kubectl("-n shop wait pod till --for=condition=Ready --timeout=180s")  # kubelet probes pass
            yield Shop(cluster, cluster.get_json("-n shop pod till"), [pods[node] for node in WORKERS])
        finally:
            cluster.kubectl("-n shop delete pod/till configmap/web")


def test_only_allowed_ingress_passes(shop: Shop) -> None:
    shop.set_app_label("web")
    shop.wait_until(reached=True)
    shop.set_app_label("other")
    shop.wait_until(reached=False)


def test_dns_works_and_all_other_egress_is_denied(shop: Shop) -> None:
    urls = [f"http://{other['status']['podIP']}:8080/health" for other in shop.others]
    urls.append("http://web.customers.svc.cluster.local/health")
    assert fetch_from_pod(shop.cluster, shop.others[0], urls) == ["OK"] * 3
    assert fetch_from_pod(shop.cluster, shop.pod, urls) == [f"{url}: <urlopen error timed out>" for url in urls]


def test_policies_fail_closed_while_kube_network_policies_is_down(shop: Shop) -> None:
    def run_on(system: str) -> None:
        patch = json.dumps({"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/os": system}}}}})
        shop.cluster.kubectl(f"-n kube-system patch daemonset kube-network-policies -p '{patch}'")

    shop.set_app_label("other")
    run_on("none")
    try:
        eventually(
            lambda: "kube-network-policies does not run" in shop.verify_errors(), 120, "verify reports the outage"
        )
        assert shop.reachability() == [False, False]
    finally:
        run_on("linux")
    shop.set_app_label("web")
    shop.wait_until(reached=True)


def test_verify_reports_deleted_rules(shop: Shop) -> None:
    shop.cluster.lab.run(NODE, "nft delete table inet kube-network-policies")
    assert "network policies are not enforced here" in shop.verify_errors()
    shop.cluster.kubectl("-n kube-system delete pod -l app=kube-network-policies")
    eventually(lambda: not shop.verify_errors(), 120, "the rules are restored")


def test_disabling_network_policies_allows_all_traffic(shop: Shop) -> None:
    cluster = shop.cluster
    shop.set_app_label("other")
    assert_succeeded(cluster.play("site", *OFF, "--check"))
    assert shop.reachability() == [False, False]
    try:
        assert_succeeded(cluster.play("site", *OFF))
        assert shop.reachability() == [True, True]
        assert not [node for node in NODES if "kube-network-policies" in cluster.lab.run(node, "nft list tables")]
        assert "flannel does not enforce network policies" in assert_succeeded(cluster.play("verify", *OFF))
    finally:
        assert_succeeded(cluster.play("site"))
    shop.wait_until(reached=False)
    assert_unchanged(cluster.play("site"))
