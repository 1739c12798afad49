#!/usr/bin/python3
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert the state of Holdfast 0.2's collector for the upstream Collector: ``collector_migrate.py DIRECTORY``.

It runs before each start, and can be killed at any point. Queues have the same format and are renamed. File offsets
were protobuf and become JSON. Each file is a bbolt database with one bucket (https://github.com/etcd-io/bbolt).
"""

from __future__ import annotations

import base64
import json
import os
import shutil
import struct
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

QUEUES = {
    "exporter_elasticsearch__logs": "exporter_otlp_grpc_queue_logs",
    "exporter_loki__logs": "exporter_otlp_grpc_queue_logs",
    "exporter_elasticsearch__traces": "exporter_otlp_grpc_queue_traces",
}
#: Page ID, type, number of elements, and number of overflow pages.
PAGE = struct.Struct("<QHHI")
#: Magic, version, page size, flags, root page, sequence, freelist page, number of pages, and transaction ID.
META = struct.Struct("<IIIIQQQQQ")
#: Flags, distance to the key, key size, and value size.
ELEMENT = struct.Struct("<IIII")
#: Root page, or 0 if the page follows inline, and sequence.
BUCKET = struct.Struct("<QQ")
MAGIC, LEAF_PAGE, META_PAGE, NO_FREELIST = 0xED0CDAED, 2, 4, 2**64 - 1


def checksum(data: bytes) -> bytes:
    """Return the 64-bit FNV-1a hash that follows a meta page's fields."""
    value = 0xCBF29CE484222325
    for byte in data:
        value = (value ^ byte) * 0x100000001B3 % 2**64
    return struct.pack("<Q", value)


def read_leaf(page: bytes) -> dict[bytes, bytes]:
    """Return the keys and values of a leaf page. Raises ValueError for another type of page."""
    _, kind, count, _ = PAGE.unpack_from(page)
    if kind != LEAF_PAGE:
        raise ValueError("not a leaf page")
    found = {}
    for at in range(PAGE.size, PAGE.size + count * ELEMENT.size, ELEMENT.size):
        _, distance, key_size, size = ELEMENT.unpack_from(page, at)
        value_at = at + distance + key_size
        found[page[at + distance : value_at]] = page[value_at : value_at + size]
    return found


def read_database(data: bytes) -> dict[bytes, bytes]:
    """Return the committed contents of a database with a few keys. Raises ValueError, KeyError or struct.error."""
    size = META.unpack_from(data, PAGE.size)[2]
    metas = [
        META.unpack_from(data, at)
        for at in (PAGE.size, size + PAGE.size)
        if data.startswith(checksum(data[at : at + META.size]), at + META.size)
    ]
    bucket = read_leaf(data[max(metas, key=lambda meta: meta[8])[4] * size :])[b"default"]
    root = BUCKET.unpack_from(bucket)[0]
    return read_leaf(data[root * size :] if root else bucket[BUCKET.size :])


def database(key: bytes, value: bytes) -> bytes:
    """Return a database with one key."""
    size = os.sysconf("SC_PAGE_SIZE")

    def leaf(number: int, flags: int, name: bytes, content: bytes) -> bytes:
        body = ELEMENT.pack(flags, ELEMENT.size, len(name), len(content)) + name + content
        overflow = (PAGE.size + len(body) - 1) // size
        return (PAGE.pack(number, LEAF_PAGE, 1, overflow) + body).ljust((overflow + 1) * size, b"\0")

    leaves = leaf(2, 1, b"default", BUCKET.pack(3, 0)) + leaf(3, 0, key, value)
    pages = b""
    for number in (0, 1):
        meta = META.pack(MAGIC, 2, size, 0, 2, 0, NO_FREELIST, 2 + len(leaves) // size, number)
        pages += (PAGE.pack(number, META_PAGE, 0, 0) + meta + checksum(meta)).ljust(size, b"\0")
    return pages + leaves


def protobuf_fields(data: bytes) -> Iterator[tuple[int, Any]]:
    """Yield the number and value of each field in a message that has only integers and length-delimited fields."""
    at = 0

    def varint() -> int:
        nonlocal at
        value = shift = 0
        while True:
            byte, at = data[at], at + 1
            value, shift = value | (byte & 0x7F) << shift, shift + 7
            if not byte & 0x80:
                return value

    while at < len(data):
        tag, value = varint(), varint()
        if tag & 7:
            at += value
            yield tag >> 3, data[at - value : at]
        else:
            yield tag >> 3, value


def offsets(data: bytes) -> bytes:
    """Convert the database of a file receiver."""
    key = b"file_input.knownFiles"
    value = read_database(data).get(key, b"")
    if value[:1].isdigit():  # converted by a run that was killed
        return data
    files = [
        {
            "Fingerprint": {"first_bytes": base64.b64encode(dict(protobuf_fields(fields[1])).get(1, b"")).decode()},
            "Offset": fields.get(2, 0),
            "RecordNum": fields.get(3, 0),
            "FileAttributes": json.loads(fields.get(4, b"{}")),
        }
        for fields in (dict(protobuf_fields(file)) for _, file in protobuf_fields(value))
    ]
    return database(key, "".join(f"{json.dumps(item)}\n" for item in (len(files), *files)).encode())


def cursor(data: bytes) -> bytes:
    """Return the cursor in the database of the journal receiver."""
    return read_database(data).get(b"journald.cursor", b"")


def convert(source: Path, target: Path, conversion: Callable[[bytes], bytes]) -> None:
    """Replace the target atomically with the converted source."""
    try:
        content = conversion(source.read_bytes())
    except (ValueError, LookupError, struct.error) as error:
        print(f"{source} is unreadable, so its logs are read from the beginning: {error!r}", file=sys.stderr)
        content = b""
    staging = target.with_name("converted")
    with staging.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    staging.replace(target)


def remove_metrics(directory: Path) -> None:
    """Remove the old collector's metrics. A failure is logged, because it must not keep the new one from starting."""
    try:
        shutil.rmtree(directory)
    except FileNotFoundError:
        pass
    except OSError as error:
        print(f"{directory} has stale metrics and must be removed manually: {error}", file=sys.stderr)


def migrate(directory: Path) -> None:
    """Convert the old state, if there is any. The journal receiver's database marks it, and is deleted last."""
    journal = directory / "receiver_journald_"
    if not journal.exists():
        return
    # A site that changed its backend has two log queues. The newer one was in use.
    queues = [directory / name for name in QUEUES if (directory / name).exists()]
    for old in sorted(queues, key=lambda path: -path.stat().st_mtime):
        if not (directory / QUEUES[old.name]).exists():
            old.rename(directory / QUEUES[old.name])
    for path in sorted(directory.glob("receiver_filelog_*")):
        convert(path, path, offsets)
    convert(journal, directory / "migrated-cursor", cursor)
    remove_metrics(directory / "metrics")
    journal.unlink()


if __name__ == "__main__":
    migrate(Path(sys.argv[1]))
