# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests that apply one change."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .._reconcile.ledger import fingerprint
from .._reconcile.plan import Change
from . import model
from .client import MASTER, SERVICE_ACCOUNT, TEMPORARY, path
from .model import Body, Key
from .realms import ROTATED, Realms

#: Module option, one per object.
OBJECT: dict[str, dict[str, Any]] = {
    "names": {"type": "list", "elements": "str", "required": True},
    "body": {"type": "dict", "default": {}},
    "secrets": {"type": "list", "elements": "str", "default": [], "no_log": True},
    "export": {"type": "str", "default": "", "no_log": True},
}
#: The client attribute, policy and profile with which Keycloak accepts a second secret.
ROTATING = "holdfast.rotating"
_POLICY = "holdfast-secret-rotation"
#: The policy needs an expiry, but only Holdfast knows when all clients have switched.
_TEN_YEARS = 10 * 365 * 86400
_PERIODS = {"expiration-period": _TEN_YEARS, "rotated-expiration-period": _TEN_YEARS, "remaining-rotation-period": 0}
_CONDITION = {"attributes": json.dumps([{"key": ROTATING, "value": "true"}])}
_ROTATION: dict[str, Body] = {
    "profiles": {"executors": [{"executor": "secret-rotation", "configuration": _PERIODS}]},
    "policies": {
        "enabled": True,
        "profiles": [_POLICY],
        "conditions": [{"condition": "client-attributes", "configuration": _CONDITION}],
    },
}
#: Where an object's password goes.
_PASSWORDS = {model.REALM: ("smtpServer", "password"), model.PROVIDER: ("config", "clientSecret")}


@dataclass(frozen=True)
class Object:
    """A declared object. body: the fields that may be shown. export: for a new realm, the JSON document to import."""

    body: Body
    secrets: list[str] = field(default_factory=list, repr=False)
    export: str = field(default="", repr=False)


class Writer:
    """Writes objects."""

    def __init__(self, realms: Realms) -> None:
        """Use the paths of these objects."""
        self._realms, self._call = realms, realms.admin.call

    def write(self, change: Change[Key]) -> None:
        """Create or update an object."""
        special = {
            model.SECRET: self._secret,
            model.SCOPES: self._scopes,
            model.GRANTS: self._grants,
            model.SIGNING_KEY: self._signing_key,
            model.ADMINISTRATOR: self._administrator,
        }
        special.get(change.key[0], self._object)(change.key, change.desired)

    def delete(self, change: Change[Key]) -> None:
        """Delete an object. An identity provider is disabled instead, because accounts are linked to it."""
        if change.key[0] == model.PROVIDER:
            self._realms.update(change.key, {"enabled": False})
            return
        if change.key[1] == MASTER and change.key[2].startswith(TEMPORARY):
            self._realms.admin.log_in(temporary=False)
        self._call("DELETE", self._realms.item(change.key))

    def _object(self, key: Key, declared: Object) -> None:
        kind, body = key[0], declared.body
        if declared.secrets:
            section, name = _PASSWORDS[kind]
            body = model.merge(body, {section: {name: declared.secrets[0]}})
        if kind == model.REALM and key not in self._realms.live:
            imported = json.loads(declared.export or "{}")
            self._call("POST", "", model.merge({"realm": key[1], "bruteForceProtected": True, **imported}, body))
            self._realms.read(key[1])  # it has built-in objects, which may be declared
        elif key in self._realms.live:
            if model.differences(declared.body, self._realms.live[key]):  # not if a new realm's import has created it
                self._realms.update(key, body)
        else:
            marker = {model.OWNED: ["true"] if kind in (model.ROLE, model.GROUP) else "true"}
            self._call("POST", self._realms.collection(key), model.merge(body, {model.ATTRIBUTES[kind]: marker}))

    def _secret(self, key: Key, declared: Object) -> None:
        current, *others = declared.secrets
        attributes = {ROTATING: "true" if others else ""}  # without it, an update removes the second secret
        if others:
            self._allow_two_secrets(key[1])
            now = int(time.time())
            times = {f"{ROTATED}.creation.time": str(now), f"{ROTATED}.expiration.time": str(now + _TEN_YEARS)}
            attributes |= {ROTATED: others[0], **times}
        self._realms.update((model.CLIENT, *key[1:]), {"secret": current, "attributes": attributes})

    def _allow_two_secrets(self, realm: str) -> None:
        for kind, body in _ROTATION.items():
            target = f"{path(realm)}/client-policies/{kind}"
            existing = self._call("GET", target).get(kind) or []
            if all(one["name"] != _POLICY for one in existing):
                self._call("PUT", target, {kind: [*existing, {"name": _POLICY, **body}]})

    def _scopes(self, key: Key, declared: Object) -> None:
        client = self._realms.item(model.parent(key))
        own, other = f"{client}/default-client-scopes", f"{client}/optional-client-scopes"
        if key[3] != model.SCOPE_FIELDS[0]:
            own, other = other, own
        wanted = {self._realms.get((model.SCOPE, key[1], name))["id"] for name in declared.body["scopes"]}
        assigned, opposite = ({scope["id"] for scope in self._call("GET", target)} for target in (own, other))
        for method, target, scopes in (
            ("DELETE", own, assigned - wanted),
            ("DELETE", other, opposite & wanted),
            ("PUT", own, wanted - assigned),
        ):
            for scope in sorted(scopes):
                self._call(method, target + path(scope))

    def _grants(self, key: Key, declared: Object) -> None:
        realm, holder = key[1], self._realms.item(model.parent(key))
        if key[2] == model.CLIENT:
            holder = path(realm, "users", self._call("GET", f"{holder}/service-account-user")["id"])
        wanted = {tuple(role) for role in declared.body["roles"]}
        assigned = {tuple(role) for role in self._realms.live.get(key, {}).get("roles", ())}
        if key[2] != model.GROUP:
            self._assign(key, holder, wanted - assigned, assigned - wanted)
            return
        before, after = model.recorded(key, self._realms.live), set(map(fingerprint, wanted))
        self._record(key, before | after)
        self._assign(key, holder, wanted - assigned, {role for role in assigned if fingerprint(role) in before - after})
        if before - after:
            self._record(key, after)

    def _record(self, key: Key, fingerprints: set[str]) -> None:
        self._realms.update(model.parent(key), {"attributes": {model.RECORDED: sorted(fingerprints)}})

    def _assign(self, key: Key, holder: str, grant: set[Key], revoke: set[Key]) -> None:
        realm = key[1]
        for method, roles in (("POST", grant), ("DELETE", revoke)):
            for client, name in sorted(roles):
                target = "composites" if key[2] == model.ROLE else "role-mappings/realm"
                if client and key[2] != model.ROLE:
                    target = f"role-mappings/clients/{self._realms.get((model.CLIENT, realm, client))['id']}"
                role = self._realms.get((model.ROLE, realm, client, name))
                self._call(method, f"{holder}/{target}", [{"id": role["id"], "name": name}])

    def _signing_key(self, key: Key, declared: Object) -> None:
        live, body = self._realms.live, {**declared.body, "name": key[2]}
        others = [one for one in live if one[:2] == key[:2]]
        # Take over the realm's first key, which applications already trust.
        if len(others) == 1 and not others[0][2].startswith(model.KEY_PREFIX):
            live[key] = live.pop(others[0])
        if key in live:
            self._realms.update(key, body)
        else:
            kind = {"providerId": "rsa-generated", "providerType": model.KEY_PROVIDERS}
            self._call("POST", self._realms.collection(key), {**body, **kind})

    def _administrator(self, key: Key, declared: Object) -> None:
        users, query = path(MASTER, "users"), f"?exact=true&username={key[2]}"
        if not self._call("GET", users + query):
            self._call("POST", users, {"username": key[2], "enabled": True})
        user = users + path(self._call("GET", users + query)[0]["id"])
        role: Mapping[str, Any] = self._realms.get((model.ROLE, MASTER, "", "admin"))
        self._call("POST", f"{user}/role-mappings/realm", [{"id": role["id"], "name": "admin"}])
        self._call("PUT", f"{user}/reset-password", {"type": "password", "value": declared.secrets[0]})
        self._realms.update((model.CLIENT, MASTER, SERVICE_ACCOUNT), {"attributes": declared.body})
