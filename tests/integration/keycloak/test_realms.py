# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Realms as data, on a real server."""

from __future__ import annotations

import base64
import json
import time
from copy import deepcopy
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._keycloak import sso
from tests.integration.keycloak.conftest import SECRET, Server

pytestmark = pytest.mark.full
GROUPS = {"type": "oidc-group-membership-mapper", "config": {"claim.name": "groups", "access.token.claim": True}}
REALM: dict[str, Any] = {
    "displayName": "Büro & Co",
    "accessTokenLifespan": 120,
    "smtpServer": {"host": "mail.example.org", "port": 587, "from": "id@example.org", "auth": True, "user": "id"},
    "smtpSecret": "keycloak/mail",
    "roles": {"reader": None, "chief editor": {"realmRoles": ["reader"], "clientRoles": {"https://a/b": ["x/y"]}}},
    "groups": {"/staff/on call": {"realmRoles": ["chief editor"], "attributes": {"floor": ["2"]}}, "/guests": None},
    "clientScopes": {"groups": {"mappers": {"groups": GROUPS}}},
    "clients": {
        "shop": {
            "secret": "keycloak/shop",
            "serviceAccountsEnabled": True,
            "redirectUris": ["https://shop.example.org/b/*", "https://shop.example.org/a/*"],
            "defaultClientScopes": ["basic", "roles", "groups", "phone"],
            "realmRoles": ["reader"],
            "clientRoles": {"realm-management": ["view-users"]},
            "mappers": {"groups": GROUPS},
        },
        "https://a/b": {"publicClient": True, "roles": {"x/y": {"description": "odd names"}}},
        "admin-cli": {"enabled": False},
    },
    "identityProviders": {
        "corp": {
            "providerId": "oidc",
            "secret": "keycloak/corp",
            "config": {
                "clientId": "staff",
                "clientAuthMethod": "client_secret_post",
                "authorizationUrl": "https://id.example.org/auth",
                "tokenUrl": "https://id.example.org/token",
            },
            "mappers": {"all": {"type": "oidc-hardcoded-role-idp-mapper", "config": {"role": "reader"}}},
        }
    },
}


def part(token: str, number: int) -> dict[str, Any]:
    return json.loads(base64.urlsafe_b64decode(token.split(".")[number] + "=="))


def test_the_temporary_administrator_is_replaced(keycloak: Server) -> None:
    assert keycloak.apply({})["steps"][-1].startswith("remove client master: holdfast-bootstrap-")
    assert keycloak.token("master", "holdfast", SECRET)
    login = {"grant_type": "password", "client_id": "admin-cli", "username": "admin"}
    assert keycloak.oidc("master", "token", **login, password="value of keycloak/admin").ok
    keycloak.secrets["keycloak/admin"] = ["next"]
    assert keycloak.apply({})["steps"] == ["change administrator master: admin"]
    assert keycloak.oidc("master", "token", **login, password="next").ok


def test_a_realm_is_created_once_and_drift_is_reverted(keycloak: Server) -> None:
    realms = {"one": REALM}
    planned = keycloak.apply(realms, check=True)
    assert "one" not in [realm["realm"] for realm in keycloak.call("GET", "")]
    assert keycloak.apply(realms)["steps"] == planned["steps"]
    assert "value of" not in json.dumps(planned)
    assert keycloak.apply(realms)["steps"] == []
    claims = part(keycloak.token("one", "shop", "value of keycloak/shop"), 1)
    assert claims["exp"] - claims["iat"] == 120
    assert "reader" in claims["realm_access"]["roles"]
    assert "view-users" in claims["resource_access"]["realm-management"]["roles"]

    keycloak.call("PUT", "/one", {"accessTokenLifespan": 9000, "rememberMe": True})
    assert keycloak.apply(realms)["diff"] == {
        "before": 'realm one: {"accessTokenLifespan": 9000}\n',
        "after": 'realm one: {"accessTokenLifespan": 120}\n',
    }
    assert keycloak.call("GET", "/one")["rememberMe"]
    keycloak.secrets["keycloak/corp"] = ["next"]
    assert keycloak.apply(realms)["steps"] == ["change identity provider one: corp"]


def test_only_holdfasts_own_objects_are_pruned(keycloak: Server) -> None:
    keycloak.apply({"two": REALM})
    keycloak.call("POST", "/two/clients", {"clientId": "by-hand"})
    keycloak.call("POST", "/two/users", {"username": "person", "groups": ["/staff/on call"]})
    result = keycloak.apply({"two": {}})
    assert sorted(result["kept"]) == ["group two: /staff", "group two: /staff/on call"]
    clients = {client["clientId"] for client in keycloak.call("GET", "/two/clients")}
    assert {"by-hand", "admin-cli"} <= clients
    assert not {"shop", "https://a/b"} & clients
    assert [group["name"] for group in keycloak.call("GET", "/two/groups")] == ["staff"]
    assert [user["username"] for user in keycloak.call("GET", "/two/users")] == ["person"]
    assert not keycloak.call("GET", "/two/identity-provider/instances/corp")["enabled"]
    assert keycloak.apply({"two": {}})["steps"] == []
    assert keycloak.apply({})["steps"] == []


def test_a_role_that_is_no_longer_listed_is_revoked(keycloak: Server) -> None:
    realm = deepcopy(REALM)
    keycloak.apply({"three": realm})
    del realm["clients"]["shop"]["realmRoles"], realm["groups"]["/staff/on call"]["realmRoles"]
    assert len(keycloak.apply({"three": realm})["steps"]) == 2
    assert "reader" not in part(keycloak.token("three", "shop", "value of keycloak/shop"), 1)["realm_access"]["roles"]


def test_an_unknown_role_is_refused_before_anything_changes(keycloak: Server) -> None:
    with pytest.raises(Failed, match=r"keycloak_realms.four: group /a: role four: raeder is not declared"):
        keycloak.apply({"four": {"groups": {"/a": {"realmRoles": ["raeder"]}}}})
    assert "four" not in [realm["realm"] for realm in keycloak.call("GET", "")]


def test_both_secrets_work_during_a_rotation(keycloak: Server) -> None:
    realm = {"clients": {"till": {"secret": "keycloak/till", "serviceAccountsEnabled": True}}}
    for accepted in (["old"], ["old", "new"], ["new", "old"], ["new"]):
        keycloak.secrets["keycloak/till"] = accepted
        realm["clients"]["till"]["name"] = str(accepted)
        keycloak.apply({"five": realm})
        assert {secret for secret in ("old", "new") if keycloak.token("five", "till", secret)} == set(accepted)
        assert keycloak.apply({"five": realm})["steps"] == []
    assert "client.secret.expiration.time" not in keycloak.call("GET", "/five/clients?clientId=till")[0]["attributes"]


def test_a_signing_key_is_published_before_it_signs(keycloak: Server) -> None:
    realms, seen = {"six": {"clients": {"till": {"secret": "keycloak/six", "serviceAccountsEnabled": True}}}}, []
    for accepted in (["old"], ["old", "new"], ["new", "old"], ["new"]):
        keycloak.secrets["keycloak/signing_keys"] = accepted
        keycloak.apply(realms)
        published = {key["kid"] for key in keycloak.oidc("six", "certs").json()["keys"] if key["use"] == "sig"}
        seen.append((part(keycloak.token("six", "till", "value of keycloak/six"), 0)["kid"], published))
    old, new = seen[0][0], seen[-1][0]
    assert old != new
    assert seen == [(old, {old}), (old, {old, new}), (new, {old, new}), (new, {new})]


def test_a_console_export_is_imported_and_then_kept_as_declared(keycloak: Server) -> None:
    keycloak.apply({"seven": REALM})
    export = keycloak.call("POST", "/seven/partial-export?exportClients=true&exportGroupsAndRoles=true")
    keycloak.call("DELETE", "/seven")
    files, realms = [{"file": "seven.json", "content": export}], {"seven": {"file": "seven.json", "rememberMe": True}}
    keycloak.apply(realms, files=files)
    assert keycloak.apply(realms, files=files)["steps"] == []
    assert not keycloak.token("seven", "shop", "**********")
    assert keycloak.call("GET", "/seven")["rememberMe"]
    next(client for client in export["clients"] if client["clientId"] == "shop")["name"] = "The shop"
    assert keycloak.apply(realms, files=files)["steps"] == ["change client seven: shop"]


def test_two_hundred_clients_have_nothing_to_change(keycloak: Server) -> None:
    client = {"secret": "keycloak/many", "redirectUris": ["https://example.org/*"], "roles": {"user": None}}
    realms = {"many": {"clients": {f"client-{number}": client for number in range(200)}}}
    keycloak.apply(realms)
    started = time.monotonic()
    assert keycloak.apply(realms)["steps"] == []
    print(f"200 clients: {time.monotonic() - started:.1f} s")


def test_a_group_from_the_console_keeps_its_own_roles_and_loses_the_declared_ones(keycloak: Server) -> None:
    def roles() -> list[str]:
        return sorted(role["name"] for role in keycloak.call("GET", assignments))

    realm: dict[str, Any] = {"roles": {"own": None, "declared": None}}
    keycloak.apply({"eight": realm})
    keycloak.call("POST", "/eight/groups", {"name": "ops"})
    assignments = f"/eight/groups/{keycloak.call('GET', '/eight/groups')[0]['id']}/role-mappings/realm"
    keycloak.call("POST", assignments, [keycloak.call("GET", "/eight/roles/own")])
    keycloak.apply({"eight": {**realm, "groups": {"/ops": {"realmRoles": ["declared"]}}}})
    assert roles() == ["declared", "own"]
    keycloak.apply({"eight": realm})
    assert roles() == ["own"]
    assert keycloak.apply({"eight": realm})["steps"] == []


def test_single_sign_on_puts_roles_and_groups_into_one_claim(keycloak: Server) -> None:
    realm = sso.realm({"admins": ["/ops"]}, {"kubernetes": ["http://localhost:8000"], "vault": []})
    realm["groups"]["/ops/oncall"] = {}
    # The realm gives every new client a scope that puts short group names into the same claim.
    scope = {
        "mappers": {
            "short": {**GROUPS, "config": {"claim.name": "groups", "id.token.claim": True, "multivalued": True}}
        }
    }
    keycloak.apply({"nine": {"clientScopes": {"short": scope}}})
    short = next(one["id"] for one in keycloak.call("GET", "/nine/client-scopes") if one["name"] == "short")
    keycloak.call("PUT", f"/nine/default-default-client-scopes/{short}")
    realm["clientScopes"] = {"short": scope}
    keycloak.apply({"nine": realm})
    assert keycloak.apply({"nine": realm})["steps"] == []
    keycloak.call("POST", "/nine/users", {"username": "olga", "enabled": True, "groups": ["/ops/oncall"]})
    user, client = (
        keycloak.call("GET", f"/nine/{query}")[0]["id"] for query in ("users", "clients?clientId=kubernetes")
    )
    token = keycloak.call("GET", f"/nine/clients/{client}/evaluate-scopes/generate-example-id-token?userId={user}")
    assert sorted(token["groups"]) == ["/ops/oncall", "admin", "viewer"]
