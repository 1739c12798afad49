# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka's messages, by the definitions in its own client library (docs/decisions/0050-kafka-client.md).

A message is a dictionary with the definitions' field names. Only versions with the flexible encoding are supported, and
tagged fields are skipped. https://kafka.apache.org/protocol describes the format.
"""

from __future__ import annotations

import json
import re
import struct
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path
from typing import Any

_FORMATS = {"bool": "?", "int8": "b", "int16": "h", "uint16": "H", "int32": "i", "int64": "q", "float64": "d"}
_FIXED = {name: struct.Struct(f">{code}") for name, code in {**_FORMATS, "uuid": "16s"}.items()}


@dataclass(frozen=True)
class Field:
    """A field of one version. type: that of its items, if it is an array. fields: those of a structure."""

    name: str
    type: str
    array: bool = False
    fields: tuple[Field, ...] = ()


def _includes(versions: str, version: int) -> bool:
    first, _, last = versions.rstrip("+").partition("-")
    return first != "none" and int(first) <= version and (versions.endswith("+") or version <= int(last or first))


def definition(jar: Path, name: str, version: int) -> tuple[int, tuple[Field, ...]]:
    """Return the API key and the fields of a message such as MetadataRequest. Raises OSError."""
    with zipfile.ZipFile(jar) as library:
        message = json.loads(re.sub(r"(?m)^\s*//.*", "", library.read(f"common/message/{name}.json").decode()))
    shared = {one["name"]: one["fields"] for one in message.get("commonStructs", ())}

    def select(fields: Sequence[Mapping[str, Any]]) -> tuple[Field, ...]:
        present = (one for one in fields if "tag" not in one and _includes(one["versions"], version))
        return tuple(
            Field(one["name"], kind, kind != one["type"], select(one.get("fields", shared.get(kind, ()))))
            for one in present
            for kind in [one["type"].removeprefix("[]")]
        )

    return message["apiKey"], select(message["fields"])


def _varint(number: int) -> bytes:
    return bytes([number]) if number < 1 << 7 else bytes([number & 0x7F | 0x80]) + _varint(number >> 7)


def encode(fields: Sequence[Field], message: Mapping[str, Any]) -> bytes:
    """Encode a structure. A missing value is zero, or null if it has a length."""
    return b"".join(_encode_field(field, message.get(field.name)) for field in fields) + b"\0"


def _encode_field(field: Field, value: Any) -> bytes:
    if not field.array:
        return _encode_item(field, value)
    return b"\0" if value is None else _varint(len(value) + 1) + b"".join(_encode_item(field, one) for one in value)


def _encode_item(field: Field, value: Any) -> bytes:
    if fixed := _FIXED.get(field.type):
        return bytes(fixed.size) if value is None else fixed.pack(value)
    if field.type not in ("string", "bytes"):
        return encode(field.fields, value)
    data = value.encode() if isinstance(value, str) else value
    return b"\0" if data is None else _varint(len(data) + 1) + data


def read_varint(stream: BytesIO) -> int:
    """Read an unsigned number of variable length."""
    (byte,) = stream.read(1)
    return byte if byte < 1 << 7 else byte & 0x7F | read_varint(stream) << 7


def decode(fields: Sequence[Field], stream: BytesIO) -> dict[str, Any]:
    """Decode a structure. Raises ValueError or struct.error."""
    message = {field.name: _decode_field(field, stream) for field in fields}
    for _ in range(read_varint(stream)):
        read_varint(stream)
        stream.read(read_varint(stream))
    return message


def _decode_field(field: Field, stream: BytesIO) -> Any:
    if field.array:
        return [_decode_item(field, stream) for _ in range(read_varint(stream) - 1)]
    return _decode_item(field, stream)


def _decode_item(field: Field, stream: BytesIO) -> Any:
    if fixed := _FIXED.get(field.type):
        return fixed.unpack(stream.read(fixed.size))[0]
    if field.type not in ("string", "bytes", "records"):
        return decode(field.fields, stream)
    if not (length := read_varint(stream)):
        return None
    data = stream.read(length - 1)
    return data.decode() if field.type == "string" else data
