# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry a cluster's users and roles across a restore, which replaces the whole security index."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._cluster.members import path
from . import keys, state
from .client import Client, ignore_status, read, serving, views, write_with_retry
from .plan import KINDS

_FIELDS = ("roles", "full_name", "email", "metadata", "enabled")


@dataclass(frozen=True)
class Accounts:
    """Request bodies by path, and the users who are disabled."""

    bodies: Mapping[str, Any] = field(repr=False)  # they contain password hashes
    disabled: frozenset[str]


def _read(client: Client, endpoint: str, body: object = None) -> Any:
    """Return the response, or an empty one if the security index does not exist yet."""
    with ignore_status(HTTPStatus.NOT_FOUND):
        return read(client, endpoint, body=body, method="POST" if body else "GET")
    return {}


def has_api_keys(client: Client) -> bool:
    """Whether any API key is valid. API keys cannot be carried across a restore."""
    return bool(_read(client, f"{keys.API_KEY_PATH}?active_only=true").get("api_keys"))


def save(client: Client) -> Accounts:
    """Read the native roles and users, and the password hashes of built-in users. Raises Failed."""
    roles = KINDS["roles"].read(_read(client, KINDS["roles"].place))
    bodies = {path("_security", "role", name): role for name, role in roles.items()}
    query = {"size": state.MAX_USERS, "query": {"terms": {"type": ["user", "reserved-user"]}}}
    disabled = set()
    for hit in _read(client, "/.security/_search", query).get("hits", {}).get("hits", ()):
        user = hit["_source"]
        name = hit["_id"].removeprefix(f"{user['type']}-")
        if user["type"] == "user":
            fields = {key: user[key] for key in _FIELDS if user.get(key) is not None}
            bodies[path("_security", "user", name)] = {**fields, "password_hash": user["password"]}
            disabled |= set() if user["enabled"] else {name}
        elif user.get("password"):
            bodies[path("_security", "user", name, "_password")] = {"password_hash": user["password"]}
    return Accounts(bodies, frozenset(disabled))


def reapply(client: Client, saved: Accounts) -> None:
    """Write the accounts over the restored ones, and revoke restored API keys of disabled users. Raises Failed."""
    for endpoint, body in saved.bodies.items():
        write_with_retry(client, endpoint, "PUT", body)
    for name in sorted(saved.disabled):
        state.revoke_keys(client, (serving(views(client)) or list(client.members))[0], name)
