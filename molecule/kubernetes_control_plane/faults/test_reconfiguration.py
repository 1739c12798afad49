# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes to the control plane: flags, rollback, certificates and etcd maintenance."""

from __future__ import annotations

import json

import pytest

from molecule.kubernetes.conftest import CONTROL, SITE, TAGS, Cluster
from tests.integration.conftest import RunningLab
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually


def api_server_pids(lab: RunningLab) -> dict[str, str]:
    """Return the API server PIDs by host."""
    return {host: lab.run(host, "pgrep -x kube-apiserver") for host in CONTROL}


def test_invalid_api_server_flags_are_reported_before_any_restart(cluster: Cluster) -> None:
    lab = cluster.lab
    before = api_server_pids(lab)
    # This flag conflicts with the role's authentication configuration file.
    refused = lab.play(SITE, *TAGS, "-e", json.dumps({"kubernetes_api_arguments": {"oidc-issuer-url": "https://sso"}}))
    assert refused.returncode != 0
    assert "kube-apiserver rejects its flags" in refused.stdout
    assert api_server_pids(lab) == before
    assert_succeeded(lab.play(SITE, *TAGS))  # reverts the reference file kubeadm.yaml to the inventory's values
    assert api_server_pids(lab) == before


@pytest.mark.full
def test_a_failing_api_server_is_rolled_back_and_the_others_are_untouched(cluster: Cluster) -> None:
    lab = cluster.lab
    before = api_server_pids(lab)
    # The API server reads this file only after it has validated its flags.
    refused = lab.play(SITE, *TAGS, "-e", json.dumps({"kubernetes_api_arguments": {"audit-policy-file": "/nowhere"}}))
    assert refused.returncode != 0
    assert "Rolled back to the previous manifests, now ready" in refused.stdout
    assert refused.stdout.count("failed earlier in this run: see the error for that host") >= 1
    after = api_server_pids(lab)
    assert len([host for host in CONTROL if after[host] != before[host]]) == 1
    assert_succeeded(lab.play(SITE, *TAGS))
    assert api_server_pids(lab) == after


@pytest.mark.full
def test_manifests_are_repaired_when_no_api_server_responds(cluster: Cluster) -> None:
    lab = cluster.lab
    manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
    for host in CONTROL:
        lab.run(host, f"sed -i 's/^    - kube-apiserver$/&\\n    - --no-such-flag/' {manifest}")
    gone = "! pgrep -x kube-apiserver"
    eventually(lambda: all(lab.run(host, f"{gone} && echo gone", check=False) for host in CONTROL), 120, "all are down")
    assert_succeeded(lab.play(SITE, *TAGS))
    assert cluster.get_json("nodes")["items"]
    assert_unchanged(lab.play(SITE, *TAGS))


def test_etcd_maintenance_runs_on_the_leader_only(cluster: Cluster) -> None:
    """The script is tested with the standalone etcd; this checks that it can reach the cluster's etcd."""
    journal = "journalctl -q -o cat -u holdfast-maintain-kubernetes -n 6"
    outputs = [cluster.lab.run(host, f"systemctl start holdfast-maintain-kubernetes; {journal}") for host in CONTROL]
    assert sum("skipped: the leader runs the maintenance" in output for output in outputs) == len(CONTROL) - 1
    assert not any("etcd maintenance failed" in output for output in outputs)


@pytest.mark.full
def test_a_changed_flag_is_rolled_out_to_all_control_plane_nodes(cluster: Cluster) -> None:
    lab = cluster.lab
    flag = ("-e", json.dumps({"kubernetes_api_arguments": {"goaway-chance": "0.001"}}))
    output = assert_succeeded(lab.play(SITE, *TAGS, "--check", "--diff", *flag))
    assert "--goaway-chance=0.001" in output
    assert_succeeded(lab.play(SITE, *TAGS, *flag))
    for host in CONTROL:
        assert "--goaway-chance=0.001" in lab.run(host, "tr '\\0' '\\n' < /proc/$(pgrep -x kube-apiserver)/cmdline")
    config = cluster.get_json("-n kube-system configmap kubeadm-config")["data"]["ClusterConfiguration"]
    assert "goaway-chance" in config
    assert_unchanged(lab.play(SITE, *TAGS, *flag))
    assert_succeeded(lab.play(SITE, *TAGS))
    for host in CONTROL:
        assert "goaway-chance" not in lab.run(host, "tr '\\0' '\\n' < /proc/$(pgrep -x kube-apiserver)/cmdline")


def test_a_new_api_name_is_added_to_certificates_without_a_restart(cluster: Cluster) -> None:
    lab = cluster.lab

    def served_names(host: str) -> str:
        """Return the SANs of the certificate that an API server presents."""
        served = f"openssl s_client -connect {lab.address(host)}:6443 </dev/null 2>/dev/null"
        return lab.run(host, f"{served} | openssl x509 -noout -ext subjectAltName")

    processes = {host: lab.run(host, "pgrep -x kube-apiserver") for host in CONTROL}
    name = ("-e", json.dumps({"kubernetes_api_names": ["api.example.org"]}))
    assert_succeeded(lab.play(SITE, *TAGS, *name))
    eventually(
        lambda: all("api.example.org" in served_names(host) for host in CONTROL), 90, "API servers serve the name"
    )
    assert {host: lab.run(host, "pgrep -x kube-apiserver") for host in CONTROL} == processes
    assert_unchanged(lab.play(SITE, *TAGS, *name))
    assert_succeeded(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_expiring_certificates_are_renewed_with_a_rolling_restart(cluster: Cluster) -> None:
    lab = cluster.lab
    read_serials = (
        "for f in apiserver etcd/server etcd/peer; do openssl x509 -noout -serial -in /etc/kubernetes/pki/$f.crt; done"
    )
    before = {host: lab.run(host, read_serials) for host in CONTROL}
    processes = {host: lab.run(host, "pgrep -x 'etcd|kube-apiserver'") for host in CONTROL}
    old = ("-e", "kubernetes_certificate_renew_days=400")
    assert "renew" in assert_succeeded(lab.play(SITE, *TAGS, "--check", "-v", *old))
    assert_succeeded(lab.play(SITE, *TAGS, *old))
    for host in CONTROL:
        assert not set(lab.run(host, read_serials).split()) & set(before[host].split())
        assert not set(lab.run(host, "pgrep -x 'etcd|kube-apiserver'").split()) & set(processes[host].split())
        # The API server presents the renewed certificate.
        served = f"openssl s_client -connect {lab.address(host)}:6443 </dev/null 2>/dev/null"
        assert lab.run(host, f"{served} | openssl x509 -noout -serial").strip() in lab.run(host, read_serials)
    assert_unchanged(lab.play(SITE, *TAGS))
