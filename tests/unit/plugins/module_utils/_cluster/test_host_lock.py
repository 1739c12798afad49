# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.host_lock import (
    check_held,
    exclusive_lock,
    hold,
    release,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

HOLD = """
import fcntl, sys, time
file = open(sys.argv[1], "a"); fcntl.flock(file, fcntl.LOCK_EX); print(flush=True); time.sleep(99)
"""


def test_host_lock_is_refused_until_the_holding_process_exits(tmp_path: Path) -> None:
    lock = tmp_path / "lock"
    with subprocess.Popen([sys.executable, "-c", HOLD, str(lock)], stdout=subprocess.PIPE) as other:
        assert other.stdout is not None
        other.stdout.readline()
        with pytest.raises(Failed, match="a restore is at work"), exclusive_lock(lock, "a restore is at work", 0.2):
            pytest.fail("both hold the lock")
        other.kill()
        with exclusive_lock(lock, "a restore is at work", 30):
            assert other.wait(30) != 0


def test_units_held_by_a_restore_are_refused_until_released(tmp_path: Path) -> None:
    units = ["kubelet.service", "other.service"]
    check_held(units, tmp_path / "held")
    hold("kubernetes", units[:1], tmp_path / "held")
    check_held(units[1:], tmp_path / "held")
    with pytest.raises(
        Failed, match=r"a restore of kubernetes, started at 20.*, is unfinished and keeps kubelet\.service stopped"
    ):
        check_held(units, tmp_path / "held")
    hold("kubernetes", units[:1], tmp_path / "held", way_back="call for help")
    with pytest.raises(Failed, match=r"stopped\. Wait .* or call for help$"):
        check_held(units, tmp_path / "held")
    release(units, tmp_path / "held")
    check_held(units, tmp_path / "held")
