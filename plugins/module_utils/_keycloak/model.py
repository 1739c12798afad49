# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects of a realm, taken from Keycloak's export format. No I/O.

The server's state, an export file and the inventory all become objects through `flatten`. A key is the kind, the realm,
and then the object's names. An object that belongs to another one has the rest of that object's key as its names.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

Key = tuple[str, ...]
Body = dict[str, Any]
REALM, SCOPE, CLIENT, ROLE, GROUP, PROVIDER = "realm", "client scope", "client", "role", "group", "identity provider"
MAPPER, SCOPES, GRANTS, SECRET = "mapper", "scope assignment", "role assignment", "client secret"
SIGNING_KEY, ADMINISTRATOR = "signing key", "administrator"
#: Dependencies first.
KINDS = (REALM, SCOPE, CLIENT, SECRET, ROLE, GROUP, PROVIDER, MAPPER, SCOPES, GRANTS, SIGNING_KEY, ADMINISTRATOR)
#: The attribute of the objects that Holdfast created, and the field that has it.
OWNED = "holdfast.owned"
ATTRIBUTES = {**dict.fromkeys((SCOPE, CLIENT, ROLE, GROUP), "attributes"), PROVIDER: "config", MAPPER: "config"}
#: Groups are shared with people and directories. This attribute has the fingerprints of the roles that were declared.
RECORDED = "holdfast.roles"
#: Keycloak returns no passwords. An attribute with this name has the fingerprint of the one that was last written.
FINGERPRINT = "holdfast.secret"
KEY_PROVIDERS, KEY_PREFIX = "org.keycloak.keys.KeyProvider", "holdfast-"
MASK = "**********"
SCOPE_FIELDS = ("defaultClientScopes", "optionalClientScopes")
#: Fields that are objects of their own, or that the server sets, or that only the import of a new realm can set.
_APART = {
    REALM: "realm keycloakVersion notBefore defaultRole defaultRoles defaultGroups adminPermissionsClient "
    "requiredCredentials otpSupportedApplications defaultDefaultClientScopes defaultOptionalClientScopes "
    "clientProfiles clientPolicies localizationTexts clientScopeMappings roles groups clients clientScopes users "
    "federatedUsers scopeMappings identityProviders identityProviderMappers components authenticationFlows "
    "authenticatorConfig requiredActions organizations",
    SCOPE: "protocolMappers",
    CLIENT: "secret notBefore protocolMappers defaultClientScopes optionalClientScopes authorizationSettings "
    "registeredNodes registrationAccessToken",
    ROLE: "composite composites clientRole containerId",
    GROUP: "path parentId subGroups subGroupCount realmRoles clientRoles",
    PROVIDER: "internalId types",
}


def name(key: Key) -> str:
    """Return an object's name for messages, such as `mapper staff: client shop groups`."""
    return f"{key[0]} {key[1]}" + (": " + " ".join(filter(None, key[2:])) if key[2:] else "")


def parent(key: Key) -> Key:
    """Return the key of the object that a mapper, a role assignment or a scope assignment belongs to."""
    names = key[2:-1] if key[0] == MAPPER else key[2:]
    return (CLIENT, key[1], key[2]) if key[0] == SCOPES else (names[0], key[1], *names[1:])


def recorded(key: Key, live: Mapping[Key, Body]) -> set[str]:
    """Return the fingerprints of the roles that Holdfast may revoke, if the key is a group's role assignment."""
    group = live.get(parent(key), {}) if key[0] == GRANTS and key[2] == GROUP else {}
    return set(group.get("attributes", {}).get(RECORDED, ()))


def fields(kind: str, body: Mapping[str, Any]) -> Body:
    """Return the fields that can be declared."""
    apart = {"id", "access", *_APART.get(kind, "").split()}
    return {field: value for field, value in body.items() if field not in apart}


def flatten(realm: Mapping[str, Any]) -> Iterator[tuple[Key, Body]]:
    """Yield a realm's objects. Role assignments have `roles`, as pairs of a client ID (or "") and a role."""
    own = realm["realm"]
    yield (REALM, own), dict(realm)
    for kind, field, identifier in ((SCOPE, "clientScopes", "name"), (CLIENT, "clients", "clientId")):
        for body in realm.get(field) or ():
            yield (kind, own, body[identifier]), body
            for mapper in body.get("protocolMappers") or ():
                yield (MAPPER, own, kind, body[identifier], mapper["name"]), mapper
            for scopes in (one for one in SCOPE_FIELDS if one in body):
                yield (SCOPES, own, body[identifier], scopes), {"scopes": body[scopes]}
    roles = realm.get("roles") or {}
    for client, listed in {"": roles.get("realm"), **(roles.get("client") or {})}.items():
        for role in listed or ():
            parts = role.get("composites") or {}
            yield (ROLE, own, client, role["name"]), role
            yield (GRANTS, own, ROLE, client, role["name"]), _grants(parts.get("realm"), parts.get("client"))
    yield from _groups(own, "", realm.get("groups"))
    for user in (one for one in realm.get("users") or () if one.get("serviceAccountClientId")):
        granted = [role for role in user.get("realmRoles") or () if role != f"default-roles-{own.lower()}"]
        yield (GRANTS, own, CLIENT, user["serviceAccountClientId"]), _grants(granted, user.get("clientRoles"))
    for provider in realm.get("identityProviders") or ():
        yield (PROVIDER, own, provider["alias"]), provider
    for mapper in realm.get("identityProviderMappers") or ():
        yield (MAPPER, own, PROVIDER, mapper["identityProviderAlias"], mapper["name"]), mapper


def _groups(realm: str, above: str, groups: Any) -> Iterator[tuple[Key, Body]]:
    for group in groups or ():
        path = f"{above}/{group['name']}"
        yield (GROUP, realm, path), group
        yield (GRANTS, realm, GROUP, path), _grants(group.get("realmRoles"), group.get("clientRoles"))
        yield from _groups(realm, path, group.get("subGroups"))


def _grants(realm_roles: Any, client_roles: Any) -> Body:
    by_client = {"": realm_roles or (), **(client_roles or {})}
    return {"roles": sorted([client, role] for client, roles in by_client.items() for role in roles)}


def merge(base: Mapping[str, Any], over: Mapping[str, Any]) -> Body:
    """Merge two bodies, and the mappings in them."""
    both = [field for field in over if isinstance(over[field], dict) and isinstance(base.get(field), dict)]
    return {**base, **over, **{field: {**base[field], **over[field]} for field in both}}


def differences(declared: Mapping[str, Any], live: Mapping[str, Any]) -> list[str]:
    """Return the declared fields that have another value. Keycloak omits empty values, and reorders lists."""
    found = []
    for field, value in declared.items():
        if isinstance(value, dict):
            found += [f"{field}.{inner}" for inner in differences(value, live.get(field) or {})]
        elif _comparable(value) != _comparable(live.get(field)):
            found.append(field)
    return found


def _comparable(value: Any) -> Any:
    return (sorted(map(json.dumps, value)) if isinstance(value, list) else value) or None
