# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The wire format of a bundle: a JSON request and its file contents in one payload.

Layout: the length of the JSON header (8 bytes, big-endian), the header, then the concatenated contents. The header is
`{"request": {...}, "contents": [[sha256, size], ...]}`. As a module argument, the payload is compressed and
base64-encoded. Large bundles are sent as an uncompressed file, so that contents are read in place and not all at once.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import json
import os
import struct
import zlib
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import IO, Any

CHUNK = 1024 * 1024
_LENGTH = struct.Struct(">Q")


class Damaged(ValueError):
    """A content does not match its hash."""

    def __init__(self, sha256: str):
        super().__init__(f"content {sha256} is corrupt")
        self.sha256 = sha256


class Content:
    """The bytes of one file: in memory, or a slice of a file.

    `sha256` is its lower-case hex digest and `size` its length in bytes; `copy_to` checks both.
    """

    def __init__(self, sha256: str, size: int, data: bytes | None = None, path: Path | None = None, offset: int = 0):
        self.sha256 = sha256
        self.size = size
        self._data = data
        self._path = path
        self._offset = offset

    @classmethod
    def of_bytes(cls, data: bytes) -> Content:
        return cls(hashlib.sha256(data).hexdigest(), len(data), data=data)

    @classmethod
    def of_file(cls, path: Path) -> Content:
        """Hash a file without holding it in memory. Raises OSError."""
        digest, size = hash_file(path)
        return cls(digest, size, path=path)

    def chunks(self) -> Iterator[bytes]:
        """Yield the bytes in chunks. Raises OSError, or Damaged if the file is truncated."""
        if self._data is not None:
            yield self._data
            return
        assert self._path is not None  # noqa: S101 - either data or path is always set
        with self._path.open("rb") as stream:
            stream.seek(self._offset)
            remaining = self.size
            while remaining:
                chunk = stream.read(min(CHUNK, remaining))
                if not chunk:
                    raise Damaged(self.sha256)
                remaining -= len(chunk)
                yield chunk

    def copy_to(self, stream: IO[bytes]) -> None:
        """Write the content to a stream. Raises OSError, Damaged."""
        digest = hashlib.sha256()
        for chunk in self.chunks():
            digest.update(chunk)
            stream.write(chunk)
        if digest.hexdigest() != self.sha256:
            raise Damaged(self.sha256)

    def read(self) -> bytes:
        return b"".join(self.chunks())


def hash_file(path: Path) -> tuple[str, int]:
    """Return the SHA-256 (hex) and size in bytes of a regular file, without following symlinks. Raises OSError."""
    digest = hashlib.sha256()
    size = 0
    with os.fdopen(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_CLOEXEC), "rb") as stream:
        while chunk := stream.read(CHUNK):
            digest.update(chunk)
            size += len(chunk)
    return digest.hexdigest(), size


def _header(request: Mapping[str, Any], contents: Iterable[Content]) -> bytes:
    listing = [[content.sha256, content.size] for content in contents]
    text = json.dumps({"request": request, "contents": listing}, separators=(",", ":"), sort_keys=True).encode()
    return _LENGTH.pack(len(text)) + text


def pack(request: Mapping[str, Any], contents: Iterable[Content]) -> str:
    """Encode a request and its contents as one printable string for a module argument."""
    contents = list(contents)
    compressor = zlib.compressobj(6)
    parts = [compressor.compress(_header(request, contents))]
    parts += [compressor.compress(chunk) for content in contents for chunk in content.chunks()]
    parts.append(compressor.flush())
    return base64.b64encode(b"".join(parts)).decode()


def unpack(text: str) -> tuple[dict[str, Any], dict[str, Content]]:
    """Return the request and its contents by hash. Raises ValueError if the string is corrupt."""
    try:
        raw = zlib.decompress(base64.b64decode(text, validate=True))
        (length,) = _LENGTH.unpack_from(raw)
        header = json.loads(raw[_LENGTH.size : _LENGTH.size + length])
    except (binascii.Error, zlib.error, struct.error, ValueError) as error:
        raise ValueError(f"the bundle was corrupted in transit: {error}") from error
    contents = {}
    offset = _LENGTH.size + length
    for sha256, size in header["contents"]:
        contents[sha256] = Content(sha256, size, data=raw[offset : offset + size])
        offset += size
    return header["request"], contents


def write_file(stream: IO[bytes], contents: Iterable[Content]) -> None:
    """Write contents as a file for `read_file`. Raises OSError."""
    contents = list(contents)
    stream.write(_header({}, contents))
    for content in contents:
        for chunk in content.chunks():
            stream.write(chunk)


def read_file(path: Path) -> dict[str, Content]:
    """Return a file's contents by hash, without loading them. Raises OSError, or ValueError if the file is corrupt."""
    with path.open("rb") as stream:
        try:
            (length,) = _LENGTH.unpack(stream.read(_LENGTH.size))
            header = json.loads(stream.read(length))
        except (struct.error, ValueError) as error:
            raise ValueError(f"{path} was corrupted in transit: {error}") from error
    contents = {}
    offset = _LENGTH.size + length
    for sha256, size in header["contents"]:
        contents[sha256] = Content(sha256, size, path=path, offset=offset)
        offset += size
    return contents
