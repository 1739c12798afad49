# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log in with SCRAM-SHA-512 (RFC 5802). This also runs on clients' hosts, which lack Kafka's message definitions."""

from __future__ import annotations

import hashlib
import hmac
import secrets
import struct
from base64 import b64decode, b64encode
from typing import Any

from .._host.login import Refused
from .._host.run import Failed
from .codec import Field
from .connection import Connection

MECHANISM, MECHANISM_ID, ITERATIONS = b"SCRAM-SHA-512", 2, 4096
_HANDSHAKE, _AUTHENTICATE, _AUTHENTICATION_FAILED = 17, 36, 58
_REQUEST = (Field("AuthBytes", "bytes"),)
_RESPONSE = (Field("ErrorCode", "int16"), Field("ErrorMessage", "string"), *_REQUEST, Field("Lifetime", "int64"))


def _salted(password: str, salt: bytes, iterations: int) -> bytes:
    return hashlib.pbkdf2_hmac("sha512", password.encode(), salt, iterations)


def credential(user: str, password: str) -> dict[str, Any]:
    """Return an item of `Upsertions`."""
    salt = secrets.token_bytes(24)
    salted = _salted(password, salt, ITERATIONS)
    return {"Name": user, "Mechanism": MECHANISM_ID, "Iterations": ITERATIONS, "Salt": salt, "SaltedPassword": salted}


def log_in(connection: Connection, user: str, password: str) -> None:
    """Raise Refused if the broker rejects the password, and Failed if the result is unknown. TLS proves the server."""

    def send(text: str) -> str:
        response = connection.call(_AUTHENTICATE, 2, _REQUEST, _RESPONSE, {"AuthBytes": text})
        if code := response["ErrorCode"]:
            error = Refused if code == _AUTHENTICATION_FAILED else Failed
            raise error(f"{connection.name}: {response['ErrorMessage']}")
        return str(response["AuthBytes"].decode())

    connection.exchange(_HANDSHAKE, 1, struct.pack(">h", len(MECHANISM)) + MECHANISM)
    first = f"n={user.replace('=', '=3D').replace(',', '=2C')},r={secrets.token_hex(16)}"
    challenge = send(f"n,,{first}")
    given = dict(part.split("=", 1) for part in challenge.split(","))
    key = hmac.digest(_salted(password, b64decode(given["s"]), int(given["i"])), b"Client Key", "sha512")
    final = f"c=biws,r={given['r']}"
    signature = hmac.digest(hashlib.sha512(key).digest(), f"{first},{challenge},{final}".encode(), "sha512")
    send(f"{final},p={b64encode(bytes(a ^ b for a, b in zip(key, signature))).decode()}")
