# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client for the bucket operations of the S3 API."""

from __future__ import annotations

import base64
import hashlib
import time
from collections.abc import Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from .._cluster import rest
from .._cluster.s3 import Credentials, Request, S3Error, sign
from . import documents

#: Seconds to wait for a response. The first write to a bucket allocates volumes.
TIMEOUT = 30
#: The module options for an access key.
KEY: dict[str, dict[str, Any]] = {
    "access_key": {"type": "str", "required": True, "no_log": False},
    "secret_key": {"type": "str", "required": True, "no_log": True},
}


class Client:
    """Sends each request to the first gateway that is reachable. Without a key, requests are anonymous."""

    def __init__(self, urls: Sequence[str], ca: str, key: Credentials | None) -> None:
        """Store the connection settings without connecting."""
        self._urls, self._key = list(urls), key
        self._transport = rest.Transport(lambda: rest.tls_context(ca), keep_alive=True)

    def close(self) -> None:
        """Close the connections."""
        self._transport.close()

    def request(self, method: str, path: str, body: bytes = b"") -> bytes:
        """Return the response body. Raises S3Error, rest.ResponseLostError or rest.UnavailableError."""
        checksum = base64.b64encode(hashlib.md5(body, usedforsecurity=False).digest()).decode()
        extra = {"Content-MD5": checksum} if body else {}
        target, _, query = path.partition("?")
        request = Request(method, target, dict(parse_qsl(query, keep_blank_values=True)), body=body)

        def attempt(url: str) -> tuple[str, rest.Response]:
            signed = sign(self._key, urlsplit(url).netloc, request, time.time()) if self._key else {}
            return url, self._transport.send(
                url,
                path,
                method=method,
                data=body or None,
                headers={**signed, **extra},
                read_timeout=TIMEOUT,
                idempotent=method == "GET",
            )

        url, response = rest.failover(self._urls, attempt, idempotent=method == "GET")
        if response.status < HTTPStatus.MULTIPLE_CHOICES:
            return response.body
        try:
            error = documents.load(response.body)
        except ValueError:
            error = {}
        code = error.get("Code", "")
        reason = f"{code}: {error.get('Message', '')}" if code else f"HTTP {response.status}"
        raise S3Error(f"{url}: {method} {path}: {reason}", response.status, code)

    def get(self, path: str) -> bytes:
        """Return a bucket's configuration document, or nothing if the bucket has none. Raises as `request` does."""
        try:
            return self.request("GET", path)
        except S3Error as error:
            if error.status == HTTPStatus.NOT_FOUND and error.code:
                return b""
            raise

    def buckets(self) -> list[str]:
        """Return the names of the buckets. Raises as `request` does."""
        return [item["Name"] for item in documents.items(documents.load(self.request("GET", "/")), "Buckets", "Bucket")]
