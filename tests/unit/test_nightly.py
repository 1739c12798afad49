# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nightly jobs, with a fake `make` that records its arguments and fails when a test requests it."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
MAKE = """#!/bin/sh
echo "$*" >> "$CALLS"
case "$*" in *"$FAILS"*) exit 2 ;; esac
"""


def nightly(directory: Path, *arguments: str, fails: str = "nothing") -> tuple[int, list[str], str]:
    """Return the exit status, the `make` calls except lab teardown, and the output."""
    (directory / "make").write_text(MAKE, encoding="utf-8")
    (directory / "make").chmod(0o755)
    (directory / "calls").touch()
    overrides = {"PATH": f"{directory}:{os.environ['PATH']}", "CALLS": str(directory / "calls"), "FAILS": fails}
    result = subprocess.run(
        [ROOT / ".ci/nightly", *arguments], env=os.environ | overrides, capture_output=True, text=True, check=False
    )
    make_calls = (directory / "calls").read_text(encoding="utf-8").splitlines()
    return (
        result.returncode,
        [line for line in make_calls if line != "lab-down LAB=nightly"],
        result.stdout + result.stderr,
    )


def test_every_scenario_and_every_chaos_service_has_a_job(tmp_path: Path) -> None:
    status, make_calls, output = nightly(tmp_path, "--list")
    scenarios = {f"scenario-{path.parent.name}" for path in (ROOT / "molecule").glob("*/converge.yml")}
    services = {f"chaos-{name}" for name in ("kubernetes", "postgresql", "redis")}
    assert (status, make_calls) == (0, [])
    assert set(output.split()) >= scenarios | services | {"bench", "pythons"}
    assert "client" not in output


def test_failing_job_does_not_stop_the_other_jobs(tmp_path: Path) -> None:
    _, _, listed = nightly(tmp_path, "--list")
    status, make_calls, output = nightly(tmp_path, fails="SCENARIO=etcd")
    assert status == 1
    assert {"molecule SCENARIO=etcd", "molecule SCENARIO=redis", "sanity unit"} <= set(make_calls)
    summary = output.splitlines()[-len(listed.split()) :]
    assert [line.split()[0] for line in summary] == listed.split()
    assert [line.split()[0] for line in summary if not line.endswith("exit status 0")] == ["scenario-etcd"]


@pytest.mark.parametrize(
    ("job", "make_calls"),
    [
        ("scenario-redis", ["molecule SCENARIO=redis"]),
        (
            "chaos-redis",
            ["site backup SITE=lab LAB=nightly", "chaos SERVICE=redis SITE=lab LAB=nightly"],
        ),
        (
            "chaos-kubernetes",
            [
                "mirror",
                "site backup SITE=kubernetes LAB=nightly",
                "chaos SERVICE=kubernetes SITE=kubernetes LAB=nightly",
            ],
        ),
        ("bench", ["bench LAB=nightly"]),
    ],
)
def test_single_job_runs_only_its_own_make_targets(tmp_path: Path, job: str, make_calls: list[str]) -> None:
    assert nightly(tmp_path, job)[:2] == (0, make_calls)


@pytest.mark.parametrize("arguments", [["redis"], ["bench", "pythons"], ["scenario-.*"]])
def test_unknown_job_is_rejected(tmp_path: Path, arguments: list[str]) -> None:
    status, make_calls, output = nightly(tmp_path, *arguments)
    assert (status, make_calls) == (2, [])
    assert "--list names them" in output
