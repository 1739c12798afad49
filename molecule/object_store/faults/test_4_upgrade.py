# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only an upgrade changes the binary. One release is built here; the next one is that binary with a byte appended."""

from __future__ import annotations

import json
import platform
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives, lock, mirror
from molecule.object_store.conftest import MEMBERS, Store, runbook
from tests.runs import assert_succeeded, assert_unchanged

pytestmark = pytest.mark.full
(LOCKED,) = lock.load().select(["seaweedfs"])
NEXT = f"{LOCKED.version}.1"


def lock_file(version: str, directory: Path) -> Path:
    document = yaml.safe_load(lock.LOCK.read_text())
    document["artifacts"]["seaweedfs"]["version"] = version
    file = directory / f"{version}.yml"
    file.write_text(yaml.safe_dump(document))
    return file


@pytest.fixture
def newer(tmp_path: Path) -> Iterator[tuple[str, ...]]:
    """Yield the options for a run with a lock file and a mirror that have the next version."""
    file, architecture = lock_file(NEXT, tmp_path), elf.host_architecture(platform.machine())
    (artifact,) = lock.load(file).select(["seaweedfs"])
    built = mirror.Mirror(mirror.resolve_directory(), architecture, "build").directory_for(LOCKED, "build") / "weed"
    directory = mirror.Mirror(tmp_path / "mirror", architecture, "build").directory_for(artifact)
    directory.mkdir(parents=True)
    binary, archive = directory / "weed", directory / "seaweedfs.tar"
    binary.write_bytes(built.read_bytes() + b"\0")
    archives.archive({"weed": binary}, archive)
    record = {"file": archive.name, "sha256": archives.sha256(archive), "size": archive.stat().st_size}
    (directory / mirror.RECORD).write_text(json.dumps({"archive": record}))
    yield "-e", f"mirror_lock={file}", "-e", f"mirror_directory={directory.parent}"
    shutil.rmtree(directory)


def test_a_downgrade_is_refused(store: Store, tmp_path: Path) -> None:
    refused = store.holdfast.run("upgrade", "object_store", "--yes", "-e", f"mirror_lock={lock_file('4.44', tmp_path)}")
    assert refused.returncode
    assert "cannot be downgraded to 4.44" in " ".join((refused.stdout + refused.stderr).split())


def test_a_rolling_upgrade_loses_no_object(store: Store, newer: tuple[str, ...]) -> None:
    assert_succeeded(store.deploy())  # a refused restart may be pending
    assert_unchanged(store.deploy(*newer))
    upgrade, verify = (command for command in runbook("Upgrades") if command[0] != "mirror")
    key = store.shop()
    with store.writing(MEMBERS, lambda: key) as ledger:
        store.holdfast(*upgrade, "--yes", *newer)
    print(
        f"{len(ledger.acknowledged)} writes acknowledged, {len(ledger.errors)} failed, gap {ledger.longest_gap():.0f} s"
    )
    assert ledger.longest_gap() < 30
    store.assert_intact(ledger, MEMBERS[0], key)
    for member, pids in store.processes().items():
        assert all(f"/{NEXT}-" in store.lab.run(member, f"readlink /proc/{pid}/exe") for pid in pids)
    store.holdfast(*verify)
