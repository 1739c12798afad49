# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`holdfast pin` and `holdfast mirror` on a site, with a copy of the collection whose vendor is on loopback."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from tests.vendor_server import Vendor

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
COLLECTION = "lib/holdfast_cli/collections/ansible_collections/holdfast/platform"
SITE = """
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [127.0.0.1]
zones: {a: {}}
pools: {app: {tier: app, hosts: [{name: app1, zone: a, address: 192.0.2.11}]}}
"""
Holdfast = Callable[..., tuple[int, str]]


@pytest.fixture
def site(tmp_path: Path) -> Path:
    (directory := tmp_path / "inventories/north").mkdir(parents=True)
    (directory / "site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / "ansible.cfg").write_text("[defaults]\n", encoding="utf-8")
    return directory


@pytest.fixture
def holdfast(tmp_path: Path, site: Path, vendor: Vendor) -> Holdfast:
    """Run the command in the site's directory. Returns the exit code and the output."""
    shutil.copytree(ROOT / "cli/src/holdfast_cli", tmp_path / "lib/holdfast_cli")
    collection = tmp_path / COLLECTION
    shutil.copytree(ROOT / "plugins", collection / "plugins")
    (collection / "tools/source_builds").mkdir(parents=True)  # without the code, which a real site must not need
    for name in ("meta", "playbooks", "roles", "tools/source_builds/programs"):
        (collection / name).symlink_to(ROOT / name)
    (collection / "artifacts.lock.yml").write_text(vendor.lock(), encoding="utf-8")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "HOLDFAST_"))}
    environment |= {"PYTHONPATH": str(tmp_path / "lib"), "HOLDFAST_MIRROR": str(tmp_path / "mirror")}

    def run(*words: str) -> tuple[int, str]:
        argv = [sys.executable, "-m", "holdfast_cli", *words]
        result = subprocess.run(argv, cwd=site, env=environment, capture_output=True, text=True, check=False)
        return result.returncode, " ".join((result.stdout + result.stderr).split())

    return run


def test_one_command_creates_the_lock_file_that_later_runs_enforce(
    holdfast: Holdfast, site: Path, vendor: Vendor, tmp_path: Path
) -> None:
    published, file = vendor.publish("1.0.0"), site / "files/mirror/artifacts.lock.yml"
    original = dict(vendor.files)
    code, output = holdfast("pin", "--check", "--diff")
    assert (code, "would add these pins" in output, "+pins:" in output) == (0, True, True), output
    assert not (site / "files").exists()

    code, output = holdfast("pin")
    assert code == 0, output
    assert yaml.safe_load(file.read_text(encoding="utf-8")) == {"pins": {"demo": published}}
    assert "nothing to add" in holdfast("pin")[1]

    vendor.publish("1.0.0", "replaced")
    code, output = holdfast("mirror")
    assert (code, f"{file}: pins.demo: https" in output) == (2, True), output
    vendor.files = original
    code, output = holdfast("mirror")
    assert (code, "skipped homemade" in output) == (0, True), output
    assert published[f"{vendor.address}/team/demo:v1.0.0"] in output

    (tmp_path / COLLECTION / "artifacts.lock.yml").write_text(vendor.lock("2.0.0"), encoding="utf-8")
    code, output = holdfast("mirror")
    assert (code, f"{file}: pins.demo: has no pin for" in output) == (2, True), output


def test_own_lock_file_is_extended_only_if_every_lookup_succeeds(
    holdfast: Holdfast, site: Path, vendor: Vendor
) -> None:
    published, file, text = vendor.publish("3.0.0"), site / "own.lock", vendor.lock("3.0.0")
    file.write_text(text, encoding="utf-8")
    (site / "group_vars").mkdir()
    (site / "group_vars/all.yml").write_text('mirror_lock: "{{ site_directory }}/own.lock"', encoding="utf-8")
    del vendor.files["/v3.0.0/arm64/sums"]
    code, output = holdfast("pin")
    assert (code, f"nothing was changed: {file}: pins.demo: cannot pin" in output) == (2, True), output
    code, output = holdfast("pin", "homemade")
    assert (code, "artifacts.homemade: has no release" in output) == (2, True), output
    assert file.read_text(encoding="utf-8") == text

    code, output = holdfast("pin", "demo", "--architecture", "amd64")
    assert code == 0, output
    added = "".join(f"    {origin}: {pin}\n" for origin, pin in published.items() if "arm64" not in origin)
    assert file.read_text(encoding="utf-8") == f"{text}pins:\n  demo:\n{added}"


def test_file_that_deployments_would_not_read_is_not_written(holdfast: Holdfast, site: Path, tmp_path: Path) -> None:
    (site / "group_vars").mkdir()
    (site / "group_vars/all.yml").write_text('mirror_lock: "{{ inventory_dir }}/own.lock"', encoding="utf-8")
    for words, message in (
        ([], "app1 has a mirror_lock that the controller lacks"),
        (["-i", "localhost,"], "the inventory has no site file"),
        (["-e", f"mirror_lock={tmp_path / COLLECTION}/artifacts.lock.yml"], "is the collection's lock file"),
    ):
        code, output = holdfast("pin", *words)
        assert (code, message in output) == (2, True), output


def test_chosen_version_is_pinned_and_downloaded(
    holdfast: Holdfast, site: Path, vendor: Vendor, tmp_path: Path
) -> None:
    published = vendor.publish("2.0.0")
    (site / "group_vars").mkdir()
    (variables := site / "group_vars/pool_app.yml").write_text("demo_version: 2.0.0", encoding="utf-8")
    assert "demo_version: is 2.0.0 for app1, but unset for the controller" in holdfast("mirror")[1]
    variables.rename(site / "group_vars/all.yml")
    for command in ("pin", "mirror"):
        code, output = holdfast(command)
        assert code == 0, output
    assert yaml.safe_load((site / "files/mirror/artifacts.lock.yml").read_bytes()) == {"pins": {"demo": published}}
    assert {path.name.split("-")[1] for path in tmp_path.glob("mirror/demo-*")} == {"2.0.0"}
