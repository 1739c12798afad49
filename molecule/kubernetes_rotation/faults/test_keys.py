# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotation of the encryption key and the service account key."""

from __future__ import annotations

import base64
import json
import time

from molecule.kubernetes.conftest import CONTROL, ETCDCTL, KUBECTL, SITE, TAGS, Cluster
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged


def keys_in_use(lab: RunningLab, host: str) -> set[str]:
    """Return the keys that encrypt the Secrets stored in etcd."""
    command = f"{ETCDCTL} get /registry/secrets/ --prefix --print-value-only"
    return set(lab.run(host, f"{command} | grep -a -o 'k8s:enc:secretbox:v1:key-[0-9a-f]*' | sort -u").split())


def configured_keys(lab: RunningLab, host: str) -> list[str]:
    """Return the key names in a node's encryption configuration, with the write key first."""
    file = "/etc/holdfast/kubernetes/encryption.yaml"
    return lab.run(host, f"grep -o 'key-[0-9a-f]*' {file}").split()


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
