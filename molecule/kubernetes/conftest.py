# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cluster fixture for this scenario's tests."""

from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass
from typing import Any

import pytest

from tests.integration.conftest import ROOT, RunningLab

CONTROL = ("control-a1", "control-b1", "control-c1")
WORKERS = ("application-a1", "application-b1")
NODES = (*CONTROL, *WORKERS)
KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=30s"
SITE = ROOT / "playbooks/site.yml"
TAGS = ("--tags", "kubernetes_node,kubernetes,kubernetes_worker,kubernetes_content")
ETCDCTL = (
    "etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt "
    "--key /etc/kubernetes/pki/etcd/healthcheck-client.key"
)


@dataclass(frozen=True)
class Cluster:
    """The cluster of a running lab."""

    lab: RunningLab

    def kubectl(self, arguments: str, stdin: str = "", *, host: str = CONTROL[0], check: bool = True) -> str:
        """Run kubectl on a control plane node and return its output."""
        return self.lab.run(host, f"{KUBECTL} {arguments}", stdin, check=check, timeout=300)

    def reset_namespace(self, namespace: str) -> None:
        """Recreate a namespace, so that it has no objects from an earlier test."""
        self.kubectl(f"delete namespace {namespace} --ignore-not-found --wait")
        self.kubectl(f"create namespace {namespace}")

    def get_json(self, arguments: str) -> Any:
        """Return an object or a list of objects from the API."""
        return json.loads(self.kubectl(f"get -o json {arguments}"))

    def in_pod(self, node: str, uid: str, program: str, payload: Any) -> Any:
        """Run a script with the node's Python in a pod's network namespace, because the images have no tools."""
        find = f"grep -l {uid.replace('-', '_')} /proc/[0-9]*/cgroup | head -1 | cut -d/ -f3"
        command = f"nsenter -t $({find}) -n python3 -c '{program}'"
        return json.loads(self.lab.run(node, command, json.dumps(payload), timeout=120))

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run a site playbook with only the kubernetes_content tag."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", "kubernetes_content", *options)


@pytest.fixture(scope="session")
def cluster(lab: RunningLab) -> Cluster:
    return Cluster(lab)
