# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the `keycloak` role's variables before any host changes, and make the objects of `keycloak_state`."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._keycloak import model
from ...module_utils._keycloak.client import MASTER, SERVICE_ACCOUNT, TEMPORARY
from ...module_utils._keycloak.model import Body, Key
from ...module_utils._reconcile.ledger import fingerprint
from .._site.problems import Problem, abridged, plain, schema_problems
from . import exports

FILE = "inventory"
SERVICE, ADMIN, SIGNING_KEYS = "keycloak/service", "keycloak/admin", "keycloak/signing_keys"
_OWN_SECRETS = (SERVICE, ADMIN, SIGNING_KEYS, "keycloak/database", "keycloak/etcd")
_OWN_CLIENT = {
    "description": "Holdfast's service account",
    "serviceAccountsEnabled": True,
    "standardFlowEnabled": False,
    "attributes": {"client.use.lightweight.access.token.enabled": True},  # or the token grows with every realm
    "realmRoles": ["admin"],
    "secret": SERVICE,
}
#: The values of the fields that are not declared, if the object is in the inventory.
_DEFAULTS: dict[str, Body] = {
    model.REALM: {"enabled": True},
    model.CLIENT: {"enabled": True},
    model.PROVIDER: {"enabled": True},
    model.SCOPE: {"protocol": "openid-connect"},
}


def _secrets(realms: Mapping[str, Any]) -> Iterator[tuple[Key, str]]:
    """Yield each object that has a secret, with the secret's name."""
    for name, realm in realms.items():
        if "smtpSecret" in realm:
            yield (model.REALM, name), realm["smtpSecret"]
        for kind, field in ((model.SECRET, "clients"), (model.PROVIDER, "identityProviders")):
            yield from (
                ((kind, name, key), one["secret"]) for key, one in realm.get(field, {}).items() if "secret" in one
            )


def secret_names(realms: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    """Return the secrets that `objects` needs, as users for the lookup `accounts`."""
    return {name: {"secret": name} for name in (SERVICE, ADMIN, SIGNING_KEYS, *dict(_secrets(realms)).values())}


def find_problems(declared: Mapping[str, Any], *, files: Sequence[Mapping[str, Any]] = ()) -> str:
    """Return the errors in the role's variables, which `declared` has by name, or an empty string.

    files: the realms' exports, from the lookup `documents`. Without them, only the variables are checked.
    """
    values = plain(declared)
    # A value may be a password.
    problems = [replace(one, value=None) for one in schema_problems(values, "keycloak", FILE)]
    if not problems:
        problems = [one for name, realm in values["keycloak_realms"].items() for one in _realm_problems(name, realm)]
        problems += _file_problems(values["keycloak_realms"], files) if files else []
    return "\n".join(abridged([str(problem) for problem in problems]))


def _realm_problems(name: str, realm: Mapping[str, Any]) -> Iterator[Problem]:
    def problem(key: str, reason: str, fix: str) -> Problem:
        return Problem(FILE, f"keycloak_realms.{name}.{key}", None, reason, fix)

    for key, client in realm.get("clients", {}).items():
        if name == MASTER and (key == SERVICE_ACCOUNT or key.startswith(TEMPORARY)):
            yield problem(f"clients.{key}", "this name is reserved", "choose another one")
        if client.get("secret") in _OWN_SECRETS:
            yield problem(f"clients.{key}.secret", "is one of Keycloak's own secrets", "declare another one")
        if "secret" in client and client.get("publicClient"):
            yield problem(f"clients.{key}.secret", "a public client has no secret", "remove one of the two keys")
        if client.keys() & {"realmRoles", "clientRoles"} and not client.get("serviceAccountsEnabled"):
            yield problem(f"clients.{key}", "only a service account has roles", "set serviceAccountsEnabled: true")
    for key, provider in realm.get("identityProviders", {}).items():
        if "providerId" not in provider and "file" not in realm:
            yield problem(f"identityProviders.{key}.providerId", "missing", "specify it, such as oidc or saml")
        if "clientSecret" in provider.get("config", {}):
            yield problem(f"identityProviders.{key}.config.clientSecret", "would appear in diffs", "use `secret`")
    if "password" in realm.get("smtpServer", {}):
        yield problem("smtpServer.password", "would appear in diffs", "use `smtpSecret`")
    if name == MASTER and (realm.get("enabled") is False or "file" in realm):
        yield problem("file" if "file" in realm else "enabled", "could lock Holdfast out", "remove it")


def _file_problems(realms: Mapping[str, Any], files: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    names = [name for name, realm in realms.items() if "file" in realm]
    if len(names) != len(files):
        yield Problem(FILE, "keycloak_realms", None, "each `file` must be one export", "use no patterns")
        return
    for name, file in zip(names, plain(files), strict=True):
        found = file["content"].get("realm") if isinstance(file["content"], dict) else None
        if found != name:
            reason = f"must be {name}, as in keycloak_realms" if found else "missing"
            yield Problem(file["file"], "realm", found, reason, "export that one realm from Keycloak")
            continue
        try:
            [exports.declarable(key[0], body) for key, body in model.flatten(file["content"])]
        except (KeyError, TypeError, AttributeError) as error:
            yield Problem(file["file"], "realm", name, f"is not a realm export ({error!r})", "export it again")


def _bodies(name: str, realm: Mapping[str, Any], file: Mapping[str, Any] | None) -> dict[Key, Body]:
    """Return a realm's objects. The inventory overrides the file's fields, and adds to its role assignments."""
    bodies = {key: exports.declarable(key[0], body) for key, body in model.flatten(file)} if file else {}
    for key, body in model.flatten(exports.from_inventory(name, realm)):
        if key[0] == model.GRANTS and key in bodies:
            body["roles"] += [role for role in bodies[key]["roles"] if role not in body["roles"]]
        bodies[key] = model.merge(bodies.get(key, _DEFAULTS.get(key[0], {})), model.fields(key[0], body))
    return bodies


def objects(
    realms: Mapping[str, Any], *, files: Sequence[Mapping[str, Any]], accounts: Sequence[Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Return the objects of the realms, and Holdfast's own. accounts: the values of the `secret_names`."""
    declared, values = plain(realms), {account["name"]: account["passwords"] for account in plain(accounts)}
    declared.setdefault(MASTER, {}).setdefault("clients", {})[SERVICE_ACCOUNT] = _OWN_CLIENT
    exported = {file["content"]["realm"]: exports.unmasked(file["content"]) for file in plain(files)}
    found: dict[Key, dict[str, Any]] = {}
    for name, realm in declared.items():
        found |= {key: {"body": body} for key, body in _bodies(name, realm, exported.get(name)).items()}
        if name in exported:
            found[model.REALM, name]["export"] = json.dumps(exported[name])
        # The secret's values only name the keys. Keycloak generates them.
        for position, value in enumerate(values[SIGNING_KEYS]):
            config = {"active": ["false" if position else "true"], "priority": ["100"]}
            found[model.SIGNING_KEY, name, model.KEY_PREFIX + fingerprint(value)] = {"body": {"config": config}}
    for key, secret in _secrets(declared):
        if key[0] == model.SECRET:
            found[key] = {"secrets": values[secret]}
        else:
            mark = {model.ATTRIBUTES.get(key[0], "attributes"): {model.FINGERPRINT: fingerprint(values[secret][0])}}
            found[key] |= {"secrets": values[secret][:1], "body": model.merge(found[key]["body"], mark)}
    password = values[ADMIN][0]
    found[model.ADMINISTRATOR, MASTER, "admin"] = {
        "secrets": [password],
        "body": {model.FINGERPRINT: fingerprint(password)},
    }
    return [{"names": list(key), **rest} for key, rest in found.items()]
