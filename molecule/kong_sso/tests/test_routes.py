# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who passes a protected route, and what its upstream sees."""

from __future__ import annotations

from molecule.keycloak.conftest import PASSWORD
from molecule.kong_sso.conftest import NAME, Gateway
from molecule.sso.conftest import status

FORGED = {"X-Forwarded-User": "olga", "X_Forwarded_User": "olga", "X-Forwarded-Groups": "admin"}


def test_the_site_passes_its_checks(gateway: Gateway) -> None:
    gateway.keycloak.holdfast("verify")


def test_a_browser_returns_to_its_page_after_the_login(gateway: Gateway) -> None:
    page = gateway.open("olga", "/today?a=1&b=%2F")
    assert page.url == f"https://{NAME}/today?a=1&b=%2F"
    assert '"X-Forwarded-User": "olga"' in page.inner_text("body")


def test_a_route_overrides_the_role_of_its_service(gateway: Gateway) -> None:
    viewer, seller = gateway.open("dev"), gateway.open("sam", "/sales")
    assert [status(page, path) for page in (viewer, seller) for path in ("/", "/sales")] == [200, 403, 403, 200]


def test_upstreams_get_the_real_identity_and_never_the_session(gateway: Gateway) -> None:
    (session,) = gateway.open("sam", "/sales").context.cookies(f"https://{NAME}")
    headers = FORGED | {"Cookie": f"{session['name']}={session['value']}; theme=dark"}
    seen, public = (gateway.get(path, headers=dict(headers)).json() for path in ("/sales", "/public"))
    assert (seen["X-Forwarded-User"], seen["X-Forwarded-Groups"]) == ("sam", "/sales & marketing")
    assert public.keys().isdisjoint(FORGED)
    assert seen["Cookie"] == public["Cookie"] == "theme=dark"


def test_only_browsers_are_sent_to_keycloak(gateway: Gateway) -> None:
    script, browser = gateway.get(headers=dict(FORGED)), gateway.get(headers={"Accept": "text/html"})
    assert (script.status_code, script.headers["WWW-Authenticate"]) == (401, "Bearer")
    assert browser.headers["Location"].startswith("https://login.sso.internal:8443/realms/staff/")


def test_the_tokens_of_a_listed_client_carry_roles_and_groups(gateway: Gateway) -> None:
    service = gateway.token("billing")
    person = gateway.token("billing", grant_type="password", username="sam", password=PASSWORD)
    assert gateway.get(token=service).json()["X-Forwarded-User"] == "service-account-billing"
    assert gateway.get("/sales", token=person).json()["X-Forwarded-User"] == "sam"
    assert gateway.get("/sales", token=service).status_code == gateway.get(token=person).status_code == 403


def test_another_clients_token_and_an_altered_one_are_rejected(gateway: Gateway) -> None:
    stranger, signature = gateway.token("stranger"), gateway.token("billing").rpartition(".")[2]
    altered = f"{gateway.token('billing').rpartition('.')[0]}.{signature}"
    assert [gateway.get(token=token).status_code for token in (stranger, altered)] == [401, 401]
