# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jaeger's upgrade. Only one release is built here, so the next one is that binary with a byte appended."""

from __future__ import annotations

import json
import platform
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives, lock, mirror
from molecule.logs.conftest import Logs
from molecule.logs.faults.test_jaeger import downtime
from tests.runs import assert_succeeded

NEXT = "2.99.0"
RUNNING = "readlink /proc/$(systemctl show -P MainPID holdfast-jaeger)/exe"


@pytest.fixture
def newer(tmp_path: Path) -> Iterator[dict[str, str]]:
    """Yield the variables that select the next version, and a mirror that has it."""
    architecture = elf.host_architecture(platform.machine())
    locked = lock.load().artifacts["jaeger"]
    chosen = lock.load(chosen=lambda name, _: NEXT if name == "jaeger" else "").artifacts["jaeger"]
    built = mirror.Mirror(mirror.resolve_directory(), architecture, "build").directory_for(locked, "build")
    (directory := mirror.Mirror(tmp_path, architecture, "release").directory_for(chosen)).mkdir()
    binary, archive = directory / "jaeger", directory / "jaeger.tar"
    binary.write_bytes((built / "jaeger").read_bytes() + b"\0")
    archives.archive({"jaeger": binary}, archive)
    record = {"file": archive.name, "sha256": archives.sha256(archive), "size": archive.stat().st_size}
    (directory / mirror.RECORD).write_text(json.dumps({"archive": record}))
    yield {"jaeger_version": NEXT, "mirror_directory": str(tmp_path)}
    shutil.rmtree(directory)


def test_members_upgrade_one_at_a_time_and_a_deployment_rolls_back(logs: Logs, newer: dict[str, str]) -> None:
    members = logs.lab.group("jaeger")
    try:
        assert_succeeded(logs.run("upgrade", "--tags", "jaeger", **newer))
        assert all(NEXT in logs.lab.run(host, RUNNING) for host in members)
        one, other = sorted(downtime(logs, host) for host in members)
        assert one[1] < other[0]
        assert_succeeded(logs.run("upgrade", "--tags", "jaeger", **newer))
        assert sorted(downtime(logs, host) for host in members) == [one, other]
    finally:
        assert_succeeded(logs.run("site", "--tags", "jaeger"))
    assert not any(NEXT in logs.lab.run(host, RUNNING) for host in members)


def test_verify_rejects_the_placeholder_page(logs: Logs) -> None:
    result = logs.run("verify", "--tags", "jaeger", jaeger_verify_ui=True)
    assert result.returncode == 2
    assert "serves a placeholder" in result.stdout
