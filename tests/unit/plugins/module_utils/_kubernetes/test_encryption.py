# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encryption at rest: the configured keys, the key of each Secret, and the keys that an older backup needs."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import encryption, restore


def config(*names: str) -> str:
    lines = "".join(f"      - {{name: {name}, secret: {name[4:]}==}}\n" for name in names)
    return f"resources:\n- providers:\n  - secretbox:\n      keys:\n{lines}  - identity: {{}}\n"


def test_keys_are_parsed_from_the_encryption_configuration() -> None:
    assert restore.parse_keys(config("key-1a", "key-2b")) == {"key-1a": "1a==", "key-2b": "2b=="}


@pytest.mark.parametrize(
    ("current_keys", "backup_keys", "names"),
    [
        (["key-1a"], ["key-1a"], ["key-1a"]),
        (["key-2b"], ["key-1a"], ["key-2b", "key-1a"]),  # the current key remains the write key
        (["key-3c", "key-2b"], ["key-2b", "key-1a"], ["key-3c", "key-2b", "key-1a"]),
    ],
)
def test_backup_keys_are_appended_after_the_current_keys(
    current_keys: list[str], backup_keys: list[str], names: list[str]
) -> None:
    text = restore.merge_keys(config(*current_keys), config(*backup_keys))
    assert text == config(*names)


@pytest.mark.parametrize(
    ("value", "key"),
    [
        (b"k8s:enc:secretbox:v1:key-1a:\x00\x01", "key-1a"),
        (b"k8s:enc:aescbc:v1:key1:\x00", "key1"),
        (b"k8s\x00\n\x0c\n\x02v1", ""),
        (b"", ""),
    ],
)
def test_key_name_is_read_from_the_stored_value_prefix(value: bytes, key: str) -> None:
    assert encryption.key_of(value) == key


METRICS = """process_start_time_seconds 1.7e+09
apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds{status="%s"} 1.8e+09
"""


@pytest.mark.parametrize(
    ("metrics", "timestamp"),
    [(METRICS % "success", 1.8e9), (METRICS % "failure", 1.7e9), ("process_start_time_seconds 5\n", 5.0), ("", 0.0)],
)
def test_config_load_time_is_last_successful_reload_or_process_start(metrics: str, timestamp: float) -> None:
    assert encryption.last_load_time(metrics) == timestamp


class PagedEtcd:
    """A fake etcd that returns two values per page."""

    def __init__(self, values: Mapping[bytes, bytes]) -> None:
        self.values = dict(sorted(values.items()))
        self.requests = 0

    def post(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        assert path == "kv/range"
        self.requests += 1
        start, end = base64.b64decode(body["key"]), base64.b64decode(body["range_end"])
        found = [(key, value) for key, value in self.values.items() if start <= key < end]
        kvs = [
            {"key": base64.b64encode(key).decode(), "value": base64.b64encode(value).decode()}
            for key, value in found[:2]
        ]
        return {"kvs": kvs, "more": len(found) > 2}


def test_only_secrets_are_counted_by_key_across_pages() -> None:
    values = {f"/registry/secrets/a/{n}".encode(): b"k8s:enc:secretbox:v1:key-1a:" for n in range(5)}
    values |= {b"/registry/secretsx/a": b"", b"/registry/configmaps/a": b"", b"/registry/secrets/b/0": b"k8s\x00"}
    etcd = PagedEtcd(values)
    assert encryption.count_by_key(encryption.stored_secrets(etcd)) == {"key-1a": 5, "": 1}
    assert etcd.requests == 3
