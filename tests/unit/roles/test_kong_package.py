# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where Kong's package comes from, and what is refused. Each case is a host, and `packages` only echoes its options."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.roles import ROOT

pytestmark = pytest.mark.ansible

PACKAGES = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        versions = {"kong": task_vars["installed"]} if "installed" in task_vars else {}
        if not self._task.check_mode:
            args = self._task.args
            return {"failed": True, "msg": args["repository"]["source"] or args["minimum"][0]["service"] + " needs"}
        return {"changed": True, "missing": [] if versions else ["kong"], "versions": versions}
"""
FINGERPRINT = "A" * 24 + "B9DCD032B1696A89"
VENDOR = {"site_distribution": "debian-12", "kong_repository_fingerprint": FINGERPRINT.lower()}


def vendor(series: str, system: str, suite: str) -> dict[str, str]:
    url = f"https://packages.konghq.com/public/gateway-{series}"
    key = f"{url}/gpg.B9DCD032B1696A89.key"
    return {
        "uris": f"{url}/deb/{system}",
        "suites": suite,
        "components": "main",
        "key": key,
        "fingerprint": FINGERPRINT,
    }


#: A host's variables, and its repository or a part of the refusal.
CASES: dict[str, tuple[dict[str, Any], dict[str, str] | str]] = {
    "vendor": (VENDOR, vendor("39", "debian", "bookworm")),
    "ubuntu": (
        VENDOR | {"site_distribution": "ubuntu-24.04", "kong_version": "3.10.1"},
        vendor("310", "ubuntu", "noble"),
    ),
    "mirror": ({"kong_repository": {"suites": "trixie"}}, {"suites": "trixie"}),
    "own_sources": (VENDOR | {"kong_repository": {}}, "Kong needs"),
    "installed": (VENDOR | {"installed": "1:3.10.0-1"}, vendor("39", "debian", "bookworm")),
    "debian_13": ({}, "Kong on debian-13 (the vendor packages it only for debian-12 and ubuntu-24.04)"),
    "no_fingerprint": ({"site_distribution": "debian-12"}, "set kong_repository_fingerprint"),
    "key_id": ({"kong_repository_fingerprint": "B9DCD032B1696A89"}, "expected the 40"),
    "old_package": ({"installed": "3.8.1"}, "3.9 or later is required, but 3.8.1 is installed"),
    "old_pin": ({"kong_version": "3.8"}, "kong_version: Kong 3.9 or later"),
    "number": ({"kong_version": 3.9}, "write a quoted version"),
    "word": ({"kong_version": "latest"}, "write a quoted version"),
}


def test_package_source_is_chosen_or_refused(tmp_path: Path) -> None:
    role = shutil.copytree(ROOT / "roles/kong", tmp_path / "roles/kong")
    for file in role.glob("tasks/**/*.yml"):
        text = file.read_text(encoding="utf-8").replace("holdfast.platform.packages:", "echo_packages:")
        file.write_text(text.replace("any_errors_fatal: true", ""), encoding="utf-8")
    (tmp_path / "action_plugins").mkdir()
    (tmp_path / "action_plugins/echo_packages.py").write_text(PACKAGES, encoding="utf-8")
    hosts = {name: variables for name, (variables, _expected) in CASES.items()}
    play = {"hosts": "kong", "gather_facts": False, "connection": "local", "roles": ["kong"]}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kong": {"hosts": hosts}}), encoding="utf-8")
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    settings = {"ANSIBLE_STDOUT_CALLBACK": "default", "ANSIBLE_CALLBACK_RESULT_FORMAT": "json"}
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", "hosts.yml", "play.yml"],
        env=os.environ | settings | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    for name, (_variables, expected) in CASES.items():
        result = run.stdout.partition(f"fatal: [{name}]: FAILED! => ")[2]
        assert result, run.stdout + run.stderr
        actual = json.JSONDecoder().raw_decode(result)[0]["msg"]
        assert expected in actual if isinstance(expected, str) else actual == expected, (name, actual)
