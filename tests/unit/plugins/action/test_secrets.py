# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets action, the first task of a run, validates inventories that the site plugin has not parsed."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.ansible

CHECKOUT = Path(__file__).parents[4]


INI = "[etcd]\ndb1 zone=a ansible_connection=local\n\n[all:vars]\nansible_become=false\n"


@pytest.mark.parametrize(
    ("text", "errors"),
    [
        pytest.param(
            f"{INI}base_users={{'eve': {{'sudoo': False}}}}\nbase_audit=perhaps\n",
            [
                'inventory: base_audit ("perhaps"): neither true nor false; write true or false',
                "inventory: base_users.eve.sudoo: unknown key; did you mean 'sudo'? known: keys, sudo",
            ],
            id="typos",
        ),
        pytest.param(
            f"{INI}site_domain=north.example.org  # ours\nredis_group=caches  # theirs\n",
            [
                'inventory: redis_group ("caches  # theirs"): has a comment, which an INI file treats as part of the '
                "value; move the comment to its own line",
                'inventory: site_domain ("north.example.org  # ours"): not a valid domain; write only the name',
            ],
            id="inline comment",
        ),
        pytest.param(
            f"\ufeff# Ours\n{INI}",
            ["hosts.ini: the file: starts with a byte-order mark; save the file without it"],
            id="BOM",
        ),
        pytest.param(
            f"{INI}base_users={{'eve': {{'sudo': 'no'}}}}\nbase_audit={{{{ 'perhaps' | lower }}}}\n",
            [],
            id="values that the roles evaluate",
        ),
    ],
)
def test_invalid_inventory_is_reported_before_secrets_are_written(tmp_path: Path, text: str, errors: list[str]) -> None:
    inventory = tmp_path / "inventory/hosts.ini"
    inventory.parent.mkdir()
    inventory.write_text(text, encoding="utf-8")
    (tmp_path / "password").write_text("sesame\n", encoding="utf-8")
    play = [
        {"hosts": "all", "gather_facts": False, "tasks": [{"holdfast.platform.secrets": {"confirm_data_loss": []}}]}
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(play), encoding="utf-8")
    environment = {
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "ANSIBLE_VAULT_PASSWORD_FILE": str(tmp_path / "password"),
    }
    executable = Path(sys.executable).with_name("ansible-playbook")
    result = subprocess.run(
        [executable, "-i", inventory, tmp_path / "play.yml"],
        env=os.environ | environment,
        capture_output=True,
        text=True,
        check=False,
    )
    lines = (line.strip().removeprefix(f"{inventory.parent}/") for line in result.stdout.splitlines())
    assert sorted(line for line in lines if line.startswith(("inventory: ", "hosts.ini: "))) == errors
    assert bool(result.returncode) == bool(errors), result.stdout + result.stderr
    assert not (errors and (inventory.parent / "secrets").exists())
