# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate a role's defaults, variables and templates against an inventory, without running its tasks."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Mapping
from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_loader
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
import yaml

ROOT = Path(__file__).parents[1]

#: Base of a site with one host per zone; `site` adds the hosts and their services.
SITE: dict[str, Any] = {
    "plugin": "holdfast.platform.site",
    "name": "north",
    "domain": "north.example.org",
    "admin": ["192.0.2.0/24"],
    "zones": {zone: {"cidr": f"10.0.{number}.0/24"} for number, zone in enumerate("abc", 1)},
}


def site(*services: str) -> dict[str, Any]:
    """Return a site with three hosts, db1 to db3, that run the services."""
    hosts = [
        {"name": f"db{number}", "zone": zone, "address": f"10.0.{number}.11"} for number, zone in enumerate("abc", 1)
    ]
    return SITE | {"pools": {"data": {"tier": "data", "services": list(services), "hosts": hosts}}}


def evaluate_in_role(
    directory: Path, role: str, inventory: Mapping[str, Any], templates: Mapping[str, str], **variables: Any
) -> dict[str, Any]:
    """Evaluate expressions, or templates of the role (a path below `templates`), on the inventory's first host.

    variables: set for all hosts, as in group_vars/all. Returns each value, or its error message.
    """
    home = directory / "inventory"
    (home / "group_vars").mkdir(parents=True, exist_ok=True)
    (directory / "password").write_text("sesame\n", encoding="utf-8")
    settings = {"secrets_vault_password_file": str(directory / "password"), "ansible_connection": "local"}
    (home / "group_vars/all.yml").write_text(yaml.safe_dump(settings | variables), encoding="utf-8")
    name = "site.yml" if "plugin" in inventory else "hosts.yml"
    (home / name).write_text(yaml.safe_dump(dict(inventory)), encoding="utf-8")
    parts = directory / "roles" / role
    (parts / "tasks").mkdir(parents=True, exist_ok=True)
    for part in ("defaults", "vars", "templates"):
        if not (parts / part).exists() and (ROOT / "roles" / role / part).exists():
            (parts / part).symlink_to(ROOT / "roles" / role / part)
    if not (parts.parent / "_common").exists():
        (parts.parent / "_common").symlink_to(ROOT / "roles/_common")
    tasks = [
        {
            "name": name,
            "ansible.builtin.debug": {
                "msg": f"{{{{ lookup('ansible.builtin.template', '{template}') }}}}"
                if template.endswith(".j2")
                else template
            },
            "ignore_errors": True,
        }
        for name, template in templates.items()
    ]
    (parts / "tasks/main.yml").write_text(json.dumps(tasks), encoding="utf-8")
    play = {"hosts": "all[0]", "gather_facts": False, "roles": [role]}
    (directory / "play.yml").write_text(json.dumps([play]), encoding="utf-8")
    environment = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
    }
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "--check", "-i", home, directory / "play.yml"],
        env=os.environ | environment,
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    results = {}
    for part in run.stdout.split("\nTASK [")[1:]:
        task = part.partition("]")[0].partition(" : ")[2]
        results[task] = json.loads(part[part.index("{") : part.rindex("}") + 1])["msg"]
    assert results.keys() == templates.keys(), run.stdout + run.stderr
    return results


def private_state() -> list[str]:
    """Return a prefix that runs a command with an empty /var/lib, where `member` counts refusals, or skip the test."""
    prefix = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs tmpfs /var/lib && exec "$@"', "sh"]
    if subprocess.run(["env", *prefix, "true"], capture_output=True, check=False).returncode:
        pytest.skip("this machine does not allow user namespaces")
    return prefix


def load_script(path: str) -> ModuleType:
    """Import a script that a role installs on hosts. path: relative to `roles`."""
    loader = SourceFileLoader(Path(path).name.replace("-", "_"), str(ROOT / "roles" / path))
    spec = spec_from_loader(loader.name, loader)
    assert spec is not None
    module = module_from_spec(spec)
    loader.exec_module(module)
    return module
