# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The validation of Keycloak's variables, and the objects made from them."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._keycloak import declarations, settings


def problems(realm: dict, name: str = "staff", content: object = None) -> str:
    files = [] if content is None else [{"file": "staff.json", "content": content}]
    return declarations.find_problems({"keycloak_realms": {name: realm}}, files=files)


def objects(realms: dict, *contents: dict) -> dict:
    accounts = [{"name": name, "passwords": [f"value of {name}"]} for name in declarations.secret_names(realms)]
    files = [{"file": "staff.json", "content": content} for content in contents]
    return {tuple(one["names"]): one for one in declarations.objects(realms, files=files, accounts=accounts)}


@pytest.mark.parametrize(
    ("realm", "expected"),
    [
        ({"accessTokenLifespan": "5m"}, "staff.accessTokenLifespan: must be an integer"),
        ({"users": []}, "staff.users: unknown key"),
        ({"groups": {"ops": {}}}, "staff.groups.ops: not a valid name"),
        ({"clients": {"a": {"secret": "sesame"}}}, "staff.clients.a.secret: not valid here"),
        ({"clients": {"a": {"secret": "keycloak/service"}}}, "is one of Keycloak's own secrets"),
        ({"clients": {"a": {"secret": "keycloak/a", "publicClient": True}}}, "a public client has no secret"),
        ({"clients": {"a": {"realmRoles": ["x"]}}}, "only a service account has roles"),
        ({"identityProviders": {"a": {}}}, "identityProviders.a.providerId: missing"),
        ({"identityProviders": {"a": {"providerId": "oidc", "config": {"clientSecret": "sesame"}}}}, "in diffs"),
        ({"smtpServer": {"password": "sesame"}}, "smtpServer.password: would appear in diffs"),
    ],
)
def test_bad_input_is_named_by_key_and_never_by_value(realm: dict, expected: str) -> None:
    assert expected in problems(realm)
    assert "sesame" not in problems(realm)


@pytest.mark.parametrize("realm", [{"enabled": False}, {"clients": {"holdfast": {}}}, {"file": "master.json"}])
def test_nothing_may_lock_holdfast_out(realm: dict) -> None:
    assert "keycloak_realms.master." in problems(realm, "master")


@pytest.mark.parametrize("content", [[{"realm": "staff"}], {"realm": "other"}, {"realm": "staff", "clients": [{}]}])
def test_a_file_must_be_the_export_of_its_realm(content: object) -> None:
    assert problems({"file": "staff.json"}, content=content).startswith("staff.json: realm")


def test_the_inventory_overrides_a_files_fields_and_adds_to_its_roles() -> None:
    client = {"id": "1", "clientId": "shop", "name": "Shop", "enabled": False, "secret": "sesame"}
    export = {"realm": "staff", "clients": [client], "groups": [{"name": "ops", "realmRoles": ["a"]}]}
    realm = {"file": "staff.json", "clients": {"shop": {"name": "Till"}}, "groups": {"/ops": {"realmRoles": ["b"]}}}
    found = objects({"staff": realm}, export)
    assert found["client", "staff", "shop"]["body"] == {"clientId": "shop", "name": "Till", "enabled": False}
    assert sorted(found["role assignment", "staff", "group", "/ops"]["body"]["roles"]) == [["", "a"], ["", "b"]]


def test_no_body_has_a_secret() -> None:
    realm = {
        "smtpSecret": "keycloak/mail",
        "clients": {"shop": {"secret": "keycloak/shop"}},
        "identityProviders": {"corp": {"providerId": "oidc", "secret": "keycloak/corp"}},
    }
    found = objects({"staff": realm}).values()
    assert "value of" not in json.dumps([(one["names"], one.get("body")) for one in found])
    assert sum(len(one.get("secrets", ())) for one in found) == 5


def test_a_value_cannot_add_an_option_or_an_expression() -> None:
    options = {"a": "x\ndb=h2 ${env.HOME}\\😀", "b": ["1", "2"], "c": False, "empty": ""}
    assert settings.render(options).splitlines() == [
        r"a=x\u000adb=h2\u0020\\${env.HOME}\u005c\ud83d\ude00",
        "b=1,2",
        "c=false",
    ]
