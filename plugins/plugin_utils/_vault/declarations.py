# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the `vault` role's variables before any host changes, and turn them into the objects of `vault_state`."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any
from urllib.parse import urlsplit

from ...module_utils._vault import model
from ...module_utils._vault.client import ADMIN, OWN_AUTH, RECOVERY, SNAPSHOT
from ...module_utils._vault.model import Object
from .._site.inputs import words
from .._site.problems import Problem, abridged, nearest, plain, schema_problems

FILE = "inventory"
_RESERVED = {
    "vault_policies": ("root", ADMIN, SNAPSHOT),
    "vault_mounts": ("auth", "cubbyhole", "database", "identity", "sys", model.OWN_MOUNT),
    "vault_auth": ("approle", "token", OWN_AUTH),
    "vault_approles": (ADMIN, RECOVERY, SNAPSHOT),
}
#: The keys that only some secrets engines have.
_ENGINE_KEYS = {"config": ("kv", "pki"), "roles": ("pki",), "domains": ("pki",), "keys": ("transit",)}
_MOUNT_KEYS = ("type", "description", "default_lease_ttl", "max_lease_ttl")
_SECRET_FIELD = re.compile(r"(password|secret|_jwt)$")


def find_problems(declared: Mapping[str, Any], *, members: Sequence[Mapping[str, Any]], backend: str = "") -> str:
    """Return the errors in the role's variables, which `declared` has by name, or an empty string.

    backend: the URL of the site's secrets backend, if it is a server.
    """
    values = plain(declared)
    # A value may be a password.
    problems = [replace(one, value=None) for one in schema_problems(values, "vault", FILE)] or [
        *_names(values),
        *_seal(values, members),
        *_references(values),
    ]
    if _is_member(backend, members):
        fix = "use secrets_backend: site, which also keeps the secrets in files"
        problems.append(Problem(FILE, "secrets_kv.url", backend, "could not be unsealed with keys inside itself", fix))
    return "\n".join(abridged([str(problem) for problem in problems]))


def _is_member(url: str, members: Sequence[Mapping[str, Any]]) -> bool:
    names = {name for member in members for name in (member["address"], member["name"], member["fqdn"])}
    names |= {f"vault.{member['fqdn'].partition('.')[2]}" for member in members}
    return urlsplit(url).hostname in names


def _names(declared: Mapping[str, Any]) -> Iterator[Problem]:
    for variable, names in _RESERVED.items():
        for name in declared[variable].keys() & names:
            yield Problem(FILE, f"{variable}.{name}", None, "this name is reserved", "choose another one")
    for name, mount in declared["vault_mounts"].items():
        for key in (key for key, types in _ENGINE_KEYS.items() if key in mount and mount["type"] not in types):
            yield Problem(FILE, f"vault_mounts.{name}.{key}", None, f"a {mount['type']} engine has none", "remove it")


def _seal(declared: Mapping[str, Any], members: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    method, url = declared["vault_unseal"], declared["vault_transit"].get("url", "")
    if method == "static" and declared["vault_product"] != "openbao":
        yield Problem(FILE, "vault_unseal", method, "only OpenBao has this seal", "use run or transit")
    if method == "transit" and not url:
        yield Problem(FILE, "vault_transit.url", None, "missing", "specify the Vault that unseals this one")
    if method == "transit" and _is_member(url, members):
        yield Problem(FILE, "vault_transit.url", url, "is this cluster itself", "use another site's Vault")


def _references(declared: Mapping[str, Any]) -> Iterator[Problem]:
    known = {"default", *declared["vault_policies"]}
    for name, role in declared["vault_approles"].items():
        key = f"vault_approles.{name}.policies"
        for policy in (policy for policy in words(role.get("policies") or [], key) if policy not in known):
            yield Problem(FILE, key, policy, "is not in vault_policies", nearest(policy, known))


def _object(kind: str, path: str, variable: str, fields: Mapping[str, Any], *, merges: bool) -> Object:
    secrets = {name: value for name, value in fields.items() if _SECRET_FIELD.search(name) and isinstance(value, str)}
    body = {name: value for name, value in fields.items() if name not in secrets}
    return Object(kind, path, variable, body, secrets, merges)


def _engine(name: str, mount: Mapping[str, Any]) -> Iterator[Object]:
    variable, kv = f"vault_mounts.{name}", mount["type"] == "kv"
    body = {key: mount[key] for key in _MOUNT_KEYS if key in mount} | ({"options": {"version": "2"}} if kv else {})
    yield Object("mount", f"sys/mounts/{name}", variable, body)
    if mount.get("config"):
        path = f"{name}/config" if kv else f"{name}/config/urls"
        yield _object("config", path, f"{variable}.config", mount["config"], merges=True)
    for role, fields in mount.get("roles", {}).items():
        yield _object("role", f"{name}/roles/{role}", f"{variable}.roles.{role}", fields, merges=False)
    for key, fields in mount.get("keys", {}).items():
        yield _object("key", f"{name}/keys/{key}", f"{variable}.keys.{key}", fields, merges=True)


def _auth_method(name: str, method: Mapping[str, Any]) -> Iterator[Object]:
    variable = f"vault_auth.{name}"
    yield Object("mount", f"sys/auth/{name}", variable, {key: method[key] for key in _MOUNT_KEYS if key in method})
    yield _object("config", f"auth/{name}/config", f"{variable}.config", method["config"], merges=False)
    for role, fields in method.get("roles", {}).items():
        yield _object("role", f"auth/{name}/role/{role}", f"{variable}.roles.{role}", fields, merges=True)


def _approles(accounts: Sequence[Mapping[str, Any]]) -> Iterator[Object]:
    if accounts:
        yield Object("mount", "sys/auth/approle", "vault_approles", {"type": "approle"})
    for account in accounts:
        body = {**(account.get("settings") or {}), "token_policies": account["policies"]}
        variable = f"vault_approles.{account['name']}.settings"
        yield from model.approle("approle", account["name"], body, account["secret_ids"], variable)


def _databases(roles: Mapping[str, Any], server: Mapping[str, Any]) -> Iterator[Object]:
    """Yield the engine for temporary users of the site's PostgreSQL. server: its `addresses`, `ca` and login."""
    options = f"sslmode=verify-full&sslrootcert={server['ca']}&target_session_attrs=read-write&connect_timeout=2"
    yield Object("mount", "sys/mounts/database", "vault_databases", {"type": "database"})
    connection = {
        "plugin_name": "postgresql-database-plugin",
        "connection_url": f"postgresql://{{{{username}}}}:{{{{password}}}}@{','.join(server['addresses'])}/postgres?{options}",
        "username": server["user"],
        "password": server["password"],
        "password_authentication": "scram-sha-256",  # the password then appears in no statement log
        "allowed_roles": sorted(roles),
        "max_idle_connections": -1,  # after a zone's loss, an idle connection would hang until its TCP timeout
    }
    yield _object("connection", "database/config/postgresql", "vault_databases", connection, merges=True)
    for name, role in roles.items():
        group = f'"{role["role"]}"'
        body = {
            "db_name": "postgresql",
            "default_ttl": role.get("default_ttl", "1h"),
            "max_ttl": role.get("max_ttl", "24h"),
            "creation_statements": [
                "CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE " + group,
                'ALTER ROLE "{{name}}" SET role TO ' + group,  # new objects then outlive the user
            ],
            "revocation_statements": [
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{{name}}'",
                'DROP ROLE IF EXISTS "{{name}}"',
            ],
        }
        yield Object("role", f"database/roles/{name}", f"vault_databases.{name}", body, merges=True)


def objects(
    declared: Mapping[str, Any], *, accounts: Sequence[Mapping[str, Any]], postgresql: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return the objects of valid variables. accounts: the AppRoles with their secret IDs."""
    values, found = plain(declared), list(_approles(plain(accounts)))
    for name, rules in values["vault_policies"].items():
        if not isinstance(rules, str):
            rules = json.dumps({"path": {path: {"capabilities": allowed} for path, allowed in rules.items()}})  # noqa: PLW2901
        found.append(model.policy(name, rules, f"vault_policies.{name}"))
    found += [one for name, mount in values["vault_mounts"].items() for one in _engine(name, mount)]
    found += [one for name, method in values["vault_auth"].items() for one in _auth_method(name, method)]
    found += _databases(values["vault_databases"], plain(postgresql)) if values["vault_databases"] else ()
    return [asdict(one) for one in found]
