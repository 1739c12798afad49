# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotation of the cluster's CAs under write load."""

from __future__ import annotations

import time

import pytest

from molecule.kubernetes.conftest import CONTROL, KUBECTL, NODES, Cluster
from tests.chaos.judge import acknowledged
from tests.chaos.ledger import Ledger, writing
from tests.chaos.services.kubernetes import Kubernetes
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged

PKI = "/etc/kubernetes/pki"
CA_SECRETS = ("ca", "etcd_ca", "front_proxy_ca")
LEAVES = {
    "ca": ("apiserver.crt", "apiserver-kubelet-client.crt"),
    "etcd/ca": ("etcd/server.crt", "etcd/peer.crt", "apiserver-etcd-client.crt"),
    "front-proxy-ca": ("front-proxy-client.crt",),
}


def count_certificates(lab: RunningLab, host: str, file: str) -> int:
    """Count the certificates in a file."""
    return int(lab.run(host, f"grep -c BEGIN {file}"))


def test_ca_rotation_replaces_all_cas_and_loses_no_write(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> None:
    lab, service = cluster.lab, Kubernetes(cluster.lab)
    ledger = Ledger(lab, service.clients[0], service.rate)
    old = lab.run(CONTROL[0], f"cat {PKI}/ca.crt")
    lab.run(CONTROL[0], "cp -p /etc/kubernetes/admin.conf /root/old.conf")
    paths = ",".join(f"kubernetes/{name}" for name in CA_SECRETS)
    started = time.monotonic()
    with writing(ledger, service.client, service.prepare(ledger.host, "ca"), "authorities") as entries:
        assert_succeeded(lab.make("rotate", f"SECRET={paths}"))
    seconds = time.monotonic() - started
    numbers, gap = acknowledged(entries)
    with capsys.disabled():
        print(f"\nrotated three CAs in {seconds:.0f} s: {len(numbers)} writes acknowledged, longest gap {gap:.1f} s")
    assert all(numbers <= set(stored) for stored in service.present("ca").values())
    for node in NODES:
        assert count_certificates(lab, node, f"{PKI}/ca.crt") == 1
        assert lab.run(node, f"cat {PKI}/ca.crt") != old
        for name in ("client", "server"):
            lab.run(node, f"openssl verify -CAfile {PKI}/ca.crt /var/lib/kubelet/pki/kubelet-{name}-current.pem")
    for node in CONTROL:
        for ca, leaves in LEAVES.items():
            lab.run(node, f"cd {PKI} && openssl verify -CAfile {ca}.crt {' '.join(leaves)}")
    # The old admin kubeconfig is rejected, even if the client skips server verification.
    lab.run(CONTROL[0], "sed -i '/certificate-authority-data/d' /root/old.conf")
    old_admin = f"{KUBECTL} --kubeconfig /root/old.conf --insecure-skip-tls-verify get nodes 2>&1; rm /root/old.conf"
    assert "must be logged in" in lab.run(CONTROL[0], old_admin, check=False)
    assert_unchanged(lab.play(ROOT / "playbooks/site.yml"))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))
