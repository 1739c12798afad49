# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates of a release, with conda-forge's cosign, Trivy and Checkov."""

from __future__ import annotations

import os
import shutil
import subprocess
import tarfile

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._application import gates
from tests.lab import machine

VERSIONS = {"cosign": "3.0.4", "trivy": "0.70.0", "checkov": "3.2.489"}
pytestmark = pytest.mark.skipif(not shutil.which("micromamba"), reason="micromamba is not installed")


@pytest.fixture
def check(tmp_path, monkeypatch):
    """Pack `contents/` of the working directory, and run the gates with one program installed."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "contents").mkdir()

    def run(program, *before, **settings):
        directory = machine.conda(f"{program}-{VERSIONS[program]}", f"{program}={VERSIONS[program]}")
        monkeypatch.setenv("PATH", f"{directory}:{os.defpath}")
        with tarfile.open(file := tmp_path / "app.tar", "w") as archive:
            archive.add("contents")
        for command in before:
            subprocess.run(command.split(), check=True, capture_output=True)
        return gates.check({"source": str(file)}, file, settings, tmp_path)

    return run


def test_cosign_accepts_only_the_signed_artifact_and_the_sites_key(check, tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("COSIGN_PASSWORD", "")
    keys = [f"cosign generate-key-pair --output-key-prefix={name}" for name in ("site", "other")]
    offline = "--use-signing-config=false --tlog-upload=false"
    sign = f"cosign sign-blob --yes --key=site.key {offline} --bundle=app.tar.sigstore.json app.tar"
    assert check("cosign", *keys, sign, cosign_key="site.pub") == ["checksum", "cosign"]
    with pytest.raises(Failed, match="the gate cosign failed"):
        check("cosign", cosign_key="other.pub")
    (tmp_path / "contents/added").touch()
    with pytest.raises(Failed, match="the gate cosign failed"):
        check("cosign", cosign_key="site.pub")


def test_trivy_fails_from_the_threshold_on_and_without_its_database(check, tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("TRIVY_CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.setenv("TRIVY_SKIP_DB_UPDATE", "true")
    with pytest.raises(Failed, match=r"(?s)the gate Trivy failed.*DB"):
        check("trivy", trivy="CRITICAL")
    monkeypatch.setenv("TRIVY_SCANNERS", "secret")
    subprocess.run(["openssl", "genrsa", "-out", "contents/server.key"], check=True, capture_output=True)
    assert check("trivy", trivy="critical") == ["checksum", "Trivy"]
    with pytest.raises(Failed, match=r"(?s)the gate Trivy failed.*server\.key"):
        check("trivy", trivy="HIGH")


def test_checkov_fails_on_a_failed_check(check, tmp_path) -> None:
    assert check("checkov", checkov=True) == ["checksum", "Checkov"]
    (tmp_path / "contents/Dockerfile").write_text("FROM debian:latest\n")
    with pytest.raises(Failed, match=r"(?s)the gate Checkov failed.*CKV_DOCKER"):
        check("checkov", checkov=True)
