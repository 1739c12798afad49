# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login user check in the first tasks of `base`, which run before any change is made."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
HOSTS = """
fresh ansible_user=root base_ssh_root=no
other base_ssh_root=no
keys ansible_user=root base_ssh_root=prohibit-password
people ansible_user=ada base_ssh_root=no
jump ansible_user=ada base_ssh_root=no
here ansible_connection=local base_ssh_root=no
config ansible_user= ansible_ssh_executable=./ssh ansible_become=true base_ssh_root=no
"""
# A fake ssh whose own configuration selects root. It runs the given command locally.
SSH = """#!/bin/sh
for command; do :; done
PATH=.:$PATH exec sh -c "$command"
"""


def test_run_that_would_lose_its_ssh_access_is_refused(tmp_path: Path) -> None:
    find_login, _, check, *_ = yaml.safe_load((ROOT / "roles/base/tasks/main.yml").read_text(encoding="utf-8"))
    vars_file = str(ROOT / "roles/base/vars/main.yml")
    site = {"base_users": {}, "base_deploy_user": "", "base_ssh_forwarding": False, "__base_run_jump_hosts": ["jump"]}
    play = {
        "hosts": "all",
        "gather_facts": False,
        "vars": site,
        "vars_files": [vars_file],
        "tasks": [find_login, check],
    }
    for name, text in {"ssh": SSH, "id": "#!/bin/sh\necho root\n"}.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    (tmp_path / "hosts.ini").write_text(HOSTS, encoding="utf-8")
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", "hosts.ini", "--user", "root", "play.yml"],
        env=os.environ
        | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")},
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    refused = dict(
        re.findall(r"^  failed +(\w+).*\n +(this run logs in as root|base_ssh_forwarding)", run.stdout, re.M)
    )
    as_root = dict.fromkeys(("fresh", "other", "config"), "this run logs in as root")
    assert refused == as_root | {"jump": "base_ssh_forwarding"}, run.stdout + run.stderr
    assert run.stdout.count("\n  failed ") == len(refused)
