# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real mirror on this machine: binaries built from the Go module proxy, and images run by a container engine."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.lab.machine import CHECKOUT
from tests.waiting import eventually

docker: Any = pytest.importorskip("docker")
pytestmark = pytest.mark.skipif(shutil.which("go") is None, reason="Go is required to build artifacts")


def populate(mirror: Path, names: str, cache: Path | None = None) -> dict[str, Any]:
    """Populate a mirror with `make mirror` and return the records by artifact. `cache` overrides the Go build cache."""
    environment = {"GOCACHE": str(cache)} if cache else {}
    result = subprocess.run(
        ["make", "mirror", f"NAMES={names}", f"ARGS=-e mirror_directory={mirror}"],
        cwd=CHECKOUT,
        env={**os.environ, **environment},
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout[-4000:] + result.stderr[-4000:]
    records = [json.loads(path.read_text()) for path in mirror.glob("*/record.json")]
    return {record["name"]: record for record in records if "images" in record}


def waits_for_signals(pid: int) -> bool:
    """Whether a process is sleeping and has signal handlers. PID 1 of a container ignores unhandled signals."""
    status = dict(line.split(":\t", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
    return status["State"].startswith("S") and int(status["SigCgt"], 16) != 0


def test_pause_image_is_built_runs_and_stops_cleanly(tmp_path: Path) -> None:
    record = populate(tmp_path, "pause")["pause"]
    image = record["images"]["pause"]
    (archive,) = tmp_path.glob(f"*/{image['file']}")
    try:
        engine = docker.from_env()
    except docker.errors.DockerException:
        pytest.skip("this machine has no container engine that runs")
    with archive.open("rb") as file:
        (loaded,) = engine.images.load(file.read())
    try:
        assert (loaded.tags, loaded.id) == ([image["reference"]], image["id"])
        container = engine.containers.run(loaded.id, detach=True)
        try:
            container.reload()
            assert container.status == "running"
            eventually(
                lambda: waits_for_signals(container.attrs["State"]["Pid"]), 30, "the process waits for signals", 0.01
            )
            container.stop(timeout=30)
            assert container.wait()["StatusCode"] == 0, "the container did not exit cleanly on the stop signal"
        finally:
            container.remove(force=True)
    finally:
        engine.images.remove(image["reference"], force=True)


@pytest.mark.full
def test_cni_plugins_build_is_reproducible(tmp_path: Path) -> None:
    first, second = (
        populate(tmp_path / name, "cni-plugins", tmp_path / f"cache-{name}")["cni-plugins"] for name in ("a", "b")
    )
    assert first == second
    assert len(first["programs"]) == 18
