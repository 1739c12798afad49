# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`status`, `switchover`, `restart` and `reboot` on control plane nodes and workers."""

from __future__ import annotations

import pytest

from molecule.kubernetes.conftest import CONTROL, NODES, WORKERS, Cluster
from tests.chaos.services.kubernetes import Kubernetes
from tests.operating import Holdfast, assert_no_lost_writes
from tests.waiting import eventually

#: The writers run on the first worker, which is never rebooted.
CLIENT, WORKER = WORKERS
MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml"


def cordoned(cluster: Cluster) -> set[str]:
    return {
        node["metadata"]["name"] for node in cluster.get_json("nodes")["items"] if node["spec"].get("unschedulable")
    }


def shop_nodes(cluster: Cluster) -> set[str]:
    cluster.kubectl("-n maintenance rollout status deployment shop --timeout=120s")
    return {pod["spec"]["nodeName"] for pod in cluster.get_json("-n maintenance pods")["items"]}


@pytest.fixture
def shop(cluster: Cluster) -> None:
    """A deployment whose two pods run on the second worker."""
    image = cluster.lab.evaluate("lookup('holdfast.platform.image', 'pause')")
    cluster.reset_namespace("maintenance")
    cluster.kubectl(f"cordon {CLIENT}")
    try:
        cluster.kubectl(f"-n maintenance create deployment shop --replicas=2 --image={image}")
        assert shop_nodes(cluster) == {WORKER}
    finally:
        cluster.kubectl(f"uncordon {CLIENT}")


def test_status_lists_all_nodes_and_the_etcd_leader(holdfast: Holdfast) -> None:
    services = holdfast.services()
    assert services["kubernetes"]["leader"] == Kubernetes(holdfast.lab).leader()
    assert [entry["host"] for entry in services["kubernetes"]["members"]] == list(CONTROL)
    assert services["kubernetes"]["last_backup"]
    assert services["kubernetes"]["certificate_expires"]
    assert {entry["host"] for entry in services["kubernetes_node"]["members"]} == set(NODES)
    repositories = holdfast.json("backup", "list", "kubernetes")["repositories"]
    assert [entry["repository"] for entry in repositories if entry["backups"]] == ["backup-a1", "backup-b1"]


def test_a_stopped_api_server_degrades_the_status_and_blocks_a_reboot(holdfast: Holdfast) -> None:
    boots = holdfast.boots()
    holdfast.lab.run(CONTROL[2], f"mv {MANIFEST} /root/")
    try:
        eventually(lambda: holdfast.services()["kubernetes"]["state"] == "degraded", 120, "the API server stops", 5)
        assert "API server: " in holdfast("status", code=1)
        refused = holdfast("reboot", "--host", CONTROL[0], "--yes", code=2)
        assert f"kubernetes is not serving on {CONTROL[2]}" in refused
    finally:
        holdfast.lab.run(CONTROL[2], f"mv /root/kube-apiserver.yaml {MANIFEST}")
    assert holdfast.boots() == boots


def test_a_switchover_moves_the_etcd_leader(holdfast: Holdfast) -> None:
    service = Kubernetes(holdfast.lab)
    target = max(set(CONTROL) - {service.leader()})
    assert f"{target} is now the leader" in holdfast("switchover", "kubernetes", "--to", target, "--yes")
    assert service.leader() == target


@pytest.mark.usefixtures("shop")
def test_a_restart_drains_the_node_and_uncordons_it(holdfast: Holdfast, cluster: Cluster) -> None:
    def started() -> int:
        return int(holdfast.lab.run(WORKER, "systemctl show kubelet --value -p ExecMainStartTimestampMonotonic"))

    before = started()
    holdfast("restart", "kubernetes_node", "--host", WORKER, "--yes")
    assert started() > before
    assert shop_nodes(cluster) == {CLIENT}
    assert not cordoned(cluster)
    assert "reboot its hosts instead" in holdfast("restart", "kubernetes", "--yes", code=2)


@pytest.mark.usefixtures("shop")
def test_a_disruption_budget_stops_a_reboot_until_it_allows_the_drain(holdfast: Holdfast, cluster: Cluster) -> None:
    before, reboot = holdfast.boots(), ("reboot", "--host", WORKER, "--yes")
    cluster.kubectl("-n maintenance create poddisruptionbudget keep --selector=app=shop --max-unavailable=0")
    refused = holdfast(*reboot, "-e", "kubernetes_node_drain_timeout=20", code=2)
    assert "is blocked by PodDisruptionBudget keep" in " ".join(refused.split())
    assert holdfast.boots() == before
    assert cordoned(cluster) == {WORKER}
    cluster.kubectl("-n maintenance delete poddisruptionbudget keep")
    assert "Resuming the operation" in holdfast(*reboot)
    assert holdfast.boots() == {**before, WORKER: before[WORKER] + 1}
    assert shop_nodes(cluster) == {CLIENT}
    assert not cordoned(cluster)


def test_a_reboot_of_the_control_planes_loses_no_write_and_keeps_the_cordons_of_others(
    holdfast: Holdfast, cluster: Cluster, capsys: pytest.CaptureFixture[str]
) -> None:
    before = holdfast.boots()
    cluster.kubectl(f"cordon {CONTROL[1]}")
    holdfast("drain", "--host", CONTROL[2], "--yes")
    with assert_no_lost_writes(holdfast.lab, ["kubernetes"], CLIENT) as lines:
        holdfast("reboot", *(f"--host={host}" for host in CONTROL), "--yes")
    with capsys.disabled():
        print("", *lines, sep="\n")
    assert holdfast.boots() == {host: count + (host in CONTROL) for host, count in before.items()}
    assert cordoned(cluster) == set(CONTROL[1:])
    holdfast("undrain", "--host", CONTROL[2], "--yes")
    cluster.kubectl(f"uncordon {CONTROL[1]}")
    assert not cordoned(cluster)
