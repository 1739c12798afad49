# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the objects of the realms, and find their paths in the admin API."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .._cluster import rest
from . import model
from .client import MASTER, SERVICE_ACCOUNT, Admin, path
from .model import Body, Key

ROTATED = "client.secret.rotated"
_COLLECTIONS = {model.SCOPE: "client-scopes", model.CLIENT: "clients", model.SIGNING_KEY: "components"}


class Realms:
    """The objects that were last read."""

    def __init__(self, admin: Admin) -> None:
        """Start without objects."""
        self.admin, self.live = admin, dict[Key, Body]()

    def read(self, realm: str) -> None:
        """Read a realm with two requests, however many objects it has."""
        export = self.admin.call("POST", f"{path(realm)}/partial-export?exportClients=true&exportGroupsAndRoles=true")
        self.live = {key: body for key, body in self.live.items() if key[1] != realm}
        self.live.update(model.flatten(export))
        self.live.update(self._secrets(realm))
        for provider in export.get("components", {}).get(model.KEY_PROVIDERS, ()):
            if provider["providerId"] == "rsa-generated":
                self.live[model.SIGNING_KEY, realm, provider["name"]] = provider

    def _secrets(self, realm: str) -> Iterator[tuple[Key, Body]]:
        for client in self.admin.call("GET", f"{path(realm)}/clients"):
            attributes = client.get("attributes", {})
            values = [client.get("secret"), attributes.get(ROTATED)]
            yield (model.SECRET, realm, client["clientId"]), {"values": list(filter(None, values))}
            if (realm, client["clientId"]) == (MASTER, SERVICE_ACCOUNT) and model.FINGERPRINT in attributes:
                yield (model.ADMINISTRATOR, realm, "admin"), {model.FINGERPRINT: attributes[model.FINGERPRINT]}

    def get(self, key: Key) -> Body:
        """Return an object, which may have been created since its realm was read. Raises FailedError."""
        if key not in self.live:
            self.read(key[1])
        if key not in self.live:
            raise rest.FailedError(f"{model.name(key)} does not exist")
        return self.live[key]

    def collection(self, key: Key) -> str:
        """Return the path at which an object is created."""
        kind, realm = key[0], path(key[1])
        if kind == model.MAPPER:
            return self.item(model.parent(key)) + (
                "/mappers" if key[2] == model.PROVIDER else "/protocol-mappers/models"
            )
        if kind == model.ROLE:
            return f"{self.item((model.CLIENT, key[1], key[2])) if key[2] else realm}/roles"
        if kind == model.GROUP:
            above = key[2].removesuffix("/" + key[2].rpartition("/")[2])
            return f"{self.item((kind, key[1], above))}/children" if above else f"{realm}/groups"
        return f"{realm}/identity-provider/instances" if kind == model.PROVIDER else f"{realm}/{_COLLECTIONS[kind]}"

    def item(self, key: Key) -> str:
        """Return the path of an existing object."""
        kind, realm = key[0], path(key[1])
        if kind in (model.ROLE, model.GROUP):
            return realm + path("roles-by-id" if kind == model.ROLE else "groups", self.get(key)["id"])
        if kind == model.REALM:
            return realm
        return self.collection(key) + path(key[2] if kind == model.PROVIDER else self.get(key)["id"])

    def update(self, key: Key, fields: dict[str, Any]) -> None:
        """Change some fields of an object. Keycloak resets some of those that a request omits."""
        target = self.item(key)
        self.admin.call("PUT", target, model.merge(self.admin.call("GET", target), fields))
