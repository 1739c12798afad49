# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client for the Consul HTTP API that uses only the standard library (https://developer.hashicorp.com/consul/api-docs).

The token is sent in a header, never in a URL or on a command line. All requests to a server share one connection, which
keeps hundreds of small requests cheap.
"""

from __future__ import annotations

import contextlib
import http.client
import json
import ssl
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import quote, urlencode, urlsplit

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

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
        self.ca, self.token, self.timeout = ca, token, timeout
        self._open: dict[str, http.client.HTTPConnection] = {}

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        for connection in self._open.values():
            connection.close()
        self._open.clear()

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
        """Send a write request. Raises Unsure if a server received the request but did not report the outcome."""
        return self._call(method, endpoint, body, parameters)

    def _call(self, method: str, endpoint: str, body: Any, parameters: Mapping[str, str]) -> Any:
        target = f"{endpoint}?{urlencode(parameters)}" if parameters else endpoint
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        reasons = []
        for url in list(self.urls):
            try:
                result = self._send(url, method, target, data)
            except _NotSentError as error:
                reasons.append(f"{url}: {error}")
                continue
            except (OSError, http.client.HTTPException) as error:
                self._disconnect(url)
                if method != "GET":
                    raise UnknownOutcome(
                        f"consul {url} did not report the outcome of {method} {endpoint}: {error}"
                    ) from error
                reasons.append(f"{url}: {str(error) or type(error).__name__}")
                continue
            except Refused as refusal:
                if refusal.status < HTTPStatus.INTERNAL_SERVER_ERROR or ACL_NOT_FOUND in str(refusal):
                    raise
                if NO_LEADER_ERROR not in str(refusal) and method != "GET":
                    raise UnknownOutcome(f"{refusal}; the request may still have been applied") from refusal
                reasons.append(str(refusal))
                continue
            self.urls.remove(url)
            self.urls.insert(0, url)
            return result
        raise Unreachable(f"no Consul server could handle the request: {'; '.join(reasons)}")

    def _send(self, url: str, method: str, target: str, data: bytes | None) -> Any:
        connection = self._connection(url)
        headers = {"X-Consul-Token": self.token} if self.token else {}
        connection.request(method, target, data, headers)
        response = connection.getresponse()
        content = response.read()
        decoded: Any = content or None
        with contextlib.suppress(ValueError):
            decoded = json.loads(content)
        if response.status >= HTTPStatus.BAD_REQUEST:
            message = " ".join(content.decode(errors="replace").split())[:1000]
            raise Refused(
                f"consul {url} refused {method} {target.partition('?')[0]}: {message}", response.status, decoded
            )
        return decoded

    def _connection(self, url: str) -> http.client.HTTPConnection:
        """Return the open connection to a server, or a new one if the server has closed it."""
        cached = self._open.get(url)
        if cached and not _is_closed(cached):
            return cached
        self._disconnect(url)
        host = urlsplit(url)
        try:
            tls = ssl.create_default_context(cafile=self.ca)
            connection = http.client.HTTPSConnection(str(host.hostname), host.port, timeout=self.timeout, context=tls)
            connection.connect()
        except (OSError, ValueError) as error:
            raise _NotSentError(str(error)) from error
        self._open[url] = connection
        return connection

    def _disconnect(self, url: str) -> None:
        connection = self._open.pop(url, None)
        if connection:
            connection.close()


class _NotSentError(Exception):
    """The connection failed, so the request was never sent."""


def _is_closed(connection: http.client.HTTPConnection) -> bool:
    """Return whether the server has closed an idle connection."""
    if connection.sock is None:
        return True
    connection.sock.settimeout(0)
    try:
        return connection.sock.recv(1) == b""
    except (BlockingIOError, ssl.SSLWantReadError):
        return False
    except OSError:
        return True
    finally:
        connection.sock.settimeout(connection.timeout)
