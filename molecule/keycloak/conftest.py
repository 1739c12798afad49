# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of a running lab's Keycloak, and a load that counts failed requests."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from threading import Event
from typing import Any

import pytest
import requests
from requests.adapters import HTTPAdapter

from tests.background import background
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast, manual_commands

MEMBERS = ("app-a1", "app-b1", "app-c1")
NAME, PASSWORD = "login.identity.internal", "correct horse"
runbook = partial(manual_commands, ROOT / "docs/services/keycloak.md")


class _ByName(HTTPAdapter):
    """Verifies the proxy's certificate for a name that the lab machine cannot resolve."""

    def __init__(self, name: str) -> None:
        self.name = name.partition(":")[0]
        super().__init__()

    def init_poolmanager(self, *arguments: Any, **options: Any) -> None:
        super().init_poolmanager(*arguments, **options, server_hostname=self.name)


@dataclass
class Ledger:
    """The time of each successful request, and the error of each failed one."""

    succeeded: list[float] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        return f"{len(self.succeeded)} requests, {len(self.errors)} failed"


class Keycloak:
    """The Keycloak of a running lab. Requests go through its proxy, unless they name a member. name: host[:port]."""

    def __init__(self, lab: RunningLab, ca: Path, name: str = NAME, edge: str = "edge-c1") -> None:
        self.lab, self.ca, self.holdfast, self.name, self.edge = lab, ca, Holdfast(lab), name, edge

    def request(self, method: str, path: str, member: str = "", token: str = "", **options: Any) -> requests.Response:
        headers = options.pop("headers", {}) | ({"Authorization": f"Bearer {token}"} if token else {})
        url = (
            f"https://{self.lab.address(member or self.edge)}:{8443 if member else self.name.partition(':')[2] or 443}"
        )
        with requests.Session() as session:
            session.trust_env = False
            if not member:
                session.mount(url, _ByName(self.name))
                headers["Host"] = self.name
            return session.request(
                method, url + path, headers=headers, verify=str(self.ca), **{"timeout": 60, **options}
            )

    def credential(self) -> dict[str, str]:
        """Return the client ID and secret in the application's credential file."""
        stored = json.loads(self.lab.run("app-c1", "cat /etc/shop/keycloak.json"))
        return {"client_id": stored["user"], "client_secret": stored["password"]}

    def tokens(self, realm: str = "staff", member: str = "", timeout: float = 60, **fields: str) -> dict[str, Any]:
        """Request tokens, by default for the application's service account."""
        data = {"grant_type": "client_credentials", **({} if "client_id" in fields else self.credential()), **fields}
        path = f"/realms/{realm}/protocol/openid-connect/token"
        response = self.request("POST", path, member, data=data, timeout=timeout)
        assert response.ok, f"{response.status_code} {response.text[:200]}"
        return response.json()

    def log_in(self, user: str, member: str = "") -> dict[str, Any]:
        return self.tokens(member=member, grant_type="password", username=user, password=PASSWORD)

    def refresh(self, session: dict[str, Any], member: str = "") -> dict[str, Any]:
        return self.tokens(member=member, grant_type="refresh_token", refresh_token=session["refresh_token"])

    def admin(self, method: str, path: str, body: object = None) -> Any:
        """Call the admin API as the user `admin`."""
        login = {"grant_type": "password", "username": "admin", "password": self.lab.secret("keycloak/admin")}
        token = self.tokens("master", client_id="admin-cli", **login)["access_token"]
        response = self.request(method, f"/admin/realms{path}", token=token, json=body)
        assert response.ok, response.text
        return response.json() if response.content else None

    def add_user(self, name: str, *groups: str) -> None:
        profile = {"username": name, "firstName": name, "lastName": "Test", "email": f"{name}@example.org"}
        rest = {"enabled": True, "emailVerified": True, "credentials": [{"type": "password", "value": PASSWORD}]}
        self.admin("POST", "/staff/users", {**profile, **rest, "groups": groups})

    def users(self) -> set[str]:
        return {user["username"] for user in self.admin("GET", "/staff/users")}

    def processes(self) -> list[str]:
        return [self.lab.run(member, "systemctl show -P MainPID keycloak").strip() for member in MEMBERS]

    def deploy(self, *options: str, **variables: object) -> Any:
        """Deploy only Keycloak, with extra variables."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "keycloak", "-e", json.dumps(variables), *options)

    def leader(self) -> str:
        """Return PostgreSQL's leader."""
        return next(
            host for host in self.lab.group("postgresql") if self.sql("SELECT pg_is_in_recovery()", host) == "f"
        )

    def sql(self, statement: str, host: str = "", database: str = "postgres") -> str:
        command = f"cd /; runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 {database}"
        return self.lab.run(host or self.leader(), command, statement).strip()


@contextmanager
def load(request: Callable[[], object]) -> Iterator[Ledger]:
    """Repeat a request."""
    ledger = Ledger()

    def repeat(done: Event) -> None:
        while not done.wait(0.3):
            try:
                request()
            except Exception as error:  # noqa: BLE001 - whatever fails the request counts
                ledger.errors.append(f"{time.strftime('%T')} {error}")
            else:
                ledger.succeeded.append(time.monotonic())

    try:
        with background(repeat):
            yield ledger
    finally:
        print(ledger)


@pytest.fixture(scope="session")
def keycloak(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Keycloak:
    """Return the site's Keycloak."""
    ca = tmp_path_factory.mktemp("keycloak") / "ca.crt"
    ca.write_text(lab.run("app-c1", "cat /etc/holdfast/ca.crt"))
    return Keycloak(lab, ca)
