# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write each kind of object."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from .._host.run import Failed
from .client import Server
from .cluster import retry
from .model import Key, Object

#: Seconds for a write. Vault connects to a database or an identity provider before it accepts its settings.
WRITE_TIMEOUT = 60
#: Fields that change without a write to the object.
_VOLATILE = ("keys", "latest_version", "min_available_version", "status")
#: The fields of a transit key that are set only when it is created.
_KEY_CREATION = ("type", "derived", "convergent_encryption", "key_size")
_OWNER = {"owner": "holdfast"}


def read_tables(admin: Server) -> Iterator[tuple[Key, dict[str, Any]]]:
    """Yield all audit devices and mounts."""
    for kind, table in (("audit device", "sys/audit"), ("mount", "sys/mounts"), ("mount", "sys/auth")):
        for name, entry in admin.call("GET", table).items():
            if name.endswith("/"):
                lifetimes = {key: value for key, value in entry.get("config", {}).items() if key.endswith("_lease_ttl")}
                body = {"type": entry["type"], "description": entry["description"], "options": entry["options"] or {}}
                yield (kind, f"{table}/{name.rstrip('/')}"), {**body, **lifetimes}


def mount_of(path: str) -> Key:
    """Return the key of the mount that serves a path."""
    first, second = path.split("/")[:2]
    return "mount", f"sys/auth/{second}" if first == "auth" else f"sys/mounts/{first}"


def read_plain(admin: Server, keys: Iterable[Key], live: Mapping[Key, Any]) -> Iterator[tuple[Key, dict[str, Any]]]:
    """Yield those of the objects that exist. live: the mounts."""
    for key in keys:
        if mount_of(key[1]) in live and (body := admin.read(key[1])) is not None:
            yield key, {name: value for name, value in body.items() if name not in _VOLATILE}


def read_secret_ids(admin: Server, role: str, declared: Sequence[Object]) -> Iterator[tuple[Key, dict[str, Any]]]:
    """Yield a role's declared secret IDs, and the others that Holdfast created, which have their accessor as name."""
    accessors = set(admin.names(f"{role}/secret-id"))
    for secret in declared:
        if accessor := (admin.read(f"{role}/secret-id/lookup", secret.secrets) or {}).get("secret_id_accessor"):
            accessors.discard(accessor)
            yield secret.key, {}
    for accessor in sorted(accessors):
        entry = admin.read(f"{role}/secret-id-accessor/lookup", {"secret_id_accessor": accessor}) or {}
        if entry.get("metadata") == _OWNER:
            yield ("secret ID", f"{role} {accessor}"), {}


def default_issuer(admin: Server, mount: str) -> str:
    """Return the certificate with which a PKI engine signs; empty if it has none, or is not mounted yet."""
    default = (admin.read(f"{mount}/config/issuers") or {}).get("default")
    return str(admin.call("GET", f"{mount}/issuer/{default}")["certificate"]) if default else ""


def conflict(declared: Object, live: Mapping[str, Any]) -> str:
    """Return why an existing object cannot become the declared one; empty if it can."""
    fixed = {"mount": ("type", "options"), "key": _KEY_CREATION}.get(declared.kind, ())
    for name in (name for name in fixed if name in declared.body and name in live):
        if declared.body[name] != live[name]:
            return (
                f"{declared.variable or declared.path}: {declared.path} exists with the {name} {live[name]}, which "
                f"cannot change to {declared.body[name]}; use another name"
            )
    return ""


class Writer:
    """Sends the changes of one run."""

    def __init__(self, admin: Server) -> None:
        """Store the client."""
        self._admin = admin
        self._known_fields = cache(self._read_known_fields)

    def _read_known_fields(self, path: str) -> frozenset[str]:
        """Return the fields that a path accepts, from the server's own description; empty if it has none."""
        description = self._admin.call("GET", f"{path}?help=1").get("openapi") or {}
        schemas = description.get("components", {}).get("schemas", {})
        requests = [schema for name, schema in schemas.items() if name.endswith("Request")]
        return frozenset(name for schema in requests for name in schema.get("properties", ()))

    def unknown_fields(self, declared: Object) -> list[str]:
        """Return an error for each field that Vault would ignore. The object's mount must exist."""
        if declared.kind not in ("config", "role", "key"):
            return []
        path = declared.path if declared.kind == "config" else re.sub("[^/]+$", "any", declared.path)
        known = self._known_fields(path)
        if declared.kind == "key":
            known = self._known_fields(f"{path}/config").union(_KEY_CREATION)
        return [
            f"{declared.variable}.{name}: unknown key; this server knows {', '.join(sorted(known))}"
            for name in declared.fields
            if known and name not in known
        ]

    def write(self, declared: Object, *, exists: bool, resets: Mapping[str, Any]) -> None:
        """Create or update an object. resets: more fields to send. Raises Failed."""
        if errors := self.unknown_fields(declared):
            raise Failed("\n".join(errors))
        path, fields = declared.path, {**resets, **declared.fields}
        if declared.kind == "mount":
            self._write_mount(path, fields, exists=exists)
        elif declared.kind == "secret ID":
            self._post(f"{path.split()[0]}/custom-secret-id", {**fields, "metadata": json.dumps(_OWNER)})
        elif declared.kind == "key":
            creation = {name: fields.pop(name) for name in _KEY_CREATION if name in fields}
            if not exists:
                self._post(path, creation)
            self._post(f"{path}/config", fields)
        elif declared.kind != "audit device" or not exists:  # an audit device cannot be changed
            self._post(path, fields)

    def _write_mount(self, path: str, fields: Mapping[str, Any], *, exists: bool) -> None:
        lifetimes = {name: str(fields.get(name, "system")) for name in ("default_lease_ttl", "max_lease_ttl")}
        common = {"description": fields.get("description", "")}
        if exists:
            self._post(f"{path}/tune", {**common, **lifetimes})
            return
        self._post(path, {**common, "type": fields["type"], "options": fields.get("options"), "config": lifetimes})
        if fields.get("options") == {"version": "2"}:
            self._wait_for_kv(path.rpartition("/")[2])

    def _wait_for_kv(self, mount: str) -> None:
        """Wait until a new KV version 2 engine has upgraded its storage, during which it rejects requests."""
        retry(lambda: self._admin.read(f"{mount}/config"), WRITE_TIMEOUT)

    def delete(self, key: Key) -> None:
        """Delete an object. Raises Failed."""
        kind, path = key
        if kind == "secret ID":
            role, accessor = path.split()
            self._post(f"{role}/secret-id-accessor/destroy", {"secret_id_accessor": accessor})
        else:
            self._admin.call("DELETE", path)

    def _post(self, path: str, body: Mapping[str, Any]) -> None:
        self._admin.call("POST", path, body, WRITE_TIMEOUT)
