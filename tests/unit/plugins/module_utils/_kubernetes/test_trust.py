# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CA rotation on a node, with real keys: the CAs it trusts, the CA that signed its certificates, and the kubelet."""

from __future__ import annotations

import base64
import subprocess
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import run as host_run
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import trust
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, generate

OLD, NEW = (generate(Policy(kind="ca")) for _ in range(2))
OLD_CA, NEW_CA = (trust.signing_ca(ca) for ca in (OLD, NEW))
CONFIG = """\
apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: {data}
    server: https://127.0.0.1:7443
  name: default-cluster
"""


def kubeconfig(ca_bundle: str) -> str:
    return CONFIG.format(data=base64.b64encode(ca_bundle.encode()).decode())


def leaf(issuer: str, file: Path) -> Path:
    signer = file.with_suffix(".signer")
    signer.write_text(issuer)
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "/dev/null"]
    signing_options = ["-x509", "-CA", str(signer), "-CAkey", str(signer), "-out", str(file)]
    subprocess.run(["openssl", "req", "-subj", "/CN=x", *key, *signing_options], check=True, capture_output=True)
    return file


def test_first_ca_in_the_bundle_is_the_signer() -> None:
    assert trust.signing_ca(NEW_CA + OLD_CA) == NEW_CA
    with pytest.raises(Failed, match="must be in PEM format"):
        trust.signing_ca("")


def test_certificate_is_verified_against_the_signing_ca_only(tmp_path: Path) -> None:
    file = leaf(OLD, tmp_path / "leaf.crt")
    assert trust.is_signed_by(file, OLD_CA + NEW_CA)
    assert not trust.is_signed_by(file, NEW_CA + OLD_CA)


@pytest.mark.parametrize(
    ("before", "after", "same"),
    [
        pytest.param(OLD_CA, OLD_CA + NEW_CA, False, id="a CA is added"),
        pytest.param(OLD_CA + NEW_CA, NEW_CA + OLD_CA, True, id="the CAs swap order"),
        pytest.param(NEW_CA, NEW_CA + OLD_CA, False, id="kubeadm kept only the first CA"),
        pytest.param(NEW_CA + OLD_CA, NEW_CA, False, id="a CA is removed"),
    ],
)
def test_kubeconfig_is_rewritten_only_when_the_set_of_cas_changes(before: str, after: str, same: bool) -> None:
    text = trust.with_ca_bundle(kubeconfig(before), after)
    assert text == kubeconfig(before if same else after)


def test_embed_skips_missing_files_and_writes_nothing_in_check_mode(tmp_path: Path) -> None:
    present, absent = tmp_path / "admin.conf", tmp_path / "super-admin.conf"
    present.write_text(kubeconfig(OLD_CA))
    assert trust.embed_ca_bundle([present, absent], NEW_CA, check=True) == ["admin.conf"]
    assert present.read_text() == kubeconfig(OLD_CA)
    assert trust.embed_ca_bundle([present, absent], NEW_CA) == ["admin.conf"]
    assert present.read_text() == kubeconfig(NEW_CA)
    assert present.stat().st_mode & 0o777 == 0o600
    assert not absent.exists()


class Kubelet:
    """A fake kubelet: its files, and the effect of a restart on them."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.restarts = 0
        self.paths = {
            name: root / name for name in ("CA", "KUBELET", "BOOTSTRAP", "CLIENT", "SERVER")
        }  # named like the module's constants
        for name, path in self.paths.items():
            monkeypatch.setattr(trust, name, path)
        self.root, self.signs = root, OLD
        self.paths["CA"].write_text(OLD_CA)
        self.paths["KUBELET"].write_text(kubeconfig(OLD_CA))
        for name in ("CLIENT", "SERVER"):
            leaf(OLD, self.paths[name])

        def run(argv: list[str], **more: object) -> object:
            if argv[0] == "openssl":
                return host_run.run(argv, **more)
            if argv[0] == "systemctl":
                self.restart()
            return type("Done", (), {"out": "with the old key", "status": 0})()

        monkeypatch.setattr(trust, "run", run)

    def restart(self) -> None:
        self.restarts += 1
        if not self.paths["CLIENT"].exists():
            assert self.paths["BOOTSTRAP"].read_text() == "with the old key"
            leaf(self.signs, self.paths["CLIENT"])


@pytest.fixture
def kubelet(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Kubelet:
    return Kubelet(tmp_path, monkeypatch)


def test_kubelet_is_not_restarted_when_the_cas_are_unchanged(kubelet: Kubelet) -> None:
    assert trust.reconcile_kubelet(OLD_CA, 1, check=False) == []
    assert kubelet.restarts == 0


def test_kubelet_trusts_both_cas_then_renews_then_drops_the_old_ca(kubelet: Kubelet) -> None:
    both = OLD_CA + NEW_CA
    assert len(trust.reconcile_kubelet(both, 1, check=True)) == 2
    assert kubelet.paths["CA"].read_text() == OLD_CA
    assert len(trust.reconcile_kubelet(both, 1, check=False)) == 2
    kubelet.signs = NEW
    assert len(trust.reconcile_kubelet(NEW_CA + OLD_CA, 1, check=False)) == 2
    assert trust.is_signed_by(kubelet.paths["CLIENT"], NEW_CA)
    assert not kubelet.paths["SERVER"].exists()
    assert not kubelet.paths["BOOTSTRAP"].exists()
    assert len(trust.reconcile_kubelet(NEW_CA, 1, check=False)) == 2
    assert trust.reconcile_kubelet(NEW_CA, 1, check=False) == []
    assert kubelet.restarts == 3


def test_interrupted_kubelet_certificate_renewal_resumes(kubelet: Kubelet) -> None:
    both = NEW_CA + OLD_CA
    kubelet.paths["CA"].write_text(both)
    kubelet.paths["KUBELET"].write_text(kubeconfig(both))
    with pytest.raises(Failed, match="no certificate from the signing CA"):
        trust.reconcile_kubelet(both, 0, check=False)
    kubelet.paths["CLIENT"].unlink()
    kubelet.signs = NEW
    assert trust.reconcile_kubelet(both, 1, check=False)
    assert not kubelet.paths["BOOTSTRAP"].exists()
    assert trust.reconcile_kubelet(both, 1, check=False) == []
