# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""etcd as the store of the cluster lock."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._cluster.lock import LeaseExpired, Lock, Unlocked
from . import client as etcd
from .client import decode_field, encode_field


class Store:
    """The lock's `Store`, which documents the methods."""

    name = "etcd"

    def __init__(self, client: etcd.Client) -> None:
        self.client = client

    def grant(self, ttl: int) -> str:
        return str(self.client.post("lease/grant", {"TTL": ttl})["ID"])

    def renew(self, lease: str) -> bool:
        return int(self.client.post("lease/keepalive", {"ID": lease}).get("result", {}).get("TTL", 0)) > 0

    def remaining(self, lease: str) -> int:
        return int(self.client.post("lease/timetolive", {"ID": lease}).get("TTL", 0))

    def revoke(self, lease: str) -> None:
        etcd.revoke_lease(self.client, lease)

    def put(self, key: str, value: str, lease: str = "") -> None:
        self.client.post("kv/put", _put_request(key, value, lease))

    def create(self, key: str, value: str, lease: str) -> tuple[str, str] | None:
        transaction = {
            "compare": [{"key": encode_field(key), "target": "CREATE", "result": "EQUAL", "create_revision": "0"}],
            "success": [{"request_put": _put_request(key, value, lease)}],
            "failure": [{"request_range": {"key": encode_field(key)}}],
        }
        try:
            response = self.client.post("kv/txn", transaction)
        except etcd.Refused as refusal:
            if refusal.code == etcd.NOT_FOUND:
                raise LeaseExpired(str(refusal)) from refusal
            raise
        return None if response.get("succeeded") else _entry(response["responses"][0]["response_range"]["kvs"][0])

    def get(self, key: str) -> tuple[str, str] | None:
        entries = self.client.post("kv/range", {"key": encode_field(key)}).get("kvs", ())
        return _entry(entries[0]) if entries else None

    def names(self, directory: str) -> list[str]:
        end = directory[:-1] + chr(ord("/") + 1)
        body = {"key": encode_field(directory), "range_end": encode_field(end), "keys_only": True}
        entries = self.client.post("kv/range", body).get("kvs", ())
        return [decode_field(entry["key"]).removeprefix(directory) for entry in entries]


def _put_request(key: str, value: str, lease: str) -> dict[str, str]:
    return {"key": encode_field(key), "value": encode_field(value), **({"lease": lease} if lease else {})}


def _entry(entry: Mapping[str, Any]) -> tuple[str, str]:
    """Return the value and the lease of a key. A value that is not text counts as empty."""
    lease = str(entry.get("lease", "0"))
    try:
        return decode_field(entry.get("value", "")), lease
    except ValueError:
        return "", lease


def lock_client(options: Mapping[str, Any]) -> etcd.Client:
    """Create a client for the etcd cluster that stores the lock of a `guard` option."""
    return etcd.create_client(options["lock"], options["lock"]["endpoints"])


def create_lock(options: Mapping[str, Any]) -> Lock:
    """Create the lock of a `guard` option."""
    if not options["lock"]:
        return Unlocked()
    store, keeper = Store(lock_client(options)), Store(lock_client(options))
    return Lock(store, keeper, options["lock"]["prefix"], options["controller"], options["name"])
