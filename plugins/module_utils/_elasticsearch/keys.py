# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""API keys, which applications use instead of a password.

Elasticsearch generates a key's secret and returns it only once. The key is therefore created on the application's host,
as the application's user, and stored only in the credential file. The key's name identifies that host and file.

A key has its declared privileges, limited to those its user had when the key was last updated. Keys outlive their user,
so `state` invalidates them when it removes a user.
"""

from __future__ import annotations

import base64
import re
import time
from collections.abc import Iterable, Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any

from .._cluster.members import Refused, path
from .._host.run import Failed
from .client import ELECTION_TIMEOUT, Client, ignore_status, read
from .plan import fingerprint

API_KEY_PATH = "/_security/api_key"
#: The metadata field that records a key's declaration.
METADATA_KEY = "holdfast"
#: How long a replaced key stays valid, because an application may keep using it for a while.
GRACE_PERIOD = "1d"
#: The fields of a key that a credential file may contain.
FIELDS = ("id", "api_key", "encoded")


def extract_key(text: str) -> dict[str, str]:
    """Find an encoded API key in a string and return its fields; empty if there is none."""
    for encoded in re.findall(r"[A-Za-z0-9+/]{16,}={0,2}", text):
        try:
            pair = base64.b64decode(encoded, validate=True).decode("ascii")
        except ValueError:
            continue
        if match := re.fullmatch(r"([\w-]+):([\w-]+)", pair):
            return dict(zip(FIELDS, (*match.groups(), encoded)))
    return {}


def declared_metadata(declaration: Mapping[str, Any]) -> dict[str, str]:
    """Return the metadata that records the declared `role_descriptors` and `expiration`."""
    return {"expiration": declaration["expiration"], "roles": fingerprint(declaration["role_descriptors"])}


def stored_metadata(key: Mapping[str, Any]) -> Mapping[str, str]:
    """Return the declaration recorded in the metadata of a key, as returned by Elasticsearch."""
    metadata: Mapping[str, str] = (key.get("metadata") or {}).get(METADATA_KEY) or {}
    return metadata


def needs_renewal(key: Mapping[str, Any], now: float) -> bool:
    """Whether two thirds of a key's lifetime have passed at the Unix timestamp `now`."""
    expiry = key.get("expiration")
    return expiry is not None and now * 1000 > expiry - (expiry - key["creation"]) / 3


def is_reusable(key: Mapping[str, Any], declaration: Mapping[str, Any], now: float) -> bool:
    """Whether a key can stay in use. Outdated privileges do not matter, because they are updated in place."""
    return stored_metadata(key).get("expiration") == declaration["expiration"] and not needs_renewal(key, now)


def obsolete_keys(keys: Iterable[Mapping[str, Any]], used: str) -> list[str]:
    """Return the IDs of replaced keys, and of keys left by an interrupted run, that are not yet set to expire.

    used: the ID of the active key.
    """
    return [str(key["id"]) for key in keys if key["id"] != used and stored_metadata(key)]


class ApiKeyClient(Client):
    """A client that authenticates with an API key."""

    def __init__(self, members: Mapping[str, str], ca: str, key: Mapping[str, str]) -> None:
        """Store the connection settings and the key."""
        super().__init__(members, ca, "", "")
        self._headers["Authorization"] = f"ApiKey {key['encoded']}"


def get_key_info(
    members: Mapping[str, str], ca: str, key: Mapping[str, str], retry_for: float = 0
) -> dict[str, Any] | None:
    """Authenticate with a key and return its own details, which any key may read; None if the key is rejected.

    Raises Failed if no member responds within the timeout (in seconds).
    """
    with ignore_status(HTTPStatus.UNAUTHORIZED):
        response = read(ApiKeyClient(members, ca, key), f"{API_KEY_PATH}?id={key['id']}", retry_for)
        return dict(response["api_keys"][0])
    return None


class Keys:
    """The API keys of one credential file, which contains the active key."""

    def __init__(self, client: Client, file: Path, given: Mapping[str, Any], *, check: bool) -> None:
        """Store the client, which authenticates as the application's user, and the declaration.

        given: the keys' `name`, `role_descriptors` and `expiration` (empty for no expiry). check: change nothing.
        """
        self.client, self.file, self.given, self.check = client, file, given, check
        self.retry_for = 0 if check else ELECTION_TIMEOUT

    def _request(self, method: str, suffix: str = "", body: object = None) -> Any:
        """Send a request to the members in turn; it must be safe to repeat. Raises Failed."""
        try:
            return read(self.client, f"{API_KEY_PATH}{suffix}", self.retry_for, body, method)
        except Refused as error:
            if error.status == HTTPStatus.FORBIDDEN:
                raise Refused(
                    f"this user is not allowed to create API keys: one of its roles needs the cluster privilege "
                    f"manage_own_api_key ({error})",
                    error.status,
                ) from error
            if error.status in (HTTPStatus.BAD_REQUEST, HTTPStatus.METHOD_NOT_ALLOWED):
                raise Refused(f"Elasticsearch rejected the API key request: {error}", error.status) from error
            raise

    def _valid_keys(self) -> list[dict[str, Any]]:
        """Return the keys that are neither invalidated nor expired."""
        keys = self._request("GET", f"?owner=true&name={path(self.given['name'])[1:]}")["api_keys"]
        now = time.time() * 1000
        return [key for key in keys if not key["invalidated"] and key.get("expiration", now + 1) > now]

    def stored_key(self) -> dict[str, str]:
        """Return the fields of the key in the file; empty if there is none."""
        try:
            return extract_key(self.file.read_text(encoding="utf-8", errors="replace"))
        except OSError:
            return {}

    def get(self) -> tuple[dict[str, str], bool]:
        """Return the fields of the key for the file, and whether the existing key was updated. Raises Failed.

        In check mode, a key that would be created has empty fields.
        """
        stored = self.stored_key()
        updated = self._update(stored) if stored else None
        if updated is None:
            return (dict.fromkeys(FIELDS, "") if self.check else self._create()), False
        return stored, updated

    def _update(self, held: Mapping[str, str]) -> bool | None:
        """Apply the declared privileges and return whether they changed; None if the key must be replaced."""
        try:
            key = next((key for key in self._valid_keys() if key["id"] == held["id"]), None)
        except Failed as failure:
            # In check mode the cluster and the user may not exist yet: an earlier task creates them.
            pending = not isinstance(failure, Refused) or failure.status == HTTPStatus.UNAUTHORIZED
            if self.check and pending:
                return None
            raise
        if key is None or not is_reusable(key, self.given, time.time()):
            return None
        if not get_key_info(self.client.members, self.client.ca, held, self.retry_for):  # the file was modified
            return None
        if self.check:
            return stored_metadata(key) != declared_metadata(self.given)
        # Always update, so that the key picks up its user's current privileges.
        return bool(self._request("PUT", path(held["id"]), self._body())["updated"])

    def _create(self) -> dict[str, str]:
        """Create a key and return its fields. Raises Failed."""
        body = {**self._body(), "name": self.given["name"]}
        if self.given["expiration"]:
            body["expiration"] = self.given["expiration"]
        created = self._request("POST", body=body)
        return {part: created[part] for part in FIELDS}

    def _body(self) -> dict[str, Any]:
        return {
            "role_descriptors": self.given["role_descriptors"],
            "metadata": {METADATA_KEY: declared_metadata(self.given)},
        }

    def expire_others(self, used: str) -> bool:
        """Set all other keys to expire soon, and return whether there were any. Raises Failed."""
        others = obsolete_keys(self._valid_keys(), used)
        for key in others if not self.check else ():
            # Clearing the metadata makes the key unmanaged, so no file keeps it.
            self._request("PUT", path(key), {"expiration": GRACE_PERIOD, "metadata": {}})
        return bool(others)
