# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotations and a revoked group."""

from __future__ import annotations

import hvac
import pytest
import requests

from molecule.keycloak.conftest import Keycloak, load
from molecule.sso.conftest import Site, status
from tests.runs import assert_succeeded


def test_no_request_fails_while_the_clients_secrets_and_the_monitoring_password_are_rotated(site: Site) -> None:
    lab, cookies = site.keycloak.lab, site.open("prometheus", "dev").context.cookies("https://prometheus.sso.internal")
    prometheus = Keycloak(lab, site.keycloak.ca, "prometheus.sso.internal", "edge-a1")
    jar = {cookie["name"]: cookie["value"] for cookie in cookies}

    def query() -> None:
        response: requests.Response = prometheus.request("GET", "/api/v1/rules", cookies=jar, allow_redirects=False)
        assert response.status_code == 200, response.status_code

    with load(query) as ledger:
        site.keycloak.holdfast("rotate", "keycloak/sso_pages,keycloak/sso_vault,prometheus/web", "--yes")
    assert ledger.errors == []
    assert status(site.open("prometheus", "dev"), "/api/v1/rules") == 200
    assert site.log_in_to_vault("dev", "viewer").is_authenticated()


def test_a_group_loses_its_access_when_it_leaves_the_setting(site: Site) -> None:
    assert_succeeded(site.keycloak.deploy(site_sso={"realm": "staff", "admins": ["/sales & marketing"]}))
    assert status(site.open("alerts", "sam"), "/api/v2/status") == 200
    for user in ("olga", "dev"):
        assert status(site.open("prometheus", user), "/api/v1/rules") == 403
    with pytest.raises(hvac.exceptions.InvalidRequest, match="claim"):
        site.log_in_to_vault("olga", "admin")
