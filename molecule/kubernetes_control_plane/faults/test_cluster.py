# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Control plane reconfiguration, node loss, interrupted runs and restores."""

from __future__ import annotations

import base64
import json
import time

import pytest

from molecule.kubernetes.conftest import CONTROL, KUBECTL, WORKERS, Cluster
from tests.integration.conftest import ROOT, RunningLab
from tests.lab.running import ANSIBLE_MODULES
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

SITE = ROOT / "playbooks/site.yml"
TAGS = ("--tags", "kubernetes_node,kubernetes,kubernetes_worker,kubernetes_content")
ETCDCTL = (
    "etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt "
    "--key /etc/kubernetes/pki/etcd/healthcheck-client.key"
)


DATA = "/var/lib/kubernetes/etcd"


def keys_in_use(lab: RunningLab, host: str) -> set[str]:
    """Return the keys that encrypt the Secrets stored in etcd."""
    command = f"{ETCDCTL} get /registry/secrets/ --prefix --print-value-only"
    return set(lab.run(host, f"{command} | grep -a -o 'k8s:enc:secretbox:v1:key-[0-9a-f]*' | sort -u").split())


def configured_keys(lab: RunningLab, host: str) -> list[str]:
    """Return the key names in a node's encryption configuration, with the write key first."""
    file = "/etc/holdfast/kubernetes/encryption.yaml"
    return lab.run(host, f"grep -o 'key-[0-9a-f]*' {file}").split()


def member_ids(lab: RunningLab) -> dict[str, str]:
    """Return the etcd member IDs by name."""
    listed = json.loads(lab.run(CONTROL[1], f"{ETCDCTL} member list -w json"))["members"]
    return {member.get("name", ""): str(member["ID"]) for member in listed}


def test_restore_recovers_deleted_objects_and_drops_newer_ones(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.kubectl("delete namespace kept late --ignore-not-found --wait")
    cluster.kubectl("create namespace kept")
    cluster.kubectl("-n kept create secret generic word --from-literal=word=xyzzy")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    cluster.kubectl("-n kept delete secret word")
    cluster.kubectl("create namespace late")
    # Simulate a dedicated disk: a mount point cannot be renamed.
    lab.run(CONTROL[0], f"mountpoint -q {DATA} || mount --bind {DATA} {DATA}")
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    encoded = cluster.get_json("-n kept secret word")["data"]["word"]
    assert encoded == "eHl6enk="
    assert "late" not in {namespace["metadata"]["name"] for namespace in cluster.get_json("namespaces")["items"]}
    # Controllers and watches work: the Deployment creates pods, and the pods are scheduled.
    cluster.kubectl("-n kube-system rollout restart deployment coredns")
    cluster.kubectl("-n kube-system rollout status deployment coredns --timeout=180s")
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_deploy_starts_nothing_during_an_unfinished_restore(cluster: Cluster) -> None:
    lab = cluster.lab
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    lab.play_and_kill(ROOT / "playbooks/restore.yml", "--tags", "kubernetes", when="Swap the data of all etcd members")
    modules = f"pgrep -f {ANSIBLE_MODULES}"
    eventually(lambda: not lab.run(CONTROL[0], modules, check=False), 200, "the running module exits")
    for parts in (TAGS, ("--tags", "kubernetes")):
        refused = lab.play(SITE, *parts)
        assert refused.returncode != 0
        assert "a restore of kubernetes, started at" in " ".join(refused.stdout.split())
        assert not lab.run(CONTROL[0], "pgrep -x kube-apiserver", check=False)
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert_unchanged(lab.play(SITE, *TAGS))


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


@pytest.mark.full
def test_encryption_key_rotation_rewrites_all_secrets_and_removes_the_old_key(cluster: Cluster) -> None:
    lab = cluster.lab
    before = configured_keys(lab, CONTROL[0])
    assert len(before) == 1
    cluster.reset_namespace("coded")
    cluster.kubectl("-n coded create secret generic word --from-literal=word=xyzzy")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    assert_succeeded(lab.make("rotate", "SECRET=kubernetes/encryption"))
    for host in CONTROL:
        after = configured_keys(lab, host)
        assert len(after) == 1
        assert after != before
    assert keys_in_use(lab, CONTROL[0]) == {f"k8s:enc:secretbox:v1:{after[0]}"}
    assert cluster.get_json("-n coded secret word")["data"]["word"] == "eHl6enk="
    assert_unchanged(lab.play(SITE, *TAGS))
    # A backup from before the rotation is still readable, and is re-encrypted with the current key.
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert cluster.get_json("-n coded secret word")["data"]["word"] == "eHl6enk="
    assert keys_in_use(lab, CONTROL[0]) == {f"k8s:enc:secretbox:v1:{after[0]}"}
    assert_succeeded(lab.play(SITE, *TAGS))
    assert configured_keys(lab, CONTROL[0]) == after


@pytest.mark.full
def test_service_account_key_rotation_invalidates_old_tokens(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("signed")
    token_secret = {
        "apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
        "metadata": {"name": "lasting", "annotations": {"kubernetes.io/service-account.name": "default"}},
    }  # fmt: skip
    cluster.kubectl("-n signed apply -f -", json.dumps(token_secret))
    old = cluster.kubectl("-n signed create token default").strip()

    def whoami(token: str) -> str:
        """Return the identity that an API server assigns to a token, which is passed in a file."""
        config = f'printf \'%s\' "$(cat)" > /run/token; {KUBECTL} --kubeconfig /dev/null --token "$(cat /run/token)"'
        server = f"--server https://{lab.address(CONTROL[1])}:6443 --certificate-authority /etc/kubernetes/pki/ca.crt"
        output = lab.run(CONTROL[1], f"{config} {server} auth whoami 2>&1; rm /run/token", token, check=False)
        return "default" if "system:serviceaccount:signed:default" in output else output.strip()

    def stored_token() -> str:
        return base64.b64decode(cluster.get_json("-n signed secret lasting")["data"]["token"]).decode()

    before = stored_token()
    assert (whoami(old), whoami(before)) == ("default", "default")
    started = time.monotonic()
    assert_succeeded(lab.make("rotate", "SECRET=kubernetes/service_account"))
    print(f"the service account key was rotated in {time.monotonic() - started:.0f} s")
    new = cluster.kubectl("-n signed create token default").strip()
    assert (whoami(new), whoami(stored_token())) == ("default", "default")
    assert "Unauthorized" in whoami(old)
    assert "Unauthorized" in whoami(before)
    # Workloads get new tokens and keep working.
    cluster.kubectl("-n kube-system rollout restart deployment coredns")
    cluster.kubectl("-n kube-system rollout status deployment coredns --timeout=180s")
    assert_unchanged(lab.play(SITE, *TAGS))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))


@pytest.mark.full
def test_the_first_control_plane_node_is_replaced_by_an_empty_host(cluster: Cluster) -> None:
    lab = cluster.lab
    before = member_ids(lab)
    started = time.monotonic()
    lab.renew(CONTROL[0])
    assert_succeeded(lab.play(SITE))
    print(
        f"the first control plane node was replaced in {time.monotonic() - started:.0f} s, including a full deployment"
    )
    after = member_ids(lab)
    assert after.keys() == before.keys()
    assert {name for name in after if after[name] != before[name]} == {CONTROL[0]}
    assert lab.run(CONTROL[0], f"{KUBECTL} --server https://{lab.address(CONTROL[0])}:6443 get --raw /readyz") == "ok"
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
@pytest.mark.parametrize("after", [2.0, 8.0])
def test_an_interrupted_join_resumes(cluster: Cluster, after: float) -> None:
    lab = cluster.lab
    lab.renew(CONTROL[2])
    lab.play_and_kill(SITE, when="Join the cluster", after=after)
    assert_succeeded(lab.play(SITE))
    assert set(member_ids(lab)) == set(CONTROL)
    ready = f"{KUBECTL} --server https://{lab.address(CONTROL[2])}:6443 get --raw /readyz"
    eventually(lambda: lab.run(CONTROL[2], ready, check=False) == "ok", 60, "the API server that joined is ready")
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_the_survivor_recovers_from_quorum_loss_and_other_nodes_join(cluster: Cluster) -> None:
    lab = cluster.lab
    restore = ("restore", "SERVICE=kubernetes", f"TO={CONTROL[0]}")
    refused = lab.make(*restore)
    assert refused.returncode != 0
    assert "etcd has a leader, so it has not lost quorum" in refused.stdout
    cluster.reset_namespace("newest")
    for host in CONTROL[1:]:
        lab.renew(host)
    # Simulate an operator who restarts the survivor before trying anything else.
    lab.run(CONTROL[0], "pkill -KILL -x etcd; systemctl restart kubelet.service")
    assert_succeeded(lab.make(*restore))
    assert cluster.get_json("namespace newest")["status"]["phase"] == "Active"
    assert_succeeded(lab.play(SITE))
    assert set(member_ids(lab)) == set(CONTROL)
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_restore_works_when_all_etcd_members_have_corrupt_data(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("kept")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    for host in CONTROL:
        corrupt = f"head -c 65536 /dev/urandom > {DATA}/member/snap/db"
        lab.run(
            host, f"systemctl stop kubelet.service; pkill -KILL -x etcd; {corrupt}; systemctl start kubelet.service"
        )
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert cluster.get_json("namespace kept")["status"]["phase"] == "Active"
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_restore_to_new_hosts_when_all_control_plane_nodes_are_lost(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("kept")
    cluster.kubectl("-n kept create secret generic word --from-literal=word=xyzzy")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    before = {host: lab.run(host, "pgrep -x flanneld") for host in WORKERS}
    for host in CONTROL:
        lab.renew(host)
    refused = lab.play(SITE)
    assert refused.returncode != 0
    output = " ".join(refused.stdout.split())
    assert "have backups of a previous kubernetes cluster" in output
    assert "holdfast restore kubernetes" in output
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert cluster.get_json("-n kept secret word")["data"]["word"] == "eHl6enk="
    assert_succeeded(lab.play(SITE))
    assert {host: lab.run(host, "pgrep -x flanneld") for host in WORKERS} == before, "pods on workers were restarted"
    assert_unchanged(lab.play(SITE, *TAGS))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))
