# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A browser for the lab, and people with different groups."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

import hvac
import pytest
from playwright.sync_api import Browser, Page

from molecule.keycloak.conftest import PASSWORD, Keycloak
from molecule.vault.conftest import Vault
from tests.lab.running import RunningLab
from tests.logins import interactive, redirect_after_sign_in, sign_in

PEOPLE = {"olga": "/ops/oncall", "dev": "/developers", "sam": "/sales & marketing"}
#: A backend that returns the request's headers.
ECHO = """import http.server as http, json
class Echo(http.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({name.title(): value for name, value in self.headers.items()}).encode())
http.HTTPServer(("127.0.0.1", 8099), Echo).serve_forever()"""


@dataclass
class Site:
    """The running lab, as people use it."""

    browser: Browser
    keycloak: Keycloak
    vault: Vault

    def open(self, site: str, user: str, path: str = "/") -> Page:
        return sign_in(self.browser, f"https://{site}.sso.internal{path}", user, PASSWORD)

    def log_in_to_vault(self, user: str, role: str) -> hvac.Client:
        """Do what `vault login -method=oidc -path=sso` does."""
        client, callback = self.vault.client("data-a1"), "http://localhost:8250/oidc/callback"
        url = client.auth.oidc.oidc_authorization_url_request(role, callback, path="sso")["data"]["auth_url"]
        answer = dict(parse_qsl(urlsplit(redirect_after_sign_in(self.browser, url, user, PASSWORD)).query))
        nonce = dict(parse_qsl(urlsplit(url).query))["nonce"]
        client.token = client.auth.oidc.oidc_callback(answer["state"], nonce, answer["code"], path="sso")["auth"][
            "client_token"
        ]
        return client


def status(page: Page, path: str) -> int:
    """Return the status of a request by the page's script."""
    return page.evaluate("path => fetch(path, {redirect: 'manual'}).then(response => response.status)", path)


def start_echo(lab: RunningLab) -> None:
    """Start the backend on the edge host, unless it is running."""
    command = "cat > /run/echo.py; systemctl is-active -q echo || systemd-run -u echo python3 /run/echo.py"
    lab.run("edge-a1", f"{command}; curl -s --retry 9 --retry-connrefused http://127.0.0.1:8099", ECHO)


def add_people(keycloak: Keycloak) -> None:
    for name in PEOPLE.keys() - keycloak.users():
        keycloak.add_user(name, PEOPLE[name])


@contextmanager
def visiting(lab: RunningLab, directory: Path, login: str = "login.sso.internal") -> Iterator[Site]:
    """Start a browser for the lab's current addresses. login: Keycloak's host[:port]."""
    ca = directory / "ca.crt"
    ca.write_text(lab.run("edge-a1", "cat /etc/holdfast/ca.crt"))
    with interactive({"*.sso.internal": lab.address("edge-a1")}) as browser:
        yield Site(browser, Keycloak(lab, ca, login, "edge-a1"), Vault(lab, ca))


@pytest.fixture(scope="module")
def site(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """Return the site, after adding the people."""
    with visiting(lab, tmp_path_factory.mktemp("sso")) as visited:
        add_people(visited.keycloak)
        yield visited
