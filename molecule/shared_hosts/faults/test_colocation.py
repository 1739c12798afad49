# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kubernetes operations do not affect the site's standalone etcd on the same hosts, or its custom CNI plugin."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest

from molecule.etcd.conftest import Etcd
from molecule.kubernetes.conftest import CONTROL, NODES, Cluster
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded, assert_unchanged

SITE = ROOT / "playbooks/site.yml"
TAGS = ("--tags", "etcd,kubernetes_node,kubernetes,kubernetes_content")


@pytest.fixture
def etcd(cluster: Cluster) -> Iterator[None]:
    """Assert that a test does not change the members, processes or data of the standalone etcd."""
    site = Etcd(cluster.lab)

    def etcd_state() -> object:
        processes = [cluster.lab.run(host, "systemctl show --value --property MainPID etcd") for host in CONTROL]
        members = json.loads(site.ctl("member list -w json", CONTROL[0]))["members"]
        return processes, members, json.loads(site.ctl("get /test/kept -w json", CONTROL[0]))["kvs"]

    site.ctl("put /test/kept yes", CONTROL[0])
    before = etcd_state()
    yield
    assert etcd_state() == before


@pytest.mark.usefixtures("etcd")
def test_a_kubernetes_restore_does_not_affect_etcd(cluster: Cluster) -> None:
    cluster.kubectl("delete namespace late --ignore-not-found --wait")
    assert_succeeded(cluster.lab.make("backup", "SERVICE=kubernetes"))
    cluster.kubectl("create namespace late")
    assert_succeeded(cluster.lab.make("restore", "SERVICE=kubernetes"))
    assert "late" not in {item["metadata"]["name"] for item in cluster.get_json("namespaces")["items"]}
    assert_unchanged(cluster.lab.play(SITE))


@pytest.mark.usefixtures("etcd")
def test_removing_and_rejoining_a_control_plane_node_does_not_affect_etcd(cluster: Cluster) -> None:
    assert_succeeded(cluster.lab.make("remove", "SERVICE=kubernetes", f"HOST={CONTROL[2]}"))
    assert CONTROL[2] not in {item["metadata"]["name"] for item in cluster.get_json("nodes")["items"]}
    assert_succeeded(cluster.lab.play(SITE, *TAGS))
    assert_unchanged(cluster.lab.play(SITE, *TAGS))
    assert_succeeded(cluster.lab.play(ROOT / "playbooks/verify.yml"))


def test_the_default_pod_network_stays_disabled(cluster: Cluster) -> None:
    """Neither a containerd restart, which could generate a CNI configuration, nor a rejoined node restores it."""
    for node in NODES:
        cluster.lab.run(node, "systemctl restart containerd")
        assert cluster.lab.run(node, "ls /etc/cni/net.d").split() == ["10-own.conflist"]
    daemon_sets = cluster.get_json("-n kube-system daemonsets")["items"]
    assert not daemon_sets, daemon_sets
