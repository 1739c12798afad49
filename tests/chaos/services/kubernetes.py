# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos adapter for a kubeadm cluster with stacked etcd: its client, leader, sync check and specific faults."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from tests.chaos import faults
from tests.chaos.faults import Skipped
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError
from tests.waiting import eventually

NAMESPACE = "holdfast-chaos"
ADMIN = "kubectl --kubeconfig /etc/kubernetes/admin.conf"
KUBECTL = f"timeout 10 {ADMIN} --request-timeout=8s"
PKI = "/etc/kubernetes/pki/etcd"
#: Allowed cost of a zone failure (requirements, row K2): an etcd election plus the load balancer's detection time.
ZONE = Limits(gap=5.0)
APPLICATION = Path(__file__).with_name("kubernetes_application.yml")
BASE_MANIFESTS = f"""
apiVersion: v1
kind: Namespace
metadata: {{name: {NAMESPACE}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{name: writer, namespace: {NAMESPACE}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{name: writer, namespace: {NAMESPACE}}}
rules: [{{apiGroups: [""], resources: [configmaps], verbs: [create]}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{name: writer, namespace: {NAMESPACE}}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: Role, name: writer}}
subjects: [{{kind: ServiceAccount, name: writer, namespace: {NAMESPACE}}}]
"""


class Kubernetes(Service):
    """One control plane node per zone, each with an etcd member."""

    name = "kubernetes"
    client = Path(__file__).with_name("kubernetes_client.py")
    rate = 5.0

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("kubernetes")

    @cached_property
    def clients(self) -> Sequence[str]:
        return self.lab.group("kubernetes_worker")

    def kubectl(self, command: str, stdin: str = "") -> str:
        """Run kubectl on the first control plane node that responds, and return its output."""
        for host in self.members:
            output = self.lab.run(host, f"{KUBECTL} {command} && echo .", stdin, check=False)
            if output.endswith(".\n"):
                return output[:-2]
        raise LabError(f"no control plane node responds: kubectl {command}")

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - every node has a balancer
        self.kubectl("apply -f - >/dev/null", BASE_MANIFESTS)
        return {
            "run": run,
            "host": "127.0.0.1",
            "port": 7443,
            "ca": "/etc/kubernetes/pki/ca.crt",  # read for each connection, as clients should
            "token": self.kubectl(f"-n {NAMESPACE} create token writer --duration=2h").strip(),
            "namespace": NAMESPACE,
            "timeout": 2,
        }

    def application(self) -> str:
        container = "{.spec.template.spec.containers[0].image}"
        image = self.kubectl(f"-n kube-system get deployment coredns -o jsonpath='{container}'")
        self.kubectl(
            "apply -f - >/dev/null", BASE_MANIFESTS + APPLICATION.read_text(encoding="utf-8").replace("IMAGE", image)
        )
        zones = {self.lab.containers[host].labels["holdfast.zone"] for host in self.members}

        def is_spread() -> bool:
            slices = self.kubectl(f"-n {NAMESPACE} get endpointslices -l kubernetes.io/service-name=web -o json")
            rollout = self.kubectl(f"-n {NAMESPACE} rollout status deployment web --watch=false")
            return "successfully rolled out" in rollout and served_zones(json.loads(slices)["items"]) == zones

        eventually(is_spread, 240, "each zone has an application pod that serves its requests")
        address = self.kubectl(f"-n {NAMESPACE} get service web -o jsonpath='{{.spec.clusterIP}}'")
        return f"http://{address}/health"

    def api_server_versions(self) -> set[str]:
        """Return the API server versions from the manifests, skipping any manifest that is being replaced."""
        image = "grep -o 'kube-apiserver:v.*' /etc/kubernetes/manifests/kube-apiserver.yaml"
        images = [self.lab.run(host, image, check=False) for host in self.members]
        return {line.strip().partition(":")[2] for line in images if line}

    def etcd(self) -> dict[str, Mapping[str, Any]]:
        """Return the status of each responding etcd member by host, or nothing if no host can be queried."""
        urls = ",".join(f"https://{self.lab.address(host)}:2379" for host in self.members)
        tls = f"--cacert={PKI}/ca.crt --cert={PKI}/healthcheck-client.crt --key={PKI}/healthcheck-client.key"
        command = f"etcdctl --dial-timeout=2s --command-timeout=3s {tls} --endpoints={urls} endpoint status -w json"
        names = {self.lab.address(host): host for host in self.members}
        for host in self.members:
            output = self.lab.run(host, f"{command} 2>/dev/null", check=False)
            if output.startswith("["):
                statuses = json.loads(output)
                return {names[entry["Endpoint"].split("/")[2].split(":")[0]]: entry["Status"] for entry in statuses}
        return {}

    def leader(self) -> str:
        for host, status in self.etcd().items():
            if status.get("leader") == status["header"]["member_id"]:
                return host
        raise LabError("etcd has no leader")

    def sync_problem(self) -> str:
        responding = self.etcd()
        if missing := sorted(set(self.members) - set(responding)):
            return f"etcd does not respond on {', '.join(missing)}"
        for host in self.members:
            server_flag = f"--server=https://{self.lab.address(host)}:6443"
            if self.lab.run(host, f"{KUBECTL} {server_flag} get --raw /readyz 2>/dev/null", check=False) != "ok":
                return f"the API server on {host} is not ready"
        nodes = json.loads(self.kubectl("get nodes -o json"))["items"]
        if unready := not_ready(nodes):
            return f"not ready: {', '.join(unready)}"
        return ""

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """A long fault leaves thousands of ConfigMaps, which take longer to list than `KUBECTL` allows."""
        numbers = {}
        for host in self.members:
            command = (
                f"{ADMIN} --server=https://{self.lab.address(host)}:6443"
                f" -n {NAMESPACE} get configmaps -l run={run} -o jsonpath='{{.items[*].data.number}}'"
            )
            numbers[host] = [int(number) for number in self.lab.run(host, command, timeout=180).split()]
        return numbers


def not_ready(nodes: Sequence[Mapping[str, Any]]) -> list[str]:
    """Names of nodes that are not ready."""
    return sorted(node["metadata"]["name"] for node in nodes if kube.not_ready_reason(node))


def served_zones(slices: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the zones whose requests go to a ready local pod, according to a Service's EndpointSlices."""
    endpoints = [endpoint for endpoint_slice in slices for endpoint in endpoint_slice.get("endpoints") or ()]
    ready = [endpoint for endpoint in endpoints if endpoint["conditions"].get("ready")]
    return {zone["name"] for endpoint in ready for zone in endpoint.get("hints", {}).get("forZones", ())}


class KillEtcd(faults.Kill):
    what = "kill -9 of the etcd leader"
    limits = ZONE
    command = "pkill -KILL -x etcd"


class KillApiServer(faults.Kill):
    what = "kill -9 of the API server on the etcd leader's host"
    limits = ZONE
    command = "pkill -KILL -x kube-apiserver"


class _ControllerKilled(faults.ControllerKilled):
    """A run must not cause a longer write gap than a zone failure."""

    service: Kubernetes
    limits = Limits(gap=ZONE.gap, in_sync=None)

    def is_midway(self) -> bool:
        time.sleep(0.5)  # limits the load that polling puts on the machine
        return self.halfway()

    def halfway(self) -> bool:
        raise NotImplementedError


class ControllerKilledJoin(_ControllerKilled):
    """Targets a control plane node that is not the etcd leader and not in the clients' zone."""

    what = "a control plane node is replaced by an empty host, and the controller is killed during the join"
    playbook = "playbooks/site.yml"

    def select_victims(self) -> None:
        super().select_victims()
        self.victims = self.others()[:1]
        self.zones = {self.zone(self.victims[0])}

    def inject(self) -> None:
        self.lab.renew(self.victims[0])
        super().inject()

    def halfway(self) -> bool:
        return "join" in self.lab.run(self.victims[0], "cat /etc/kubernetes/holdfast-begun", check=False)


class ControllerKilledUpgrade(_ControllerKilled):
    what = "the controller is killed when only some API servers are upgraded"
    playbook = "playbooks/upgrade.yml"

    def select_victims(self) -> None:
        super().select_victims()
        self.options = ["--tags", "kubernetes"]
        target = "v" + self.lab.evaluate("lookup('holdfast.platform.artifact', 'kubernetes')")
        if self.service.api_server_versions() == {target}:
            raise Skipped(f"the cluster already runs {target}, the version in the lock file")

    def halfway(self) -> bool:
        return len(self.service.api_server_versions()) > 1


SERVICE = Kubernetes
Kubernetes.faults = {
    **faults.zone_faults(ZONE),
    "kill-etcd": KillEtcd,
    "kill-api-server": KillApiServer,
    "controller-join": ControllerKilledJoin,
    "controller-upgrade": ControllerKilledUpgrade,
}
