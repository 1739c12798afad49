# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client for the bucket operations of the S3 API, signed with AWS Signature Version 4."""

from __future__ import annotations

import base64
import hashlib
import hmac
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from .._cluster import rest
from . import documents

REGION = "us-east-1"
#: Seconds to wait for a response. The first write to a bucket allocates volumes.
TIMEOUT = 30
#: The module options for an access key.
KEY: dict[str, dict[str, Any]] = {
    "access_key": {"type": "str", "required": True, "no_log": False},
    "secret_key": {"type": "str", "required": True, "no_log": True},
}


class S3Error(rest.FailedError):
    """An error response. `code` is S3's error code, such as NoSuchBucket."""

    def __init__(self, reason: str, status: int, code: str) -> None:
        """Store the message, the status and the code."""
        super().__init__(reason, status)
        self.code = code


@dataclass(frozen=True)
class Key:
    """An access key ID and its secret."""

    access_key: str
    secret_key: str = field(repr=False)


def sign(key: Key, method: str, url: str, body: bytes, timestamp: str) -> dict[str, str]:
    """Return the headers that authenticate a request. The URL has at most one query parameter, without a value.

    https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html
    """
    target, payload = urlsplit(url), hashlib.sha256(body).hexdigest()
    headers = {"host": target.netloc, "x-amz-content-sha256": payload, "x-amz-date": timestamp}
    names, lines = ";".join(headers), [f"{name}:{value}" for name, value in headers.items()]
    request = "\n".join([method, target.path, target.query and f"{target.query}=", *lines, "", names, payload])
    scope = f"{timestamp[:8]}/{REGION}/s3/aws4_request"
    text = "\n".join(["AWS4-HMAC-SHA256", timestamp, scope, hashlib.sha256(request.encode()).hexdigest()])
    digest = f"AWS4{key.secret_key}".encode()
    for part in (*scope.split("/"), text):
        digest = hmac.digest(digest, part.encode(), "sha256")
    fields = f"Credential={key.access_key}/{scope},SignedHeaders={names},Signature={digest.hex()}"
    return {**headers, "Authorization": f"AWS4-HMAC-SHA256 {fields}"}


class Client:
    """Sends each request to the first gateway that is reachable. Without a key, requests are anonymous."""

    def __init__(self, urls: Sequence[str], ca: str, key: Key | None) -> None:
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

        def attempt(url: str) -> tuple[str, rest.Response]:
            now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
            signed = sign(self._key, method, url + path, body, now) if self._key else {}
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
