# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Under any callback, a change or failure of any task invalidates the cached results of its host."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pytest

from tests.roles import ROOT

pytestmark = pytest.mark.ansible

HOSTS = {hashlib.sha256(host.encode()).hexdigest(): host for host in ("one", "two")}
CHANGE = {"ansible.builtin.command": "/bin/true", "changed_when": "inventory_hostname == 'one'"}


def still_cached(directory: Path, task: dict[str, Any], **settings: str) -> list[str]:
    """Run a task after an operation's plays, and return the hosts whose results are still cached."""
    cache = f"{directory}/tmp/ansible-local-*/holdfast-settled"
    fill = {"ansible.builtin.shell": f"cd {cache} && touch {' '.join(HOSTS)}", "changed_when": False}
    report = {"ansible.builtin.shell": f"ls {cache} > {directory}/left || true", "run_once": True}
    plays = [
        {"ansible.builtin.import_playbook": "{{ lookup('holdfast.platform.plays', 'main') }}"},
        {"hosts": "all", "gather_facts": False, "tags": ["own"], "tasks": [fill, task, report]},
    ]
    (directory / "play.yml").write_text(json.dumps(plays))
    (directory / "ansible.cfg").touch()
    (directory / "hosts").write_text(
        f"one\ntwo\n[base]\n[credentials]\n[node_exporter]\n"
        f"[all:vars]\nansible_connection=local\nansible_python_interpreter={sys.executable}\n"
    )
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")} | {
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
        "ANSIBLE_CONFIG": str(directory / "ansible.cfg"),
        "ANSIBLE_LOCAL_TEMP": str(directory / "tmp"),
    }
    argv = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts", "play.yml", "--tags", "own"]
    run = subprocess.run(argv, cwd=directory, env=environment | settings, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr
    assert "callback" not in run.stderr
    return sorted(HOSTS[name] for name in (directory / "left").read_text().split())


@pytest.mark.parametrize(
    ("task", "expected"),
    [
        (CHANGE, ["two"]),
        (CHANGE | {"loop": [1], "no_log": True}, ["two"]),
        ({"ansible.builtin.fail": None, "when": "inventory_hostname == 'one'", "ignore_errors": True}, ["two"]),
        ({"ansible.builtin.command": "/bin/true", "changed_when": False}, ["one", "two"]),
        ({"ansible.builtin.command": "/bin/true", "delegate_to": "two", "run_once": True}, []),
    ],
    ids=["change", "hidden change in a loop", "failure", "no change", "delegated change"],
)
def test_change_or_failure_invalidates_the_cache(tmp_path: Path, task: dict[str, Any], expected: list[str]) -> None:
    assert still_cached(tmp_path, task) == expected


def test_cache_works_under_the_callback_of_awx(tmp_path: Path) -> None:
    runner = find_spec("ansible_runner")
    if runner is None:
        pytest.skip("ansible-runner is not installed")
    settings = {
        "ANSIBLE_CALLBACK_PLUGINS": str(Path(str(runner.origin)).with_name("display_callback") / "callback"),
        "ANSIBLE_STDOUT_CALLBACK": "awx_display",
        "AWX_ISOLATED_DATA_DIR": str(tmp_path),
    }
    assert still_cached(tmp_path, CHANGE, **settings) == ["two"]
