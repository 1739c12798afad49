# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers to `holdfast init`, and the files that follow from them."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from holdfast_cli import installation
from holdfast_cli.errors import USAGE, CommandError

SCHEMA_FILE = ".schemas/site.json"
GITIGNORE = (".venv/", ".lock", "*.kubeconfig", "*vault-password*", "dashboards.html", "report.html")
#: What a service cannot run without, beside what its descriptor `uses`.
COMPANIONS = {"kubernetes": ["kubernetes_node"], "kubernetes_worker": ["kubernetes_node"], "logs": ["elasticsearch"]}
PUBLIC_KEY = re.compile(r"(ssh-|ecdsa-|sk-)\S+ [A-Za-z0-9+/=]+( .*)?")

ANSIBLE_CFG = r"""[defaults]
inventory = inventories/{name}/site.yml
remote_user = {user}
vault_password_file = {vault_password_file}
stdout_callback = holdfast.platform.progress
forks = 8
# The default, 1 ms, costs CPU time whenever Ansible waits for a host.
internal_poll_interval = 0.005
# A busy host answers sudo late; by default it counts as unreachable after 10 seconds.
timeout = 30
gathering = explicit
inject_facts_as_vars = false
interpreter_python = /usr/bin/python3
host_key_checking = true

[inventory]
# By default Ansible only warns about a broken inventory, and goes on without its hosts.
any_unparsed_is_failed = true
ignore_patterns = ^(secrets$|files$|roles$|apps$|evidence\.jsonl), \.(crt|pem)$

[ssh_connection]
pipelining = true
ssh_args = -o ControlMaster=auto -o ControlPersist=1h -o ServerAliveInterval=10 -o ServerAliveCountMax=3
"""


@dataclass(frozen=True)
class Host:
    """A host of the new site."""

    name: str
    zone: str
    address: str

    @classmethod
    def parse(cls, text: str) -> Host:
        """Read NAME:ZONE:ADDRESS. The address may contain colons, and may be in brackets."""
        parts = text.split(":", 2)
        if len(parts) != 3 or not all(parts):
            raise CommandError(f"{text}: write a host as NAME:ZONE:ADDRESS, such as db1:a:192.0.2.11", USAGE)
        return cls(parts[0], parts[1], parts[2].removeprefix("[").removesuffix("]"))


@dataclass(frozen=True)
class Blueprint:
    """A new site. vault_password_file is written to ansible.cfg as it is."""

    name: str
    domain: str
    user: str
    keys: Sequence[str]
    admin: Sequence[str]
    services: Sequence[str]
    hosts: Sequence[Host]
    backup_hosts: Sequence[Host]
    backup_quota: str
    vault_password_file: str

    def files(self) -> dict[str, str]:
        """Return the content of each file, by its path in the site directory."""
        config = ANSIBLE_CFG.format(name=self.name, user=self.user, vault_password_file=self.vault_password_file)
        return {
            "ansible.cfg": config,
            f"inventories/{self.name}/site.yml": self._site(),
            f"inventories/{self.name}/group_vars/all/base.yml": self._users(),
            SCHEMA_FILE: installation.site_schema(),
        }

    def _site(self) -> str:
        zones = sorted({host.zone for host in (*self.hosts, *self.backup_hosts)})
        tiers = {_descriptor(service).get("tier") for service in self.services} - {None}
        tier = str(tiers.pop()) if len(tiers) == 1 else "data"
        lines = [
            "---",
            f"# yaml-language-server: $schema=../../{SCHEMA_FILE}",
            "plugin: holdfast.platform.site",
            f"name: {_scalar(self.name)}",
            f"domain: {_scalar(self.domain)}",
            "# Only these addresses and networks can log in by SSH.",
            f"admin: [{', '.join(map(_scalar, self.admin))}]",
            "# Failure domains: racks, rooms or datacentres.",
            f"zones: {{{', '.join(f'{_scalar(zone)}: {{}}' for zone in zones)}}}",
            "pools:",
            *_pool(tier, tier, self.services, self.hosts),
        ]
        if self.backup_hosts:
            lines += _pool("backup", "ops", ["backup_store"], self.backup_hosts)
            lines.append(f"    vars: {{backup_store_quota: {_scalar(self.backup_quota)}}}  # for each service")
        return "\n".join([*lines, ""])

    def _users(self) -> str:
        lines = ["---", "# All administrators. They log in with these keys, and use sudo without a password."]
        lines += ["base_users:", f"  {_scalar(self.user)}:", "    keys:"]
        lines += [f"      - {'!unsafe ' if '{' in key else ''}{_scalar(key)}" for key in self.keys]
        return "\n".join([*lines, ""])


def with_dependencies(services: Sequence[str]) -> list[str]:
    """Return the services, each after those that it needs."""
    found: list[str] = []
    for service in services:
        needed = [*_descriptor(service).get("uses", ()), *COMPANIONS.get(service, ())]
        found += [*with_dependencies(needed), service]
    return list(dict.fromkeys(found))


def public_keys(file: str) -> list[str]:
    """Read the keys of a public key file. The error never quotes the file, which may be a private key."""
    try:
        text = Path(file).expanduser().read_text(encoding="utf-8", errors="replace")
    except OSError as error:
        raise CommandError(f"--ssh-key {file}: {error.strerror}", USAGE) from None
    keys = [line.strip() for line in text.splitlines() if line.strip() and not line.startswith("#")]
    if not keys or not all(map(PUBLIC_KEY.fullmatch, keys)):
        raise CommandError(f"--ssh-key {file}: not an SSH public key. Its name usually ends in .pub", USAGE)
    return keys


def _descriptor(service: str) -> Mapping[str, Any]:
    """Return a service's descriptor; nothing for an unknown name, which validation reports with suggestions."""
    path = installation.descriptors().get(service)
    return yaml.safe_load(path.read_text(encoding="utf-8")) if path else {}


def _pool(name: str, tier: str, services: Sequence[str], hosts: Sequence[Host]) -> list[str]:
    lines = [f"  {name}:", f"    tier: {tier}", f"    services: [{', '.join(map(_scalar, services))}]", "    hosts:"]
    for host in hosts:
        lines.append(
            f"      - {{name: {_scalar(host.name)}, zone: {_scalar(host.zone)}, address: {_scalar(host.address)}}}"
        )
    return lines


def _scalar(text: str) -> str:
    """Write a string for YAML, in quotes unless it reads back unchanged."""
    bare = re.fullmatch(r"\w[\w./-]*", text) and yaml.safe_load(text) == text
    return text if bare else json.dumps(text, ensure_ascii=False)
