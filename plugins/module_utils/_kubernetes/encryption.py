# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encryption at rest: find the key that encrypts each Secret in etcd, and re-encrypt Secrets with the first key.

Each stored value is prefixed with its key name (kubernetes.io, "Encrypting Confidential Data at Rest").
"""

from __future__ import annotations

import base64
import re
from collections import Counter
from collections.abc import Iterable
from pathlib import Path

from .._etcd.auth import range_end
from .._etcd.client import Client as Etcd
from .._etcd.client import encode_field
from .._host.run import Failed, run
from .._host.wait import until
from . import restore
from .client import Client

PREFIX = "/registry/secrets/"
_STORED = re.compile(rb"k8s:enc:([a-z]+):v1:([^:]+):")
_PAGE = 500

#: An API server polls the file once a minute and exports the time of the last successful reload.
_RELOADED = re.compile(
    r"(?m)^apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds"
    r'\{[^}]*status="success"[^}]*\} (\S+)$'
)
_STARTED = re.compile(r"(?m)^process_start_time_seconds (\S+)$")


def key_of(value: bytes) -> str:
    """Return the name of the key that encrypts a stored value; empty if it is not encrypted."""
    match = _STORED.match(value)
    return match[2].decode() if match else ""


def count_by_key(values: Iterable[bytes]) -> Counter[str]:
    """Count stored values by encryption key."""
    return Counter(key_of(value) for value in values)


def stored_secrets(etcd: Etcd) -> Iterable[bytes]:
    """Yield the raw value of every Secret in etcd."""
    start, end = encode_field(PREFIX), encode_field(range_end(PREFIX))
    while True:
        response = etcd.post("kv/range", {"key": start, "range_end": end, "limit": _PAGE})
        entries = response.get("kvs", [])
        yield from (base64.b64decode(entry["value"]) for entry in entries)
        if not response.get("more"):
            return
        start = base64.b64encode(base64.b64decode(entries[-1]["key"]) + b"\0").decode()


def write_key_name() -> str:
    """Return the name of the write key, the first in this host's configuration. Raises Failed."""
    names = list(restore.parse_keys(restore.ENCRYPTION.read_text(encoding="utf-8")))
    if not names:
        raise Failed(f"{restore.ENCRYPTION} contains no key")
    return names[0]


def last_load_time(metrics: str) -> float:
    """Return the Unix time at which an API server last loaded its configuration, at startup or on a reload."""
    return max(map(float, _RELOADED.findall(metrics) + _STARTED.findall(metrics)), default=0.0)


def await_reload(server: str, kubeconfig: Path, seconds: float) -> None:
    """Wait until this host's API server has loaded the current encryption configuration. Raises Failed."""
    written = restore.ENCRYPTION.stat().st_mtime

    def poll() -> str:
        argv = ["kubectl", "--kubeconfig", str(kubeconfig), "--server", server, "get", "--raw", "/metrics"]
        result = run(argv, check=False)
        if result.status:
            return result.err.strip()[-300:]
        return "" if last_load_time(result.out) >= written else "the new encryption configuration is still not loaded"

    reason = until(poll, seconds, 2)
    if reason:
        raise Failed(f"{server}: {reason}, {seconds:g} s after it was written")


def reencrypt(client: Client, etcd: Etcd) -> Counter[str]:
    """Re-encrypt Secrets and count them in etcd by key. Raises Failed unless all use the first key.

    Every Secret is rewritten unchanged. One that is concurrently updated or deleted needs no rewrite.
    """
    for secret in client.items("/api/v1/secrets"):
        path = f"/api/v1/namespaces/{secret['metadata']['namespace']}/secrets/{secret['metadata']['name']}"
        client.request_unless_stale("PUT", path, {"apiVersion": "v1", "kind": "Secret", **secret})
    name, counts = write_key_name(), count_by_key(stored_secrets(etcd))
    remaining = {key or "no key": number for key, number in counts.items() if key != name}
    if remaining:
        raise Failed(f"not all Secrets are encrypted with {name}: {remaining}; rerun")
    return counts
