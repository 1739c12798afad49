# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real logins, and what each group may do."""

from __future__ import annotations

import hvac
import pytest

from molecule.sso.conftest import Site, start_echo, status
from tests.waiting import eventually


def test_one_login_opens_all_monitoring_pages_for_an_administrator(site: Site) -> None:
    page = site.open("prometheus", "olga", "/api/v1/query?query=up&time=1")
    assert page.url == "https://prometheus.sso.internal/api/v1/query?query=up&time=1"
    assert '"status":"success"' in page.inner_text("body")
    assert page.goto("https://alerts.sso.internal/api/v2/status").json()["cluster"]


def test_a_viewer_sees_prometheus_but_cannot_reach_alertmanager(site: Site) -> None:
    page = site.open("prometheus", "dev")
    assert status(page, "/api/v1/targets") == 200
    assert page.goto("https://alerts.sso.internal/api/v2/status").status == 403


def test_a_path_admits_only_its_group_and_tells_the_backend_who_it_is(site: Site) -> None:
    start_echo(site.keycloak.lab)
    page = site.open("reports", "sam")
    page.evaluate("document.cookie = 'theme=dark'")
    page.set_extra_http_headers({"X-Forwarded-User": "olga"})
    seen, public = (page.goto(f"https://reports.sso.internal{path}").json() for path in ("/", "/public/"))
    assert (seen["X-Forwarded-User"], seen["X-Forwarded-Groups"]) == ("sam", "/sales & marketing")
    assert "X-Forwarded-User" not in public
    assert seen["Cookie"].strip("; ") == public["Cookie"].strip("; ") == "theme=dark"
    assert page.goto("https://prometheus.sso.internal/api/v1/targets").status == 403
    assert status(site.open("reports", "olga"), "/") == 403


def test_a_request_without_a_session_is_sent_to_keycloak(site: Site) -> None:
    forged = "-H 'X-Forwarded-Groups: admin' -H 'X-Auth-Request-Groups: admin' -H 'X-Forwarded-Uri: /ping'"
    curl = f"curl -s -o /dev/null -w '%{{http_code}} %{{redirect_url}}' --cacert /etc/holdfast/ca.crt {forged}"
    target = "--resolve prometheus.sso.internal:443:127.0.0.1 https://prometheus.sso.internal/api/v1/targets"
    assert site.keycloak.lab.run("edge-a1", f"{curl} {target}").startswith(
        "302 https://login.sso.internal/realms/staff/"
    )


def test_vault_maps_the_roles_to_policies(site: Site) -> None:
    site.log_in_to_vault("olga", "admin").secrets.kv.v2.create_or_update_secret("payment", {"key": "sesame"})
    viewer = site.log_in_to_vault("dev", "viewer")
    assert viewer.secrets.kv.v2.list_secrets("")["data"]["keys"] == ["payment"]
    with pytest.raises(hvac.exceptions.Forbidden):
        viewer.read("secret/data/payment")
    for user, role in (("dev", "admin"), ("sam", "viewer")):
        with pytest.raises(hvac.exceptions.InvalidRequest, match="claim"):
            site.log_in_to_vault(user, role)


def test_prometheus_scrapes_keycloak_and_raises_none_of_its_alerts(site: Site) -> None:
    page = site.open("prometheus", "dev")

    def query(expression: str) -> list[str]:
        found = page.goto(f"https://prometheus.sso.internal/api/v1/query?query={expression}").json()
        return [series["value"][1] for series in found["data"]["result"]]

    eventually(lambda: query("vendor_cluster_size") == ["1"], 60, "Keycloak is scraped")
    assert query('ALERTS{service="keycloak"}') == []
