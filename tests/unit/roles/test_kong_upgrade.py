# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which a rolling upgrade of Kong visits the members."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.roles import ROOT

pytestmark = pytest.mark.ansible

#: Enough hosts that an unordered set operation does not produce the expected order by chance.
HOSTS = ["edge3", "control2", "edge1", "Edge1", "control3", "edge2", "edge5", "control1", "edge4"]


@pytest.mark.parametrize(
    ("control_planes", "expected"),
    [
        pytest.param(
            ["control1", "control2", "control3"],
            ["control2", "control3", "control1", "edge3", "edge1", "Edge1", "edge2", "edge5", "edge4"],
            id="hybrid",
        ),
        pytest.param([], HOSTS, id="no database"),
    ],
)
def test_each_member_is_upgraded_once_and_control_planes_go_first(
    tmp_path: Path, control_planes: list[str], expected: list[str]
) -> None:
    tasks = yaml.safe_load((ROOT / "roles/kong/tasks/upgrade.yml").read_text(encoding="utf-8"))
    [rolling] = [
        task for block in tasks for task in block.get("block", ()) if "upgrade_in_order_members" in task.get("vars", ())
    ]
    record = {"content": "{{ upgrade_in_order_members | join(' ') }}", "dest": str(tmp_path / "order")}
    task = {"ansible.builtin.copy": record, "vars": rolling["vars"], "run_once": True}
    play = {"hosts": "kong", "gather_facts": False, "connection": "local", "tasks": [task]}
    groups = {"kong": HOSTS} | ({"kong_database": control_planes} if control_planes else {})
    inventory = "".join(f"[{group}]\n" + "\n".join(hosts) + "\n" for group, hosts in groups.items())
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    (tmp_path / "hosts.ini").write_text(inventory, encoding="utf-8")
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", "hosts.ini", "play.yml"],
        env=os.environ
        | {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
            "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
        },
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert run.returncode == 0, run.stdout + run.stderr
    assert (tmp_path / "order").read_text(encoding="utf-8").split() == expected
