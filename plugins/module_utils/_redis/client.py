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
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Union

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

Argument = Union[str, int]


class Unreachable(Failed):
    """The server does not respond, or does not speak the Redis protocol."""


class Refused(Failed):
    """The server rejected the user name or password."""


@dataclass(frozen=True)
class Error:
    """An error reply. The first word of `text` is the error code."""

    text: str


@dataclass(frozen=True)
class Server:
    """Connection settings of a server.

    ca: the file with the CAs that sign its certificate. name: the name that the certificate must match (defaults to
    the host). timeout: in seconds, for every socket operation.
    """

    host: str
    port: int
    ca: str
    name: str = ""
    timeout: float = 5

    def __str__(self) -> str:
        return f"{self.host}:{self.port}"


class Client:
    """A connection that opens on the first command. Use it as a context manager to close it."""

    def __init__(self, server: Server, user: str, passwords: Sequence[str]) -> None:
        """Store the credentials. The client uses the first password that the server accepts."""
        self.server, self.user, self.passwords = server, user, list(passwords)
        self._stream: ssl.SSLSocket | None = None
        self._rest = b""

    def __enter__(self) -> Client:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.close()

    def close(self) -> None:
        """Close the connection."""
        if self._stream:
            self._stream.close()
        self._stream, self._rest = None, b""

    def call(self, *words: Argument) -> Any:
        """Send one command and return its reply. Raises Unreachable, Refused, or Failed for an error reply."""
        reply = self.pipeline([words])[0]
        if isinstance(reply, Error):
            raise Failed(f"redis {self.server} rejected {' '.join(map(str, words[:2]))}: {reply.text}")
        return reply

    def pipeline(self, commands: Sequence[Sequence[Argument]]) -> list[Any]:
        """Send all commands at once and return their replies, including errors. Raises Unreachable and Refused."""
        if self._stream is None:
            self.log_in()
        return self._exchange(commands)

    def call_unauthenticated(self, *words: Argument) -> Any:
        """Send a command without authenticating. A secured server returns an Error. Raises Unreachable."""
        self._connect()
        return self._exchange([words])[0]

    def _connect(self) -> None:
        try:
            context = ssl.create_default_context(cafile=self.server.ca)
            tcp_socket = socket.create_connection((self.server.host, self.server.port), self.server.timeout)
            self._stream = context.wrap_socket(tcp_socket, server_hostname=self.server.name or self.server.host)
        except (OSError, ValueError) as error:
            raise Unreachable(f"redis {self.server} is not responding: {error}") from error

    def log_in(self) -> None:
        """Connect and authenticate. Raises Unreachable and Refused."""
        self._connect()
        message = "no password is available"
        for password in self.passwords:
            reply = self._exchange([("AUTH", self.user, password)])[0]
            if not isinstance(reply, Error):
                return
            message = reply.text
        self.close()
        bad_credentials = "WRONGPASS" in message or not self.passwords
        raise (Refused if bad_credentials else Unreachable)(
            f"redis {self.server} did not authenticate {self.user}: {message}"
        )

    def _require_stream(self) -> ssl.SSLSocket:
        if self._stream is None:
            raise OSError("the connection is closed")
        return self._stream

    def _exchange(self, commands: Sequence[Sequence[Argument]]) -> list[Any]:
        try:
            self._require_stream().sendall(b"".join(map(encode, commands)))
            return [self._read_reply() for _ in commands]
        except (OSError, ValueError, IndexError) as error:
            self.close()
            raise Unreachable(f"redis {self.server} is not responding: {error}") from error

    def _read_reply(self) -> Any:
        line = self._read_line()
        kind, rest = line[:1], line[1:]
        if kind == b"+":
            return rest.decode()
        if kind == b"-":
            return Error(rest.decode(errors="replace"))
        if kind == b":":
            return int(rest)
        if kind == b"$":
            return None if int(rest) < 0 else self._read_bulk(int(rest)).decode(errors="surrogateescape")
        if kind == b"*":
            return None if int(rest) < 0 else [self._read_reply() for _ in range(int(rest))]
        raise ValueError(f"a reply that starts with {kind!r} is not a valid Redis reply")

    def _fill_buffer(self) -> None:
        chunk = self._require_stream().recv(1 << 16)
        if not chunk:
            raise OSError("the server closed the connection")
        self._rest += chunk

    def _read_line(self) -> bytes:
        while b"\r\n" not in self._rest:
            self._fill_buffer()
        line, _, self._rest = self._rest.partition(b"\r\n")
        return line

    def _read_bulk(self, count: int) -> bytes:
        while len(self._rest) < count + 2:
            self._fill_buffer()
        data, self._rest = self._rest[:count], self._rest[count + 2 :]
        return data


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


def split_address(address: str) -> tuple[str, int]:
    """Split `host:port` into host and port. Raises Failed."""
    host, _, port = address.rpartition(":")
    if not host or not port.isdigit():
        raise Failed(f"'{address}' is not a valid address; use the format 10.77.1.11:6379")
    return host.strip("[]"), int(port)
