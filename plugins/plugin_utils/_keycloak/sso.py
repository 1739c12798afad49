# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients, roles and groups that single sign-on adds to a realm.

Every client has the roles `viewer` and `admin`. A token's claim `groups` lists the person's roles in that client, and
the paths of their groups. So a service's configuration stays the same when the site's groups change.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

VIEWER, ADMIN = "viewer", "admin"
#: kubectl runs on people's machines, so its client can keep no secret.
PUBLIC = "kubernetes"
_CLAIM = {"claim.name": "groups", "multivalued": True, "id.token.claim": True, "userinfo.token.claim": True}


def secret(client: str) -> str:
    """Return the name of a client's secret."""
    return f"keycloak/sso_{client}"


def _client(name: str, callbacks: Sequence[str]) -> dict[str, Any]:
    roles = {**_CLAIM, "usermodel.clientRoleMapping.clientId": name}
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
        "mappers": {
            "roles": {"type": "oidc-usermodel-client-role-mapper", "config": roles},
            "groups": {"type": "oidc-group-membership-mapper", "config": {**_CLAIM, "full.path": True}},
        },
    }


def realm(setting: Mapping[str, Any], callbacks: Mapping[str, Sequence[str]]) -> dict[str, Any]:
    """Return an entry of `keycloak_realms`. setting: `site_sso`. callbacks: the redirect URIs of each client."""
    roles = dict.fromkeys(setting.get("viewers", ()), VIEWER) | dict.fromkeys(setting["admins"], ADMIN)
    return {
        "clients": {name: _client(name, uris) for name, uris in callbacks.items()},
        "groups": {path: {"clientRoles": {name: [role] for name in callbacks}} for path, role in roles.items()},
    }
