# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the output of `consul kv export`: a JSON list of objects with `key`, `flags` and a base64 `value`."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from .._host.run import Failed

FIELDS = ("key", "flags", "value", "namespace", "partition")


class Pair(NamedTuple):
    """One KV pair. Bytes of the value that are not valid UTF-8 are escaped as surrogates."""

    key: str
    value: str
    flags: int


def pairs(file: str, content: Any) -> Iterator[Pair]:
    """Yield the KV pairs of one export. Raises Failed with the file and key, but never a value."""
    if not isinstance(content, list):
        raise Failed(f"{file}: not an export of `consul kv export`, which is a list of objects with key and value")
    for number, item in enumerate(content, 1):
        if not isinstance(item, Mapping) or not isinstance(item.get("key"), str):
            raise Failed(f"{file}: item {number} has no `key`; create the file with `consul kv export`")
        where, flags = f"{file}: {item['key']}", item.get("flags", 0)
        unknown = sorted(set(item) - set(FIELDS))
        if unknown:
            raise Failed(f"{where}: unknown field {unknown[0]}; an export has key, flags and value")
        if any(item.get(field) not in (None, "", "default") for field in ("namespace", "partition")):
            raise Failed(f"{where}: namespaces and partitions are not supported")
        if isinstance(flags, bool) or not isinstance(flags, int) or not 0 <= flags < 2**64:
            raise Failed(f"{where}: flags must be a non-negative integer")
        try:
            value = base64.b64decode(item["value"], validate=True)
        except (KeyError, TypeError, ValueError):
            raise Failed(f"{where}: value is missing or not base64") from None
        yield Pair(item["key"], value.decode(errors="surrogateescape"), flags)
