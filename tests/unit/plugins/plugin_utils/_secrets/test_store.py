# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Mapping, MutableMapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from ansible.template import Templar, trust_as_template

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_files
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import (
    declared_certificates,
    declared_policies,
    open_store,
    preload,
    read_value,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import CatalogueError
from tests.kv import DATA, store
from tests.kv.fake import FakeKV

CHECKOUT = Path(__file__).parents[5]


@dataclass
class InMemoryStore:
    """An in-memory backend, which shows that the calling code needs only the interface."""

    held: dict[str, dict[str, Secret]] = field(default_factory=dict)

    def read(self, owner: str) -> Mapping[str, Secret]:
        return self.held.get(owner, {})

    def transaction(self, owner: str) -> AbstractContextManager[MutableMapping[str, Secret]]:
        raise NotImplementedError

    def describe(self, owner: str) -> str:
        return f"memory of {owner}"


STORE = InMemoryStore({"etcd": {"root": Secret(current="now", previous="before", created="x")}})


@pytest.mark.parametrize(
    ("path", "options", "value"),
    [
        ("etcd/root", {}, "now"),
        ("etcd/root", {"check": True}, "now"),
        ("etcd/root", {"version": "previous"}, "before"),
    ],
)
def test_read_value_returns_the_requested_version(path: str, options: dict[str, Any], value: str) -> None:
    assert read_value(STORE, path, **options) == value


@pytest.mark.parametrize("path", ["etcd/root", "shop/undeclared", "pki/root_certificate"])
def test_check_mode_returns_a_stable_placeholder_for_a_missing_secret(path: str) -> None:
    value = read_value(InMemoryStore(), path, check=True)
    assert len(value) == 32
    assert value == read_value(InMemoryStore(), path, check=True)


@pytest.mark.parametrize(
    ("path", "options", "message"),
    [
        ("etcd/root", {}, "etcd/root: is not in memory of etcd; the task holdfast.platform.secrets, the first in"),
        ("pki/root_key", {}, "creates the site's CA"),
        (
            "etcd/rot",
            {},
            "it is not declared: add etcd.rot to site_secrets, or secrets.rot to roles/etcd/meta/service.yml",
        ),
        (
            "shop/key",
            {},
            "it is not declared: add shop.key to site_secrets, or secrets.key to roles/shop/meta/service.yml",
        ),
        ("etcd", {}, "'etcd' is not a secret path; use <owner>/<name>"),
        ("etcd/root", {"version": "next"}, "is not in memory"),
    ],
)
def test_reading_a_missing_secret_fails_with_an_explanation(path: str, options: dict[str, Any], message: str) -> None:
    with pytest.raises(SecretsError) as error:
        read_value(InMemoryStore(), path, **options)
    assert message in str(error.value)


def test_missing_secret_of_the_site_follows_its_declaration() -> None:
    declared = {"shop": {"key": {"length": 12}}}
    assert len(read_value(InMemoryStore(), "shop/key", lambda: declared, check=True)) == 12
    with pytest.raises(SecretsError, match=r"shop/key: is not in memory of shop; the task holdfast\.platform\.secrets"):
        read_value(InMemoryStore(), "shop/key", lambda: declared)


def test_missing_version_fails_even_in_check_mode() -> None:
    with pytest.raises(SecretsError, match="etcd/root: has no next value in memory of etcd"):
        read_value(STORE, "etcd/root", version="next", check=True)


def test_declared_policies_combine_deployed_services_and_extra() -> None:
    declared = declared_policies({"etcd": ["a"], "postgresql": [], "other": ["a"]}, {"shop": {"key": {"length": 64}}})
    assert declared["etcd"]["root"] == Policy(rotation="alternate")
    assert declared["shop"] == {"key": Policy(length=64)}
    assert "postgresql" not in declared


@pytest.mark.parametrize(
    ("extra", "message"),
    [
        ({"etcd": {"root": {}}}, "site_secrets.etcd.root: roles/etcd/meta/service.yml already declares it"),
        ({"etcd": {"Root": {}}}, "'Root' is not a valid name for a secret"),
        ({"../x": {"a": {}}}, "'../x' is not a valid name for an owner of secrets"),
        ({"shop": {"a": {"length": 1}}}, "site_secrets.shop.a: length is 1"),
        ({"shop": ["a"]}, "site_secrets.shop: must be a mapping"),
        ({"shop": {"a": "b"}}, "site_secrets.shop.a: must be a mapping"),
    ],
)
def test_invalid_extra_secrets_are_rejected(extra: Any, message: str) -> None:
    with pytest.raises(SecretsError) as error:
        declared_policies({"etcd": ["a"]}, extra)
    assert message in str(error.value)


def test_declared_certificates_are_returned_for_known_services_only() -> None:
    assert declared_certificates("etcd")["etcd"]["owner"] == "etcd"
    with pytest.raises(CatalogueError, match="unknown service"):
        declared_certificates("ectd")


@pytest.mark.parametrize(
    ("variables", "path"),
    [
        ({"inventory_dir": "/sites/north"}, "/sites/north/secrets/etcd.yml"),
        ({"inventory_dir": "/sites/north", "secrets_dir": "/elsewhere"}, "/elsewhere/etcd.yml"),
        ({"secrets_dir": "~/secrets"}, f"{Path.home()}/secrets/etcd.yml"),
    ],
)
def test_secrets_dir_overrides_the_inventory_directory(variables: dict[str, Any], path: str) -> None:
    loader = DataLoader()
    assert open_store(variables, Templar(loader, variables=variables), loader).describe("etcd") == path


def test_site_directory_is_used_unless_only_the_inventory_has_secrets(tmp_path: Path) -> None:
    site, first = tmp_path / "north", tmp_path / "first"
    variables = {"site_directory": str(site), "inventory_dir": str(first)}

    def location() -> str:
        return open_store(variables, Templar(DataLoader(), variables=variables), DataLoader()).describe("etcd")

    assert location() == str(site / "secrets/etcd.yml")
    (first / "secrets").mkdir(parents=True)
    assert location() == str(first / "secrets/etcd.yml")  # where the secrets were created
    (site / "secrets").mkdir(parents=True)
    assert location() == str(site / "secrets/etcd.yml")


def test_secrets_dir_is_required_without_an_inventory_directory() -> None:
    loader = DataLoader()
    with pytest.raises(SecretsError, match="secrets_dir: is not set"):
        open_store({}, Templar(loader), loader)


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"secrets_backend": "vault"}, "secrets_backend: is 'vault', but must be one of files, kv"),
        ({"secrets_backend": "kv"}, "secrets_kv: must be a mapping with url"),
        ({"secrets_backend": "kv", "secrets_kv": {"url": "x"}}, "secrets_kv.url: must be https://"),
    ],
)
def test_invalid_backend_settings_are_rejected(variables: dict[str, Any], message: str) -> None:
    loader = DataLoader()
    with pytest.raises(SecretsError, match=message):
        open_store(variables, Templar(loader, variables=variables), loader)


def test_kv_backend_is_opened_with_templated_settings() -> None:
    loader = DataLoader()
    variables = {
        "secrets_backend": "kv",
        "secrets_kv": {"url": trust_as_template("https://v:{{ port }}")},
        "port": 1,
        "site_name": "north",
    }
    location = open_store(variables, Templar(loader, variables=variables), loader).describe("etcd")
    assert location == "secret/holdfast/north/etcd at https://v:1"


def test_preload_ignores_errors_and_fills_the_cache(tmp_path: Path) -> None:
    directory = tmp_path / "secrets"
    loader = DataLoader()
    preload(tmp_path, {}, loader)
    loader.set_vault_secrets([("default", VaultSecret(b"sesame"))])
    with VaultFiles(directory, Passwords(loader)).transaction("etcd") as held:
        held["root"] = STORE.held["etcd"]["root"]
    (directory / "broken.yml").write_text("not a vault")
    (tmp_path / "group_vars").mkdir()
    settings = tmp_path / "group_vars/all.yml"
    for text in ("secrets_vault_password_file: /no/such/file", "secrets_backend: kv", "secrets_dir: [", ""):
        settings.write_text(text)
        preload(tmp_path, {}, DataLoader())
        assert not any(key[0].startswith(str(tmp_path)) for key in vault_files._cache)
    preload(tmp_path, {}, loader)
    assert any(key[0] == str(directory / "etcd.yml") for key in vault_files._cache)


SITE = """
plugin: holdfast.platform.site
name: lab
domain: lab.internal
zones: {a: {cidr: 10.77.1.0/24}, b: {cidr: 10.77.2.0/24}, c: {cidr: 10.77.3.0/24}}
pools:
  data:
    tier: data
    services: [etcd]
    hosts:
      - {name: data-a1, zone: a, address: 10.77.1.11}
      - {name: data-b1, zone: b, address: 10.77.2.11}
      - {name: data-c1, zone: c, address: 10.77.3.11}
"""
PLAY = """
- hosts: all
  connection: local
  gather_facts: false
  tasks:
    - holdfast.platform.secrets:
    - &read
      ansible.builtin.assert:
        that: lookup('holdfast.platform.secret', item) | length > 0
        quiet: true
      loop: [etcd/root, pki/root_certificate]
      no_log: true
    - *read
    - *read
"""


@pytest.mark.ansible
def test_run_reads_each_owner_from_the_kv_server_once(tmp_path: Path) -> None:
    """Eight workers and tasks, and a token whose login is counted too: none of them causes an extra request."""
    server = FakeKV(tmp_path)
    site = tmp_path / "site"
    (site / "group_vars").mkdir(parents=True)
    (site / "site.yml").write_text(SITE)
    shutil.copy(server.ca_file, site / "vault-ca.crt")
    location = {"url": server.url, "ca_file": "{{ site_directory }}/vault-ca.crt"}  # as documented in docs/secrets.md
    (site / "group_vars/all.yml").write_text(json.dumps({"secrets_backend": "kv", "secrets_kv": location}))
    (tmp_path / "play.yml").write_text(PLAY)
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "HOLDFAST_"))}
    environment |= {"ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"), "ANSIBLE_NOCOLOR": "1"}
    environment |= {"VAULT_ROLE_ID": server.role()["role_id"], "VAULT_SECRET_ID": server.role()["secret_id"]}
    command = [
        str(part) for part in (Path(sys.executable).with_name("ansible-playbook"), "-i", site, tmp_path / "play.yml")
    ]

    def run(*options: str) -> list[str]:
        server.requests.clear()
        process = subprocess.run(
            [*command, *options], cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False
        )
        assert process.returncode == 0, process.stdout + process.stderr
        return [request.removeprefix("secret/") for request in server.requests]

    try:
        assert not [request for request in run("--check") if request.startswith("POST secret")]
        assert server.entries == {}
        first = run()
        assert [line for line in first if line.startswith("POST secret")] == [
            "POST secret/data/holdfast/lab/base",
            "POST secret/data/holdfast/lab/etcd",
            "POST secret/data/holdfast/lab/pki",
        ]
        login, listing = "POST auth/approle/login", "LIST secret/metadata/holdfast/lab"
        reads = [f"GET secret/data/holdfast/lab/{owner}" for owner in ("base", "etcd", "pki")]
        assert run() == [login, listing, *reads]
        assert run("--check") == [login, listing, *reads]
        assert store(server, server.token(DATA)).owners() == ["base", "etcd", "pki"]
    finally:
        server.stop()


@pytest.mark.parametrize(
    ("variables", "ephemeral"),
    [
        ({"awx_job_id": 7, "site_directory": "/runner/project/north"}, True),
        ({"awx_job_id": 7, "secrets_dir": "/srv/secrets"}, False),
        ({"site_directory": "/runner/project/north"}, False),
    ],
)
def test_secrets_in_an_awx_job_project_are_marked_ephemeral(variables: dict[str, Any], ephemeral: bool) -> None:
    loader = DataLoader()
    opened = open_store(variables, Templar(loader), loader)
    assert isinstance(opened, VaultFiles)
    assert opened.passing is ephemeral


def test_writing_secrets_to_an_ephemeral_directory_is_refused(tmp_path: Path) -> None:
    (tmp_path / "password").write_text("open", encoding="utf-8")
    store = VaultFiles(tmp_path, Passwords(DataLoader(), str(tmp_path / "password")), passing=True)
    with pytest.raises(SecretsError, match="would be lost with this job's checkout"), store.transaction("shop") as held:
        held["key"] = Secret.of({"current": "new", "created": "2026-01-01T00:00:00Z"}, "shop/key")
    assert store.owners() == []
