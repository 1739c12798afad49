# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Anonymous lookup of an image's digest, with the OCI distribution API."""

from __future__ import annotations

import hashlib
import json
import urllib.request
from typing import Any
from urllib.parse import urlencode

from ...module_utils._host.run import Failed
from . import web

#: With the index types, a registry returns the manifest that covers all architectures.
ACCEPT = ", ".join(
    (
        "application/vnd.oci.image.index.v1+json",
        "application/vnd.docker.distribution.manifest.list.v2+json",
        "application/vnd.oci.image.manifest.v1+json",
        "application/vnd.docker.distribution.manifest.v2+json",
    )
)


def manifest_url(reference: str) -> str:
    """Return the manifest's URL for `registry/path:tag`."""
    registry, _, rest = reference.partition("/")
    path, _, tag = rest.rpartition(":")
    return f"https://{'registry-1.docker.io' if registry == 'docker.io' else registry}/v2/{path}/manifests/{tag}"


def digest(reference: str) -> str:
    """Return the `sha256:...` of the manifest that a tag points to.

    :raises Failed: the registry is unreachable, lacks the tag, requires a login, or returns no manifest.
    """
    url = manifest_url(reference)
    try:
        manifest = web.read(url, ACCEPT)
    except web.RequestError as error:
        if not error.challenge:
            raise
        manifest = web.read(error.url, ACCEPT, _token(url, error.challenge))
    if _json(manifest).get("schemaVersion") != 2:
        raise Failed(f"{url}: the response is not an image manifest")
    return f"sha256:{hashlib.sha256(manifest).hexdigest()}"


def _token(url: str, challenge: str) -> str:
    """Return the anonymous token that registries such as ghcr.io require even for public images."""
    scheme, _, rest = challenge.partition(" ")
    fields = urllib.request.parse_keqv_list(
        [item for item in urllib.request.parse_http_list(rest) if item.partition("=")[2]]
    )
    realm = fields.get("realm", "")
    if scheme.lower() == "bearer" and realm.startswith("https://"):
        query = urlencode({name: value for name, value in fields.items() if name in ("service", "scope")})
        answer = _json(web.read(f"{realm}{'&' if '?' in realm else '?'}{query}"))
        if token := answer.get("token") or answer.get("access_token"):
            return str(token)
    raise Failed(f"{url}: the registry requires a login, which is not supported")


def _json(body: bytes) -> dict[str, Any]:
    """Return a JSON object, or an empty one for any other content."""
    try:
        document = json.loads(body)
    except ValueError:
        return {}
    return document if isinstance(document, dict) else {}
