# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotations under load, and a host whose OAuth2 Proxy is down."""

from __future__ import annotations

from molecule.keycloak.conftest import load
from molecule.kong_sso.conftest import Gateway

UNITS = "oauth2-proxy.socket oauth2-proxy.service"


def test_no_request_fails_while_the_proxys_secret_and_the_signing_keys_are_rotated(gateway: Gateway) -> None:
    login = {"client_id": "billing", "client_secret": gateway.keycloak.lab.secret("keycloak/billing")}

    def call() -> None:
        response = gateway.get(token=gateway.keycloak.tokens(**login)["access_token"])
        assert response.ok, response.status_code

    with load(call) as ledger:
        gateway.keycloak.holdfast("rotate", "keycloak/sso_pages,keycloak/signing_keys", "--yes")
    assert ledger.errors == []
    assert len(ledger.succeeded) > 30
    assert '"X-Forwarded-User": "dev"' in gateway.open("dev").inner_text("body")


def test_only_protected_routes_fail_without_the_proxy(gateway: Gateway) -> None:
    lab, token = gateway.keycloak.lab, gateway.token("billing")
    lab.run("edge-a1", f"systemctl stop {UNITS}")
    try:
        assert [gateway.get(path, token=token).status_code for path in ("/", "/public")] == [503, 200]
    finally:
        lab.run("edge-a1", f"systemctl start {UNITS}")
    assert gateway.get(token=token).ok
