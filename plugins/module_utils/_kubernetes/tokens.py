# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Service account tokens: find the key that signed them, and have them reissued with a new key.

A kubelet caches a token for 80% of its lifetime. After a restart it requests new tokens at its next pod sync, within
two minutes. Applications reread their token once a minute (client-go, transport, NewCachedFileTokenSource).
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

from .._host.run import Failed, run
from .._host.wait import REAL, Clock, until
from .client import MERGE, Client

PODS = Path("/var/lib/kubelet/pods")
#: Seconds after which every application has reread its token.
REREAD_SECONDS = 90
_FILES = "*/volumes/kubernetes.io~projected/*/*"
_JWT = re.compile(r"([\w-]+)\.([\w-]+)\.[\w-]+")
_PEM = re.compile(r"-----BEGIN PUBLIC KEY-----([^-]+)-----END PUBLIC KEY-----")


def key_id(public: str) -> str:
    """Return the key ID in tokens signed by a key: the hash of its DER form (kubernetes/pkg/serviceaccount/jwt.go).

    public: PEM. Raises Failed.
    """
    match = _PEM.search(public)
    if not match:
        raise Failed("a public key must be in PEM format, with BEGIN PUBLIC KEY")
    digest = hashlib.sha256(base64.b64decode(match[1])).digest()
    return base64.urlsafe_b64encode(digest).rstrip(b"=").decode()


def signing_key_id(token: str) -> str:
    """Return the ID of the key that signed a service account token; empty for any other input."""
    parts = _JWT.fullmatch(token.strip())
    if not parts:
        return ""
    try:
        header, payload = (
            json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4))) for part in parts.groups()
        )
    except ValueError:
        return ""
    return str(header.get("kid", "")) if str(payload.get("sub", "")).startswith("system:serviceaccount:") else ""


def _files(root: Path) -> Iterator[tuple[Path, str]]:
    for path in root.glob(_FILES):
        try:
            if path.is_file() and path.stat().st_size < 1 << 14:
                yield path, signing_key_id(path.read_text(encoding="utf-8", errors="replace"))
        except OSError:  # the pod was removed in the meantime
            continue


def pods_with_old_tokens(old: Iterable[str], root: Path = PODS) -> list[str]:
    """Return the UIDs of pods on this host that have a token signed by one of these keys."""
    old_ids = set(old)
    return sorted({path.relative_to(root).parts[0] for path, key in _files(root) if key in old_ids})


def refresh(old: Iterable[str], *, check: bool) -> bool:
    """Restart the kubelet to fetch new tokens if any pod has an old one, and return whether any did."""
    needs_refresh = bool(pods_with_old_tokens(old))
    if needs_refresh and not check:
        run(["systemctl", "restart", "kubelet.service"])
    return needs_refresh


def wait(old: Iterable[str], seconds: float, root: Path = PODS, clock: Clock = REAL) -> None:
    """Wait until no pod has an old token and applications have reread the new ones. Raises Failed."""
    old_ids = list(old)

    def poll() -> str:
        pods = pods_with_old_tokens(old_ids, root)
        if pods:
            return f"pods {', '.join(pods)} still have tokens signed by the old key"
        newest = max((path.stat().st_mtime for path, key in _files(root) if key), default=0.0)
        return "applications may not have read their new tokens yet" if time.time() - newest < REREAD_SECONDS else ""

    reason = until(poll, seconds, 2, clock)
    if reason:
        raise Failed(f"after {seconds:g} s, {reason}")


def reissue(client: Client, old: Iterable[str], seconds: float, *, check: bool) -> list[str]:
    """Reissue the tokens stored in Secrets, and return those Secrets. Raises Failed.

    The controller manager issues a token for any Secret of this type that has none.
    """
    old_ids, query = set(old), {"fieldSelector": "type=kubernetes.io/service-account-token"}

    def outdated() -> list[str]:
        paths = []
        for secret in client.items("/api/v1/secrets", **query):
            token = base64.b64decode((secret.get("data") or {}).get("token", "")).decode(errors="replace")
            if not token or signing_key_id(token) in old_ids:
                paths.append(f"{secret['metadata']['namespace']}/secrets/{secret['metadata']['name']}")
        return paths

    before = outdated()
    if check:
        return before
    for path in before:
        client.request("PATCH", f"/api/v1/namespaces/{path}", {"data": {"token": None}}, MERGE)
    remaining = until(outdated, seconds, 1)
    if remaining:
        raise Failed(f"{', '.join(remaining)}: no new token after {seconds:g} s; is the controller manager running?")
    return before
