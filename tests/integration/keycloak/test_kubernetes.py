# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A login in Chromium, as kubelogin performs it, and an API server with the roles' configuration and bindings."""

from __future__ import annotations

import base64
import hashlib
import json
import secrets
from pathlib import Path
from urllib.parse import parse_qsl, urlencode, urlsplit

import pytest
import requests

from tests.integration.api_server import api_server
from tests.integration.keycloak.conftest import Server
from tests.logins import interactive, redirect_after_sign_in
from tests.roles import evaluate_in_role, site
from tests.waiting import eventually

pytestmark = pytest.mark.full
REALM, PASSWORD, CALLBACK = "cluster", "sesame", "http://localhost:8000"
PEOPLE = {"olga": "/ops", "dev": "/developers", "sam": "/sales"}
REALMS = """{{ lookup('holdfast.platform.sso', 'keycloak') }}"""
#: Without a controller manager, nothing aggregates the rules of `view` and `edit`.
RULES = {"view": ["list"], "edit": ["list", "create"]}


def id_token(keycloak: Server, browser, user: str) -> str:
    verifier = secrets.token_urlsafe(48)
    challenge = base64.urlsafe_b64encode(hashlib.sha256(verifier.encode()).digest()).decode().rstrip("=")
    client = {"client_id": "kubernetes", "redirect_uri": CALLBACK}
    query = {"response_type": "code", "scope": "openid", "code_challenge": challenge, "code_challenge_method": "S256"}
    url = f"{keycloak.url}/realms/{REALM}/protocol/openid-connect/auth?{urlencode(client | query)}"
    code = dict(parse_qsl(urlsplit(redirect_after_sign_in(browser, url, user, PASSWORD)).query))["code"]
    response = keycloak.oidc(
        REALM, "token", grant_type="authorization_code", code=code, code_verifier=verifier, **client
    )
    return response.json()["id_token"]


def test_the_api_server_maps_a_persons_groups_to_roles(keycloak: Server, tmp_path: Path) -> None:
    inventory = site("etcd", "postgresql", "keycloak") | {"backups": False}
    hosts = [{"name": "node1", "zone": "a", "address": "10.0.1.21"}]
    inventory["pools"]["control"] = {"tier": "ops", "services": ["kubernetes"], "hosts": hosts}
    setting = {"realm": REALM, "admins": ["/ops"], "viewers": ["/developers"], "ca": Path(keycloak.ca).read_text()}
    variables = {
        "site_sso": setting,
        "keycloak_url": keycloak.url,
        "kubernetes_content_namespaces": {"sales": {"access": {"edit": ["sso:/sales"]}}},
    }
    wanted = {"file": "etc/holdfast/kubernetes/authentication.yaml.j2", "realms": REALMS}
    rendered = evaluate_in_role(tmp_path, "kubernetes", inventory, wanted, **variables)
    wanted = {"objects": "{{ __kubernetes_content_site.objects }}"}
    objects = evaluate_in_role(tmp_path, "kubernetes_content", inventory, wanted, **variables)["objects"]
    rendered["realms"][REALM]["groups"]["/sales"] = {}
    keycloak.apply(rendered["realms"])
    for name, group in PEOPLE.items():
        profile = {"username": name, "firstName": name, "lastName": "Test", "email": f"{name}@example.org"}
        login = {"enabled": True, "credentials": [{"type": "password", "value": PASSWORD}]}
        keycloak.call("POST", f"/{REALM}/users", {**profile, **login, "groups": [group]})
    (configuration := tmp_path / "authentication.yaml").write_text(rendered["file"])

    with api_server(tmp_path / "cluster") as cluster, requests.Session() as session:
        cluster.kill()
        cluster.options.append(f"--authentication-config={configuration}")
        cluster.start()
        cluster.kubectl("apply", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        for role, verbs in RULES.items():
            rules = [{"apiGroups": [""], "resources": ["configmaps"], "verbs": verbs}]
            cluster.kubectl("patch", "clusterrole", role, "--type=merge", "-p", json.dumps({"rules": rules}))
        with interactive({"127.0.0.1": "127.0.0.1"}) as browser:
            tokens = {name: id_token(keycloak, browser, name) for name in PEOPLE}
        session.trust_env, session.verify = False, str(cluster.directory / "ca.crt")

        def request(user: str, path: str, body: object = None) -> requests.Response:
            url, headers = f"https://127.0.0.1:{cluster.port}{path}", {"Authorization": f"Bearer {tokens[user]}"}
            return session.request("POST" if body else "GET", url, json=body, headers=headers, timeout=60)

        def statuses(user: str) -> list[int]:
            """Return the statuses of: list everywhere, create in `sales`, and list secrets."""
            created = request(user, "/api/v1/namespaces/sales/configmaps", {"metadata": {"name": user}})
            responses = (request(user, "/api/v1/configmaps"), created, request(user, "/api/v1/secrets"))
            return [response.status_code for response in responses]

        eventually(lambda: request("olga", "/api").ok, 60, "the API server has the realm's keys")
        assert {user: statuses(user) for user in PEOPLE} == {
            "olga": [200, 201, 200],
            "dev": [200, 403, 403],
            "sam": [403, 201, 403],
        }
        assert 'User "sso:dev" cannot list' in request("dev", "/api/v1/secrets").json()["message"]
