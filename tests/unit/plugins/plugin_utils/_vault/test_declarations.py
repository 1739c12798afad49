# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `vault` role's variables: their errors, and the objects that they declare."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._vault.declarations import find_problems, objects

MEMBERS = [{"name": "data-a1", "address": "10.0.0.1", "fqdn": "data-a1.north.example"}]
EMPTY = {f"vault_{name}": {} for name in ("transit", "policies", "mounts", "auth", "approles", "databases")}
DEFAULTS = EMPTY | {"vault_product": "openbao", "vault_unseal": "run"}
TRANSIT = {"url": "https://vault.south.example:8200", "key": "north", "token": "sesame"}


@pytest.mark.parametrize(
    ("declared", "error"),
    [
        ({"vault_unseal": "transit", "vault_transit": TRANSIT}, ""),
        ({"vault_unseal": "transit"}, "vault_transit.url: missing"),
        ({"vault_unseal": "transit", "vault_transit": TRANSIT | {"url": "https://10.0.0.1"}}, "is this cluster itself"),
        ({"vault_transit": TRANSIT | {"tokn": "sesame"}}, "vault_transit.tokn: unknown key; did you mean 'token'"),
        ({"vault_unseal": "static", "vault_product": "vault"}, "only OpenBao has this seal"),
        ({"vault_policies": {"Shop": "x"}}, "vault_policies.Shop: not a valid name"),
        ({"vault_policies": {"shop": {"a/*": ["write"]}}}, "vault_policies.shop.a/*[0]: not one of the possible"),
        ({"vault_policies": {"holdfast-admin": "x"}}, "vault_policies.holdfast-admin: this name is reserved"),
        ({"vault_mounts": {"../sys": {"type": "kv"}}}, "not a valid name"),
        ({"vault_mounts": {"a": {"type": "kv", "roles": {}}}}, "vault_mounts.a.roles: a kv engine has none"),
        ({"vault_mounts": {"a": {"type": "kv", "max_lease_ttl": "1 week"}}}, "vault_mounts.a.max_lease_ttl"),
        ({"vault_auth": {"a": {"type": "oidc"}}}, "vault_auth.a.config: missing"),
        ({"vault_approles": {"a": {"secret": "vault/a", "policies": "shop"}}}, "is not in vault_policies"),
        ({"vault_databases": {"a": {"role": 'x"; DROP'}}}, "vault_databases.a.role: not valid here"),
    ],
)
def test_errors_name_the_key_and_no_secret(declared, error):
    problems = find_problems(DEFAULTS | declared, members=MEMBERS)
    assert error in problems if error else problems == ""
    assert "sesame" not in problems


@pytest.mark.parametrize(("host", "own"), [("vault.north.example", True), ("data-a1", True), ("vault.example", False)])
def test_the_site_cannot_keep_the_key_shares_in_this_vault(host, own):
    assert ("secrets_kv.url" in find_problems(DEFAULTS, members=MEMBERS, backend=f"https://{host}:8200")) == own


def test_passwords_are_kept_out_of_the_bodies():
    declared = DEFAULTS | {
        "vault_auth": {"oidc": {"type": "oidc", "config": {"oidc_client_id": "a", "oidc_client_secret": "sesame"}}},
        "vault_databases": {"shop": {"role": "shop"}},
    }
    postgresql = {"addresses": ["10.0.0.1:6432"], "ca": "/ca.crt", "user": "vault_a", "password": "sesame"}
    accounts = [{"name": "shop", "policies": [], "secret_ids": ["sesame"]}]
    found = objects(declared, accounts=accounts, postgresql=postgresql)
    assert "sesame" not in json.dumps([{**one, "secrets": None} for one in found])
    assert [one["kind"] for one in found if one["secrets"]] == ["secret ID", "config", "connection"]
