# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The leak search looks for the secret part of a private key, and only for that."""

from __future__ import annotations

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests import leaks


def test_only_lines_with_the_private_value_are_leaks():
    """In PKCS #8, the last line of a P-256 key is part of the public key, which certificates also contain."""
    key = ec.generate_private_key(ec.SECP256R1())
    pem = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
    needles = leaks.needles({"pki/key": [pem]})
    assert [bool(leaks.within(line, needles)) for line in pem.splitlines()] == [False, True, True, False, False]


def test_a_password_is_a_leak():
    assert leaks.within("password=not-a-key!", leaks.needles({"app/password": ["not-a-key!"]})) == {"app/password"}
