# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks that were written with deprecated names run unchanged under Ansible."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.roles import ROOT

pytestmark = pytest.mark.ansible

TASKS = """
- name: Deprecated option, value and return value
  holdfast.platform.restic: {settings: /nonexistent.json, state: vacant, give_up: []}
  check_mode: true
  register: restic
  failed_when: restic.figures != {} or restic.statistics != {}
- name: Deprecated suboption, from module defaults
  holdfast.platform.host_health:
  module_defaults:
    holdfast.platform.host_health: {checks: [{argv: [echo, closed], expect: ^open, says: the shop is closed}]}
  register: health
  failed_when: "'the shop is closed' not in health.msg"
- name: Redirected module
  holdfast.platform.postgresql_founding: {stanza: shop, prefix: /shop, give_up: [], typo: 1}
  register: redirected
  failed_when: "'module: typo. Supported parameters' not in redirected.msg"
- name: Redirected filter
  ansible.builtin.assert:
    that: "{'b': 'unformed', 'a': 'unformed'} | holdfast.platform.founder == 'a'"
"""
FINDINGS = {"db1": {"rows": [{"effect": "in the way", "what": "data", "loss": loss} for loss in ("db1/a", "db1/b")]}}
DEPRECATED = {"state": "told", "founding": True, "found": FINDINGS, "give_up": "{{ site_give_up | default([]) }}"}
CURRENT = {
    "state": "reported",
    "bootstrap": True,
    "findings": FINDINGS,
    "confirm_data_loss": "{{ site_confirm_data_loss | default([]) }}",
}


def play(directory: Path, tasks: str, *options: str) -> subprocess.CompletedProcess[str]:
    (directory / "tasks.yml").write_text(tasks, encoding="utf-8")
    playbook = [{"hosts": "all", "gather_facts": False, "tasks": [{"ansible.builtin.import_tasks": "tasks.yml"}]}]
    (directory / "play.yml").write_text(json.dumps(playbook), encoding="utf-8")
    return subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "db1,", "-c", "local", "play.yml", *options],
        cwd=directory,
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_PYTHON_INTERPRETER": sys.executable},
        capture_output=True,
        text=True,
        check=False,
    )


def test_deprecated_names_reach_their_successors(tmp_path: Path) -> None:
    run = play(tmp_path, TASKS)
    assert run.returncode == 0, run.stdout + run.stderr


@pytest.mark.parametrize("variable", ["site_give_up", "site_confirm_data_loss"])
@pytest.mark.parametrize("arguments", [DEPRECATED, CURRENT], ids=["deprecated task", "current task"])
def test_either_variable_confirms_exactly_the_named_loss(tmp_path: Path, arguments: dict, variable: str) -> None:
    run = play(tmp_path, json.dumps([{"holdfast.platform.assess": arguments}]), "-e", f"{variable}=db1/a,db1/c")
    assert run.returncode == 2
    assert "site_confirm_data_loss=db1/b" in run.stdout
    assert "site_confirm_data_loss=db1/a" not in run.stdout
