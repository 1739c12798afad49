# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approval of kubelet serving CSRs on a real API server: through the API client, the script and the module."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import approve
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from tests.integration.conftest import BIN_DIRECTORY, ROOT
from tests.integration.kubernetes.conftest import Cluster
from tests.unit.plugins.module_utils._kubernetes.test_approve import NODES, at, dns, pem

pytestmark = pytest.mark.full  # an API server takes minutes to build


def submit_csr(cluster: Cluster, name: str, request: str, *, user: str = "system:node:n1") -> None:
    """Submit a CSR, as a kubelet does when it starts."""
    spec = {
        "signerName": approve.SIGNER,
        "usages": ["digital signature", "server auth"],
        "request": request,
    }
    metadata = {"name": name}
    item = {
        "apiVersion": "certificates.k8s.io/v1",
        "kind": "CertificateSigningRequest",
        "metadata": metadata,
        "spec": spec,
    }
    impersonation = [f"--as={user}", "--as-group=system:nodes", "--as-group=system:masters"]
    cluster.kubectl("create", "-f", "-", *impersonation, stdin=json.dumps(item))


def conditions(cluster: Cluster, name: str) -> list[str]:
    live: Any = cluster.get_json("csr", name)
    return [item["type"] for item in live["status"].get("conditions", [])]


@pytest.fixture(params=["client", "kubectl"])
def transport(request: pytest.FixtureRequest, cluster: Cluster, client: kube.Client) -> approve.Requester:
    """Both transports to the API: the client and kubectl."""
    if request.param == "client":
        return client.request_unless_stale
    return approve.kubectl_requester(str(cluster.kubeconfig))


def test_only_csrs_for_declared_names_are_approved(
    cluster: Cluster, transport: approve.Requester, request: pytest.FixtureRequest
) -> None:
    name = str(request.node.callspec.id)
    submit_csr(cluster, f"good-{name}", pem())
    submit_csr(cluster, f"foreign-{name}", pem(names=[*dns("n1"), *at("10.0.9.9")]))
    assert approve.approve(transport, NODES, check=True)[0] == ["n1"]
    assert conditions(cluster, f"good-{name}") == []
    approved, pending = approve.approve(transport, NODES)
    assert approved == ["n1"]
    assert "10.0.9.9, which the inventory does not list for n1" in pending[f"foreign-{name}"]
    assert conditions(cluster, f"good-{name}") == ["Approved"]
    assert conditions(cluster, f"foreign-{name}") == []
    assert approve.approve(transport, NODES)[0] == []


def test_approval_does_not_apply_to_a_recreated_csr(
    cluster: Cluster, transport: approve.Requester, request: pytest.FixtureRequest
) -> None:
    """A CSR that was recreated under the same name after the check is a different request."""
    name = f"swapped-{request.node.callspec.id}"
    submit_csr(cluster, name, pem())
    (checked,) = [item for item in approve.pending_requests(transport) if item["metadata"]["name"] == name]
    cluster.kubectl("delete", "csr", name)
    submit_csr(cluster, name, pem(names=dns("kubernetes")))
    assert transport("PUT", f"{approve.PATH}/{name}/approval", approve.with_approval(checked)) is None
    assert conditions(cluster, name) == []


def test_nodes_module_approves_csrs_and_is_idempotent(cluster: Cluster, tmp_path: Path) -> None:
    """Covers an existing node, a missing node and a valid CSR. The second run changes nothing."""
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2"}}
    cluster.kubectl("apply", "--server-side", "-f", "-", stdin=json.dumps(node))
    submit_csr(cluster, "module", pem())

    def play(*options: str) -> str:
        task = {
            "nodes": {"n2": {"labels": {"zone": "a"}}, "n9": {}},
            "identities": NODES,
            "kubeconfig": str(cluster.kubeconfig),
        }
        tasks = [
            {"name": "Reconcile", "holdfast.platform.kubernetes_nodes": task, "register": "done"},
            {
                "name": "Print",
                "ansible.builtin.debug": {"msg": "absent={{ done.absent }} approved={{ done.approved }}"},
            },
        ]
        playbook = tmp_path / "play.yml"
        playbook.write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
        environment = {
            **os.environ,
            "PATH": f"{cluster.binaries}:{os.environ['PATH']}",
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
        }
        inventory = tmp_path / "hosts.yml"
        inventory.write_text(yaml.safe_dump({"all": {"hosts": {"localhost": {"ansible_connection": "local"}}}}))
        argv = [BIN_DIRECTORY / "ansible-playbook", "-i", inventory, playbook, *options]
        done = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout
        return done.stdout

    for output in (play("--check"), play()):
        assert "changed=1" in output
        assert "absent=['n9'] approved=['n1']" in output
    assert conditions(cluster, "module") == ["Approved"]
    again = play()
    assert "changed=0" in again
    assert "approved=[]" in again
