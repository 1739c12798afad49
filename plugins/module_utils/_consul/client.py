# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client for the Consul HTTP API that uses only the standard library (https://developer.hashicorp.com/consul/api-docs).

The token is sent in a header, never in a URL or on a command line. All requests to a server share one connection, which
keeps hundreds of small requests cheap.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import quote, urlencode

from .._cluster import rest
from .._host.run import Failed

#: Module options for connecting to the cluster; documented in the `consul` doc fragment.
ACCESS: dict[str, dict[str, Any]] = {
    "members": {"type": "dict", "required": True},
    "ca": {"type": "path", "required": True},
    "tokens": {"type": "list", "elements": "str", "default": [], "no_log": True},
}
#: The error from a server that has no leader (agent/structs/errors.go). The request had no effect.
NO_LEADER_ERROR = "No cluster leader"
#: The error for an unknown token.
ACL_NOT_FOUND = "ACL not found"


class Refused(Failed):
    """Consul returned an error. `status` is the HTTP status, and `answer` the response body, decoded if it is JSON."""

    def __init__(self, text: str, status: int, answer: Any = None) -> None:
        super().__init__(text)
        self.status, self.answer = status, answer


class Unreachable(Failed):
    """No server responded, or none has a leader. The message lists each server with its error."""


class UnknownOutcome(Failed):
    """The response to a write was lost. The write may have been applied, or may still be, so the caller must check."""


def path(*parts: str) -> str:
    """Build an API path from its parts. All special characters except slashes are escaped."""
    return "/v1/" + "/".join(quote(part, safe="/") for part in parts)


class Client:
    """A client for one cluster. It tries the servers in order and keeps using the one that responds.

    urls: base URLs such as https://10.77.1.11:8501. ca: the CA certificate file. timeout: socket timeout in seconds.
    """

    def __init__(self, urls: Sequence[str], *, ca: str, token: str = "", timeout: float = 10) -> None:
        self.urls = list(urls)
        self.token, self.timeout = token, timeout
        self._transport = rest.Transport(lambda: rest.tls_context(ca), keep_alive=True)

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self._transport.close()

    def get(self, where: str, *, absent: Any = None, **parameters: str) -> Any:
        """Send a GET request. Return `absent` if the object does not exist."""
        try:
            return self._call("GET", where, None, parameters)
        except Refused as refusal:
            if refusal.status == HTTPStatus.NOT_FOUND:
                return absent
            raise

    def token_refusal(self) -> str:
        """Return Consul's error if it does not know the token, or an empty string. From 1.15, the status may be 404."""
        try:
            self._call("GET", path("acl/token/self"), None, {})
        except Refused as refusal:
            if refusal.status == HTTPStatus.NOT_FOUND or ACL_NOT_FOUND in str(refusal):
                return str(refusal)
            raise
        return ""

    def health(self) -> dict[str, Any]:
        """Return the autopilot health report. If a server is unhealthy, Consul sends it with an error status."""
        try:
            return dict(self._call("GET", path("operator/autopilot/health"), None, {}))
        except Refused as refusal:
            if refusal.status == HTTPStatus.TOO_MANY_REQUESTS and isinstance(refusal.answer, dict):
                return refusal.answer
            raise

    def write(self, method: str, endpoint: str, body: Any = None, **parameters: str) -> Any:
        """Send a write request. Raises UnknownOutcome if a server received it but did not report the outcome."""
        return self._call(method, endpoint, body, parameters)

    def _call(self, method: str, endpoint: str, body: Any, parameters: Mapping[str, str]) -> Any:
        target = f"{endpoint}?{urlencode(parameters)}" if parameters else endpoint
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        try:
            return rest.failover(
                self.urls, lambda url: self._send(url, method, target, data), idempotent=method == "GET"
            )
        except rest.ResponseLostError as error:
            raise UnknownOutcome(f"consul did not report the outcome of {method} {endpoint}: {error}") from error
        except rest.UnavailableError as error:
            raise Unreachable(f"no Consul server could handle the request: {error}") from error

    def _send(self, url: str, method: str, target: str, data: bytes | None) -> Any:
        """Send a request to one server. Raises Refused, or an error of `rest` if another server might succeed."""
        headers = {"X-Consul-Token": self.token} if self.token else {}
        status, _, content = self._transport.send(
            url, target, method=method, data=data, headers=headers, timeout=self.timeout, idempotent=method == "GET"
        )
        decoded: Any = content or None
        with contextlib.suppress(ValueError):
            decoded = json.loads(content)
        if status < HTTPStatus.BAD_REQUEST:
            return decoded
        message = " ".join(content.decode(errors="replace").split())[:1000]
        refusal = f"consul {url} refused {method} {target.partition('?')[0]}: {message}"
        if status < HTTPStatus.INTERNAL_SERVER_ERROR or ACL_NOT_FOUND in message:
            raise Refused(refusal, status, decoded)
        raise rest.UnreachableError(refusal) if NO_LEADER_ERROR in message else rest.ResponseLostError(refusal)
