# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a role's tasks on the controller. The modules that would change a host only record their arguments."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.roles import ROOT

MODULES = (
    *("packages", "certificate", "bundle", "member", "upgrade", "host_health"),
    *("grafana_admin", "grafana_teams", "elasticsearch_state", "elasticsearch_health"),
)
#: `installed` has each host's version, `offered` apt's candidate, and `failing` the host whose service does not start.
RECORDER = """
import json
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        module, args = self._task.action.removeprefix("recorded_"), self._task.args
        host = self._task.delegate_to or task_vars["inventory_hostname"]
        version = task_vars["installed"].get(host)
        package, offered = task_vars["package"], task_vars["offered"]
        if version == "unreachable":
            return {"unreachable": True, "msg": "no route"}
        if "pins" in args:
            with open(task_vars["record"] + ".pins", "a") as file:
                file.write(json.dumps(args) + "\\n")
        reads = self._task.check_mode or args.get("defer") or args.get("state") == "fetched"
        if not reads:
            with open(task_vars["record"], "a") as file:
                file.write(json.dumps([module, host, args.get("names")]) + "\\n")
        return {
            "changed": False,
            "failed": not reads and module in ("member", "upgrade") and host == task_vars["failing"],
            "missing": [] if version else [package],
            "versions": {package: version} if version else {},
            "effects": {"grafana-server.service": "restart"},
            "rollback": {},
            "steps": [("restart" if version else "start") + " grafana-server.service"],
            "packages": [f"{package} {version} -> {offered}"] if offered else [],
            "leads": host == "db1",
            "formed": True,
            "problems": [],
        }
"""


@dataclass
class Run:
    """A run's output, and each call that would change a host: module, host and package names."""

    output: str
    calls: list[list[Any]]
    #: The arguments of each call that writes a pin.
    pins: list[dict[str, Any]]

    def hosts(self, module: str) -> list[str]:
        """Return the hosts that a module would change, in order."""
        return [host for name, host, _names in self.calls if name == module]


def play_role(
    role: str, directory: Path, inventory: dict[str, Any], *options: str, entry: str = "main", **variables: Any
) -> Run:
    """Run an entry point of a role. variables: set for all hosts."""
    roles = directory / "roles"
    for name in (role, "_common"):
        shutil.copytree(ROOT / "roles" / name, roles / name)
    for file in (*roles.glob("*/tasks/**/*.yml"), roles / role / "vars/main.yml"):
        text = re.sub(rf"holdfast\.platform\.({'|'.join(MODULES)}):", r"recorded_\1:", file.read_text(encoding="utf-8"))
        text = text.replace("holdfast.platform._common", "_common")
        file.write_text(text.replace("/etc/holdfast/grafana/database", f"{directory}/database"), encoding="utf-8")
    (directory / "action_plugins").mkdir()
    for module in MODULES:
        (directory / f"action_plugins/recorded_{module}.py").write_text(RECORDER, encoding="utf-8")
    (directory / "inventory/group_vars").mkdir(parents=True)
    (directory / "password").write_text("sesame\n", encoding="utf-8")
    records = (directory / "record", directory / "record.pins")
    for file in records:
        file.touch()
    settings = {
        "secrets_vault_password_file": str(directory / "password"),
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "record": str(directory / "record"),
        "installed": {},
        "package": role,
        "offered": "12.4.1",
        "failing": "",
        "grafana_settings": {"paths": {"data": str(directory)}},
    }
    secrets = {"hosts": "all[0]", "gather_facts": False, "tasks": [{"holdfast.platform.secrets": {}}]}
    task = {"ansible.builtin.import_role": {"name": role, "tasks_from": entry}}
    files = {
        "inventory/group_vars/all.yml": settings | variables,
        "inventory/site.yml": inventory | {"backups": False},
        "play.yml": [secrets, {"hosts": role, "gather_facts": False, "tasks": [task]}],
    }
    for name, content in files.items():
        (directory / name).write_text(yaml.safe_dump(content), encoding="utf-8")
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", "inventory", "play.yml", *options],
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_STDOUT_CALLBACK": "default"},
        cwd=directory,
        capture_output=True,
        text=True,
        check=False,
    )
    calls, pins = ([json.loads(line) for line in file.read_text(encoding="utf-8").splitlines()] for file in records)
    return Run(run.stdout + run.stderr, calls, pins)
