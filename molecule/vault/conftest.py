# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of a running lab's Vault, and a writer with a ledger."""

from __future__ import annotations

import json
import os
import shlex
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import count, pairwise
from pathlib import Path
from threading import Event
from typing import Any

import hvac
import pytest
import requests

from tests.background import background
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast, manual_commands

MEMBERS = ("data-a1", "data-b1", "data-c1")
MANUAL = ROOT / "docs/services/vault.md"
ERRORS = (hvac.exceptions.VaultError, requests.RequestException)
WIPE = "systemctl stop vault; rm -r /var/lib/vault/data/*"
runbook = partial(manual_commands, MANUAL)


@dataclass
class Ledger:
    """The time of each acknowledged write by path, and the error of each failed one."""

    acknowledged: dict[str, float] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)

    def since(self, moment: float) -> int:
        return sum(1 for when in list(self.acknowledged.values()) if when > moment)

    def longest_gap(self) -> float:
        return max(later - earlier for earlier, later in pairwise(sorted(self.acknowledged.values())))

    def __str__(self) -> str:
        return f"{len(self.acknowledged)} writes, {len(self.errors)} failed, longest gap {self.longest_gap():.1f} s"


class Vault:
    """The Vault of a running lab."""

    def __init__(self, lab: RunningLab, ca: Path) -> None:
        self.lab, self.ca, self.holdfast = lab, ca, Holdfast(lab)
        self.static = lab.site == "openbao"
        self.package = "openbao" if self.static else "vault"

    def client(self, member: str, token: str = "", timeout: float = 30) -> hvac.Client:
        session = requests.Session()
        session.trust_env, session.verify = False, str(self.ca)
        return hvac.Client(f"https://{self.lab.address(member)}:8200", token, timeout=timeout, session=session)

    def active(self, members: tuple[str, ...] = MEMBERS) -> str:
        return next(name for name in members if self.client(name).sys.read_leader_status().get("is_self"))

    def log_in(self, role: str, secret: str, mount: str = "approle", member: str = "") -> hvac.Client:
        client = self.client(member or self.active())
        client.auth.approle.login(role, secret, mount_point=mount)
        return client

    def credential(self) -> tuple[str, str]:
        """Return the role ID and secret ID in the application's credential file."""
        stored = json.loads(self.lab.run("app-c1", "cat /etc/shop/vault.json"))
        return stored["user"], stored["password"]

    def shop(self, member: str = "") -> hvac.Client:
        return self.log_in(*self.credential(), member=member)

    def admin(self) -> hvac.Client:
        return self.log_in("holdfast-admin", self.lab.secret("vault/admin"), "holdfast")

    def key_sets(self) -> list[list[str]]:
        """Return the site's key shares, the newest set first."""
        stored = self.lab.evaluate("lookup('holdfast.platform.secret', 'vault/key_shares') | from_json")
        return [entry["shares"].split() for entry in stored]

    def processes(self) -> list[str]:
        return [self.lab.run(member, "systemctl show -P MainPID vault").strip() for member in MEMBERS]

    def wipe(self) -> None:
        """Stop all members and delete their data."""
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda member: self.lab.run(member, WIPE), MEMBERS))

    def deploy(self, *options: str, **variables: object) -> Any:
        """Deploy only Vault, with extra variables."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "vault", "-e", json.dumps(variables), *options)

    def as_backend(self, directory: Path) -> tuple[str, str]:
        """Return the options for a run that keeps the site's secrets in this Vault, at holdfast/lab."""
        login, settings = directory / "login.yml", directory / "backend.json"
        login.touch(0o600)
        login.write_text(json.dumps({"role_id": "controller", "secret_id": self.lab.secret("vault/controller")}))
        server = {"url": f"https://{self.lab.address('data-a1')}:8200", "ca_file": str(self.ca), "path": "holdfast/lab"}
        settings.write_text(
            json.dumps({"secrets_backend": "site", "secrets_kv": {**server, "credentials_file": str(login)}})
        )
        return "-e", f"@{settings}"

    def sql(self, user: dict[str, str], statement: str, host: str = "data-a1") -> str:
        """Run a statement through the pooler as a temporary user, and return its output or error."""
        target = f"host=postgresql.secrets.internal port=5000 dbname=shop user={user['username']} connect_timeout=3"
        command = f"read -r PGPASSWORD; export PGPASSWORD; psql -XAtq '{target}' -c {shlex.quote(statement)} 2>&1"
        return self.lab.run(host, command, f"{user['password']}\n", check=False).strip()

    @contextmanager
    def writing(self, *, logins: bool = False) -> Iterator[Ledger]:
        """Write secrets, and try the next member after an error. logins: read the credential file for each write."""
        ledger, prefix = Ledger(), os.urandom(4).hex()
        clients = [self.client(member, self.shop().token, timeout=2) for member in MEMBERS]

        def write(done: Event) -> None:
            for number in count():
                if done.wait(0.2):
                    return
                path = f"shop/{prefix}/{number}"
                try:
                    if logins:
                        clients[0].auth.approle.login(*self.credential())
                    clients[0].secrets.kv.v2.create_or_update_secret(path, {"path": path})
                except ERRORS as error:
                    ledger.errors.append(f"{time.strftime('%T')} {error}")
                    clients.append(clients.pop(0))
                else:
                    ledger.acknowledged[path] = time.monotonic()

        with background(write):
            yield ledger

    def assert_intact(self, ledger: Ledger, member: str = "") -> None:
        """Assert that Vault has every acknowledged write."""
        client = self.shop(member)
        assert ledger.acknowledged
        assert [path for path in ledger.acknowledged if read(client, path) != {"path": path}] == []


def read(client: hvac.Client, path: str) -> Any:
    """Return a KV secret, or None."""
    return (client.read(f"secret/data/{path}") or {"data": {"data": None}})["data"]["data"]


@pytest.fixture(scope="session")
def vault(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Vault:
    """Return the site's Vault."""
    ca = tmp_path_factory.mktemp("vault") / "ca.crt"
    ca.write_text(lab.run("app-c1", "cat /etc/holdfast/ca.crt"))
    return Vault(lab, ca)
