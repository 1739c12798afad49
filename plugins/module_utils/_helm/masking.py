# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep secrets out of diffs and messages. A chart can copy any value into any object."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

from .._kubernetes.applyset import HIDDEN

#: A shorter string would also match unrelated text.
_SHORTEST = 6
_SECRET_KEY = re.compile(r"(?i)(pass(word|wd|phrase)?|secret|token|(api|access|private|secret)_?key)$")


def secret_values(values: Any, key: str = "") -> Iterator[str]:
    """Yield the strings whose key suggests a secret."""
    if isinstance(values, dict):
        for name, value in values.items():
            yield from secret_values(value, str(name))
    elif isinstance(values, list):
        for value in values:
            yield from secret_values(value, key)
    elif isinstance(values, str) and _SECRET_KEY.search(key):
        yield values


def forms(secrets: Iterable[str]) -> list[str]:
    """Return each secret as it is, as JSON escapes it and in base64, the longest first."""
    found = {
        form
        for secret in (secret.strip() for secret in secrets)
        if len(secret) >= _SHORTEST
        for form in (secret, json.dumps(secret)[1:-1], *_in_base64(secret.encode()))
    }
    return sorted(found, key=len, reverse=True)


def _in_base64(secret: bytes) -> Iterator[str]:
    """Yield a secret's encoding, and the characters that it alone determines at each offset within a longer text."""
    yield base64.b64encode(secret).decode()
    for skipped in range(3):
        rest = secret[skipped:]
        part = base64.b64encode(rest[: len(rest) // 3 * 3]).decode()
        if len(part) >= _SHORTEST:
            yield part


def mask(value: Any, hidden: list[str]) -> Any:
    """Return a result with the `forms` of secrets replaced in all its strings."""
    if isinstance(value, dict):
        return {name: mask(item, hidden) for name, item in value.items()}
    if isinstance(value, list):
        return [mask(item, hidden) for item in value]
    if isinstance(value, str):
        for form in hidden:
            value = value.replace(form, HIDDEN)
    return value
