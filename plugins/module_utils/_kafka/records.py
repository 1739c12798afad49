# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Just enough of Kafka's record format to see how far MirrorMaker is: https://kafka.apache.org/documentation/#recordbatch."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from io import BytesIO
from typing import NamedTuple

from .._host.run import Failed
from .client import Client, require
from .codec import read_varint
from .offsets import CONSUMER, Key

#: Base offset, length, attributes, last offset delta, producer ID and number of records.
_HEADER = struct.Struct(">qi9xhi16xq6xi")
#: The bytes that a batch's length does not count.
_UNCOUNTED = 12
_COMPRESSED, _CONTROL, _READ_COMMITTED = 0x07, 0x20, 1


class Batch(NamedTuple):
    """visible: whether a consumer of committed records gets any from it."""

    first: int
    last: int
    visible: bool
    attributes: int
    body: bytes

    def records(self) -> Iterator[tuple[bytes, bytes]]:
        """Yield the keys and values, which are empty if they are null. Raises Failed."""
        if self.attributes & _COMPRESSED:
            raise Failed("MirrorMaker's offsets are compressed; set compression.type of their topic to producer")
        stream = BytesIO(self.body)
        while stream.tell() < len(self.body):
            record = BytesIO(_read_sized(stream)[1:])
            for _delta in ("time", "offset"):
                read_varint(record)
            yield _read_sized(record), _read_sized(record)


def _read_sized(stream: BytesIO) -> bytes:
    """A length is zigzag encoded, so -1 is 1."""
    return stream.read(read_varint(stream) >> 1)


def parse(data: bytes, aborted: list[tuple[int, int]]) -> Iterator[Batch]:
    """Yield the complete batches of a response. aborted: the first offset and producer of its aborted transactions."""
    position, pending, aborting = 0, sorted(aborted), set()
    while position + _HEADER.size <= len(data):
        first, length, attributes, delta, producer, count = _HEADER.unpack_from(data, position)
        start, position = position + _HEADER.size, position + _UNCOUNTED + length
        if position > len(data):
            return
        while pending and pending[0][0] <= first + delta:
            aborting.add(pending.pop(0)[1])
        visible = count > 0 and not attributes & _CONTROL and producer not in aborting
        if attributes & _CONTROL:
            aborting.discard(producer)
        yield Batch(first, first + delta, visible, attributes, data[start:position])


def fetch(client: Client, leader: str, key: Key, offset: int, size: int) -> list[Batch]:
    """Return about `size` bytes from an offset, up to the first open transaction. Raises Failed."""
    epochs = dict.fromkeys(("CurrentLeaderEpoch", "LastFetchedEpoch", "LogStartOffset"), -1)
    partition = {"Partition": key[1], "FetchOffset": offset, "PartitionMaxBytes": size, **epochs}
    response = client.call(
        "Fetch", leader, ReplicaId=CONSUMER, MaxBytes=size, IsolationLevel=_READ_COMMITTED, SessionEpoch=-1,
        Topics=[{"Topic": key[0], "Partitions": [partition]}], ForgottenTopicsData=[], RackId="",
    )  # fmt: skip
    [result] = response["Responses"][0]["Partitions"]
    require([result], [f"{key[0]}-{key[1]}"])
    aborted = [(one["FirstOffset"], one["ProducerId"]) for one in result["AbortedTransactions"]]
    return list(parse(result["Records"] or b"", aborted))
