# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a RabbitMQ login as an application would, with a minimal AMQP 0-9-1 handshake over TLS.

The management API is not an option, because only some users can access it. The server sends Connection.Start, the
client replies with its password, and the server either continues (Connection.Tune) or closes the connection. Sources:
amqp-xml-doc0-9-1, section 4.2, and rabbitmq.com/docs/auth-notification.
"""

from __future__ import annotations

import socket
import ssl
import struct

from .._host.login import Login, Refused
from .._host.run import Failed

_CONNECTION, _START_OK, _TUNE, _CLOSE = 10, 11, 30, 50
_FRAME_END = b"\xce"
#: The client capability that makes the server report why authentication failed.
_CAPABILITY = "authentication_failure_close"
#: Timeout in seconds for every socket operation.
_TIMEOUT = 10


def _short_string(text: str) -> bytes:
    raw = text.encode()
    return bytes([len(raw)]) + raw


def _long_string(raw: bytes) -> bytes:
    return struct.pack(">I", len(raw)) + raw


def start_ok_frame(user: str, password: str) -> bytes:
    """Build the Connection.StartOk frame with the credentials."""
    properties = _short_string("capabilities") + b"F" + _long_string(_short_string(_CAPABILITY) + b"t\x01")
    secret = f"\0{user}\0{password}".encode()
    arguments = _long_string(properties) + _short_string("PLAIN") + _long_string(secret) + _short_string("en_US")
    payload = struct.pack(">HH", _CONNECTION, _START_OK) + arguments
    return struct.pack(">BHI", 1, 0, len(payload)) + payload + _FRAME_END


def _read_exactly(stream: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        part = stream.recv(size - len(data))
        if not part:
            raise ConnectionResetError("the server closed the connection")
        data += part
    return data


def _read_method(stream: socket.socket) -> tuple[int, bytes]:
    """Read the next frame and return its method ID and arguments."""
    _, _, size = struct.unpack(">BHI", _read_exactly(stream, 7))
    payload = _read_exactly(stream, size + 1)
    return int(struct.unpack(">HH", payload[:4])[1]), payload[4:-1]


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in to one member. Raises Refused if the login is rejected, or Failed if the result is unknown."""
    address = f"{host}:{login.port}"
    try:
        context = ssl.create_default_context(cafile=login.ca)
        with (
            socket.create_connection((host, login.port), _TIMEOUT) as plain,
            context.wrap_socket(plain, server_hostname=login.name) as stream,
        ):
            stream.sendall(b"AMQP\x00\x00\x09\x01")
            _read_method(stream)
            stream.sendall(start_ok_frame(user, password))
            method, arguments = _read_method(stream)
    except (OSError, ValueError, struct.error) as error:
        raise Failed(f"{address}: {error}") from error
    if method == _CLOSE:
        raise Refused(f"{address}: {arguments[3 : 3 + arguments[2]].decode(errors='replace')}")
    if method != _TUNE:
        raise Failed(f"{address}: unexpected method {method} in response to the login")
