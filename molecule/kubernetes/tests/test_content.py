# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Managed objects match the inventory: drift is reverted, and unmanaged objects are preserved."""

from __future__ import annotations

import json

import pytest

from molecule.kubernetes.conftest import CONTROL, NODES, WORKERS, Cluster
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually


def test_drift_is_reverted(cluster: Cluster) -> None:
    cluster.kubectl(f"label node {WORKERS[0]} platform.holdfast/pool=other example.org/theirs=1 --overwrite")
    cluster.kubectl("-n kube-system delete pdb coredns")
    cluster.kubectl("-n kube-system scale deployment coredns --replicas=1")
    refused = cluster.play("verify")
    assert refused.returncode != 0
    output = assert_succeeded(cluster.play("site"))
    assert " changed " in output.partition("\nservice ")[0]
    labels = cluster.get_json(f"node {WORKERS[0]}")["metadata"]["labels"]
    assert (labels["platform.holdfast/pool"], labels["example.org/theirs"]) == ("application", "1")
    cluster.kubectl("-n kube-system get pdb coredns")
    assert cluster.get_json("-n kube-system deployment coredns")["status"]["readyReplicas"] == 3
    assert_unchanged(cluster.play("site"))
    cluster.kubectl(f"label node {WORKERS[0]} example.org/theirs-")


def test_each_zone_has_a_coredns_replica(cluster: Cluster) -> None:
    pods = cluster.get_json("-n kube-system pods -l k8s-app=kube-dns")["items"]
    nodes = [pod["spec"]["nodeName"] for pod in pods if "deletionTimestamp" not in pod["metadata"]]
    zones = {cluster.get_json(f"node {node}")["metadata"]["labels"]["topology.kubernetes.io/zone"] for node in nodes}
    assert zones == {"a", "b", "c"}


# A CSR with a node's credentials for a name that does not belong to the node.
FOREIGN_CSR = """
cd /tmp && openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout /dev/null \
  -subj /O=system:nodes/CN=system:node:application-a1 -addext subjectAltName=DNS:kubernetes.default 2>/dev/null \
  | base64 -w0
"""


def test_a_csr_for_a_foreign_name_is_not_approved(cluster: Cluster) -> None:
    spec = {
        "signerName": "kubernetes.io/kubelet-serving",
        "usages": ["digital signature", "server auth"],
        "request": cluster.lab.run(CONTROL[0], FOREIGN_CSR).strip(),
    }
    metadata = {"name": "foreign"}
    csr = {
        "apiVersion": "certificates.k8s.io/v1",
        "kind": "CertificateSigningRequest",
        "metadata": metadata,
        "spec": spec,
    }
    cluster.kubectl("create -f - --as=system:node:application-a1 --as-group=system:nodes", json.dumps(csr))
    try:
        result = cluster.play("site")
        output = assert_succeeded(result) + result.stderr
        reason = "it contains kubernetes.default, which the inventory does not list for application-a1"
        assert reason in " ".join(output.split())
        assert cluster.get_json("csr foreign")["status"] == {}
        assert reason in " ".join(cluster.play("verify").stdout.split())
    finally:
        cluster.kubectl("delete csr foreign")


def test_the_timer_approves_a_valid_kubelet_csr(cluster: Cluster) -> None:
    """A kubelet that lost its certificate gets a new one without an Ansible run."""
    node = WORKERS[1]
    cluster.lab.run(node, "rm -f /var/lib/kubelet/pki/kubelet-server-* && systemctl restart kubelet")

    def is_serving() -> bool:
        cluster.lab.run(CONTROL[1], "systemctl start holdfast-kubernetes-approve.service")
        return "kubelet" in cluster.kubectl(
            f"get --raw /api/v1/nodes/{node}/proxy/metrics | head -c 100000", check=False
        )

    eventually(is_serving, 300, "the kubelet has a certificate", pause=3)


@pytest.mark.full
def test_a_local_volume_persists_data_across_pods(cluster: Cluster) -> None:
    """An etcd pod claims a node directory, and the next pod reads the data that the previous pod wrote."""
    node = CONTROL[2]
    cluster.lab.run(node, "mkdir -p /srv/volumes/1")
    volume = {"node": node, "path": "/srv/volumes/1", "size": "1Gi", "class": "fast-ssd"}
    declared = json.dumps({"kubernetes_content_local_volumes": [volume]})
    image = cluster.get_json(f"-n kube-system pod etcd-{node}")["spec"]["containers"][0]["image"]
    command = [
        "etcd",
        "--data-dir=/data/etcd",
        "--listen-client-urls=http://0.0.0.0:2379",
        "--advertise-client-urls=http://127.0.0.1:2379",
    ]
    metadata = {"name": "volume", "namespace": "default"}
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": metadata,
        "spec": {
            "accessModes": ["ReadWriteOnce"],
            "storageClassName": "fast-ssd",
            "resources": {"requests": {"storage": "1Gi"}},
        },
    }
    container = {
        "name": "etcd",
        "image": image,
        "command": command,
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": metadata,
        "spec": {
            "terminationGracePeriodSeconds": 1,
            "tolerations": [{"operator": "Exists"}],
            "containers": [container],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "volume"}}],
        },
    }

    def etcdctl(arguments: str) -> str:
        address = cluster.get_json("pod volume")["status"]["podIP"]
        return cluster.lab.run(CONTROL[0], f"etcdctl --endpoints=http://{address}:2379 {arguments}")

    try:
        assert_succeeded(cluster.play("site", "-e", declared))
        for number in range(2):
            manifest = {"apiVersion": "v1", "kind": "List", "items": [claim, pod]}
            cluster.kubectl("apply -f -", json.dumps(manifest))
            cluster.kubectl("wait pod volume --for=condition=Ready --timeout=120s")
            assert cluster.get_json("pod volume")["spec"]["nodeName"] == node
            eventually(lambda: etcdctl("endpoint health") or "healthy", 60, "the pod's etcd is healthy")
            if number:
                assert etcdctl("get kept --print-value-only").strip() == "yes"
            else:
                etcdctl("put kept yes")
            cluster.kubectl("delete pod volume --wait")
    finally:
        cluster.kubectl("delete pod,pvc volume --ignore-not-found --wait")
        assert_succeeded(cluster.play("site"))
    assert cluster.kubectl(f"get pv {node}-srv-volumes-1", check=False) == ""
    cluster.lab.run(node, "rm -rf /srv/volumes")


def test_all_nodes_are_declared(cluster: Cluster) -> None:
    nodes = cluster.get_json("nodes")["items"]
    assert {node["metadata"]["name"] for node in nodes} == set(NODES)
    assert {node["metadata"]["labels"]["topology.kubernetes.io/region"] for node in nodes} == {"kubernetes"}
