# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the log collector's Go tests, which are next to its source files."""

from __future__ import annotations

import os
import shutil
import subprocess

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import go, lock

pytestmark = pytest.mark.skipif(shutil.which("go") is None, reason="Go is required to build the collector")


@pytest.mark.parametrize("command", ["test", "vet"])
def test_collector_passes_go_test_and_go_vet(command: str) -> None:
    # Use the same settings as the build, so that the build, `go test` and `go vet` share the build cache.
    environment = os.environ | go.environment(lock.load().go, "", os.environ)
    result = subprocess.run(
        ["nice", "go", command, "-trimpath", "./..."],
        cwd=lock.COLLECTION / "programs/collector",
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr


def test_go_sources_are_formatted_with_gofmt() -> None:
    result = subprocess.run(["gofmt", "-l", lock.COLLECTION / "programs"], capture_output=True, text=True, check=True)
    assert result.stdout == ""
