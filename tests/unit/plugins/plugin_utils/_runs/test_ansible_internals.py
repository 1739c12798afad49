# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's undocumented objects behave as expected. `make unit` runs this on each supported ansible-core."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible import context
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible.utils.context_objects import CLIArgs
from ansible.utils.vars import load_extra_vars
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import ansible_internals as internals
from tests.roles import ROOT

INVENTORY = """
all:
  vars: {shared: all, level: all}
  hosts: {db1: {address: 10.0.1.11, text: "{{ 1 + 1 }}"}}
  children: {parent: {vars: {level: parent, inherited: 1}, children: {empty: {vars: {level: empty}}}}}
"""


@pytest.fixture
def loader(monkeypatch: pytest.MonkeyPatch) -> DataLoader:
    """The loader of a run with `-e extra=given`."""
    monkeypatch.setattr(context, "CLIARGS", CLIArgs({"extra_vars": ["extra=given"]}))
    monkeypatch.setattr(load_extra_vars, "extra_vars", None, raising=False)
    return DataLoader()


def hostvars_of(directory: Path, loader: DataLoader) -> Any:
    (directory / "hosts.yml").write_text(INVENTORY)
    inventory = InventoryManager(loader=loader, sources=[str(directory / "hosts.yml")])
    return HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)


def test_raw_variables_are_merged_but_not_templated(tmp_path: Path, loader: DataLoader) -> None:
    variables = internals.raw_variables(hostvars_of(tmp_path, loader), "db1")
    assert (variables["text"], variables["shared"]) == ("{{ 1 + 1 }}", "all")


def test_inventory_variables_are_those_of_one_host_or_group(tmp_path: Path, loader: DataLoader) -> None:
    hostvars = hostvars_of(tmp_path, loader)
    of_host, of_group = (internals.inventory_variables(hostvars, kind) for kind in ("hosts", "groups"))
    assert (of_host("db1")["address"], "shared" in of_host("db1"), of_host("db2")) == ("10.0.1.11", False, {})
    assert of_group("empty") == {"level": "empty"}


def test_variables_in_groups_follow_ansibles_precedence(tmp_path: Path, loader: DataLoader) -> None:
    own = {"shared": "own", "extra": "own"}
    variables = internals.variables_in_groups(hostvars_of(tmp_path, loader), ["all", "empty", "unknown"], own)
    assert variables == {"level": "empty", "inherited": 1, "shared": "own", "extra": "given"}


def test_hosts_see_changes_to_extra_variables_and_variable_files(tmp_path: Path, loader: DataLoader) -> None:
    file = tmp_path / "group_vars/all.yml"
    file.parent.mkdir()
    file.write_text("written: 'no'\n")
    internals.file_variables(loader, str(file))["written"] = False
    internals.extra_variables(loader)["extra"] = ["given"]
    variables = hostvars_of(tmp_path, loader)["db1"]
    assert (variables["written"], variables["extra"]) == (False, ["given"])


def test_vault_secrets_are_those_of_the_run(loader: DataLoader) -> None:
    assert internals.vault_secrets(loader) == []
    secrets = [("default", VaultSecret(b"sesame"))]
    loader.set_vault_secrets(secrets)
    assert internals.vault_secrets(loader) == secrets


def test_connection_variable_names_come_from_the_plugin() -> None:
    assert "ansible_ssh_args" in internals.connection_variable_names(connection_loader.get("ssh", PlayContext()))


def test_role_names_lead_from_a_task_to_the_outermost_role(tmp_path: Path) -> None:
    for role, task in (("outer", "import_role: {name: inner}"), ("inner", "ping:")):
        (tmp_path / f"roles/{role}/tasks").mkdir(parents=True)
        (tmp_path / f"roles/{role}/tasks/main.yml").write_text(f"- {task}\n")
    # Loading a play needs Ansible's collection loader, which cannot be installed in the test process.
    script = f"""
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader([{str(ROOT / "collections")!r}])
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play import Play
from ansible.vars.manager import VariableManager
from {internals.__name__} import role_names
loader = DataLoader()
play = Play.load(dict(hosts="all", roles=["outer"]), variable_manager=VariableManager(loader), loader=loader)
(ping,) = (task for block in play.compile() for task in block.get_tasks() if task.action == "ping")
print(*dict.fromkeys(role_names(ping)))
"""
    assert subprocess.check_output([sys.executable, "-c", script], cwd=tmp_path, text=True) == "inner outer\n"


@pytest.mark.parametrize("version", ["2.18.9", "2.99.0.dev0", "3.0.0"])
def test_unknown_release_fails_unless_the_user_names_it(version: str, monkeypatch: pytest.MonkeyPatch) -> None:
    release = ".".join(version.split(".")[:2])
    monkeypatch.setattr(internals, "__version__", version)
    monkeypatch.setenv(internals.OVERRIDE, "2.98")
    with pytest.raises(AnsibleError, match=f"{version} is not supported.*HOLDFAST_UNTESTED_ANSIBLE={release} "):
        internals.vault_secrets(DataLoader())
    monkeypatch.setenv(internals.OVERRIDE, release)
    assert internals.vault_secrets(DataLoader()) == []


def test_collection_requires_the_supported_releases() -> None:
    required = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["requires_ansible"]
    assert required == f">=2.{internals.OLDEST[1]}.0,<2.{internals.NEWEST[1] + 1}.0"
