# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A job whose inventory has only some of the site's hosts sees the omitted hosts as a full run does."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.awx_inventory import write_awx_inventory
from tests.runs import assert_succeeded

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
    "roles/shop/meta/service.yml": "{tier: ops, kind: stateless, operations: [main, verify]}",
    "roles/shop/tasks/main.yml": "[]",
    "roles/shop/tasks/verify.yml": "[]",
}
LOOKUPS = (
    "{{ [lookup('holdfast.platform.of_hosts', 'db1', 'db2', 'db3', 'door1', variable='rack'), "
    "lookup('holdfast.platform.jump_hosts')] }}"
)


def run(command: str, *arguments: str | Path, roles: Path = ROOT / "none") -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_ROLES_PATH": str(roles)}
    argv = [Path(sys.executable).parent / command, *arguments]
    return subprocess.run(argv, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The site directory. Its inventory `job/hosts` contains only door1."""
    directory = tmp_path_factory.mktemp("site")
    for name, text in {**FILES, "job/hosts": ""}.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
    listing = assert_succeeded(run("ansible-inventory", "-i", directory / "site.yml", "--list", "--export"))
    write_awx_inventory(listing, ["door1"], directory / "job/hosts")
    return directory


def run_lookups(inventory: Path, roles: Path) -> subprocess.CompletedProcess[str]:
    return run("ansible", "-i", inventory, "door1", "-m", "debug", "-a", json.dumps({"msg": LOOKUPS}), roles=roles)


@pytest.mark.parametrize("inventory", ["site.yml", "job/hosts"])
def test_lookups_see_the_variables_of_omitted_hosts(site: Path, inventory: str) -> None:
    output = assert_succeeded(run_lookups(site / inventory, site / "roles"))
    assert json.loads(output.partition("=>")[2])["msg"] == [{"db1": "a of db1", "db2": "own", "db3": "file"}, ["door1"]]


def test_job_without_the_role_of_a_site_service_is_refused(site: Path) -> None:
    result = run_lookups(site / "job/hosts", ROOT / "none")
    assert result.returncode != 0
    assert re.search(f"shop.*not found in this run.*roles_path = {site}/roles", result.stdout)


def test_collector_play_is_included_when_the_logs_hosts_are_omitted(site: Path) -> None:
    listing = run("ansible-playbook", "-i", site / "job/hosts", "playbooks/site.yml", "--list-hosts")
    assert "TAGS: [collector]" in assert_succeeded(listing)
