# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the wheel contains and requires."""

from __future__ import annotations

import subprocess
import sys
import tarfile
import tomllib
import zipfile
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement

ROOT = Path(__file__).parents[3]
PROJECT = tomllib.loads((ROOT / "cli/pyproject.toml").read_text(encoding="utf-8"))["project"]


def test_version_and_dependencies_follow_the_collection():
    assert PROJECT["version"] == yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["version"]
    ours = {one.name: one for one in map(Requirement, PROJECT["dependencies"])}
    lines = (line.partition("#")[0].strip() for line in (ROOT / "requirements.txt").read_text().splitlines())
    core = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["requires_ansible"]
    for wanted in map(Requirement, [*filter(None, lines), f"ansible-core{core}"]):
        assert set(wanted.specifier) <= set(ours[wanted.name].specifier)
        assert wanted.marker == ours[wanted.name].marker


def test_a_wheel_from_the_sdist_has_the_collection(tmp_path):
    pytest.importorskip("hatchling", reason="only the development environment has the build backend")

    def build(target, project):
        command = [sys.executable, "-m", "hatchling", "build", "-t", target, "-d", tmp_path]
        subprocess.run(command, cwd=project, check=True, capture_output=True)

    build("sdist", ROOT / "cli")
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as sdist:
        sdist.extractall(tmp_path / "source", filter="data")
    build("wheel", next((tmp_path / "source").iterdir()))
    with zipfile.ZipFile(next(tmp_path.glob("*.whl"))) as wheel:
        names = {name.partition("ansible_collections/holdfast/platform/")[2] for name in wheel.namelist()}
    assert {"playbooks/site.yml", "artifacts.lock.yml", "meta/runtime.yml", "roles/etcd/meta/service.yml"} <= names
    assert [name for name in names if name.startswith(("tests/", "cli/", "."))] == []
    assert {name.split("/")[1] for name in names if name.startswith("inventories/")} == {"example"}
