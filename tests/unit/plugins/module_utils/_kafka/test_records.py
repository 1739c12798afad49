# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which batches a consumer of committed records gets."""

from __future__ import annotations

import struct

from ansible_collections.holdfast.platform.plugins.module_utils._kafka import records

DATA, MARKER = 0x10, 0x30


def batch(offset: int, attributes: int, producer: int, body: bytes = b"", count: int = 1) -> bytes:
    rest = struct.pack(">ibIhiqqqhii", 0, 2, 0, attributes, 0, 0, 0, producer, 0, 0, count) + body
    return struct.pack(">qi", offset, len(rest)) + rest


def test_markers_and_aborted_transactions_are_invisible() -> None:
    kinds = [(DATA, 7), (DATA, 8), (MARKER, 7), (MARKER, 8), (DATA, 7), (MARKER, 7)]
    data = b"".join(batch(offset, *kind) for offset, kind in enumerate(kinds))
    assert [one.first for one in records.parse(data, [(0, 7)]) if one.visible] == [1, 4]


def test_a_batch_that_compaction_has_emptied_is_invisible_and_a_partial_one_is_left_out() -> None:
    data = batch(0, 0, -1, count=0) + batch(1, 0, -1, b"12345")[:-1]
    assert [one.visible for one in records.parse(data, [])] == [False]


def test_keys_and_values_are_read() -> None:
    body = b"\x12\0\0\0\x02k\x04vv\0" + b"\x0e\0\0\x02\x02k\x01\0"
    [one] = records.parse(batch(0, 0, -1, body, count=2), [])
    assert list(one.records()) == [(b"k", b"vv"), (b"k", b"")]
