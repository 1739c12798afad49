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
from molecule.kubernetes.web import answers, servers
from tests.integration.conftest import ROOT
from tests.runs import good, unchanged
from tests.waiting import eventually

NODE = WORKERS[0]
OFF = ("-e", "site_network_policies=no")


@dataclass(frozen=True)
class Shop:
    """A pod in the default-deny namespace, and two unrestricted pods: one on the same node, one in another zone."""

    cluster: Cluster
    pod: Any
    others: list[Any]

    def call(self, app: str) -> None:
        self.cluster.kubectl(f"-n shop label pod till app={app} --overwrite")

    def reached(self) -> list[bool]:
        url = f"http://{self.pod['status']['podIP']}:8080/health"
        return [answers(self.cluster, other, [url]) == ["OK"] for other in self.others]

    def becomes(self, *, reached: bool) -> None:
        eventually(lambda: self.reached() == [reached] * 2, 120, f"reachability of the shop pod is {reached}")

    def complaints(self) -> str:
        result = self.cluster.lab.play(ROOT / "playbooks/verify.yml", "--tags", "kubernetes_node", "--limit", NODE)
        return " ".join(result.stdout.split()) if result.returncode else ""


@pytest.fixture(scope="module")
def shop(cluster: Cluster) -> Iterator[Shop]:
    with servers(cluster, "customers") as pods:
        spec = cluster.live("-n customers daemonset web")["spec"]["template"]["spec"] | {"nodeName": NODE}
        items = [
            cluster.live("-n customers configmap web") | {"metadata": {"name": "web"}},
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "till"}, "spec": spec},
        ]
        cluster.kubectl("-n shop apply -f -", json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        try:
            cluster.kubectl("-n shop wait pod till --for=condition=Ready --timeout=180s")  # kubelet probes pass
            yield Shop(cluster, cluster.live("-n shop pod till"), [pods[node] for node in WORKERS])
        finally:
            cluster.kubectl("-n shop delete pod/till configmap/web")


def test_only_what_is_allowed_comes_in(shop: Shop) -> None:
    shop.call("web")
    shop.becomes(reached=True)
    shop.call("other")
    shop.becomes(reached=False)


def test_names_are_found_and_nothing_else_goes_out(shop: Shop) -> None:
    urls = [f"http://{other['status']['podIP']}:8080/health" for other in shop.others]
    urls.append("http://web.customers.svc.cluster.local/health")
    assert answers(shop.cluster, shop.others[0], urls) == ["OK"] * 3
    assert answers(shop.cluster, shop.pod, urls) == [f"{url}: <urlopen error timed out>" for url in urls]


def test_nothing_opens_while_the_enforcer_is_away(shop: Shop) -> None:
    def run_on(system: str) -> None:
        patch = json.dumps({"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/os": system}}}}})
        shop.cluster.kubectl(f"-n kube-system patch daemonset kube-network-policies -p '{patch}'")

    shop.call("other")
    run_on("none")
    try:
        eventually(lambda: "kube-network-policies does not run" in shop.complaints(), 120, "verify reports the outage")
        assert shop.reached() == [False, False]
    finally:
        run_on("linux")
    shop.call("web")
    shop.becomes(reached=True)


def test_rules_that_somebody_removed_are_missed(shop: Shop) -> None:
    shop.cluster.lab.run(NODE, "nft delete table inet kube-network-policies")
    assert "network policies are not enforced here" in shop.complaints()
    shop.cluster.kubectl("-n kube-system delete pod -l app=kube-network-policies")
    eventually(lambda: not shop.complaints(), 120, "the rules are restored")


def test_a_site_that_turns_them_off_is_open_again(shop: Shop) -> None:
    cluster = shop.cluster
    shop.call("other")
    good(cluster.play("site", *OFF, "--check"))
    assert shop.reached() == [False, False]
    try:
        good(cluster.play("site", *OFF))
        assert shop.reached() == [True, True]
        assert not [node for node in NODES if "kube-network-policies" in cluster.lab.run(node, "nft list tables")]
        assert "flannel does not enforce network policies" in good(cluster.play("verify", *OFF))
    finally:
        good(cluster.play("site"))
    shop.becomes(reached=False)
    unchanged(cluster.play("site"))
