# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""inventories/example has every service, and passes the checks that need no host. Its addresses are never contacted."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from itertools import takewhile
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from tests.roles import ROOT
from tests.unit.conventions import rules

EXAMPLE = ROOT / "inventories/example"
SERVICES = catalogue.load([ROOT / "roles"]).services
#: Services that the example leaves out, with the reason.
OMITTED = {"loki": "collectors ship to one backend, and Jaeger needs the other one, `logs`"}

#: Replaces SSH. `secrets` asks the hosts whether they have a CA, and gets the answer of empty hosts.
CONNECTION = """
DOCUMENTATION = "{name: nowhere, short_description: Connect to no host, options: {}}"

from ansible.plugins.connection import ConnectionBase

class Connection(ConnectionBase):
    transport = "nowhere"

    def exec_command(self, cmd, in_data=None, sudoable=True):
        return 0, b"", b""

    _connect = put_file = fetch_file = close = lambda self, *_: self
"""
#: Evaluates variables. Those that need the result of a task are undefined.
EVALUATE = """
from ansible.errors import AnsibleUndefinedVariable
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        for name in self._task.args["names"]:
            try:
                self._templar.resolve_variable_expression(name)
            except AnsibleUndefinedVariable:
                pass
        return {}
"""


def run_ansible(command: str, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    environment = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
    }
    return subprocess.run(
        [Path(sys.executable).parent / command, *arguments],
        env=os.environ | environment,
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


def ordered_tasks(role: Path, file: str = "main.yml") -> Iterator[dict[str, Any]]:
    """Yield the tasks of a role's file, with those that it imports."""
    for task in rules.load(role / "tasks" / file):
        if imported := task.get("ansible.builtin.import_tasks"):
            beside = Path(file).parent / imported
            yield from ordered_tasks(role, str(beside) if (role / "tasks" / beside).exists() else imported)
        else:
            yield task


def validating_variables(role: Path) -> list[str]:
    """Return the private variables that call the collection's lookups and filters, which validate their input."""
    file = role / "vars/main.yml"
    return [
        name
        for name, value in (rules.load(file) if file.exists() else {}).items()
        # Lists of files are slow to evaluate, and `peer` needs a standby site.
        if "holdfast.platform." in str(value)
        and not name.endswith("_files")
        and "holdfast.platform.peer" not in str(value)
    ]


def write_checks(role: Path, directory: Path) -> None:
    """Copy a role. Its only tasks are the assertions before its first module, and the evaluation of its variables."""
    (directory / "tasks").mkdir(parents=True)
    for part in role.iterdir():
        if part.name != "tasks":
            (directory / part.name).symlink_to(part)
    assertions = {"ansible.builtin.assert", "ansible.builtin.fail"}
    tasks = list(takewhile(lambda task: task.keys() & assertions, ordered_tasks(role)))
    tasks.append({"evaluate": {"names": validating_variables(role)}})
    (directory / "tasks/main.yml").write_text(json.dumps(tasks), encoding="utf-8")


@pytest.fixture(scope="module")
def services() -> list[str]:
    """The example's services and applications, from an inventory that loads without a warning."""
    run = run_ansible("ansible-inventory", "-i", EXAMPLE / "site.yml", "--list", "--export")
    assert (run.returncode, run.stderr) == (0, "")
    names: list[str] = json.loads(run.stdout)["site_plan"]["vars"]["site_plan"]["services"]
    return names


@pytest.mark.ansible
def test_every_service_and_application_has_a_host(services: list[str]) -> None:
    applications = {file.name.removesuffix(".app.yml") for file in EXAMPLE.glob("apps/*")}
    assert OMITTED.keys() <= SERVICES.keys()
    assert set(services) == SERVICES.keys() - OMITTED.keys() | applications


def test_all_variables_are_public() -> None:
    names = {name for file in EXAMPLE.glob("*_vars/**/*.yml") for name in rules.load(file)}
    assert {name for name in names if not inputs.option_of(name)} == {"ansible_user"}


@pytest.mark.ansible
def test_each_role_accepts_its_variables(services: list[str], tmp_path: Path) -> None:
    """Each role's argument specification, first assertions and lookups, on one host of the service."""
    shutil.copytree(EXAMPLE, tmp_path / "site")  # the run generates secrets
    roles = {name: name if name in SERVICES else "application" for name in services}
    for role in set(roles.values()):
        write_checks(ROOT / "roles" / role, tmp_path / "roles" / role)
    for shared in ("roles/_common", "plugins"):
        (tmp_path / shared).symlink_to(ROOT / shared)

    secrets = rules.load(ROOT / "playbooks/parts/preflight.yml")[-1]["tasks"][0]
    plays = [{"hosts": "all[0]", "tasks": [secrets]}]
    for name, role in roles.items():
        # Services for all hosts run on one that has its own firewall flows.
        hosts = "grafana[0]" if name in SERVICES and SERVICES[name].everywhere else f"{name}[0]"
        variables = {"application_name": name} if role == "application" else {}
        plays.append({"name": name, "hosts": hosts, "vars": variables, "roles": [role]})
    settings = {"ansible_connection": "nowhere", "secrets_vault_password_file": str(tmp_path / "password")}
    files = {
        "connection_plugins/nowhere.py": CONNECTION,
        "action_plugins/evaluate.py": EVALUATE,
        "password": "sesame\n",
        "play.yml": json.dumps([play | {"gather_facts": False, "ignore_errors": True} for play in plays]),
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")

    run = run_ansible(
        "ansible-playbook", "-i", tmp_path / "site/site.yml", tmp_path / "play.yml", "-e", json.dumps(settings)
    )
    assert run.returncode == 0, run.stdout + run.stderr
    assert [line for line in run.stdout.splitlines() if line.startswith(("fatal:", "failed:"))] == []
    assert run.stdout.count(" : evaluate]") == len(services)
