# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTPS requests from the controller to vendors and registries."""

from __future__ import annotations

import http.client
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager

from ...module_utils._host.run import Failed

TIMEOUT = 60
"""Read timeout in seconds."""
LIMIT = 4 << 20
"""The most bytes that `read` returns. Registries accept manifests up to this size."""


class RequestError(Failed):
    """A request failed. `challenge` is the WWW-Authenticate header, if `url` requires authentication."""

    def __init__(self, message: str, url: str, challenge: str = "") -> None:
        super().__init__(message)
        self.url, self.challenge = url, challenge


@contextmanager
def get(url: str, accept: str = "*/*", token: str = "") -> Iterator[http.client.HTTPResponse]:
    """Open a URL and follow its redirects, which do not receive the bearer token.

    :raises RequestError: the request failed, or the connection broke during the response.
    """
    request = urllib.request.Request(url, headers={"Accept": accept})  # noqa: S310 - the schema allows only https
    if token:
        request.add_unredirected_header("Authorization", f"Bearer {token}")
    try:
        with urllib.request.build_opener().open(request, timeout=TIMEOUT) as response:
            yield response
    except urllib.error.HTTPError as error:
        with error:
            challenge = error.headers.get("WWW-Authenticate", "") if error.code == 401 else ""
            raise RequestError(f"{url}: {error}", error.url, challenge) from None
    except (OSError, http.client.HTTPException) as error:
        raise RequestError(f"{url}: {getattr(error, 'reason', error)}", url) from None


def read(url: str, accept: str = "*/*", token: str = "") -> bytes:
    """Return a small response. Raises RequestError."""
    with get(url, accept, token) as response:
        return response.read(LIMIT)
