# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rejecting, replacing and holding binaries and images on joined nodes."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock as artifact_lock
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import mirror as artifacts_mirror
from tests.integration.conftest import ROOT, RunningLab

CTR = "ctr --namespace k8s.io images"


@pytest.fixture
def node(lab: RunningLab) -> str:
    """A worker node."""
    return next(host for host in lab.group("kubernetes_node") if host not in lab.group("kubernetes"))


def preload_pause(lab: RunningLab, work: Path, node: str, **mirror: str) -> dict[str, Any]:
    """Run the images module for the pause image and return its result."""
    playbook = work / "play.yml"
    task = {"holdfast.platform.images": {"names": ["pause"], **mirror}, "ignore_errors": True}
    play = {"hosts": node, "gather_facts": False, "become": True, "tasks": [task]}
    playbook.write_text(yaml.safe_dump([play]), encoding="utf-8")
    result = lab.play(playbook, ANSIBLE_STDOUT_CALLBACK="ansible.posix.json")
    assert result.returncode == 0, result.stdout[-3000:] + result.stderr[-3000:]
    (host,) = json.loads(result.stdout[result.stdout.index("{") :])["plays"][0]["tasks"][0]["hosts"].values()
    return dict(host)


def test_a_corrupt_archive_is_rejected_and_a_mistagged_image_is_replaced(
    lab: RunningLab, node: str, tmp_path: Path
) -> None:
    ((artifact, image),) = artifact_lock.load().images(["pause"])
    reference = lab.evaluate("lookup('holdfast.platform.image', 'pause')")
    artifact_dir = artifacts_mirror.Mirror(artifacts_mirror.resolve_directory(), "amd64", "build").directory_for(
        artifact
    )
    shutil.copytree(artifact_dir, tmp_path / "mirror" / artifact_dir.name)
    archive = tmp_path / "mirror" / artifact_dir.name / "pause.image.tar"
    content = bytearray(archive.read_bytes())
    content[-5000] ^= 1
    archive.write_bytes(content)

    def digest() -> str:
        """Return the manifest digest that the image name resolves to."""
        rows = (row.split() for row in lab.run(node, f"{CTR} ls").splitlines())
        return next((row[2] for row in rows if row[0] == reference), "")

    expected = digest()
    other = next(row.split()[0] for row in lab.run(node, f"{CTR} ls").splitlines() if "coredns" in row)
    assert preload_pause(lab, tmp_path, node)["changed"] is False
    lab.run(node, f"{CTR} rm {reference} && {CTR} tag {other} {reference}")
    assert digest() not in ("", expected)
    refused = preload_pause(lab, tmp_path, node, directory=str(tmp_path / "mirror"))
    assert f"{reference}: " in refused["msg"]
    assert "is corrupt: its checksum is" in refused["msg"]
    assert digest() != expected
    assert preload_pause(lab, tmp_path, node)["missing"] == [reference]
    assert digest() == expected
    lab.run(node, f"{CTR} rm {reference}")
    refused = preload_pause(lab, tmp_path, node, directory=str(tmp_path))
    assert f"{image.reference} for amd64: the mirror has no archive" in refused["msg"]
    assert preload_pause(lab, tmp_path, node)["missing"] == [reference]
    assert preload_pause(lab, tmp_path, node)["changed"] is False


def test_a_node_keeps_its_kubelet_and_preflight_runs_before_any_change(
    lab: RunningLab, node: str, tmp_path: Path
) -> None:
    lock = yaml.safe_load((ROOT / "artifacts.lock.yml").read_text(encoding="utf-8"))
    before = lock["artifacts"]["kubernetes"]["version"]
    lock["artifacts"]["kubernetes"]["version"] = "9.9.9"
    newer = tmp_path / "newer.lock.yml"
    newer.write_text(yaml.safe_dump(lock), encoding="utf-8")
    kubelet_path = lab.run(node, "readlink -f /usr/local/bin/kubelet")

    def converge(**variables: Any) -> tuple[int, str]:
        options = ("--tags", "kubernetes_node", "--limit", node, "-e", json.dumps(variables))
        result = lab.play(ROOT / "playbooks/site.yml", *options)
        return result.returncode, result.stdout

    status, output = converge(mirror_lock=str(newer), kubernetes_node_images=["pause"])
    assert status == 0, output[-3000:]
    assert f"with Kubernetes {before} and stays at that version; the lock file specifies 9.9.9" in output
    status, output = converge(kubernetes_node_memory=99999999)
    assert status != 0
    assert "nothing was changed: the host has" in output
    assert lab.run(node, "readlink -f /usr/local/bin/kubelet") == kubelet_path
