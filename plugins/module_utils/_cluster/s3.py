# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signed requests to an S3 endpoint (AWS Signature Version 4)."""

from __future__ import annotations

import hashlib
import hmac
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from urllib.parse import quote, urlsplit
from xml.etree import ElementTree

from .rest import FailedError, Transport


class S3Error(FailedError):
    """An error response. `code` is S3's error code, such as NoSuchBucket."""

    def __init__(self, reason: str, status: int, code: str) -> None:
        """Store the reason, the HTTP status and the code."""
        super().__init__(reason, status)
        self.code = code


@dataclass(frozen=True)
class Credentials:
    """An access key, and the region that requests are signed for."""

    access_key: str
    secret_key: str = field(repr=False)
    region: str = "us-east-1"


@dataclass(frozen=True)
class Request:
    """One request. path and query are not percent-encoded."""

    method: str
    path: str
    query: Mapping[str, str] = field(default_factory=dict)
    headers: Mapping[str, str] = field(default_factory=dict)
    body: bytes = b""

    @property
    def encoded(self) -> tuple[str, str]:
        """The path and the query in their canonical form."""
        pairs = sorted((quote(name, safe=""), quote(value, safe="")) for name, value in self.query.items())
        return quote(self.path), "&".join(f"{name}={value}" for name, value in pairs)


def sign(credentials: Credentials, host: str, request: Request, now: float) -> dict[str, str]:
    """Return the request's headers with its signature."""
    moment, payload = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(now)), hashlib.sha256(request.body).hexdigest()
    own = {name.lower(): value for name, value in request.headers.items()}
    headers = dict(sorted({**own, "host": host, "x-amz-content-sha256": payload, "x-amz-date": moment}.items()))
    names, lines = ";".join(headers), "".join(f"{name}:{value}\n" for name, value in headers.items())
    canonical = "\n".join([request.method, *request.encoded, lines, names, payload])
    scope = f"{moment[:8]}/{credentials.region}/s3/aws4_request"
    text = "\n".join(["AWS4-HMAC-SHA256", moment, scope, hashlib.sha256(canonical.encode()).hexdigest()])
    key = f"AWS4{credentials.secret_key}".encode()
    for part in (*scope.split("/"), text):
        key = hmac.new(key, part.encode(), "sha256").digest()
    signature = f"Credential={credentials.access_key}/{scope}, SignedHeaders={names}, Signature={key.hex()}"
    return {**headers, "authorization": f"AWS4-HMAC-SHA256 {signature}"}


def parse(body: bytes) -> ElementTree.Element:
    """Parse a response, and drop its XML namespace. A body that is not XML yields an empty element."""
    try:
        root = ElementTree.fromstring(body)  # noqa: S314 - from the operator's own endpoint, over verified TLS
    except ElementTree.ParseError:
        return ElementTree.Element("empty")
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    return root


def send(
    transport: Transport, url: str, credentials: Credentials, request: Request, timeout: float
) -> ElementTree.Element:
    """Send a request and return its parsed response. Raises S3Error, or the transport's errors."""
    response = transport.send(
        url,
        "?".join(filter(None, request.encoded)),
        method=request.method,
        data=request.body or None,
        headers=sign(credentials, urlsplit(url).netloc, request, time.time()),
        timeout=timeout,
        idempotent=request.method == "GET",
    )
    document = parse(response.body)
    # CopyObject can report an error with status 200.
    if response.status >= HTTPStatus.MULTIPLE_CHOICES or document.tag == "Error":
        code = document.findtext("Code") or f"HTTP {response.status}"
        raise S3Error(f"{url}: {code}: {document.findtext('Message') or 'no reason given'}", response.status, code)
    return document
