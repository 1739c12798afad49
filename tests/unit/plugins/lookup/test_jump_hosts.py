# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The jump_hosts lookup in a single-host play: jump hosts of the inventory, and those that this controller uses."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
LOOKUPS = "{{ [lookup('holdfast.platform.jump_hosts'), lookup('holdfast.platform.jump_hosts', here=true)] | to_json }}"


@pytest.mark.parametrize(
    ("arguments", "options", "expected"),
    [
        ({}, [], [[], []]),
        ({"ansible_ssh_common_args": "-J ada@{{ hostvars.gate.address }}"}, [], [["gate"], ["gate"]]),
        pytest.param({}, ["--ssh-common-args=-oProxyJump=gate"], [[], ["gate"]], id="command line only"),
    ],
)
def test_jump_hosts_come_from_the_inventory_or_the_command_line(
    tmp_path: Path, arguments: dict[str, str], options: list[str], expected: list[list[str]]
) -> None:
    hosts = {"gate": {"address": "10.0.1.5"}, "db1": {"address": "10.0.1.11"}, "db2": {"address": "10.0.2.11"}}
    common_variables = {"ansible_connection": "local", "zone": "a"}
    host_variables = {name: {**variables, **common_variables} for name, variables in hosts.items()}
    host_variables["db1"].update(arguments)
    plan = {"hosts": {"left-out": {"address": "10.0.3.11", "zone": "a", "pool": "x"}}, "groups": {}}
    inventory = {
        "all": {"hosts": host_variables, "vars": {"site_zones": {"a": "10.0.0.0/16"}}},
        "site_plan": {"vars": {"site_plan": plan}},
    }
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory), encoding="utf-8")
    ad_hoc = ["-m", "ansible.builtin.debug", "-a", json.dumps({"msg": LOOKUPS})]
    result = subprocess.run(
        [Path(sys.executable).parent / "ansible", "-i", tmp_path / "hosts.yml", "gate", *options, *ad_hoc],
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_STDOUT_CALLBACK": "default"},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    assert json.dumps(expected) in result.stdout.replace('\\"', '"'), result.stdout + result.stderr
