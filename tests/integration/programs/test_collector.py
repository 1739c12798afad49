# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collector of logs: its own tests, which are in Go beside what they test."""

from __future__ import annotations

import os
import shutil
import subprocess

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import go, lock

pytestmark = pytest.mark.skipif(shutil.which("go") is None, reason="this machine has no Go, which builds the collector")


@pytest.mark.parametrize("command", ["test", "vet"])
def test_the_collector_is_in_order(command: str) -> None:
    # As it is built, so that what one of them has compiled is there for the others.
    environment = os.environ | go.environment(lock.load().go, "", os.environ)
    done = subprocess.run(
        ["nice", "go", command, "-trimpath", "./..."],
        cwd=lock.COLLECTION / "programs/collector",
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_its_sources_have_gos_own_style() -> None:
    done = subprocess.run(["gofmt", "-l", lock.COLLECTION / "programs"], capture_output=True, text=True, check=True)
    assert done.stdout == ""
