# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients, roles and groups that single sign-on adds to a realm.

Every client has the roles `viewer` and `admin`. One claim of a token lists the person's roles in that client, and the
paths of their groups. So a service's configuration stays the same when the site's groups change.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

VIEWER, ADMIN = "viewer", "admin"
#: kubectl runs on people's machines, so its client can keep no secret.
PUBLIC = "kubernetes"
#: The client of OAuth2 Proxy, whose roles apply to nginx's paths and Kong's routes.
PAGES = "pages"


def secret(client: str) -> str:
    """Return the name of a client's secret."""
    return f"keycloak/sso_{client}"


def claim(client: str) -> str:
    """Return the claim with a client's roles. Applications' tokens carry that of `pages`, so it has a unique name."""
    return "holdfast_access" if client == PAGES else "groups"


def _mappers(client: str, prefix: str, *tokens: str) -> dict[str, Any]:
    config = {"claim.name": claim(client), "multivalued": True, **{f"{token}.token.claim": True for token in tokens}}
    roles = {**config, "usermodel.clientRoleMapping.clientId": client}
    return {
        f"{prefix}roles": {"type": "oidc-usermodel-client-role-mapper", "config": roles},
        f"{prefix}groups": {"type": "oidc-group-membership-mapper", "config": {**config, "full.path": True}},
    }


def _client(name: str, callbacks: Sequence[str]) -> dict[str, Any]:
    return {
        **({"publicClient": True} if name == PUBLIC else {"secret": secret(name)}),
        "redirectUris": list(callbacks),
        "directAccessGrantsEnabled": False,
        # Another scope of the realm could add a group or a role named admin to the claim.
        "fullScopeAllowed": False,
        "defaultClientScopes": ["basic", "email", "profile"],
        "optionalClientScopes": [],
        "attributes": {"pkce.code.challenge.method": "S256"},
        "roles": {VIEWER: {}, ADMIN: {"clientRoles": {name: [VIEWER]}}},
        "mappers": _mappers(name, "", "id", "userinfo"),
    }


def realm(setting: Mapping[str, Any], callbacks: Mapping[str, Sequence[str]]) -> dict[str, Any]:
    """Return an entry of `keycloak_realms`. setting: `site_sso`. callbacks: the redirect URIs of each client."""
    roles = dict.fromkeys(setting.get("viewers", ()), VIEWER) | dict.fromkeys(setting["admins"], ADMIN)
    callers = {name: {"mappers": _mappers(PAGES, "sso-", "access")} for name in setting.get("api_clients", ())}
    return {
        "clients": callers | {name: _client(name, uris) for name, uris in callbacks.items()},
        "groups": {path: {"clientRoles": {name: [role] for name in callbacks}} for path, role in roles.items()},
    }
