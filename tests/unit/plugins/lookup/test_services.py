# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The catalog lookups in a single-host play with an ordinary inventory: names, clients, guarded packages."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret

from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.deprecated_names import (
    ACCOUNT_LOOKUPS,
    CATALOG_LOOKUPS,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles

ROOT = Path(__file__).parents[4]

HOSTS = {
    f"db{number}": {"address": f"10.0.{number}.11", "zone": zone, "ansible_connection": "local"}
    for number, zone in enumerate("abc", 1)
}
APP = {"app1": {"address": "10.0.1.101", "zone": "a", "ansible_connection": "local"}}
ETCD: dict[str, Any] = {"etcd": {"hosts": HOSTS}}
ETCD_AND_POSTGRESQL = ETCD | {"postgresql": {"hosts": HOSTS}, "app": {"hosts": APP}}
TEMPLATES = {
    "names": "{{ lookup('holdfast.platform.catalog', 'names') }}",
    "one": "{{ query('holdfast.platform.catalog', 'names') | length }}",
    "clients": "{{ lookup('holdfast.platform.clients', 'etcd') }}",
    "no clients": "{{ lookup('holdfast.platform.clients', 'postgresql') }}",
    "guarded": "{{ lookup('holdfast.platform.catalog', 'guarded_packages') }}",
    "metrics": "{{ lookup('holdfast.platform.catalog', 'metrics') | map(attribute='job') }}",
    "rules": "{{ lookup('holdfast.platform.catalog', 'alert_rules') | map(attribute='name') | reject('search', '/') }}",
    "dashboards": "{{ lookup('holdfast.platform.catalog', 'dashboards') | map(attribute='name') }}",
}
SECRETS = {
    "login": "{{ lookup('holdfast.platform.credentials', [entry | combine({'secret': 'postgresql/etcd'})]) }}",
    "rotating": "{{ lookup('holdfast.platform.rotating', 'postgresql', 'added') }}",
    "turns": "{{ lookup('holdfast.platform.guard', 'kong', lock=false).keys() | sort }}",
}
INVALID_LOOKUPS = {
    "a term": "{{ lookup('holdfast.platform.names', 'etcd') }}",
    "two terms": "{{ lookup('holdfast.platform.clients', 'etcd', 'base') }}",
    "no term": "{{ lookup('holdfast.platform.clients') }}",
    "unknown": "{{ lookup('holdfast.platform.clients', 'etdc') }}",
    "no secret": "{{ lookup('holdfast.platform.credentials', [{'path': '/etc/x'}]) }}",
    "no mapping": "{{ lookup('holdfast.platform.accounts', 'postgresql', 'x') }}",
    "twice": "{{ lookup('holdfast.platform.accounts', 'postgresql', {'x': {'secret': 'a/b', 'password': 'y'}}) }}",
    "no phase": "{{ lookup('holdfast.platform.rotating', 'postgresql', 'add') }}",
    "a service": "{{ lookup('holdfast.platform.catalog', 'metrics', 'etcd') }}",
    "no view": "{{ lookup('holdfast.platform.catalog') }}",
    "unknown view": "{{ lookup('holdfast.platform.catalog', 'metric') }}",
    "no service": "{{ lookup('holdfast.platform.accounts', 'etdc', {}) }}",
    "no probe": "{{ lookup('holdfast.platform.guard', 'redis') }}",
}


def write_secrets(directory: Path) -> None:
    """Write the secrets of the catalog's clients, as a run would."""
    loader = DataLoader()
    loader.set_vault_secrets([("default", VaultSecret(b"sesame"))])
    with VaultFiles(directory / "secrets", Passwords(loader)).transaction("postgresql") as stored:
        stored["etcd"] = Secret(current="right", created="2026-11-21T09:00:00Z")
    (directory / "password").write_text("sesame\n", encoding="utf-8")


def play(directory: Path, groups: dict[str, Any], limit: str, templates: dict[str, str]) -> dict[str, Any]:
    """Evaluate the templates on one host. Return each value, or the error message if the template fails."""
    inventory, playbook = directory / "hosts.yml", directory / "play.yml"
    settings = {
        "secrets_vault_password_file": str(directory / "password"),
        "entry": {"user": "x", "database": "d"},
    }
    inventory.write_text(yaml.safe_dump({"all": {"vars": settings, "children": groups}}), encoding="utf-8")
    tasks = [
        {"name": name, "ansible.builtin.debug": {"msg": template}, "ignore_errors": True}
        for name, template in templates.items()
    ]
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
    environment = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
    }
    result = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "-i", inventory, "--limit", limit, playbook],
        env=os.environ | environment,
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    values: dict[str, Any] = {}
    for name, block in zip(templates, result.stdout.split("TASK [")[1:], strict=True):
        start, stop = block.index("{"), block.rindex("}") + 1
        values[name] = json.loads(block[start:stop])["msg"]
    return values


MEMBERS = [{"name": "postgresql", "address": f"10.0.{number}.11"} for number in (1, 2, 3)]
CLIENT = {
    "name": "postgresql",
    "password": "right",
    "prefixes": ["/holdfast/postgresql/"],
    "forget": ["/holdfast/postgresql/*/sync", "/holdfast/postgresql/*/failover"],
}


@pytest.mark.ansible
def test_lookup_results_and_errors_on_an_etcd_and_postgresql_member(tmp_path: Path) -> None:
    write_secrets(tmp_path)
    values = play(tmp_path, ETCD_AND_POSTGRESQL, "db2", TEMPLATES | SECRETS | INVALID_LOOKUPS)
    assert {name: values[name] for name in TEMPLATES | SECRETS} == {
        "names": MEMBERS,
        "one": 1,
        "clients": [CLIENT],
        "no clients": [],
        "guarded": ["etcd-.*", "haproxy", "patroni", "pgbackrest", "pgbouncer", "postgresql-.*"],
        "metrics": [
            "etcd",
            "node_exporter",
            *(f"postgresql/{part}" for part in ("haproxy", "patroni", "pgbouncer", "server")),
        ],
        "rules": ["etcd", "node_exporter", "postgresql"],
        "dashboards": ["site", "etcd", "node_exporter", "postgresql"],
        "login": [
            {
                "secret": "postgresql/etcd",
                "user": "x",
                "password": "right",
                "login": {
                    "kind": "postgresql",
                    "name": "postgresql.internal",
                    "hosts": ["10.0.1.11", "10.0.2.11", "10.0.3.11"],
                    "port": 5000,
                    "ca": "/etc/holdfast/ca.crt",
                    "database": "d",
                },
            }
        ],
        "rotating": [],
        "turns": ["access", "controller", "kind", "members", "name", "program"],
    }
    assert "credentials[0].secret: must name a secret as <owner>/<name>" in values["no secret"]
    assert "expected a service and one mapping of users" in values["no mapping"]
    assert "x: has both a password and the secret a/b; specify only one of them" in values["twice"]
    assert "one of the phases prepared, added" in values["no phase"]
    assert "got names and etcd" in values["a term"]
    assert "expected one service, got 2 terms" in values["two terms"]
    assert "expected one service, got 0 terms" in values["no term"]
    assert "unknown service; did you mean 'etcd'?" in values["unknown"]
    assert "got metrics and etcd" in values["a service"]
    assert "expected one of the views metrics, names, " in values["no view"]
    assert "guarded_packages, got metric" in values["unknown view"]
    assert "unknown service; did you mean 'etcd'?" in values["no service"]
    assert "guard: the descriptor of redis needs `probe`" in values["no probe"]


@pytest.mark.ansible
def test_service_with_an_empty_group_is_omitted_from_lookups(tmp_path: Path) -> None:
    values = play(tmp_path, ETCD | {"postgresql": {"hosts": {}}}, "db1", TEMPLATES)
    assert values == {
        "names": [],
        "one": 1,
        "clients": [],
        "no clients": [],
        "guarded": ["etcd-.*"],
        "metrics": ["etcd", "node_exporter"],
        "rules": ["etcd", "node_exporter"],
        "dashboards": ["site", "etcd", "node_exporter"],
    }


@pytest.mark.ansible
def test_lookups_on_a_non_member_host_in_a_site_without_secrets(tmp_path: Path) -> None:
    (tmp_path / "password").write_text("sesame\n", encoding="utf-8")
    values = play(tmp_path, ETCD_AND_POSTGRESQL, "app1", TEMPLATES)
    assert (values["names"], values["guarded"]) == (MEMBERS, [])
    assert "postgresql/etcd: is not in " in values["clients"]


@pytest.mark.ansible
def test_released_lookup_names_return_what_their_successors_do(tmp_path: Path) -> None:
    write_secrets(tmp_path)
    users = "{'shop': {'secret': 'postgresql/etcd'}}"
    calls = {old: (f"'holdfast.platform.catalog', '{view}'", "") for old, view in CATALOG_LOOKUPS.items()}
    calls |= {old: (f"'holdfast.platform.accounts', '{name}'", f", {users}") for old, name in ACCOUNT_LOOKUPS.items()}
    templates = {
        old: f"{{{{ [lookup('holdfast.platform.{old}'{terms}), lookup({new}{terms})] }}}}"
        for old, (new, terms) in calls.items()
    }
    drained = ", ".join(f"lookup('holdfast.platform.{old}', {users}, drained=true)" for old in ACCOUNT_LOOKUPS)
    values = play(tmp_path, ETCD_AND_POSTGRESQL, "db2", templates | {"drained": f"{{{{ [{drained}] }}}}"})
    assert values.pop("drained") == [[], {"hosts": [], "since": 0.0}, [], [], {}]
    assert {name: old for name, (old, _) in values.items()} == {name: new for name, (_, new) in values.items()}
    assert values["names"][0] == MEMBERS
    assert values["postgresql_roles"][0] == {"shop": {"password": "right"}}
    assert values["rabbitmq_users"][0] == [{"name": "shop", "password": "right"}]
    assert values["elasticsearch_users"][0] == [{"name": "shop", "password": "right", "roles": [], "full_name": ""}]
    assert values["redis_users"][0][0].keys() == {"name", "passwords", "keys", "channels", "commands", "discovery"}
    assert values["consul_tokens"][0][0]["secrets"] == ["right"]
