# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Redis and Sentinel client that uses only the standard library, with TLS, authentication and pipelining.

The protocol is RESP2 (https://redis.io/docs/latest/develop/reference/protocol-spec/): every reply is a string, an
integer, None, a list of these, or an Error.
"""

from __future__ import annotations

import socket
import ssl
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, BinaryIO, Union

from .._host.login import Login, Refused
from .._host.run import Failed

Argument = Union[str, int]


class Unreachable(Failed):
    """The server does not respond, or does not speak the Redis protocol."""


@dataclass(frozen=True)
class Error:
    """An error reply. The first word of `text` is the error code."""

    text: str


@dataclass(frozen=True)
class Access:
    """Connection settings for all servers and Sentinels.

    ca: the file with the CAs that sign their certificates. passwords: the candidates; a client uses the first one that
    the server accepts. timeout: in seconds, for every socket operation. name: the name that a certificate must match
    (defaults to the host).
    """

    ca: str
    user: str
    passwords: Sequence[str] = field(repr=False)
    timeout: float = 5
    name: str = ""

    def client(self, address: str) -> Client:
        """Return a client for the member or Sentinel at `host:port`."""
        return Client(*split_address(address), self)

    def call(self, address: str, *words: Argument) -> Any:
        """Send one command on a connection of its own, as `Client.call` does."""
        with self.client(address) as client:
            return client.call(*words)


class Client:
    """A connection that opens on the first command. Use it as a context manager to close it."""

    def __init__(self, host: str, port: int, access: Access) -> None:
        """Store the connection settings without connecting."""
        self.host, self.port, self.access = host, port, access
        self.server = f"{host}:{port}"
        self._stream: tuple[socket.socket, BinaryIO] | None = None

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_exception: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the connection."""
        for part in self._stream or ():
            part.close()
        self._stream = None

    def call(self, *words: Argument) -> Any:
        """Send one command and return its reply. Raises Unreachable, Refused, or Failed for an error reply."""
        return self.call_all([words])[0]

    def call_all(self, commands: Sequence[Sequence[Argument]]) -> list[Any]:
        """Send all commands at once and return their replies. Raises like `call`."""
        return self.checked(commands, self.pipeline(commands))

    def checked(self, commands: Sequence[Sequence[Argument]], replies: list[Any]) -> list[Any]:
        """Return the replies to the commands. Raises Failed for the first error among them."""
        for words, reply in zip(commands, replies):
            if isinstance(reply, Error):
                raise Failed(f"redis {self.server} rejected {' '.join(map(str, words[:2]))}: {reply.text}")
        return replies

    def pipeline(self, commands: Sequence[Sequence[Argument]]) -> list[Any]:
        """Send all commands at once and return their replies, including errors. Raises Unreachable and Refused."""
        if self._stream is None:
            self.log_in()
        return self._exchange(commands)

    def call_unauthenticated(self, *words: Argument) -> Any:
        """Send a command without authenticating. A secured server returns an Error. Raises Unreachable."""
        return self._exchange([words])[0]

    def _connect(self) -> tuple[socket.socket, BinaryIO]:
        try:
            context = ssl.create_default_context(cafile=self.access.ca)
            tcp_socket = socket.create_connection((self.host, self.port), self.access.timeout)
            tls_socket = context.wrap_socket(tcp_socket, server_hostname=self.access.name or self.host)
        except (OSError, ValueError) as error:
            raise Unreachable(f"redis {self.server} is not responding: {error}") from error
        self._stream = tls_socket, tls_socket.makefile("rb")
        return self._stream

    def log_in(self) -> None:
        """Connect and authenticate. Raises Unreachable and Refused."""
        self._connect()
        message = "no password is available"
        for password in self.access.passwords:
            reply = self._exchange([("AUTH", self.access.user, password)])[0]
            if not isinstance(reply, Error):
                return
            message = reply.text
        self.close()
        bad_credentials = "WRONGPASS" in message or not self.access.passwords
        raise (Refused if bad_credentials else Unreachable)(
            f"redis {self.server} did not authenticate {self.access.user}: {message}"
        )

    def _exchange(self, commands: Sequence[Sequence[Argument]]) -> list[Any]:
        try:
            writer, reader = self._stream or self._connect()
            writer.sendall(b"".join(map(encode, commands)))
            return [_read_reply(reader) for _ in commands]
        except (OSError, ValueError, IndexError) as error:
            self.close()
            raise Unreachable(f"redis {self.server} is not responding: {error}") from error


def _read_reply(reader: BinaryIO) -> Any:
    line = _read(reader)
    kind, rest = line[:1], line[1:]
    if kind == b"+":
        return rest.decode()
    if kind == b"-":
        return Error(rest.decode(errors="replace"))
    if kind == b":":
        return int(rest)
    if kind == b"$":
        return None if int(rest) < 0 else _read(reader, int(rest)).decode(errors="surrogateescape")
    if kind == b"*":
        return None if int(rest) < 0 else [_read_reply(reader) for _ in range(int(rest))]
    raise ValueError(f"a reply that starts with {kind!r} is not a valid Redis reply")


def _read(reader: BinaryIO, size: int = 0) -> bytes:
    """Read `size` bytes of any kind and the rest of their line, and return them without the line ending."""
    data = reader.read(size)
    rest = reader.readline()
    if not rest.endswith(b"\n"):
        raise OSError("the server closed the connection")
    return data + rest[:-2]


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in to one server, as the login check for Redis passwords."""
    with Client(host, login.port, Access(login.ca, user, [password], 10, login.name)) as client:
        client.log_in()


def encode(words: Sequence[Argument]) -> bytes:
    """Encode a command in RESP."""
    parts = [str(word).encode(errors="surrogateescape") for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


def parse_pairs(flat: Sequence[Any] | None) -> dict[str, Any]:
    """Convert a reply of alternating names and values to a mapping."""
    flat = flat or []
    return {str(flat[index]): flat[index + 1] for index in range(0, len(flat) - 1, 2)}


def parse_info(text: str) -> dict[str, str]:
    """Parse the output of INFO."""
    return dict(line.split(":", 1) for line in text.splitlines() if ":" in line and not line.startswith("#"))


def parse_fields(text: str, separator: str = ",") -> dict[str, str]:
    """Parse `name=value` fields, such as a replica in INFO or a line of CLIENT LIST."""
    return dict(part.split("=", 1) for part in text.split(separator) if "=" in part)


def split_address(address: str) -> tuple[str, int]:
    """Split `host:port` into host and port. Raises Failed."""
    host, _, port = address.rpartition(":")
    if not host or not port.isdigit():
        raise Failed(f"'{address}' is not a valid address; use the format 10.77.1.11:6379")
    return host.strip("[]"), int(port)
