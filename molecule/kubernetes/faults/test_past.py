# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with preexisting configuration: proxies, firewalls and membership in another cluster."""

from __future__ import annotations

import re

import pytest

from molecule.kubernetes.conftest import CONTROL, NODES, WORKERS, Cluster
from tests.integration.conftest import ROOT
from tests.runs import good, unchanged

SITE = ROOT / "playbooks/site.yml"
PARTS = ("--tags", "kubernetes_node,kubernetes,kubernetes_worker,kubernetes_content")
#: Sets the proxy for every root process, whether it logs in directly or uses sudo.
PROXY = """
echo https_proxy=http://127.0.0.1:9 >> /etc/environment
echo 'Defaults env_file=/etc/environment' > /etc/sudoers.d/proxy
chmod 0440 /etc/sudoers.d/proxy
"""
#: Removes all records on the host that its cluster belongs to the site.
FORGET = "cd /var/lib/holdfast && rm -rf settled bundles/kubernetes*"
#: The steps from docs/operations/adopt.md for a host without Kubernetes packages.
EMPTY = """
cp -a /etc/kubernetes /root/old-kubernetes
kubeadm reset --force
mv /etc/cni /root/old-cni
systemctl disable --now containerd kubelet kubernetes-balancer
"""


def test_a_proxy_of_the_host_does_not_reach_the_control_plane(cluster: Cluster) -> None:
    lab, host = cluster.lab, CONTROL[0]
    lab.run(host, PROXY)
    try:
        assert "https_proxy=" in lab.ssh(host, "sudo env").stdout
        unchanged(lab.play(SITE, *PARTS))
        assert lab.run(host, "grep -ril https_proxy /etc/kubernetes/manifests || true") == ""
    finally:
        lab.run(host, "rm /etc/sudoers.d/proxy; sed -i /^https_proxy/d /etc/environment")


def test_a_firewall_that_keeps_pods_apart_is_named(cluster: Cluster) -> None:
    drop = "add table ip theirs; add chain ip theirs forward { type filter hook forward priority 0; policy drop; }"
    cluster.lab.run(WORKERS[0], f"nft '{drop}'")
    try:
        output = good(cluster.lab.make("assess"))
    finally:
        cluster.lab.run(WORKERS[0], "nft delete table ip theirs")
    assert re.search(f"^in the way +{WORKERS[0]} +table ip theirs drops what is forwarded", output, re.MULTILINE), (
        output
    )


@pytest.mark.full
def test_nodes_of_another_cluster_are_refused_and_join_when_they_are_empty(cluster: Cluster) -> None:
    lab, hosts = cluster.lab, (WORKERS[1], CONTROL[2])
    cluster.empty("theirs")
    for number in range(10):
        cluster.kubectl(f"-n theirs create secret generic kept-{number}")
    for host in hosts:
        lab.run(host, FORGET)
    for arguments in (("upgrade", "SERVICE=kubernetes"), ("rotate", "SECRET=kubernetes/ca")):
        refused = lab.make(*arguments)
        assert refused.returncode != 0
        assert "are of a server that the site has not set up" in refused.stdout
    refused = lab.play(SITE, "-e", f"site_give_up={','.join(f'{host}/kubernetes_node' for host in hosts)}")
    assert refused.returncode != 0
    for host in hosts:
        assert f"{host} is a node of a Kubernetes cluster already, which a run would break" in refused.stdout
        assert f"--confirm-data-loss {host}/kubernetes" not in refused.stdout
        cluster.kubectl(f"drain {host} --ignore-daemonsets --delete-emptydir-data --timeout=240s")
        lab.run(host, EMPTY, timeout=300)
        cluster.kubectl(f"delete node {host}")
    good(lab.play(SITE))
    assert {node["metadata"]["name"] for node in cluster.live("nodes")["items"]} == set(NODES)
    assert len(cluster.live("-n theirs secrets")["items"]) == 10
    unchanged(lab.play(SITE, *PARTS))
