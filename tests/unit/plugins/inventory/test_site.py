# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site inventory plugin, run through Ansible."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
PLAYBOOK = Path(sys.executable).parent / "ansible-playbook"
ListInventory = Callable[..., subprocess.CompletedProcess[str]]

SITE = """
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [192.0.2.0/24]
zones: {a: {cidr: 10.0.1.0/24}, b: {cidr: 10.0.2.0/24}, c: {cidr: 10.0.3.0/24}}
pools:
  data:
    tier: data
    services: [etcd]
    hosts:
      - {name: db1, zone: a, address: 10.0.1.11, vars: {ansible_host: 192.0.2.11, motto: "{{ site_name }} {{ zone }}"}}
      - {name: db2, zone: b, address: 10.0.2.11}
      - {name: db3, zone: c, address: 10.0.3.11}
    vars: {motto: shared}
ports: {etcd: {client: 10001}}
backups: false
"""


@pytest.fixture
def list_inventory(tmp_path: Path) -> ListInventory:
    """Run `ansible-inventory --list` on the inventory in tmp_path/site, with extra environment variables."""

    def run(*options: str | Path, **environment: str) -> subprocess.CompletedProcess[str]:
        home = {"HOLDFAST_LAB_HOME": str(tmp_path / "labs"), "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
        return subprocess.run(
            [Path(sys.executable).parent / "ansible-inventory", "-i", tmp_path / "site", "--list", *options],
            env=os.environ | home | environment,
            cwd=ROOT,
            capture_output=True,
            text=True,
            check=False,
        )

    (tmp_path / "site").mkdir()
    return run


@pytest.mark.parametrize("package", ["cryptography", "jsonschema", "netaddr"])
def test_missing_python_package_fails_the_run(list_inventory: ListInventory, tmp_path: Path, package: str) -> None:
    """By default, Ansible warns about a plugin that it cannot load, runs without its hosts, and exits with 0."""
    (tmp_path / "site/site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / f"{package}.py").write_text(f"raise ImportError('No module named {package}')", encoding="utf-8")
    run = list_inventory(PYTHONPATH=str(tmp_path), ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED="false")
    assert run.returncode == 1, run.stderr
    assert (
        f"No module named {package}: a Python package is missing on the controller; pip install -r {ROOT}" in run.stderr
    )


def test_inventory_lists_the_groups_and_host_variables_of_the_site(
    list_inventory: ListInventory, tmp_path: Path
) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    inventory: dict[str, Any] = json.loads(run.stdout)
    variables = inventory["_meta"]["hostvars"]
    shared = {
        "site_name": "north",
        "site_directory": str(tmp_path / "site"),
        "site_domain": "north.example.org",
        "site_admin": ["192.0.2.0/24"],
        "site_zones": {"a": "10.0.1.0/24", "b": "10.0.2.0/24", "c": "10.0.3.0/24"},
        "site_ports": {"etcd": {"client": 10001}},
        "ansible_local": {},
    }
    placement = {"pool": "data", "tier": "data"}
    db1 = {"address": "10.0.1.11", "ansible_host": "192.0.2.11", "zone": "a", "motto": "{{ site_name }} {{ zone }}"}
    db2 = {"address": "10.0.2.11", "ansible_host": "10.0.2.11", "zone": "b", "motto": "shared"}
    assert shared | placement | db1 == shared | variables["db1"]
    assert shared | placement | db2 == shared | variables["db2"]
    assert {name: inventory[name]["children"] for name in ("base", "etcd", "tier_data")} == {
        "base": ["pool_data"],
        "etcd": ["pool_data"],
        "tier_data": ["pool_data"],
    }
    assert inventory["pool_data"]["hosts"] == ["db1", "db2", "db3"]
    assert inventory["zone_c"]["hosts"] == ["db3"]


def test_more_specific_variable_takes_precedence(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(
        SITE.replace("{motto: shared}", "{motto: pool, mode: pool, size: pool}"), encoding="utf-8"
    )
    (tmp_path / "site" / "group_vars").mkdir()
    for group, words in {"all": "motto mode size rest", "etcd": "mode", "pool_data": "size"}.items():
        (tmp_path / "site" / "group_vars" / f"{group}.yml").write_text(
            yaml.safe_dump(dict.fromkeys(words.split(), group)), encoding="utf-8"
        )
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    variables = json.loads(run.stdout)["_meta"]["hostvars"]
    db2 = {name: variables["db2"][name] for name in ("motto", "mode", "size", "rest")}
    assert db2 == {"motto": "pool", "mode": "pool", "size": "pool_data", "rest": "all"}
    assert variables["db1"]["motto"] == "{{ site_name }} {{ zone }}"


@pytest.fixture
def default_config(tmp_path: Path) -> dict[str, str]:
    """The environment of a user who has the collection installed and an empty ansible.cfg."""
    (tmp_path / "ansible.cfg").touch()
    return {"ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")}


@pytest.mark.parametrize("use_repo_config", [True, False])
def test_invalid_site_file_fails_the_run_and_reports_every_problem(
    list_inventory: ListInventory, tmp_path: Path, default_config: dict[str, str], *, use_repo_config: bool
) -> None:
    site = tmp_path / "site" / "site.yml"
    site.write_text(SITE.replace("[etcd]", "[etdc]").replace("10.0.3.11", "10.0.2.11"), encoding="utf-8")
    run = list_inventory(**({} if use_repo_config else default_config))
    assert run.returncode == 1
    assert run.stderr.count("3 problems in the site model") == 1
    assert f"{site}: pools.data.services[0] (\"etdc\"): unknown service; did you mean 'etcd'?" in run.stderr
    assert "10.0.2.11" in run.stderr


def test_missing_service_dependency_produces_a_warning(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE.replace("[etcd]", "[redis]"), encoding="utf-8")
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    assert "redis: requires etcd, which no host runs; members cannot be restarted" in " ".join(run.stderr.split())


def test_missing_optional_dependency_produces_no_warning(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE.replace("[etcd]", "[etcd, vault]"), encoding="utf-8")
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    assert "requires" not in run.stderr


@pytest.mark.parametrize(
    ("backups", "has_store", "warning_count"), [(False, False, 0), (True, False, 1), (True, True, 0)]
)
def test_missing_backup_store_warns_unless_backups_are_disabled(
    list_inventory: ListInventory, tmp_path: Path, *, backups: bool, has_store: bool, warning_count: int
) -> None:
    document = yaml.safe_load(SITE) | {"backups": backups}
    if has_store:
        hosts = [{"name": "store1", "zone": "a", "address": "10.0.1.12"}]
        document["pools"]["backup"] = {"tier": "ops", "services": ["backup_store"], "hosts": hosts}
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(document), encoding="utf-8")
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    warning = "no backups are configured for etcd: add the service backup_store to a pool, or set `backups: false`"
    assert (run.stderr.count(warning), run.stderr.count("WARNING")) == (warning_count, warning_count)


@pytest.mark.parametrize(
    ("name", "data", "message"),
    [
        ("site.yml", SITE.replace("plugin: holdfast.platform.site\n", "").encode(), "plugin: missing"),
        ("site.yml", SITE.replace("plugin:", "Plugin:").encode(), 'Plugin ("holdfast.platform.site"): unknown key'),
        ("site.yml", b"", "the file: must be a mapping"),
        (
            "site.yml",
            f"{SITE}# Geb\N{LATIN SMALL LETTER A WITH DIAERESIS}ude\n".encode("cp1252"),
            f"line {SITE.count(chr(10)) + 1}: is not UTF-8",
        ),
        ("north.yml", SITE.encode(), "north.yml: invalid name for a site file; name it site.yml"),
    ],
)
def test_unrecognizable_or_misnamed_site_file_fails_the_run(
    list_inventory: ListInventory, tmp_path: Path, name: str, data: bytes, message: str
) -> None:
    """This holds for any configuration. Ansible itself would turn the keys into groups, or continue without hosts."""
    (tmp_path / "site" / name).write_bytes(data)
    run = list_inventory(ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED="false")
    assert run.returncode == 1
    assert message in run.stderr
    assert "Failed to parse" not in run.stderr  # by other plugins


def test_ordinary_inventory_named_site_yml_is_left_to_ansible(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text("etcd: {hosts: {db1: {zone: a}}}\n", encoding="utf-8")
    run = list_inventory()
    assert run.returncode == 0, run.stderr
    assert json.loads(run.stdout)["etcd"] == {"hosts": ["db1"]}


def test_role_variables_are_coerced_to_their_declared_types(list_inventory: ListInventory, tmp_path: Path) -> None:
    """Covers variable files, site file variables and the command line. Templates and vaults are left for run time."""
    (tmp_path / "site" / "site.yml").write_text(
        SITE.replace("motto: shared", "base_updates: 'no', redis_maxmemory: 5000000"), encoding="utf-8"
    )
    files = {
        "group_vars/all/names.yml": "base_time_servers: a.example, b.example\nbase_hosts:\nword: 'no'\n",
        "group_vars/etcd.yml": "postgresql_synchronous_mode: off\nbase_known_hosts: '{{ word }}'\n",
        "host_vars/db1.yml": "base_ssh_root: no\nbase_ca: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  61\n",
    }
    for name, text in files.items():
        (tmp_path / "site" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "site" / name).write_text(text, encoding="utf-8")
    run = list_inventory("-e", "etcd_remove_data=no", "-e", "etcd_client_port=1")
    assert run.returncode == 0, run.stderr
    expected = {
        "base_time_servers": ["a.example", "b.example"],
        "base_hosts": {},
        "word": "no",
        "postgresql_synchronous_mode": "off",
        "base_known_hosts": "{{ word }}",
        "base_ssh_root": "no",
        "base_updates": False,
        "redis_maxmemory": "5000000",
        "etcd_remove_data": False,
        "etcd_client_port": 1,
    }
    found = json.loads(run.stdout)["_meta"]["hostvars"]["db1"]
    assert {name: found[name] for name in expected} == expected
    assert "__ansible_vault" in found["base_ca"]


def test_invalid_variables_are_rejected_without_leaking_extra_vars(
    list_inventory: ListInventory, tmp_path: Path
) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE.replace("motto: shared", "base_audit: perhaps"), encoding="utf-8")
    run = list_inventory()
    assert (run.returncode, 'pools.data.vars.base_audit ("perhaps"): neither true nor false' in run.stderr) == (1, True)
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / "site" / "host_vars").mkdir()
    variables = tmp_path / "site" / "host_vars" / "db1.yml"
    variables.write_text("address: 10.9.9.9\netcd_client_port: hunter2\n", encoding="utf-8")
    run = list_inventory("-e", "etcd_root_password=[hunter3] etcd_remove_data=hunter3")
    assert run.returncode == 1
    assert f'{variables}: address ("10.9.9.9"): the site file already defines this; remove the variable' in run.stderr
    assert f'{variables}: etcd_client_port ("hunter2"): not a whole number' in run.stderr
    assert "--extra-vars: etcd_remove_data: neither true nor false" in run.stderr
    assert "hunter3" not in run.stderr
    assert "--vault" not in run.stderr


def test_a_second_site_is_refused(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / "other").mkdir()
    other = tmp_path / "other" / "site.yml"
    other.write_text(SITE.replace("name: north", "name: south").replace("db", "dc"), encoding="utf-8")
    run = list_inventory("-i", other)
    assert run.returncode == 1
    assert f"{other}: this run already has the site north from {tmp_path / 'site'}," in run.stderr
    assert list_inventory("-i", tmp_path / "site" / "site.yml").returncode == 0  # the same site twice


@pytest.mark.parametrize("networks", [True, False])
@pytest.mark.parametrize(
    ("variables", "problems"),
    [
        ({}, ["site_pod_network", "site_service_network"]),
        ({"site_pod_network": "{{ free }}", "free": "10.200.0.0/16"}, ["site_service_network"]),
        ({"site_pod_network": "10.200.0.0/16", "site_service_network": "10.201.0.0/16"}, []),
    ],
)
def test_hosts_must_not_overlap_the_pod_or_service_network(
    list_inventory: ListInventory, tmp_path: Path, *, networks: bool, variables: dict[str, str], problems: list[str]
) -> None:
    text = SITE.replace("10.0.1.", "10.244.1.").replace("10.0.3.", "10.96.0.").replace("ports: {etcd", "ports: {redis")
    text = text.replace("[etcd]", "[kubernetes_node, kubernetes]").replace("{client", "{server")
    text = text if networks else re.sub("{cidr: [^}]*}", "{}", text)
    (tmp_path / "site" / "site.yml").write_text(text, encoding="utf-8")
    (tmp_path / "site" / "group_vars").mkdir()
    (tmp_path / "site" / "group_vars" / "all.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")
    run = list_inventory()
    assert run.returncode == bool(problems), run.stderr
    assert [
        name for name in ("site_pod_network", "site_service_network") if f"overlaps {name}" in run.stderr
    ] == problems


def test_default_config_is_quiet_for_site_file_and_hints_for_directory(
    tmp_path: Path, default_config: dict[str, str]
) -> None:
    """The inventory is only the site file, with secrets next to it. Some plays are for services that no host runs."""
    (tmp_path / "secrets").mkdir()
    (tmp_path / "secrets" / "etcd.yml").write_text("root: {current: x}\n", encoding="utf-8")
    (tmp_path / "site.yml").write_text(SITE, encoding="utf-8")

    def run(inventory: Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [PLAYBOOK, "--list-hosts", "-i", inventory, "holdfast.platform.site"],
            env=os.environ | default_config,
            cwd=tmp_path,
            capture_output=True,
            text=True,
            check=False,
        )

    quiet = run(tmp_path / "site.yml")
    assert (quiet.returncode, quiet.stderr) == (0, "")
    assert f"pass the file, -i {tmp_path}/site.yml" in " ".join(run(tmp_path).stderr.split())


def test_documented_ansible_cfg_loads_inventories_without_warnings(tmp_path: Path) -> None:
    """Uses the ansible.cfg from docs/site.md and the files that the manual puts into an inventory directory."""
    settings = (ROOT / "docs/site.md").read_text(encoding="utf-8").partition("```ini\n")[2].partition("```")[0]
    assert settings.startswith("[inventory]\n")
    (tmp_path / "ansible.cfg").write_text(settings, encoding="utf-8")
    site = tmp_path / "site"
    (site / "secrets").mkdir(parents=True)
    (site / "site.yml").write_text(SITE, encoding="utf-8")
    (site / "secrets" / "etcd.yml").write_text("$ANSIBLE_VAULT;1.1;AES256\n", encoding="utf-8")
    (site / "vault-ca.crt").write_text(
        "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n", encoding="utf-8"
    )
    (site / "files").mkdir()
    (site / "files" / "cilium.yaml").write_text("kind: ConfigMap\n---\nkind: DaemonSet\n", encoding="utf-8")
    (site / "evidence.jsonl").write_text("{}\n", encoding="utf-8")
    script = tmp_path / "hosts"  # ansible-runner and AWX pass an inventory as a script
    script.write_text('#!/bin/sh\necho \'{"web": {"hosts": ["web1"]}, "_meta": {"hostvars": {}}}\'\n', encoding="utf-8")
    script.chmod(0o755)
    clean_environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-inventory", "-i", site, "-i", "lone,", "-i", script, "--list"],
        env=clean_environment
        | {"ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")},
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert (run.returncode, run.stderr) == (0, "")
    assert sorted(json.loads(run.stdout)["_meta"]["hostvars"]) == ["db1", "db2", "db3", "lone", "web1"]


LAB: dict[str, Any] = yaml.safe_load(SITE) | {
    "lab": True,
    "network": "10.0.0.0/16",
    "pools": {"data": {"tier": "data", "generate": {"zones": ["a", "b"], "per_zone": 1, "first": 11}}},
}


@pytest.mark.parametrize(
    ("lab", "network", "addresses", "user"),
    [
        ("holdfast", None, ["10.0.1.11", "10.0.2.11"], "deploy"),
        ("second", "10.99.0.0/16", ["10.99.1.11", "10.99.2.11"], "deploy"),
    ],
)
def test_lab_inventory_uses_the_network_of_the_running_lab(
    list_inventory: ListInventory, tmp_path: Path, *, lab: str, network: str | None, addresses: list[str], user: str
) -> None:
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(LAB), encoding="utf-8")
    state = tmp_path / "labs" / lab
    if network:
        state.mkdir(parents=True)
        (state / "lab.json").write_text(json.dumps({"name": lab, "network": network}), encoding="utf-8")
    run = list_inventory(HOLDFAST_LAB=lab)
    assert run.returncode == 0, run.stderr
    variables = json.loads(run.stdout)["_meta"]["hostvars"]
    assert [variables[name]["ansible_host"] for name in ("data-a1", "data-b1")] == addresses
    assert variables["data-a1"]["site_network"] == (network or "10.0.0.0/16")
    assert variables["data-a1"]["ansible_user"] == user
    assert variables["data-a1"]["ansible_ssh_private_key_file"] == str(state / "id_ed25519")
    assert variables["data-a1"]["lab_name"] == lab


def test_lab_network_of_a_different_size_is_rejected(list_inventory: ListInventory, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(LAB), encoding="utf-8")
    (tmp_path / "labs" / "holdfast").mkdir(parents=True)
    (tmp_path / "labs" / "holdfast" / "lab.json").write_text('{"network": "10.99.0.0/24"}', encoding="utf-8")
    run = list_inventory(HOLDFAST_LAB="holdfast")
    assert run.returncode == 1
    assert "not a network of the same size as the site's (10.0.0.0/16)" in run.stderr


@pytest.mark.parametrize("name", ["lab", "example"])
def test_lab_and_example_inventories_load_without_warnings(name: str, tmp_path: Path) -> None:
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-inventory", "-i", ROOT / "inventories" / name, "--list"],
        env=os.environ | {"HOLDFAST_LAB_HOME": str(tmp_path), "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    assert run.returncode == 0, run.stderr
    assert run.stderr == ""
    inventory = json.loads(run.stdout)
    assert inventory["etcd"]["children"] == ["pool_data"]
    assert len(inventory["pool_data"]["hosts"]) == 3
    zones = {inventory["_meta"]["hostvars"][host]["zone"] for host in inventory["pool_data"]["hosts"]}
    assert zones == {"a", "b", "c"}
