# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Artifacts on a real host: local build, upload or download from a web server, rejection, and rollback."""

from __future__ import annotations

import hashlib
import json
import shutil
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.integration.conftest import RunningLab

pytestmark = pytest.mark.skipif(shutil.which("go") is None, reason="Go is needed to build artifacts")

HOST = "app-c1"
ARM64 = 183
"""The ELF machine number of arm64. It is at byte 18 of the binary, after the archive's 512-byte header."""
DIRECTORY = "/usr/local/lib/holdfast-test"


def lock(directory: Path, version: str) -> Path:
    """Write a lock file with only the smallest artifact, built so that each version has different bytes."""
    # A build tag changes only the build information embedded in the binary.
    build = {"binaries": {"holdfast-test": "./programs/pause"}, "tags": [f"v{version.replace('.', '_')}"]}
    entry = {"version": version, "install": ["holdfast-test"], "directory": DIRECTORY, "build": build}
    path = directory / f"{version}.lock.yml"
    path.write_text(yaml.safe_dump({"go": "1.26.8", "artifacts": {"holdfast-test": entry}}), encoding="utf-8")
    return path


def copy_with_altered_byte(mirror: Path, copy: Path, *, at: int, byte: int, recorded: bool = False) -> None:
    """Copy a mirror and alter one byte in each archive. recorded: also update the recorded checksum to match."""
    shutil.copytree(mirror, copy)
    for archive in copy.glob("*/holdfast-test.tar"):
        content = bytearray(archive.read_bytes())
        assert content[at] != byte
        content[at] = byte
        archive.write_bytes(content)
        if recorded:
            path = archive.with_name("record.json")
            record = json.loads(path.read_text())
            record["archive"]["sha256"] = hashlib.sha256(content).hexdigest()
            path.write_text(json.dumps(record))


@pytest.fixture
def mirror_port(tmp_path: Path) -> Iterator[int]:
    """Serve the mirror from a web server on this machine and yield the port."""
    handler = type("Quiet", (SimpleHTTPRequestHandler,), {"log_message": lambda *_: None})
    directory = partial(handler, directory=str(tmp_path / "mirror"))
    with ThreadingHTTPServer(("0.0.0.0", 0), directory) as server:  # noqa: S104 -- the host comes over its zone's network
        threading.Thread(target=server.serve_forever).start()
        yield server.server_port
        server.shutdown()


def results(output: str) -> dict[str, dict[str, Any]]:
    plays = json.loads(output[output.index("{") :])["plays"]
    return {task["task"]["name"]: host for play in plays for task in play["tasks"] for host in task["hosts"].values()}


def test_artifact_install_rejection_download_and_rollback_on_a_host(
    lab: RunningLab, tmp_path: Path, mirror_port: int
) -> None:
    mirror, empty, damaged, foreign = (tmp_path / name for name in ("mirror", "empty", "damaged", "foreign"))
    locks = {version: str(lock(tmp_path, version)) for version in ("1.0.0", "2.0.0")}
    gateway = lab.address(HOST).rpartition(".")[0] + ".1"
    lab.run(HOST, f"rm -rf {DIRECTORY} /opt/holdfast/artifacts/holdfast-test")

    def fill_mirror(*tasks: dict[str, Any]) -> dict[str, dict[str, Any]]:
        return run("localhost", [{"holdfast.platform.mirror": {"source": "build", **task}} for task in tasks])

    def install(*tasks: dict[str, Any]) -> dict[str, dict[str, Any]]:
        calls = [
            {
                "name": task.pop("name"),
                "check_mode": task.pop("check", False),
                "ignore_errors": True,
                "holdfast.platform.artifact": {"names": ["holdfast-test"], **task},
            }
            for task in tasks
        ]
        return run(HOST, calls)

    def run(hosts: str, tasks: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
        playbook = tmp_path / "play.yml"
        play = {"hosts": hosts, "gather_facts": False, "become": hosts == HOST, "tasks": tasks}
        playbook.write_text(yaml.safe_dump([play]), encoding="utf-8")
        process = lab.play(playbook, ANSIBLE_STDOUT_CALLBACK="ansible.posix.json")
        assert process.returncode == 0, process.stdout[-3000:] + process.stderr[-3000:]
        return results(process.stdout)

    def installed_checksum() -> str:
        return lab.run(HOST, f"sha256sum < {DIRECTORY}/holdfast-test").split()[0]

    fill_mirror(
        {"lock": locks["1.0.0"], "directory": str(mirror)},
        {"lock": locks["2.0.0"], "directory": str(mirror)},
    )
    built = {
        record["version"]: record["programs"]["holdfast-test"]
        for path in mirror.glob("*/record.json")
        if "images" in (record := json.loads(path.read_text()))
    }
    assert len(set(built.values())) == 2
    copy_with_altered_byte(mirror, damaged, at=5000, byte=0xFF)
    copy_with_altered_byte(mirror, foreign, at=512 + 18, byte=ARM64, recorded=True)

    output = install(
        {"name": "look", "check": True, "lock": locks["1.0.0"], "directory": str(mirror)},
        {"name": "install", "lock": locks["1.0.0"], "directory": str(mirror)},
        {"name": "again", "lock": locks["1.0.0"], "directory": str(empty)},
    )
    assert (output["look"]["changed"], output["look"]["binaries"]) == (True, ["holdfast-test"])
    assert (output["install"]["changed"], output["install"]["missing"]) == (True, ["holdfast-test"])
    assert output["again"]["changed"] is False
    assert installed_checksum() == built["1.0.0"]
    # The binary runs on this host and exits cleanly on SIGTERM.
    assert lab.run(HOST, f"timeout --preserve-status 1 {DIRECTORY}/holdfast-test && echo ended").strip() == "ended"

    output = install(
        {"name": "damaged", "lock": locks["2.0.0"], "directory": str(damaged)},
        {"name": "missing", "lock": locks["2.0.0"], "directory": str(empty)},
        {"name": "foreign", "lock": locks["2.0.0"], "directory": str(foreign)},
    )
    assert "is corrupt: its checksum is" in output["damaged"]["msg"]
    assert "holdfast-test 2.0.0 for amd64: the mirror has no archive" in output["missing"]["msg"]
    assert "is built for arm64, expected amd64" in output["foreign"]["msg"]
    assert installed_checksum() == built["1.0.0"]

    url = f"http://{gateway}:{mirror_port}"
    output = install(
        {"name": "fetch", "lock": locks["2.0.0"], "directory": str(mirror), "url": url},
        {"name": "again", "lock": locks["2.0.0"], "directory": str(mirror), "url": url},
    )
    assert (output["fetch"]["changed"], output["fetch"]["binaries"]) == (True, ["holdfast-test"])
    assert output["again"]["changed"] is False
    assert installed_checksum() == built["2.0.0"]

    rollback = install({"name": "back", "lock": locks["1.0.0"], "directory": str(empty)})["back"]
    assert (rollback["changed"], rollback["missing"]) == (True, [])
    assert installed_checksum() == built["1.0.0"]
