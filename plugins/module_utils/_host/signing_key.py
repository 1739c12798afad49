# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select an OpenPGP public key by its fingerprint, on hosts that have no GnuPG.

Source: RFC 4880, sections 4.2 (packet headers), 6 (ASCII armor), 11.1 (the packets of a key) and 12.2 (fingerprints).
"""

from __future__ import annotations

import base64
import hashlib
import re
import textwrap
from collections.abc import Iterator

from .run import Failed

BEGIN, END = "-----BEGIN PGP PUBLIC KEY BLOCK-----", "-----END PGP PUBLIC KEY BLOCK-----"
_PRIMARY_KEY = 6
#: The packets that belong to the preceding primary key: signature, user ID, subkey and user attribute.
_PARTS = (2, 13, 14, 17)


def select(content: bytes, fingerprint: str) -> str:
    """Return only the key with this version 4 fingerprint, ASCII-armored. content: keys, armored or binary.

    Its subkeys are kept: apt trusts one only if the primary key has signed it. Raises Failed if the key is absent.
    """
    keys: dict[str, bytes] = {}
    current = ""
    try:
        for tag, header, body in _packets(_dearmor(content)):
            if tag == _PRIMARY_KEY:
                hashed = b"\x99" + len(body).to_bytes(2, "big") + body
                current = hashlib.sha1(hashed, usedforsecurity=False).hexdigest().upper()
            elif tag not in _PARTS:
                current = ""
            if current:
                keys[current] = keys.get(current, b"") + header + body
    except (ValueError, IndexError, OverflowError) as error:
        raise Failed("not an OpenPGP public key") from error
    if fingerprint not in keys:
        raise Failed(f"expected the fingerprint {fingerprint}, but found {', '.join(keys) or 'no key'}")
    return _armor(keys[fingerprint])


def _dearmor(content: bytes) -> bytes:
    blocks = re.findall(f"{BEGIN}(.*?){END}", content.decode("latin-1"), re.DOTALL)
    # The pattern excludes the armor headers, which have a colon, and the checksum, which starts with an equals sign.
    data = ("".join(re.findall(r"^\s*([A-Za-z0-9+/]+=*)\s*$", block, re.MULTILINE)) for block in blocks)
    return b"".join(map(base64.b64decode, data)) if blocks else content


def _packets(data: bytes) -> Iterator[tuple[int, bytes, bytes]]:
    """Yield the tag, header and body of each packet. Raises ValueError or IndexError for malformed data."""
    while data:
        if data[0] >> 6 == 0b10 and data[0] & 3 != 3:  # the old format
            tag, start = data[0] >> 2 & 15, 1 + (1 << (data[0] & 3))
            length = int.from_bytes(data[1:start], "big")
        elif data[0] >> 6 != 0b11 or 224 <= data[1] < 255:
            raise ValueError("not a packet of known length")
        elif data[1] < 192:
            tag, start, length = data[0] & 63, 2, data[1]
        elif data[1] < 224:
            tag, start, length = data[0] & 63, 3, ((data[1] - 192) << 8) + data[2] + 192
        else:
            tag, start, length = data[0] & 63, 6, int.from_bytes(data[2:6], "big")
        if len(data) < start + length:
            raise ValueError("truncated packet")
        yield tag, data[:start], data[start : start + length]
        data = data[start + length :]


def _armor(data: bytes) -> str:
    crc = 0xB704CE
    for byte in data:
        crc ^= byte << 16
        for _bit in range(8):
            crc = (crc << 1) ^ (0x1864CFB if crc & 0x800000 else 0)
    lines = textwrap.wrap(base64.b64encode(data).decode(), 64)
    return "\n".join([BEGIN, "", *lines, "=" + base64.b64encode(crc.to_bytes(3, "big")).decode(), END])
