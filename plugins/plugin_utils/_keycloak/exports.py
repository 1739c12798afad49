# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Realms in Keycloak's export format: from the inventory's mappings, and from export files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...module_utils._keycloak import model
from .settings import text

_MAPS = ("attributes", "config", "smtpServer", "browserSecurityHeaders", "authenticationFlowBindingOverrides")
_NESTED = ("file", "secret", "smtpSecret", "mappers", "roles", "realmRoles", "clientRoles", "groups", "clients")
#: What an export has in its mappings, but a declaration must not: passwords, and the server's own records.
_NOT_DECLARED = ("holdfast.", "client.secret.", "clientSecret", "password")


def _fields(declared: Mapping[str, Any] | None, **more: Any) -> dict[str, Any]:
    """Return an object's own fields. Keycloak stores the values of its mappings as strings."""
    own = {name: value for name, value in (declared or {}).items() if name not in _NESTED}
    maps = {
        name: {key: value if isinstance(value, list) else text(value) for key, value in own[name].items()}
        for name in _MAPS
        if name in own
    }
    return {**own, **maps, **more}


def _assigned(declared: Mapping[str, Any] | None) -> dict[str, Any]:
    return {name: (declared or {}).get(name) for name in ("realmRoles", "clientRoles")}


def _roles(declared: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [
        _fields(role, name=name, composites=dict(zip(("realm", "client"), _assigned(role).values(), strict=True)))
        for name, role in declared.get("roles", {}).items()
    ]


def _mappers(declared: Mapping[str, Any], field: str, **more: str) -> list[dict[str, Any]]:
    return [
        _fields({"config": mapper.get("config", {}), field: mapper["type"]}, name=name, **more)
        for name, mapper in declared.get("mappers", {}).items()
    ]


def _with_mappers(declared: Mapping[str, Any], **more: str) -> dict[str, Any]:
    protocol = declared.get("protocol", "openid-connect")
    return _fields(declared, protocolMappers=_mappers(declared, "protocolMapper", protocol=protocol), **more)


def _groups(declared: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the tree of groups. A parent need not be declared."""
    root: dict[str, Any] = {"subGroups": []}
    for path, group in declared.items():
        node = root
        for name in path.split("/")[1:]:
            if all(child["name"] != name for child in node["subGroups"]):
                node["subGroups"].append({"name": name, "subGroups": []})
            node = next(child for child in node["subGroups"] if child["name"] == name)
        node.update(_fields(group, **_assigned(group)))
    return list(root["subGroups"])


def from_inventory(name: str, realm: Mapping[str, Any]) -> dict[str, Any]:
    """Return an entry of `keycloak_realms` as an export."""
    clients, providers = realm.get("clients", {}), realm.get("identityProviders", {})
    return _fields(
        realm,
        realm=name,
        roles={"realm": _roles(realm), "client": {client: _roles(body) for client, body in clients.items()}},
        groups=_groups(realm.get("groups", {})),
        clients=[_with_mappers(body, clientId=client) for client, body in clients.items()],
        clientScopes=[_with_mappers(body, name=scope) for scope, body in realm.get("clientScopes", {}).items()],
        users=[
            {"serviceAccountClientId": client, **_assigned(body)}
            for client, body in clients.items()
            if body.get("serviceAccountsEnabled") or any(_assigned(body).values())
        ],
        identityProviders=[_fields(body, alias=alias) for alias, body in providers.items()],
        identityProviderMappers=[
            mapper
            for alias, body in providers.items()
            for mapper in _mappers(body, "identityProviderMapper", identityProviderAlias=alias)
        ],
    )


def unmasked(value: Any) -> Any:
    """Remove the masked secrets of a console export. An import would make the asterisks the secret."""
    if isinstance(value, dict):
        return {key: unmasked(item) for key, item in value.items() if item not in (model.MASK, [model.MASK])}
    return [unmasked(item) for item in value] if isinstance(value, list) else value


def declarable(kind: str, body: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of an exported object that later runs keep as they are."""
    return {
        name: {key: item for key, item in value.items() if not key.startswith(_NOT_DECLARED)}
        if name in _MAPS
        else value
        for name, value in model.fields(kind, body).items()
    }
