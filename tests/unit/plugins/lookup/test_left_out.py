# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A job that has a part of the site's hosts knows the others as a run with all of them does."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.handed_out import handed_out
from tests.runs import good

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
FILES = {
    "site.yml": """
plugin: holdfast.platform.site
name: north
domain: north.example.org
backups: false
zones: {a: {}, b: {}, c: {}}
pools:
  data:
    tier: data
    services: [etcd, elasticsearch, logs]
    hosts:
      - {name: db1, zone: a, address: 10.0.1.11}
      - {name: db2, zone: b, address: 10.0.2.11, vars: {rack: own}}
      - {name: db3, zone: c, address: 10.0.3.11, vars: {rack: own}}
  door:
    tier: ops
    services: [shop]
    hosts: [{name: door1, zone: a, address: 10.0.1.21}]
""",
    "group_vars/etcd.yml": "{rack: '{{ zone }} of {{ inventory_hostname }}', ansible_ssh_common_args: -J door1}",
    "host_vars/db3.yml": "rack: file",
    "roles/shop/meta/service.yml": "{tier: ops, kind: stateless, verbs: [main, verify]}",
    "roles/shop/tasks/main.yml": "[]",
    "roles/shop/tasks/verify.yml": "[]",
}
ASKED = (
    "{{ [lookup('holdfast.platform.of_hosts', 'db1', 'db2', 'db3', 'door1', variable='rack'), "
    "lookup('holdfast.platform.jump_hosts')] }}"
)


def run(program: str, *arguments: str | Path, roles: Path = ROOT / "none") -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_ROLES_PATH": str(roles)}
    argv = [Path(sys.executable).parent / program, *arguments]
    return subprocess.run(argv, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The site's directory; `job/hosts` there has door1 alone."""
    directory = tmp_path_factory.mktemp("site")
    for name, text in {**FILES, "job/hosts": ""}.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
    listed = good(run("ansible-inventory", "-i", directory / "site.yml", "--list", "--export"))
    handed_out(listed, ["door1"], directory / "job/hosts")
    return directory


def ask(inventory: Path, roles: Path) -> subprocess.CompletedProcess[str]:
    return run("ansible", "-i", inventory, "door1", "-m", "debug", "-a", json.dumps({"msg": ASKED}), roles=roles)


@pytest.mark.parametrize("inventory", ["site.yml", "job/hosts"])
def test_their_variables_count(site: Path, inventory: str) -> None:
    said = good(ask(site / inventory, site / "roles"))
    assert json.loads(said.partition("=>")[2])["msg"] == [{"db1": "a of db1", "db2": "own", "db3": "file"}, ["door1"]]


def test_a_job_that_does_not_know_a_service_of_the_site_is_refused(site: Path) -> None:
    done = ask(site / "job/hosts", ROOT / "none")
    assert done.returncode != 0
    assert re.search(f"shop.*not found in this run.*roles_path = {site}/roles", done.stdout)


def test_clients_of_their_services_are_set_up(site: Path) -> None:
    listed = run("ansible-playbook", "-i", site / "job/hosts", "playbooks/site.yml", "--list-hosts")
    assert "TAGS: [collector]" in good(listed)
