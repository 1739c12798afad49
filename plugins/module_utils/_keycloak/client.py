# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keycloak's admin API, as a service account of the master realm."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import quote, urlencode

from .._cluster import rest
from .._reconcile.ledger import fingerprint

#: Module options, documented in the `keycloak` doc fragment.
ACCESS: dict[str, dict[str, Any]] = {
    "members": {"type": "dict", "required": True},
    "ca": {"type": "path", "required": True},
    "secrets": {"type": "list", "elements": "str", "required": True, "no_log": True},
    "timeout": {"type": "int", "default": 120},
}
MASTER, SERVICE_ACCOUNT, TEMPORARY = "master", "holdfast", "holdfast-bootstrap-"
_REJECTED = (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


class LoginRefusedError(rest.FailedError):
    """Keycloak rejected every client secret."""


def temporary_account(secret: str) -> str:
    """Return the ID of the temporary administrator with this secret. A restored database may have an earlier one."""
    return TEMPORARY + fingerprint(secret)


def path(*parts: str) -> str:
    """Join names into a URL path."""
    return "".join("/" + quote(part, safe="") for part in parts)


def post_form(
    transport: rest.Transport, url: str, realm: str, endpoint: str, fields: Mapping[str, str]
) -> rest.Response:
    """Send a request to one of a realm's OpenID Connect endpoints."""
    return transport.send(
        url,
        f"/realms{path(realm)}/protocol/openid-connect/{endpoint}",
        method="POST",
        data=urlencode(fields).encode(),
        headers={"Content-Type": "application/x-www-form-urlencoded"},
        timeout=30,
        idempotent=True,
    )


def failure(url: str, response: rest.Response) -> rest.FailedError:
    """Return the error for a response with an error status."""
    text = response.body.decode(errors="replace")
    try:
        document = json.loads(text)
        text = ": ".join(document[key] for key in ("errorMessage", "error", "error_description") if document.get(key))
    except (ValueError, AttributeError, TypeError):
        text = " ".join(text.split())
    return rest.FailedError(f"{url}: HTTP {response.status}: {text[:500] or 'no reason given'}", response.status)


class Admin:
    """A session with the first member that responds. secrets: those of the service account, the current one first."""

    def __init__(self, urls: Sequence[str], ca: str, secrets: Sequence[str], timeout: float) -> None:
        """Store the connection settings without connecting."""
        self._urls, self._secrets, self._timeout, self._token = list(urls), secrets, timeout, ""
        self._transport = rest.Transport(lambda: rest.tls_context(ca), keep_alive=True)

    @classmethod
    def of(cls, params: Mapping[str, Any]) -> Admin:
        """Read the options in ACCESS."""
        return cls(list(params["members"].values()), params["ca"], params["secrets"], params["timeout"])

    def close(self) -> None:
        """Close the idle connections."""
        self._transport.close()

    def log_in(self, *, temporary: bool = True) -> None:
        """Get a new token. temporary: fall back on the temporary administrator. Raises LoginRefusedError."""
        logins = [(SERVICE_ACCOUNT, secret) for secret in self._secrets]
        logins += [(temporary_account(secret), secret) for secret in self._secrets if temporary]

        def attempt(url: str) -> str:
            for client, secret in logins:
                fields = {"grant_type": "client_credentials", "client_id": client, "client_secret": secret}
                response = post_form(self._transport, url, MASTER, "token", fields)
                if response.status not in (HTTPStatus.OK, HTTPStatus.UNAUTHORIZED):
                    raise failure(url, response)
                token = json.loads(response.body).get("access_token")
                # After an interrupted bootstrap, the service account may exist without its role.
                if token and self._send(url, token, "GET", f"/{MASTER}/clients?max=1").status not in _REJECTED:
                    return str(token)
            return ""

        self._token = rest.failover(self._urls, attempt, idempotent=True, retry_for=self._timeout)
        if not self._token:
            raise LoginRefusedError(
                f"Keycloak rejects the client {SERVICE_ACCOUNT} with the secret keycloak/service. To recreate it, "
                "stop keycloak.service on all members, and deploy"
            )

    def _send(self, url: str, token: str, method: str, target: str, body: object = None) -> rest.Response:
        return self._transport.send(
            url,
            f"/admin/realms{target}",
            method=method,
            data=None if body is None else json.dumps(body).encode(),
            headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"},
            timeout=self._timeout,
            idempotent=method == "GET",
        )

    def call(self, method: str, target: str, body: object = None) -> Any:
        """Send a request below /admin/realms, and return the decoded response. Raises the errors of `rest`."""
        response = self._send(self._urls[0], self._token, method, target, body)
        if response.status in _REJECTED:  # the token has expired, or predates the realm
            self.log_in()
            response = self._send(self._urls[0], self._token, method, target, body)
        if response.status >= HTTPStatus.MULTIPLE_CHOICES:
            raise failure(self._urls[0], response)
        return json.loads(response.body or b"null")
