# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A REST client for cluster members, with verified TLS, no proxy, and errors that name the member and the cause."""

from __future__ import annotations

import base64
import http.client
import json
import ssl
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

#: Request timeout in seconds. Members respond from memory, so a slow response means that the member is unhealthy.
REQUEST_TIMEOUT = 5


class FailedError(Exception):
    """A member returned an error; `status` is the HTTP status, or 0 if TLS failed."""

    def __init__(self, reason: str, status: int = 0) -> None:
        """Store the reason and the status."""
        super().__init__(reason)
        self.status = status


class UnreachableError(Exception):
    """The address is unreachable: connection refused, no route, unknown host name or timeout."""


class ResponseLostError(UnreachableError):
    """The request was sent but got no response, so it may or may not have been applied."""


class UnavailableError(Exception):
    """No member responded successfully. `absent` is true if all addresses were unreachable."""

    def __init__(self, reasons: Sequence[str], *, absent: bool) -> None:
        """Store the error for each address."""
        super().__init__("; ".join(reasons))
        self.absent = absent


class Client:
    """A client for the REST APIs of one cluster's members.

    ca_path, client_cert and client_key are files. username and password, if set, are sent with every request.
    """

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
        self._files = [path for path in (ca_path, client_cert, client_key) if path]
        self._ca_path, self._client_cert, self._client_key = ca_path, client_cert, client_key
        self._headers = {"Accept": "application/json"}
        if username is not None:
            pair = base64.b64encode(f"{username}:{password or ''}".encode()).decode()
            self._headers["Authorization"] = f"Basic {pair}"
        self._opener: urllib.request.OpenerDirector | None = None

    def explain(self, status: int, text: str, method: str) -> str:  # noqa: ARG002 - subclasses add detail
        """Describe an HTTP error status. text: the response body, possibly truncated."""
        return f"HTTP {status}: {text[:500] or 'no reason given'}"

    def _context(self) -> ssl.SSLContext:
        """Build the TLS context. Raises FileNotFoundError on a new host, which has no certificates yet."""
        missing = [path for path in self._files if not Path(path).exists()]
        if missing:
            raise FileNotFoundError(f"{missing[0]} does not exist on this host")
        context = ssl.create_default_context(cafile=self._ca_path)
        if self._client_cert:
            context.load_cert_chain(self._client_cert, self._client_key)
        return context

    def _connect(self) -> urllib.request.OpenerDirector:
        """Build the opener once its files exist."""
        if self._opener is None:
            # Traffic between cluster members must not use an environment proxy.
            self._opener = urllib.request.build_opener(
                urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self._context())
            )
        return self._opener

    def request(
        self, url: str, path: str, *, method: str = "GET", body: object = None, timeout: float = REQUEST_TIMEOUT
    ) -> Any:
        """Send one request to one member and return the decoded response; timeout is in seconds.

        Raises UnreachableError if there is no response (ResponseLostError if the request may have arrived), and
        FailedError if the response is an error or cannot be trusted. All errors include the address.
        """
        data = None if body is None else json.dumps(body).encode()
        headers = self._headers if data is None else {**self._headers, "Content-Type": "application/json"}
        request = urllib.request.Request(url + path, data=data, headers=headers, method=method)  # noqa: S310
        try:
            with self._connect().open(request, timeout=timeout) as response:
                if method == "POST" and response.headers.get_content_type() != "application/json":
                    return response.read().decode(errors="replace")  # such as Patroni's `restarted successfully`
                return json.loads(response.read() or b"null")
        except urllib.error.HTTPError as error:
            with error:
                text = error.read(4000).decode(errors="replace").strip()
            raise FailedError(f"{url}: {self.explain(error.code, text, method)}", error.code) from error
        except (urllib.error.URLError, ssl.SSLError) as error:
            reason = getattr(error, "reason", error)
            if isinstance(error, ssl.SSLError) or isinstance(reason, ssl.SSLError):
                raise FailedError(f"{url}: TLS: {reason}") from error
            raise UnreachableError(f"{url}: {reason}") from error
        except FileNotFoundError as error:  # a local certificate file
            raise UnreachableError(f"{url}: {error}") from error
        except (OSError, http.client.HTTPException) as error:
            raise ResponseLostError(f"{url}: {str(error) or 'timed out'}") from error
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

        retry_for: seconds to keep retrying an unresponsive cluster, after which UnavailableError is raised. timeout:
        seconds for each request.
        """
        deadline = time.monotonic() + retry_for
        while True:
            errors: list[UnreachableError | FailedError] = []
            for url in self.urls:
                try:
                    return url, self.request(url, path, timeout=timeout)
                except (UnreachableError, FailedError) as error:
                    errors.append(error)
            if time.monotonic() >= deadline:
                absent = all(isinstance(error, UnreachableError) for error in errors)
                raise UnavailableError([str(error) for error in errors], absent=absent)
            sleep(1)
