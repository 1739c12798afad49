# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP transport of all host-side code. A service's client adds only its paths, authentication and error bodies.

`Transport` sends one request, `failover` tries the members of a cluster in turn, and `Client` combines the two for a
JSON API. Their contract:

- The server's certificate and name are always verified. Proxies from the environment are never used.
- Redirects are not followed, except by `Transport.status`, which drops all headers first.
- A request without a response raises one of three errors, whose messages start with the URL. After UnreachableError
  and TlsError, the server has not acted. After ResponseLostError, it may have, or still may.
- A request whose response was lost is sent again only if the caller states that it is idempotent.
- A timeout applies to each socket operation, and says nothing about whether the request was applied.
- Threads may share a transport.

Roles install this file on hosts, so it imports nothing from the collection.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import socket
import ssl
import time
from collections.abc import Callable, Mapping, Sequence
from http import HTTPStatus
from pathlib import Path
from typing import Any, ClassVar, NamedTuple, TypeVar
from urllib.parse import urljoin, urlsplit

Result = TypeVar("Result")

#: Request timeout in seconds. Members respond from memory, so a slow response means that the member is unhealthy.
REQUEST_TIMEOUT = 5
#: The longest wait for a connection and for its TLS handshake, however long the response may take.
CONNECT_TIMEOUT = 15
_REDIRECTS, _MAX_REDIRECTS = (301, 302, 303, 307, 308), 10
#: In TLS 1.3, a server rejects a client certificate only after the client has sent its request (RFC 8446, 4.4.2.4).
_CERTIFICATE_REJECTED = r"ALERT_\w*(CERTIFICATE|UNKNOWN_CA|DECRYPT_ERROR)"


class FailedError(Exception):
    """A member returned an error; `status` is the HTTP status, or 0 if TLS failed."""

    def __init__(self, reason: str, status: int = 0) -> None:
        """Store the reason and the status."""
        super().__init__(reason)
        self.status = status


class TlsError(FailedError):
    """No TLS session was established, so the server did not read the request."""


class UntrustedError(TlsError):
    """The server's certificate failed verification."""


class UnreachableError(Exception):
    """The request was not delivered: connection refused, no route, unknown host name or timeout."""


class ResponseLostError(UnreachableError):
    """The request was sent but got no response, so it may or may not have been applied."""


class UnavailableError(Exception):
    """No member responded successfully. `absent` is true if all addresses were unreachable."""

    def __init__(self, reasons: Sequence[str], *, absent: bool, errors: Sequence[Exception] = ()) -> None:
        """Store the message and the error for each address."""
        super().__init__("; ".join(reasons))
        self.absent, self.errors = absent, errors


class Response(NamedTuple):
    """A response with any status."""

    status: int
    headers: http.client.HTTPMessage
    body: bytes


def tls_context(
    ca: str | None = None, certificate: str | None = None, key: str | None = None, *, ca_pem: str | None = None
) -> ssl.SSLContext:
    """Build a client's TLS context from files. Without a CA, the system's are trusted.

    Raises OSError or ValueError; FileNotFoundError on a new host, which has no certificates yet.
    """
    for path in (ca, certificate, key) if certificate else (ca,):
        if path and not Path(path).exists():
            raise FileNotFoundError(f"{path} does not exist on this host")
    context = ssl.create_default_context(cafile=ca, cadata=ca_pem)
    if certificate:
        context.load_cert_chain(certificate, key)
    return context


def basic_auth(user: str, password: str | None) -> dict[str, str]:
    """Return the header for basic authentication."""
    return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password or ''}".encode()).decode()}


class Transport:
    """Sends requests with one set of TLS settings.

    tls builds the context for the first HTTPS request, so its files need not exist before then. keep_alive reuses
    connections until `close`. allow_http permits URLs without TLS.
    """

    def __init__(
        self, tls: Callable[[], ssl.SSLContext], *, keep_alive: bool = False, allow_http: bool = False
    ) -> None:
        """Store the settings without connecting."""
        self._tls, self._keep_alive, self._allow_http = tls, keep_alive, allow_http
        self._context: ssl.SSLContext | None = None
        # A thread removes a connection from its list while it uses it.
        self._idle: dict[tuple[str, str], list[http.client.HTTPConnection]] = {}

    def close(self) -> None:
        """Close the idle connections."""
        while self._idle:
            for connection in self._idle.popitem()[1]:
                connection.close()

    def send(  # noqa: PLR0913 - the parts of a request
        self,
        url: str,
        path: str = "",
        *,
        method: str = "GET",
        data: bytes | None = None,
        headers: Mapping[str, str] | None = None,
        timeout: float = REQUEST_TIMEOUT,
        read_timeout: float | None = None,
        idempotent: bool = False,
        limit: int | None = None,
    ) -> Response:
        """Send a request to url + path. Raises UnreachableError, TlsError or ResponseLostError.

        timeout is in seconds; read_timeout replaces it once connected. idempotent permits another attempt if a reused
        connection is closed before the response. limit: the number of bytes of the body to read; all by default.
        """
        # Some servers record the user agent as the owner of what a request writes.
        headers = {"User-Agent": "holdfast", **({} if self._keep_alive else {"Connection": "close"}), **(headers or {})}
        while True:
            connection, reused, sent = None, False, False
            try:
                scheme, address, target, query, _ = urlsplit(url + path)
                connection = self._take_idle((scheme, address))
                reused = connection is not None
                connection = connection or self._connect(scheme, address, min(timeout, CONNECT_TIMEOUT))
                connection.sock.settimeout(read_timeout or timeout)
                try:
                    connection.request(method, f"{target or '/'}?{query}" if query else target, data, headers)
                except ValueError:  # its message would quote the header, which may be a token
                    raise ValueError("the path or a header contains an invalid character") from None
                sent = True
                with connection.getresponse() as incoming:
                    response = Response(incoming.status, incoming.headers, incoming.read(limit))
            except (OSError, http.client.HTTPException, ValueError) as error:
                if connection:
                    connection.close()
                # A server may close a connection just as it is reused.
                if reused and (idempotent or not sent) and not isinstance(error, socket.timeout):
                    continue
                raise _classify(url, error, sent=sent) from error
            if self._keep_alive and limit is None and connection.sock:
                self._idle.setdefault((scheme, address), []).append(connection)
            else:
                connection.close()
            return response

    def status(self, url: str, headers: Mapping[str, str], timeout: float = REQUEST_TIMEOUT) -> int:
        """Return the status of a GET request, after redirects, without reading the body. Raises the same as `send`."""
        for _ in range(_MAX_REDIRECTS + 1):
            response = self.send(url, headers=headers, timeout=timeout, limit=0)
            if response.status not in _REDIRECTS or "Location" not in response.headers:
                break
            url, headers = urljoin(url, response.headers["Location"]), {}
        return response.status

    def _take_idle(self, origin: tuple[str, str]) -> http.client.HTTPConnection | None:
        while True:
            try:
                connection = self._idle[origin].pop()
            except LookupError:
                return None
            if _is_usable(connection.sock):
                return connection
            connection.close()

    def _connect(self, scheme: str, address: str, timeout: float) -> http.client.HTTPConnection:
        connection: http.client.HTTPConnection
        if scheme == "https":
            self._context = self._context or self._tls()
            connection = http.client.HTTPSConnection(address, timeout=timeout, context=self._context)
        elif scheme == "http" and self._allow_http:
            connection = http.client.HTTPConnection(address, timeout=timeout)
        else:
            raise ValueError("unknown url type; expected https://<address>:<port>")
        connection.connect()
        return connection


def _is_usable(idle: socket.socket) -> bool:
    """Return whether an idle connection is still open. If there is anything to read, the server is closing it."""
    idle.settimeout(0)
    try:
        idle.recv(1)
    except OSError as error:
        return isinstance(error, (BlockingIOError, ssl.SSLWantReadError))
    return False


def _classify(url: str, error: Exception, *, sent: bool) -> Exception:
    """Convert an error of the standard library. sent: whether the whole request was written."""
    if isinstance(error, ssl.SSLError) and (not sent or re.search(_CERTIFICATE_REJECTED, str(error))):
        return (UntrustedError if isinstance(error, ssl.SSLCertVerificationError) else TlsError)(f"{url}: TLS: {error}")
    return (ResponseLostError if sent else UnreachableError)(f"{url}: {str(error) or 'no response'}")


def failover(
    members: list[str],
    attempt: Callable[[str], Result],
    *,
    idempotent: bool,
    retry_for: float = 0,
    sleep: Callable[[float], None] = time.sleep,
) -> Result:
    """Call `attempt` with each member in turn. Return the first result, and move that member to the front of the list.

    A member is skipped after UnreachableError or TlsError, and if the request is idempotent, also after
    ResponseLostError or FailedError. All other errors are raised. For an error response, `attempt` raises
    UnreachableError if the member did not act on the request, and ResponseLostError if it may have.
    Raises UnavailableError if all members were skipped and retry_for seconds have passed.
    """
    deadline = time.monotonic() + retry_for
    while True:
        errors: list[Exception] = []
        for member in list(members):
            try:
                result = attempt(member)
            except (UnreachableError, FailedError) as error:
                delivered = isinstance(error, (ResponseLostError, FailedError)) and not isinstance(error, TlsError)
                if delivered and not idempotent:
                    raise
                errors.append(error)
            else:
                members[:] = [member, *(other for other in members if other != member)]
                return result
        if time.monotonic() >= deadline:
            absent = all(isinstance(error, UnreachableError) for error in errors)
            raise UnavailableError([str(error) for error in errors], absent=absent, errors=errors)
        sleep(1)


class Client:
    """A client for the REST APIs of one cluster's members.

    ca_path, client_cert and client_key are files. username and password, if set, are sent with every request.
    """

    #: The default timeout in seconds.
    timeout: ClassVar[float] = REQUEST_TIMEOUT
    #: Whether connections are reused, and whether all requests, not only GET, are idempotent.
    keep_alive: ClassVar[bool] = False
    idempotent: ClassVar[bool] = False

    def __init__(
        self,
        urls: Sequence[str],
        *,
        ca_path: str | None = None,
        username: str | None = None,
        password: str | None = None,
        client_cert: str | None = None,
        client_key: str | None = None,
    ) -> None:
        """Store the connection settings without connecting."""
        self.urls = [url.rstrip("/") for url in urls]
        invalid = [url for url in self.urls if not url.startswith("https://")]
        if invalid or not self.urls:
            raise ValueError(
                f"urls: {', '.join(invalid) or 'empty'}: expected https://<address>:<port> for each member"
            )
        self._read_urls = list(self.urls)
        self._transport = Transport(lambda: tls_context(ca_path, client_cert, client_key), keep_alive=self.keep_alive)
        self._headers = {"Accept": "application/json", **({} if username is None else basic_auth(username, password))}

    def explain(self, status: int, text: str, method: str) -> str:  # noqa: ARG002 - subclasses add detail
        """Describe an HTTP error status. text: the response body, possibly truncated."""
        return f"HTTP {status}: {text[:500] or 'no reason given'}"

    def request(
        self, url: str, path: str, *, method: str = "GET", body: object = None, timeout: float | None = None
    ) -> Any:
        """Send one request to one member and return the decoded response; timeout is in seconds.

        Raises UnreachableError if there is no response (ResponseLostError if the request may have arrived), and
        FailedError if the response is an error or cannot be trusted. All errors include the address.
        """
        response = self._transport.send(
            url,
            path,
            method=method,
            data=None if body is None else json.dumps(body).encode(),
            headers=self._headers if body is None else {**self._headers, "Content-Type": "application/json"},
            timeout=self.timeout if timeout is None else timeout,
            idempotent=self.idempotent or method == "GET",
        )
        if response.status >= HTTPStatus.MULTIPLE_CHOICES:
            text = response.body[:4000].decode(errors="replace").strip()
            raise FailedError(f"{url}: {self.explain(response.status, text, method)}", response.status)
        if method == "POST" and response.headers.get_content_type() != "application/json":
            return response.body.decode(errors="replace")  # some actions are confirmed in plain text
        try:
            return json.loads(response.body or b"null")
        except ValueError as error:
            raise FailedError(f"{url}: the response to {method} {path} is not JSON: {error}") from error

    def first(
        self,
        path: str,
        *,
        retry_for: float = 0,
        timeout: float = REQUEST_TIMEOUT,
        sleep: Callable[[float], None] = time.sleep,
    ) -> tuple[str, Any]:
        """Send a GET request to each member in turn; return the first member that responds, and its response.

        The next call starts with that member, so a dead member costs only one timeout. retry_for: seconds to keep
        retrying an unresponsive cluster, after which UnavailableError is raised. timeout: seconds for each request.
        """

        def attempt(url: str) -> tuple[str, Any]:
            return url, self.request(url, path, timeout=timeout)

        return failover(self._read_urls, attempt, idempotent=True, retry_for=retry_for, sleep=sleep)
