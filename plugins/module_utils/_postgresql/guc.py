# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Comparison of PostgreSQL setting values that can be spelled in several ways.

Sources: PostgreSQL manual, section "Parameter Names and Values"; `src/backend/utils/misc/guc.c` for the units.
"""

from __future__ import annotations

import re
from fractions import Fraction
from typing import Union

#: Units are case sensitive.
_UNITS = {
    "number": {"": 1},
    "bytes": {"B": 1, "kB": 1024, "MB": 1024**2, "GB": 1024**3, "TB": 1024**4},
    "microseconds": {"us": 1, "ms": 1000, "s": 10**6, "min": 60 * 10**6, "h": 3600 * 10**6, "d": 86400 * 10**6},
}

_QUANTITY = re.compile(r"([+-]?\d+(?:\.\d+)?)\s*([A-Za-z]*)")
_BOOLEANS = {"on": True, "true": True, "yes": True, "off": False, "false": False, "no": False}

#: Normalized value for comparison: a boolean, a number, an amount of memory or time, or a string.
Canonical = tuple[str, Union[bool, Fraction, str]]


def canonical(value: object, unit: str = "") -> Canonical:
    """Return the comparable form of a setting's value.

    `on`, `true` and `yes` are equal, as are `256MB` and `262144kB`, `1min` and `60s`, `10` and `"10"`.
    unit: the setting's base unit from pg_settings (`8kB`, `ms`). Without it, a bare number equals only another bare
    number, because only the server knows the base unit.
    """
    if isinstance(value, bool):
        return "bool", value
    text = str(value).strip()
    if text.lower() in _BOOLEANS:
        return "bool", _BOOLEANS[text.lower()]
    match = _QUANTITY.fullmatch(text)
    if match is None:
        return "text", text
    number, suffix = Fraction(match[1]), match[2]
    if not suffix:
        suffix = unit.lstrip("0123456789")
        number *= int(unit[: len(unit) - len(suffix)] or 1)
    for kind, units in _UNITS.items():
        if suffix in units:
            return kind, number * units[suffix]
    return "text", text


def same(one: object, other: object, unit: str = "") -> bool:
    """Return whether two values of a setting are equivalent; `unit` applies to bare numbers."""
    return canonical(one, unit) == canonical(other, unit)


def number(value: object) -> Fraction | None:
    """Return the value as a number (bytes, microseconds or unitless), or None if it is not numeric."""
    kind, amount = canonical(value)
    return Fraction(amount) if kind != "text" else None


def render(value: object) -> str:
    """Return the value as it is stored: `on` or `off` for a boolean, otherwise unchanged."""
    if isinstance(value, bool):
        return "on" if value else "off"
    return str(value)
