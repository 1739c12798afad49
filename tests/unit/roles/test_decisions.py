# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The assertions that run before a cluster is bootstrapped or its leader is changed, with simulated module results."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
NAMES = ("db1", "db2", "db3")
MEMBERS = [{"name": name, "address": f"192.0.2.{number}"} for number, name in enumerate(NAMES)]


def assertions(tasks: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [task for task in tasks if "ansible.builtin.assert" in task]


def refused(
    directory: Path, file: str, hosts: dict[str, dict[str, Any]], limit: str = "all", **play_vars: Any
) -> set[str]:
    """Return the hosts that fail the assertions of a task file. `hosts` has the registered results of each host."""
    role = ROOT / "roles" / file.partition("/")[0]
    tasks = assertions(yaml.safe_load((ROOT / "roles" / file).read_text(encoding="utf-8")))
    assert tasks
    files, defaults = [str(path) for path in role.glob("vars/main.yml")], dict[str, Any]()
    for path in role.glob("defaults/main.yml"):
        defaults = yaml.safe_load(path.read_text(encoding="utf-8"))
    play = {"hosts": "all", "gather_facts": False, "vars_files": files, "vars": play_vars, "tasks": tasks}
    (directory / "play.yml").write_text(json.dumps([play]), encoding="utf-8")
    inventory = {"all": {"hosts": hosts, "vars": {**defaults, "ansible_connection": "local"}}}
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory), encoding="utf-8")
    result = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", "hosts.yml", "--limit", limit, "play.yml"],
        env=os.environ
        | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")},
        cwd=directory, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert "undefined" not in result.stdout, result.stdout
    assert result.returncode in (0, 2), result.stdout + result.stderr
    return set(re.findall(r"^  failed +(\w+)", result.stdout, re.MULTILINE))


@pytest.mark.parametrize("service", ["etcd", "rabbitmq", "redis"])
def test_bootstrap_is_refused_if_it_could_create_a_second_cluster(tmp_path: Path, service: str) -> None:
    """See docs/services/<service>.md, "Bootstrap and joining"."""
    form = f"{service}/tasks/main/bootstrap.yml"

    def host(standing: str) -> dict[str, Any]:
        return {f"__{service}_member": {"standing": standing, "asked": True}, f"{service}_members": MEMBERS}

    empty = dict.fromkeys(NAMES, host("unformed"))
    assert refused(tmp_path, form, empty) == set()
    assert refused(tmp_path, form, empty, limit="db1,db2") == {"db1", "db2"}
    assert {"db1", "db2"} <= refused(tmp_path, form, empty | {"db3": host("member")})


def test_the_leader_is_upgraded_last(tmp_path: Path) -> None:
    upgraded = "_common/tasks/upgraded.yml"
    host_vars: dict[str, dict[str, Any]] = {
        name: {"upgraded_leads": False, "__common_follower": {"changed": True, "failed": False}} for name in NAMES
    }
    # The leader skips the followers' task, and ansible-core 2.19 registers no `failed` for a skipped task.
    host_vars["db1"] = {"upgraded_leads": True, "__common_follower": {"changed": False, "skipped": True}}
    members = {"upgraded_members": list(NAMES)}
    assert refused(tmp_path, upgraded, host_vars, **members) == set()
    assert refused(tmp_path, upgraded, host_vars, limit="db1", **members) == {"db1"}
    assert refused(tmp_path, upgraded, host_vars, limit="db2,db3", **members) == set()
    for result in ({"changed": True, "failed": True}, {"changed": False, "unreachable": True}, {}):
        host_vars["db2"]["__common_follower"] = result
        assert "db1" in refused(tmp_path, upgraded, host_vars, **members), result
