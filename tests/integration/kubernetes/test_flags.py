# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control plane binaries validate new flags before any of them is restarted with those flags."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import binaries as kube_binaries
from tests.integration.kubernetes.conftest import Cluster

OIDC = ("--oidc-issuer-url=https://sso.example.org", "--oidc-client-id=cluster")


@pytest.fixture
def flags(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> dict[str, list[str]]:
    """Valid flags for each binary. The binaries come from the mirror; on a host they come from images."""
    directory, binaries = cluster.directory, (cluster.binaries / "kube-apiserver").resolve().parent
    monkeypatch.setattr(kube_binaries.Binary, "has_image", lambda _: True)
    monkeypatch.setattr(kube_binaries.Binary, "mount", lambda _, __, name: binaries / name)
    monkeypatch.setattr(kube_binaries, "unmount", lambda _: None)
    return {
        "kube-apiserver": [
            f"--etcd-servers={cluster.etcd_url}",
            f"--tls-cert-file={directory}/server.crt",
            f"--tls-private-key-file={directory}/server.key",
            "--service-account-issuer=https://kubernetes.default.svc",
            f"--service-account-key-file={directory}/sa.key",
            f"--service-account-signing-key-file={directory}/sa.key",
            "--service-cluster-ip-range=10.96.0.0/16",
        ],
        "kube-controller-manager": [f"--kubeconfig={cluster.kubeconfig}", "--node-monitor-grace-period=50s"],
    }


def manifest(binary: str, flags: list[str]) -> str:
    lines = "".join(f"    - {flag}\n" for flag in flags)
    return f"  containers:\n  - command:\n    - {binary}\n{lines}    image: registry.k8s.io/{binary}:v1\n"


def test_control_plane_flags_are_validated_without_starting_a_server(
    flags: dict[str, list[str]], tmp_path: Path
) -> None:
    good = {binary: manifest(binary, valid_flags) for binary, valid_flags in flags.items()}
    assert kube_binaries.flag_errors(good) == []
    more = {
        "kube-apiserver": [*OIDC, f"--authentication-config={tmp_path}/authentication.yaml"],
        "kube-controller-manager": ["--no-such-flag"],
    }
    bad = {binary: manifest(binary, flags[binary] + more[binary]) for binary in flags}
    server, manager = kube_binaries.flag_errors(bad)
    assert "authentication-config" in server
    assert "etcd-servers" not in server
    assert manager == "kube-controller-manager rejects its flags: unknown flag: --no-such-flag"
