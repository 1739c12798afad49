# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order and the refusals of Jaeger's upgrade: the role's tasks, with every module that needs a host replaced."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.roles import ROOT, site

pytestmark = pytest.mark.ansible

MODULES = r"(?:holdfast\.platform|ansible\.builtin)\.(artifact|host_health|member|stat|systemd_service|uri):"
ACTION = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        host, module, args = task_vars["inventory_hostname"], self._task.action.removeprefix("fake_"), self._task.args
        assert module != "artifact" or args["names"] == ["jaeger"]
        step = f"{host}:{'validate' if 'checks' in args else args.get('state', module)}"
        with open(task_vars["log"], "a") as log:
            print(step, file=log)
        return {
            "failed": step == task_vars.get("failing"),
            "places": {"jaeger": "/opt/new"},
            "status": {"MainPID": "7"},
            "stat": {"lnk_target": "/opt/new/jaeger" if host == task_vars.get("upgraded") else "/opt/old/jaeger"},
            "content": task_vars.get("page"),
        }
"""


def run(directory: Path, operation: str, variables: dict[str, str]) -> tuple[int, str, str]:
    """Return the exit code, the steps that change a member, and the output."""
    role, log = shutil.copytree(ROOT / "roles/jaeger", directory / "roles/jaeger"), directory / "log"
    shutil.rmtree(role / "meta")
    for kind in ("action_plugins", "library"):
        (directory / kind).mkdir()
    for file in role.glob("tasks/**/*.yml"):
        for module in re.findall(MODULES, file.read_text()):
            (directory / f"action_plugins/fake_{module}.py").write_text(ACTION)
            (directory / f"library/fake_{module}.py").touch()
        file.write_text(re.sub(MODULES, r"fake_\1:", file.read_text()))
    (directory / "site.yml").write_text(json.dumps(site("etcd", "elasticsearch", "logs", "jaeger")))
    task = {"ansible.builtin.include_role": {"name": "jaeger", "tasks_from": operation}}
    recorded = {"block": [task], "rescue": [{"ansible.builtin.set_fact": {"rescued": True}}]}  # as in recorded.yml
    tasks = [recorded, {"ansible.builtin.fail": {}, "when": "rescued is defined"}]
    play = {"hosts": "jaeger", "connection": "local", "gather_facts": False, "tasks": tasks}
    (directory / "play.yml").write_text(json.dumps([play | {"vars": variables | {"log": str(log)}}]))
    result = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", directory / "site.yml", directory / "play.yml"],
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert log.exists(), result.stdout + result.stderr
    return result.returncode, " ".join(re.findall(r"\w+:(?:artifact|member)", log.read_text())), result.stdout


@pytest.mark.parametrize(
    ("variables", "code", "steps"),
    [
        ({"upgraded": "db1"}, 0, "db1:artifact db2:artifact db2:member db3:artifact db3:member"),
        ({"failing": "db3:host_health"}, 2, ""),
        ({"failing": "db3:validate"}, 2, ""),
        ({"failing": "db1:member"}, 2, "db1:artifact db1:member"),
    ],
)
def test_upgrade_stops_at_the_first_failure(tmp_path: Path, variables: dict[str, str], code: int, steps: str) -> None:
    *outcome, output = run(tmp_path, "upgrade", variables)
    assert outcome == [code, steps], output


@pytest.mark.parametrize(
    ("variables", "rejected"),
    [
        ({"page": "<title>Jaeger UI</title>"}, False),
        ({"page": "a placeholder for the Jaeger UI home page"}, True),
        ({"page": "a placeholder for the Jaeger UI home page", "lab_name": "molecule"}, False),
    ],
)
def test_placeholder_is_rejected_on_a_real_site(tmp_path: Path, variables: dict[str, str], rejected: bool) -> None:
    code, _, output = run(tmp_path, "verify", variables)
    assert (code != 0, "serves a placeholder" in output) == (rejected, rejected), output
