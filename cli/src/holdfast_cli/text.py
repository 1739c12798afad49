# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Small helpers for text that is printed."""

from __future__ import annotations

import re
from collections.abc import Sequence

ESCAPES = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|[\x00-\x08\x0b-\x1f\x7f]")
MOST_NAMES = 8


def plain(text: str) -> str:
    """Remove colours and control characters."""
    return ESCAPES.sub("", text)


def as_lines(value: object) -> list[str]:
    """Return a message as lines: one for each item of a list, or each key of a mapping."""
    if isinstance(value, list):
        return [line for item in value for line in as_lines(item) or [""]]
    if isinstance(value, dict):
        items = ((key, ", ".join(map(str, item)) if isinstance(item, list) else item) for key, item in value.items())
        return [f"{key}: {item}".rstrip() for key, item in items]
    return plain(str(value)).rstrip().splitlines()


def count(number: int, noun: str) -> str:
    """Return "1 host" or "3 hosts"."""
    return f"{number} {noun}{'' if number == 1 else 's'}"


def names(hosts: Sequence[str]) -> str:
    """List the first few names, and count the rest."""
    more = len(hosts) - MOST_NAMES
    return ", ".join(sorted(hosts)[:MOST_NAMES]) + (f" and {more} more" if more > 0 else "")


def clock(seconds: float) -> str:
    """Return a duration as minutes and seconds."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02d}"
