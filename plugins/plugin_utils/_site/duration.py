# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse and format durations such as 90d, 12h, 30m and 45s."""

from __future__ import annotations

import re
from datetime import timedelta

_UNITS = {"s": "seconds", "m": "minutes", "h": "hours", "d": "days", "w": "weeks"}


def parse_duration(text: str) -> timedelta:
    """Parse a positive integer with one unit: s, m, h, d or w.

    Raises ValueError with the expected format.
    """
    match = re.fullmatch(r"([1-9][0-9]*)([smhdw])", text)
    if match is None:
        raise ValueError(f"'{text}' is not a duration; use a number and one of the units s, m, h, d, w, such as 90d")
    try:
        return timedelta(**{_UNITS[match[2]]: int(match[1])})
    except OverflowError as error:
        raise ValueError(f"'{text}' is too long a duration") from error


def format_duration(span: timedelta) -> str:
    """Format a duration in the largest unit that divides it evenly: 90 days is 90d, not 2160h."""
    seconds = int(span.total_seconds())
    for unit, name in (("d", "days"), ("h", "hours"), ("m", "minutes")):
        size = int(timedelta(**{name: 1}).total_seconds())
        if seconds % size == 0:
            return f"{seconds // size}{unit}"
    return f"{seconds}s"
