# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A browser and an API client for Kong's protected routes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
import requests
from playwright.sync_api import Browser, Page

from molecule.keycloak.conftest import PASSWORD, Keycloak
from molecule.sso.conftest import add_people, start_echo, visiting
from tests.lab.running import RunningLab
from tests.logins import sign_in
from tests.waiting import eventually

NAME = "reports.sso.internal:8443"


@dataclass
class Gateway:
    """The running lab, as people and applications use it."""

    browser: Browser
    keycloak: Keycloak

    def open(self, user: str, path: str = "/") -> Page:
        return sign_in(self.browser, f"https://{NAME}{path}", user, PASSWORD)

    def get(self, path: str = "/", **options: Any) -> requests.Response:
        client = Keycloak(self.keycloak.lab, self.keycloak.ca, NAME, "edge-a1")
        return client.request("GET", path, allow_redirects=False, **options)

    def token(self, client: str, **fields: str) -> str:
        secret = self.keycloak.lab.secret(f"keycloak/{client}")
        return self.keycloak.tokens(client_id=client, client_secret=secret, **fields)["access_token"]


@pytest.fixture(scope="session")
def gateway(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Gateway]:
    """Return the gateway, after starting its backend and adding the people."""
    start_echo(lab)
    with visiting(lab, tmp_path_factory.mktemp("sso"), "login.sso.internal:8443") as site:
        add_people(site.keycloak)
        gateway = Gateway(site.browser, site.keycloak)
        eventually(lambda: gateway.get("/public").ok, 30, "Kong sees the backend")
        yield gateway
