# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site plugin as Ansible runs it."""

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
Listed = Callable[..., subprocess.CompletedProcess[str]]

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
def listed(tmp_path: Path) -> Listed:
    """Run `ansible-inventory --list` on the inventory in tmp_path/site, below further variables of the environment."""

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
def test_a_missing_package_ends_the_run(listed: Listed, tmp_path: Path, package: str) -> None:
    """Ansible warns of a plugin that it can't load, runs without its hosts, and ends with 0."""
    (tmp_path / "site/site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / f"{package}.py").write_text(f"raise ImportError('No module named {package}')", encoding="utf-8")
    run = listed(PYTHONPATH=str(tmp_path), ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED="false")
    assert run.returncode == 1, run.stderr
    assert f"No module named {package}: this controller lacks a Python package; pip install -r {ROOT}" in run.stderr


def test_listing(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    run = listed()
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
    place = {"pool": "data", "tier": "data"}
    db1 = {"address": "10.0.1.11", "ansible_host": "192.0.2.11", "zone": "a", "motto": "{{ site_name }} {{ zone }}"}
    db2 = {"address": "10.0.2.11", "ansible_host": "10.0.2.11", "zone": "b", "motto": "shared"}
    assert shared | place | db1 == shared | variables["db1"]
    assert shared | place | db2 == shared | variables["db2"]
    assert {name: inventory[name]["children"] for name in ("base", "etcd", "tier_data")} == {
        "base": ["pool_data"],
        "etcd": ["pool_data"],
        "tier_data": ["pool_data"],
    }
    assert inventory["pool_data"]["hosts"] == ["db1", "db2", "db3"]
    assert inventory["zone_c"]["hosts"] == ["db3"]


def test_the_nearer_variable_wins(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(
        SITE.replace("{motto: shared}", "{motto: pool, mode: pool, size: pool}"), encoding="utf-8"
    )
    (tmp_path / "site" / "group_vars").mkdir()
    for group, words in {"all": "motto mode size rest", "etcd": "mode", "pool_data": "size"}.items():
        (tmp_path / "site" / "group_vars" / f"{group}.yml").write_text(
            yaml.safe_dump(dict.fromkeys(words.split(), group)), encoding="utf-8"
        )
    run = listed()
    assert run.returncode == 0, run.stderr
    variables = json.loads(run.stdout)["_meta"]["hostvars"]
    db2 = {name: variables["db2"][name] for name in ("motto", "mode", "size", "rest")}
    assert db2 == {"motto": "pool", "mode": "pool", "size": "pool_data", "rest": "all"}
    assert variables["db1"]["motto"] == "{{ site_name }} {{ zone }}"


@pytest.fixture
def no_settings(tmp_path: Path) -> dict[str, str]:
    """Somebody who has the collection, and nothing in ansible.cfg."""
    (tmp_path / "ansible.cfg").touch()
    return {"ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"), "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")}


@pytest.mark.parametrize("ours", [True, False])
def test_a_wrong_file_ends_the_run_with_every_problem(
    listed: Listed, tmp_path: Path, no_settings: dict[str, str], *, ours: bool
) -> None:
    site = tmp_path / "site" / "site.yml"
    site.write_text(SITE.replace("[etcd]", "[etdc]").replace("10.0.3.11", "10.0.2.11"), encoding="utf-8")
    run = listed(**({} if ours else no_settings))
    assert run.returncode == 1
    assert run.stderr.count("3 problems in the site model") == 1
    assert f"{site}: pools.data.services[0] (\"etdc\"): unknown service; did you mean 'etcd'?" in run.stderr
    assert "10.0.2.11" in run.stderr


def test_a_site_without_what_its_services_use_says_so(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE.replace("[etcd]", "[redis]"), encoding="utf-8")
    run = listed()
    assert run.returncode == 0, run.stderr
    assert "redis: can't do without etcd, which no host has; no run could restart a member" in " ".join(
        run.stderr.split()
    )


@pytest.mark.parametrize(("wanted", "store", "warned"), [(False, False, 0), (True, False, 1), (True, True, 0)])
def test_a_site_without_copies_says_so(
    listed: Listed, tmp_path: Path, *, wanted: bool, store: bool, warned: int
) -> None:
    document = yaml.safe_load(SITE) | {"backups": wanted}
    if store:
        hosts = [{"name": "store1", "zone": "a", "address": "10.0.1.12"}]
        document["pools"]["backup"] = {"tier": "ops", "services": ["backup_store"], "hosts": hosts}
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(document), encoding="utf-8")
    run = listed()
    assert run.returncode == 0, run.stderr
    told = "nothing keeps copies of etcd: give hosts the service backup_store, or say `backups: false`"
    assert (run.stderr.count(told), run.stderr.count("WARNING")) == (warned, warned)


@pytest.mark.parametrize(
    ("name", "data", "said"),
    [
        ("site.yml", SITE.replace("plugin: holdfast.platform.site\n", "").encode(), "plugin: missing"),
        ("site.yml", SITE.replace("plugin:", "Plugin:").encode(), 'Plugin ("holdfast.platform.site"): unknown key'),
        ("site.yml", b"", "the file: must be a mapping"),
        (
            "site.yml",
            f"{SITE}# Geb\N{LATIN SMALL LETTER A WITH DIAERESIS}ude\n".encode("cp1252"),
            f"line {SITE.count(chr(10)) + 1}: is not UTF-8",
        ),
        ("north.yml", SITE.encode(), "north.yml: has another name; name it site.yml"),
    ],
)
def test_a_site_file_that_is_none_ends_the_run(
    listed: Listed, tmp_path: Path, name: str, data: bytes, said: str
) -> None:
    """Whatever the configuration says: Ansible itself would make groups of the keys, or go on without hosts."""
    (tmp_path / "site" / name).write_bytes(data)
    run = listed(ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED="false")
    assert run.returncode == 1
    assert said in run.stderr
    assert "Failed to parse" not in run.stderr  # by other plugins


def test_an_ordinary_inventory_of_that_name_is_left_to_ansible(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text("etcd: {hosts: {db1: {zone: a}}}\n", encoding="utf-8")
    run = listed()
    assert run.returncode == 0, run.stderr
    assert json.loads(run.stdout)["etcd"] == {"hosts": ["db1"]}


def test_variables_of_roles_arrive_in_form(listed: Listed, tmp_path: Path) -> None:
    """Files beside the site file, its own variables, and the command line; templates and vaults are for the run."""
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
    run = listed("-e", "etcd_remove_data=no", "-e", "etcd_client_port=1")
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


def test_variables_that_have_no_form_are_refused(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE.replace("motto: shared", "base_audit: perhaps"), encoding="utf-8")
    run = listed()
    assert (run.returncode, 'pools.data.vars.base_audit ("perhaps"): neither true nor false' in run.stderr) == (1, True)
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / "site" / "host_vars").mkdir()
    variables = tmp_path / "site" / "host_vars" / "db1.yml"
    variables.write_text("address: 10.9.9.9\netcd_client_port: hunter2\n", encoding="utf-8")
    run = listed("-e", "etcd_root_password=[hunter3] etcd_remove_data=hunter3")
    assert run.returncode == 1
    assert f'{variables}: address ("10.9.9.9"): the site file says this itself; take the variable out' in run.stderr
    assert f'{variables}: etcd_client_port ("hunter2"): not a whole number' in run.stderr
    assert "--extra-vars: etcd_remove_data: neither true nor false" in run.stderr
    assert "hunter3" not in run.stderr
    assert "--vault" not in run.stderr


def test_a_second_site_is_refused(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(SITE, encoding="utf-8")
    (tmp_path / "other").mkdir()
    other = tmp_path / "other" / "site.yml"
    other.write_text(SITE.replace("name: north", "name: south").replace("db", "dc"), encoding="utf-8")
    run = listed("-i", other)
    assert run.returncode == 1
    assert f"{other}: this run has the site north of {tmp_path / 'site'} already" in run.stderr
    assert listed("-i", tmp_path / "site" / "site.yml").returncode == 0  # the same one twice


@pytest.mark.parametrize("networks", [True, False])
@pytest.mark.parametrize(
    ("variables", "problems"),
    [
        ({}, ["site_pod_network", "site_service_network"]),
        ({"site_pod_network": "{{ free }}", "free": "10.200.0.0/16"}, ["site_service_network"]),
        ({"site_pod_network": "10.200.0.0/16", "site_service_network": "10.201.0.0/16"}, []),
    ],
)
def test_hosts_are_in_no_network_of_pods(
    listed: Listed, tmp_path: Path, *, networks: bool, variables: dict[str, str], problems: list[str]
) -> None:
    text = SITE.replace("10.0.1.", "10.244.1.").replace("10.0.3.", "10.96.0.").replace("ports: {etcd", "ports: {redis")
    text = text.replace("[etcd]", "[kubernetes_node, kubernetes]").replace("{client", "{server")
    text = text if networks else re.sub("{cidr: [^}]*}", "{}", text)
    (tmp_path / "site" / "site.yml").write_text(text, encoding="utf-8")
    (tmp_path / "site" / "group_vars").mkdir()
    (tmp_path / "site" / "group_vars" / "all.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")
    run = listed()
    assert run.returncode == bool(problems), run.stderr
    assert [
        name for name in ("site_pod_network", "site_service_network") if f"overlaps {name}" in run.stderr
    ] == problems


def test_a_quiet_run_without_settings(tmp_path: Path, no_settings: dict[str, str]) -> None:
    """The site file alone, with secrets beside it, and plays for services that nobody carries."""
    (tmp_path / "secrets").mkdir()
    (tmp_path / "secrets" / "etcd.yml").write_text("root: {current: x}\n", encoding="utf-8")
    (tmp_path / "site.yml").write_text(SITE, encoding="utf-8")

    def run(inventory: Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [PLAYBOOK, "--list-hosts", "-i", inventory, "holdfast.platform.site"],
            env=os.environ | no_settings,
            cwd=tmp_path,
            capture_output=True,
            text=True,
            check=False,
        )

    quiet = run(tmp_path / "site.yml")
    assert (quiet.returncode, quiet.stderr) == (0, "")
    assert f"give the file, -i {tmp_path}/site.yml" in " ".join(run(tmp_path).stderr.split())


def test_the_settings_that_the_docs_give(tmp_path: Path) -> None:
    """An ansible.cfg as somebody types it from the page, with what the pages put into an inventory directory."""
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
    script = tmp_path / "hosts"  # as ansible-runner and AWX hand an inventory over
    script.write_text('#!/bin/sh\necho \'{"web": {"hosts": ["web1"]}, "_meta": {"hostvars": {}}}\'\n', encoding="utf-8")
    script.chmod(0o755)
    kept = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    run = subprocess.run(
        [Path(sys.executable).parent / "ansible-inventory", "-i", site, "-i", "lone,", "-i", script, "--list"],
        env=kept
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
def test_a_lab_moves_to_the_network_that_it_runs_on(
    listed: Listed, tmp_path: Path, *, lab: str, network: str | None, addresses: list[str], user: str
) -> None:
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(LAB), encoding="utf-8")
    state = tmp_path / "labs" / lab
    if network:
        state.mkdir(parents=True)
        (state / "lab.json").write_text(json.dumps({"name": lab, "network": network}), encoding="utf-8")
    run = listed(HOLDFAST_LAB=lab)
    assert run.returncode == 0, run.stderr
    variables = json.loads(run.stdout)["_meta"]["hostvars"]
    assert [variables[name]["ansible_host"] for name in ("data-a1", "data-b1")] == addresses
    assert variables["data-a1"]["site_network"] == network or "10.0.0.0/16"
    assert variables["data-a1"]["ansible_user"] == user
    assert variables["data-a1"]["ansible_ssh_private_key_file"] == str(state / "id_ed25519")
    assert variables["data-a1"]["lab_name"] == lab


def test_a_lab_of_another_size_is_refused(listed: Listed, tmp_path: Path) -> None:
    (tmp_path / "site" / "site.yml").write_text(yaml.safe_dump(LAB), encoding="utf-8")
    (tmp_path / "labs" / "holdfast").mkdir(parents=True)
    (tmp_path / "labs" / "holdfast" / "lab.json").write_text('{"network": "10.99.0.0/24"}', encoding="utf-8")
    run = listed(HOLDFAST_LAB="holdfast")
    assert run.returncode == 1
    assert "not a network of the size of the site's (10.0.0.0/16)" in run.stderr


@pytest.mark.parametrize("name", ["lab", "example"])
def test_the_inventories_of_the_checkout(name: str, tmp_path: Path) -> None:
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
