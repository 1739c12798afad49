# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A minimal PostgreSQL login using only the standard library, because client-only hosts have no driver.

Sources: the manual's chapter "Frontend/Backend Protocol" (messages, SASL authentication), RFC 5802, RFC 7677 (SCRAM).
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import re
import secrets
import socket
import ssl
import struct

from .._host.login import Login, Refused
from .._host.run import Failed
from .scram import prepare

#: The message that requests TLS (Frontend/Backend Protocol, SSLRequest). A server that supports TLS responds with "S".
SSL_REQUEST = struct.pack("!ii", 8, 80877103)
_PROTOCOL = 196608  # 3.0
#: Timeout in seconds for each socket operation.
_TIMEOUT = 10
#: The pg_hba.conf keyword for a replication connection, which has no database.
REPLICATION = "replication"
_OK, _CLEARTEXT, _SASL, _SASL_CONTINUE, _SASL_FINAL = 0, 3, 10, 11, 12


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in over TLS with SCRAM-SHA-256, wait until the server is ready for queries, and disconnect.

    Raises Refused if the server rejects the user or password, and Failed for any other error.
    """
    where = f"{host}:{login.port}"
    try:
        with socket.create_connection((host, login.port), _TIMEOUT) as plain:
            plain.sendall(SSL_REQUEST)
            if plain.recv(1) != b"S":
                raise Failed(f"{where}: the server does not offer TLS")
            context = ssl.create_default_context(cafile=login.ca)
            with context.wrap_socket(plain, server_hostname=login.name) as stream:
                _Session(stream, where).log_in(user, password, login.database)
    except (OSError, struct.error, IndexError, ValueError) as error:
        raise Failed(f"{where}: {error}") from error


class _Session:
    def __init__(self, stream: socket.socket, where: str) -> None:
        self.stream, self.where = stream, where

    def log_in(self, user: str, password: str, database: str) -> None:
        fields = {"user": user, "database": database, "application_name": "holdfast"}
        if database == REPLICATION:
            fields = {"user": user, "replication": "true", "application_name": "holdfast"}
        body = b"".join(part.encode() + b"\0" for pair in fields.items() for part in pair) + b"\0"
        self.stream.sendall(struct.pack("!ii", len(body) + 8, _PROTOCOL) + body)
        exchange = _Scram(password)
        while True:
            kind, body = self._message()
            if kind == b"R":
                self._authenticate(exchange, body)
            elif kind == b"Z":
                self._send(b"X", b"")
                return

    def _authenticate(self, exchange: _Scram, body: bytes) -> None:
        code, rest = struct.unpack("!i", body[:4])[0], body[4:]
        if code == _SASL:
            if b"SCRAM-SHA-256" not in rest.split(b"\0"):
                raise Failed(f"{self.where}: the server does not offer SCRAM-SHA-256")
            first = exchange.first()
            self._send(b"p", b"SCRAM-SHA-256\0" + struct.pack("!i", len(first)) + first)
        elif code == _SASL_CONTINUE:
            self._send(b"p", exchange.final(rest))
        elif code == _SASL_FINAL:
            exchange.check(rest)
        elif code != _OK:
            method = "a cleartext password" if code == _CLEARTEXT else f"authentication of type {code}"
            raise Failed(f"{self.where}: the server requests {method}; only SCRAM-SHA-256 is supported")

    def _message(self) -> tuple[bytes, bytes]:
        kind = self._read_exactly(1)
        body = self._read_exactly(struct.unpack("!i", self._read_exactly(4))[0] - 4)
        if kind == b"E":
            fields = {part[:1]: part[1:].decode(errors="replace") for part in body.split(b"\0") if part}
            message = fields.get(b"M", "an error without a message")
            # PgBouncer returns a generic SQLSTATE (08P01), so match its messages. It sends the second one for a role
            # that cannot log in and that it has not seen before.
            auth_failed = any(text in message for text in ("authentication failed", "no such user"))
            refused = fields.get(b"C", "").startswith("28") or auth_failed
            raise (Refused if refused else Failed)(f"{self.where}: {message}")
        return kind, body

    def _read_exactly(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            part = self.stream.recv(count - len(data))
            if not part:
                raise Failed(f"{self.where}: the server closed the connection during the login")
            data += part
        return data

    def _send(self, kind: bytes, body: bytes) -> None:
        self.stream.sendall(kind + struct.pack("!i", len(body) + 4) + body)


class _Scram:
    """The client's side of SCRAM-SHA-256 without channel binding."""

    def __init__(self, password: str, nonce: str = "") -> None:
        self.password = prepare(password)
        self.nonce = nonce or base64.b64encode(secrets.token_bytes(18)).decode()
        self._signature = b""

    def first(self) -> bytes:
        return f"n,,n=,r={self.nonce}".encode()

    def final(self, server_first: bytes) -> bytes:
        match = re.fullmatch(rb"r=([^,]+),s=([^,]+),i=(\d+)(?:,.*)?", server_first)
        if match is None or not match[1].startswith(self.nonce.encode()) or len(match[1]) == len(self.nonce):
            raise Failed("the server's SCRAM message does not conform to RFC 5802")
        salted = hashlib.pbkdf2_hmac("sha256", self.password, base64.b64decode(match[2]), int(match[3]))
        without_proof = b"c=biws,r=" + match[1]
        message = f"n=,r={self.nonce},".encode() + server_first + b"," + without_proof
        client = _mac(salted, b"Client Key")
        signature = _mac(hashlib.sha256(client).digest(), message)
        self._signature = _mac(_mac(salted, b"Server Key"), message)
        return without_proof + b",p=" + base64.b64encode(bytes(a ^ b for a, b in zip(client, signature)))

    def check(self, server_final: bytes) -> None:
        """Raise Failed unless the server proves that it has the password's verifier."""
        if not hmac.compare_digest(server_final, b"v=" + base64.b64encode(self._signature)):
            raise Failed("the server could not prove that it knows the password")


def _mac(key: bytes, message: bytes) -> bytes:
    return hmac.new(key, message, hashlib.sha256).digest()


def offers_tls(plain: socket.socket) -> bool:
    """Return whether the server speaks the PostgreSQL protocol and offers TLS. Other servers reject the request."""
    try:
        plain.sendall(SSL_REQUEST)
        return plain.recv(1) == b"S"
    except OSError:
        return False
