# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On a real host, tasks cached as unchanged need no round trip, and the very next run detects manual changes."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import change_watcher
from tests.integration.conftest import RunningLab

HOST = "app-c1"
PACKAGE = "tree"
FILE = "/etc/settled/one.conf"
TASKS: list[dict[str, Any]] = [
    {"holdfast.platform.assess": {"bootstrap": True}},
    {"holdfast.platform.packages": {"names": [PACKAGE]}},
    {"holdfast.platform.bundle": {"name": "settled", "files": {FILE: {"content": "one\n", "mode": "0640"}}}},
]
Run = Callable[..., tuple[int, int]]


@pytest.fixture
def run(lab: RunningLab, tmp_path: Path) -> Iterator[Run]:
    """Runs all tasks and returns the number of changes and of round trips."""
    playbook, statistics_file = tmp_path / "play.yml", tmp_path / "stats.json"
    play = {"name": "settled", "hosts": HOST, "gather_facts": False, "become": True, "tasks": TASKS}
    playbook.write_text(f"---\n{yaml.safe_dump([play])}", encoding="utf-8")
    change_watcher.install(tmp_path)

    def run_playbook(*options: str) -> tuple[int, int]:
        argv = ["ansible-playbook", "-i", str(lab.inventory), str(playbook), *options]
        environment = lab.environment(HOLDFAST_STATS_FILE=str(statistics_file))
        result = subprocess.run(argv, env=environment, capture_output=True, text=True, check=False, timeout=300)
        assert result.returncode == 0, result.stdout + result.stderr
        statistics = json.loads(statistics_file.read_text(encoding="utf-8"))["services"]["settled"]
        return statistics["changed"], statistics["round_trips"][HOST]

    yield run_playbook
    lab.ssh(HOST, f"sudo apt-get -qy purge {PACKAGE}; sudo rm -rf /etc/settled /var/lib/holdfast/*/settled*")


def test_unchanged_host_takes_one_round_trip_and_drift_is_corrected(lab: RunningLab, run: Run) -> None:
    def run_until_cached() -> None:
        """Allow extra runs: a file that just changed could change again within the same clock tick."""
        assert (0, 1) in (run() for _ in range(4))

    run()
    run_until_cached()
    assert run("--check", "--diff") == (0, 1)
    lab.ssh(HOST, f"sudo rm {FILE}")
    assert run("--check")[0] == run()[0] == 1
    run_until_cached()
    for change in (
        f"echo two | sudo tee {FILE}",
        f"sudo touch -r {FILE} /tmp/old; echo two | sudo tee {FILE}; sudo touch -r /tmp/old {FILE}",
        f"sudo chmod 0600 {FILE}",
        f"sudo chown daemon {FILE}",
        f"sudo apt-get -qy purge {PACKAGE}",
    ):
        lab.ssh(HOST, change)
        assert run()[0] == 1, change
        assert lab.ssh(HOST, f"sudo stat -c '%a %U' {FILE}; sudo cat {FILE}").stdout == "640 root\none\n", change
        lab.ssh(HOST, f"test -x /usr/bin/{PACKAGE}")
        run_until_cached()
