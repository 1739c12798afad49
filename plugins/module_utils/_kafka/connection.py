# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A TLS connection to one listener of a Kafka server."""

from __future__ import annotations

import socket
import ssl
import struct
from collections.abc import Mapping, Sequence
from io import BytesIO
from typing import Any

from .._host.run import Failed
from . import codec

CONNECT_TIMEOUT = 3
_CLIENT_ID = b"holdfast"


class Unreachable(Failed):
    """The server did not respond. A request that was sent may have been applied."""


class Connection:
    """All methods raise Unreachable. timeout: seconds to wait for a response."""

    def __init__(self, address: tuple[str, int], tls: ssl.SSLContext, timeout: float, name: str = "") -> None:
        self.name = f"{address[0]}:{address[1]}"
        try:
            with socket.create_connection(address, CONNECT_TIMEOUT) as plain:
                plain.settimeout(timeout)
                self._socket = tls.wrap_socket(plain, server_hostname=name or address[0])
        except OSError as error:
            raise Unreachable(f"{self.name}: {error}") from error

    def close(self) -> None:
        """Close the connection."""
        self._socket.close()

    def exchange(self, key: int, version: int, body: bytes) -> BytesIO:
        """Send a request, and return the response after its correlation ID."""
        request = struct.pack(">hhih", key, version, 0, len(_CLIENT_ID)) + _CLIENT_ID + body
        try:
            self._socket.sendall(struct.pack(">i", len(request)) + request)
            with self._socket.makefile("rb") as stream:
                size = int.from_bytes(stream.read(4), "big")
                response = stream.read(size)
        except OSError as error:
            raise Unreachable(f"{self.name}: {error}") from error
        if not size or len(response) < size:
            raise Unreachable(f"{self.name} closed the connection")
        return BytesIO(response[4:])

    def call(
        self,
        key: int,
        version: int,
        request: Sequence[codec.Field],
        response: Sequence[codec.Field],
        message: Mapping[str, Any],
    ) -> dict[str, Any]:
        """Send a message with the flexible encoding, whose headers end with tagged fields."""
        stream = self.exchange(key, version, codec.encode((), {}) + codec.encode(request, message))
        try:
            codec.decode((), stream)
            return codec.decode(response, stream)
        except (ValueError, struct.error) as error:
            raise Unreachable(f"{self.name} sent an invalid response: {error}") from error
