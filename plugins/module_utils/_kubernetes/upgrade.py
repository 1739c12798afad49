# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kubernetes upgrades: read a cluster's versions, and run the upgrade steps for one node.

All API servers are upgraded first, then kubeadm's in-cluster configuration, then the kubelets, so that no component is
ever newer than an API server it may contact (kubernetes.io, Version Skew Policy).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Optional

from .._artifact import versions as artifact
from .._cluster import guard
from .._cluster import member as cluster_member
from .._cluster.lock import Lock
from .._host.run import Failed, run
from .._host.wait import until
from . import drain, member, static
from . import kubeadm as kubernetes_kubeadm
from . import version as kube_version
from .client import Client, Object, UnreachableError, connect, not_ready_reason

Guarded = Optional[tuple[guard.Adapter, Lock]]

#: Seconds to wait for a newly started API server to respond on a slow machine.
STARTUP_TIMEOUT = 120

_HEALTHZ = "http://127.0.0.1:10248/healthz"


def read_versions(client: Client, servers: Sequence[str]) -> kube_version.ClusterVersions:
    """Read the cluster's versions, waiting for all API servers since an interrupted run may still be restarting one.

    servers: the URLs of all API servers. Raises Failed if the API cannot be queried at all.
    """
    results: list[kube_version.ClusterVersions] = []

    def unreachable() -> list[str]:
        results.append(_query_versions(client, servers))
        return [url for url, version in results[-1].servers.items() if not version]

    until(unreachable, STARTUP_TIMEOUT, 2)
    return results[-1]


def _query_versions(client: Client, servers: Sequence[str]) -> kube_version.ClusterVersions:
    nodes = list(client.items("/api/v1/nodes"))
    versions, removed = {}, {}
    for url in servers:
        server = Client(replace(client.access, server=url), timeout=10, retry_for=5)
        try:
            versions[url] = str(server.request("GET", "/version")["gitVersion"])
            removed.update(kube_version.removed_apis(server.text("/metrics")))
        except UnreachableError:
            versions[url] = ""
    return kube_version.ClusterVersions(
        versions,
        {node["metadata"]["name"]: node["status"]["nodeInfo"]["kubeletVersion"] for node in nodes},
        kubernetes_kubeadm.cluster_version(client),
        [node["metadata"]["name"] for node in nodes if drain.is_drained_by_holdfast(node)],
        removed,
    )


def find_kubeadm(version: str) -> str:
    """Return the path of a kubeadm version that is downloaded but not active yet. Raises Failed if it is missing."""
    candidates = sorted((artifact.ROOT / "kubernetes").glob(f"{version.lstrip('v')}-*/kubeadm"))
    if not candidates:
        raise Failed(
            f"kubeadm {version} was not found in {artifact.ROOT}: it must be downloaded before a control plane node "
            "is upgraded"
        )
    return str(candidates[-1])


def upgrade_cluster_config(kubeadm: kubernetes_kubeadm.Kubeadm) -> None:
    """Upgrade the resources that kubeadm manages in the cluster, once all API servers are upgraded. Raises Failed.

    The version in the configuration is updated last, so it marks this step as complete.
    """
    skipped = "--skip-phases=preflight,control-plane,upload-config"
    run([kubeadm.program, "upgrade", "apply", kubeadm.version, "--yes", skipped], timeout=300)
    kubeadm("init", "phase", "upload-config", "kubeadm")


def upgrade_node(name: str, target: str, timeout: float, guarded: Guarded, *, check: bool) -> bool:
    """Upgrade this node's kubelet to the currently linked version, and return whether it was needed. Raises Failed.

    A control plane node needs the guard, because a kubelet of another minor version restarts the static pods.
    """
    client = connect(kubernetes_kubeadm.KUBELET)
    if not node_problem(client.get(f"/api/v1/nodes/{name}"), target):
        return False

    def poll() -> str:
        unhealthy = cluster_member.probe(cluster_member.Ready(_HEALTHZ))
        return unhealthy or node_problem(client.get(f"/api/v1/nodes/{name}"), target)

    def restart_kubelet() -> None:
        # The preflight conditions were checked earlier, and the static pods are already upgraded.
        run(["kubeadm", "upgrade", "node", "--skip-phases=preflight,control-plane"], timeout=300)
        run(["systemctl", "restart", "kubelet.service"])
        problem = until(poll, timeout, 1)
        if problem:
            raise Failed(f"{name}: {problem}, {timeout:g} s after its kubelet was restarted")
        if guarded:
            # Use admin credentials: a kubelet may not read a pod while it is being recreated.
            static.Pods(member.admin_client(), name).wait_until_stable(timeout)

    if not check and guarded:
        guard.stop(*guarded, guard.Stop(name, timeout=timeout), restart_kubelet)
    elif not check:
        restart_kubelet()
    return True


def node_problem(node: Object | None, target: str) -> str:
    """Return why a node is not ready at the target version; empty if it is."""
    if node is None:
        return "the node is not registered"
    version = node["status"]["nodeInfo"]["kubeletVersion"]
    if version != target:
        return f"its kubelet reports version {version}"
    return not_ready_reason(node)
