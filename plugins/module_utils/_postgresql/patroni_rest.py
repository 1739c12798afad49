# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Patroni REST API client that turns HTTP statuses into readable errors, and the login check."""

from __future__ import annotations

from http import HTTPStatus

from .._cluster import rest
from .._cluster.rest import FailedError, ResponseLostError, UnavailableError, UnreachableError
from .._host.login import Login, Refused
from .._host.run import Failed

__all__ = ["Client", "FailedError", "ResponseLostError", "UnavailableError", "UnreachableError"]


class Client(rest.Client):
    """Client for the Patroni REST API of each member."""

    def explain(self, status: int, text: str, method: str) -> str:
        """Return a readable message for a Patroni HTTP status."""
        messages = {
            401: "wrong user name or password",
            403: "this client is not permitted (client certificate or allowlist)",
            409: "another client changed the configuration concurrently",
            502: "the cluster has no dynamic configuration yet: it is not initialized, or the DCS is not responding",
            503: "the dynamic configuration is missing from the DCS",
        }
        # For actions (POST), Patroni returns its own error message.
        reason = (method == "POST" and text) or messages.get(status) or text or "no reason given"
        return f"HTTP {status}: {reason[:500]}"


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Send an empty PATCH: Patroni checks the password first, then rejects the empty change."""
    client = Client(
        [host],
        ca_path=login.ca,
        client_cert=login.certificate,
        client_key=login.key,
        username=user,
        password=password,
    )
    try:
        client.request(client.urls[0], "/config", method="PATCH", body={})
    except FailedError as error:
        if error.status == HTTPStatus.UNAUTHORIZED:
            raise Refused(str(error)) from error
        if error.status != HTTPStatus.BAD_REQUEST:
            raise Failed(str(error)) from error
    except (UnreachableError, FileNotFoundError) as error:
        raise Failed(str(error)) from error
