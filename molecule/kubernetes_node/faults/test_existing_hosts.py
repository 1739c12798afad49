# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with preexisting configuration: proxies, firewalls and membership in another cluster."""

from __future__ import annotations

import re

import pytest

from molecule.kubernetes.conftest import CONTROL, NODES, SITE, TAGS, WORKERS, Cluster
from tests.runs import assert_succeeded, assert_unchanged

#: Sets the proxy for every root process, whether it logs in directly or uses sudo.
PROXY = """
echo https_proxy=http://127.0.0.1:9 >> /etc/environment
echo 'Defaults env_file=/etc/environment' > /etc/sudoers.d/proxy
chmod 0440 /etc/sudoers.d/proxy
"""
#: Removes all records on the host that its cluster belongs to the site.
REMOVE_OWNERSHIP = "cd /var/lib/holdfast && rm -rf settled bundles/kubernetes*"
#: The steps from docs/operations/adopt.md for a host without Kubernetes packages.
RESET_NODE = """
cp -a /etc/kubernetes /root/old-kubernetes
kubeadm reset --force
mv /etc/cni /root/old-cni
systemctl disable --now containerd kubelet kubernetes-balancer
"""


def test_a_host_proxy_does_not_leak_into_the_control_plane(cluster: Cluster) -> None:
    lab, host = cluster.lab, CONTROL[0]
    lab.run(host, PROXY)
    try:
        assert "https_proxy=" in lab.ssh(host, "sudo env").stdout
        assert_unchanged(lab.play(SITE, *TAGS))
        assert lab.run(host, "grep -ril https_proxy /etc/kubernetes/manifests || true") == ""
    finally:
        lab.run(host, "rm /etc/sudoers.d/proxy; sed -i /^https_proxy/d /etc/environment")


def test_a_firewall_that_blocks_pod_traffic_is_reported(cluster: Cluster) -> None:
    drop = "add table ip theirs; add chain ip theirs forward { type filter hook forward priority 0; policy drop; }"
    cluster.lab.run(WORKERS[0], f"nft '{drop}'")
    try:
        output = assert_succeeded(cluster.lab.make("assess"))
    finally:
        cluster.lab.run(WORKERS[0], "nft delete table ip theirs")
    assert re.search(f"^in the way +{WORKERS[0]} +table ip theirs drops forwarded packets", output, re.MULTILINE), (
        output
    )


@pytest.mark.full
def test_nodes_of_another_cluster_are_refused_until_they_are_reset(cluster: Cluster) -> None:
    lab, hosts = cluster.lab, (WORKERS[1], CONTROL[2])
    cluster.reset_namespace("theirs")
    for number in range(10):
        cluster.kubectl(f"-n theirs create secret generic kept-{number}")
    for host in hosts:
        lab.run(host, REMOVE_OWNERSHIP)
    for arguments in (("upgrade", "SERVICE=kubernetes"), ("rotate", "SECRET=kubernetes/ca")):
        refused = lab.make(*arguments)
        assert refused.returncode != 0
        assert "belongs to a server that the site does not manage" in refused.stdout
    refused = lab.play(SITE, "-e", f"site_confirm_data_loss={','.join(f'{host}/kubernetes_node' for host in hosts)}")
    assert refused.returncode != 0
    for host in hosts:
        assert f"{host} is already a node of a Kubernetes cluster, which a deployment would break" in refused.stdout
        assert f"--confirm-data-loss {host}/kubernetes" not in refused.stdout
        cluster.kubectl(f"drain {host} --ignore-daemonsets --delete-emptydir-data --timeout=240s")
        lab.run(host, RESET_NODE, timeout=300)
        cluster.kubectl(f"delete node {host}")
    assert_succeeded(lab.play(SITE))
    assert {node["metadata"]["name"] for node in cluster.get_json("nodes")["items"]} == set(NODES)
    assert len(cluster.get_json("-n theirs secrets")["items"]) == 10
    assert_unchanged(lab.play(SITE, *TAGS))
