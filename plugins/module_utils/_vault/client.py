# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP API that Vault and OpenBao share."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._cluster import rest
from .._cluster.members import REQUEST_TIMEOUT, OutcomeUnknown, Refused, Unreachable
from .._host.run import Failed

_SECRETS: dict[str, Any] = {"type": "list", "elements": "str", "default": [], "no_log": True}
#: Module options, documented in the `vault` doc fragment.
ACCESS: dict[str, dict[str, Any]] = {
    "members": {"type": "dict", "required": True},
    "ca": {"type": "path", "required": True},
    "product": {"type": "str", "choices": ["openbao", "vault"], "default": "openbao"},
    "admin_secrets": _SECRETS,
    "recovery_secrets": _SECRETS,
    "unseal_keys": _SECRETS,
    "timeout": {"type": "int", "default": 120},
}
#: Holdfast's own AppRole mount, and the roles in it.
OWN_AUTH = "holdfast"
ADMIN, RECOVERY, SNAPSHOT = "holdfast-admin", "holdfast-recovery", "holdfast-snapshot"


class LoginRefused(Failed):
    """Vault rejected every secret ID."""


class Server:
    """One member. token is sent with every request."""

    def __init__(self, url: str, transport: rest.Transport, token: str = "") -> None:
        """Store the connection settings without connecting."""
        self.url, self.token, self._transport = url, token, transport

    def send(self, method: str, path: str, data: bytes | None = None, seconds: float = REQUEST_TIMEOUT) -> bytes:
        """Send a request and return the response body. Raises Refused, Unreachable or OutcomeUnknown.

        A standby forwards most requests, and redirects the others. A redirect counts as Unreachable.
        """
        headers = {"X-Vault-Token": self.token} if self.token else {}
        try:
            response = self._transport.send(
                self.url, f"/v1/{path}", method=method, data=data, headers=headers, timeout=seconds,
                idempotent=method == "GET",
            )  # fmt: skip
        except rest.ResponseLostError as error:
            raise OutcomeUnknown(str(error)) from error
        except (rest.UnreachableError, rest.TlsError) as error:
            raise Unreachable(str(error)) from error
        if response.status < HTTPStatus.MULTIPLE_CHOICES:
            return response.body
        text = f"{self.url}: HTTP {response.status}: {_reason(response.body)}"
        if response.status in (HTTPStatus.TEMPORARY_REDIRECT, HTTPStatus.SERVICE_UNAVAILABLE):
            raise Unreachable(text)
        raise Refused(text, response.status)

    def call(self, method: str, path: str, body: object = None, seconds: float = REQUEST_TIMEOUT) -> dict[str, Any]:
        """Send a JSON request, and return the response's `data`, or the whole response if it has none."""
        text = self.send(method, path, None if body is None else json.dumps(body).encode(), seconds)
        try:
            document = json.loads(text or b"{}")
        except ValueError as error:
            raise Failed(f"{self.url}: the response to {method} {path} is not JSON") from error
        return dict(document.get("data") or document)

    def read(self, path: str, query: object = None) -> dict[str, Any] | None:
        """Return an object, or None if it does not exist. query: the body of a lookup."""
        try:
            return self.call("GET" if query is None else "POST", path, query)
        except Refused as error:
            if error.status == HTTPStatus.NOT_FOUND:
                return None
            raise

    def names(self, path: str) -> list[str]:
        """Return the names below a path."""
        return list((self.read(f"{path}?list=true") or {}).get("keys") or ())

    def with_token(self, token: str) -> Server:
        """Return a client of the same member with another token."""
        return Server(self.url, self._transport, token)

    def log_in(self, logins: Sequence[tuple[str, str]], mount: str = OWN_AUTH) -> Server:
        """Return a client for the first role ID and secret ID that are accepted. Raises LoginRefused or Failed."""
        for role, secret in logins:
            try:
                body = {"role_id": role, "secret_id": secret}
                response = self.with_token("").call("POST", f"auth/{mount}/login", body)
            except Refused as error:
                if error.status not in (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN):
                    raise
            else:
                return self.with_token(response["auth"]["client_token"])
        roles = " and ".join(dict.fromkeys(role for role, _ in logins))
        raise LoginRefused(f"{self.url}: auth/{mount} rejects the secret ID of {roles}")


def _reason(body: bytes) -> str:
    try:
        text = "; ".join(json.loads(body)["errors"])
    except (ValueError, KeyError, TypeError):
        text = body.decode(errors="replace")
    return " ".join(text.split())[:1000] or "no reason given"


@dataclass
class Access:
    """A cluster and its credentials.

    logins: role IDs with their secret IDs. key_sets: sets of key shares, the newest first, each as one string.
    """

    members: Mapping[str, str]
    ca: str
    logins: Sequence[tuple[str, str]] = field(default=(), repr=False)
    key_sets: Sequence[str] = field(default=(), repr=False)

    def __post_init__(self) -> None:
        """Create the transport, which connects on first use."""
        self._transport = rest.Transport(lambda: rest.tls_context(self.ca), keep_alive=True)

    @classmethod
    def of(cls, params: Mapping[str, Any]) -> Access:
        """Read the options in ACCESS."""
        logins = [(ADMIN, secret) for secret in params["admin_secrets"]]
        logins += [(RECOVERY, secret) for secret in params["recovery_secrets"]]
        return cls(params["members"], params["ca"], logins, params["unseal_keys"])

    def server(self, name: str) -> Server:
        """Return a client of one member, without a token."""
        return Server(self.members[name], self._transport)

    def close(self) -> None:
        """Close the idle connections."""
        self._transport.close()
