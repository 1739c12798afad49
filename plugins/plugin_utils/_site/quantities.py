# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sizes, durations, counts and retention maps: the types that a descriptor's `types` declares for role variables.

A declaration has `type` and, by type:

- size, duration: `unit` is the unit of a bare number and of the result, an integer. Without `unit` the value must
  have one, and the result is the string. `min` and `max` are limits; `allow` lists values that pass unchanged.
- count: `min` and `max`.
- map: `values` is the declaration of each value, and `keys` lists the keys that are valid besides the default's.
  A partial map is merged with the default.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from .problems import InvalidValueError, nearest

Declaration = Mapping[str, Any]

_NUMBER = r"[0-9]{1,20}(?:\.[0-9]{1,9})?"
#: Bytes. K, KB and KiB all mean 1024 bytes, as they do for systemd, the JVM and Prometheus.
_SIZES = {"b": 1} | {
    f"{prefix}{end}": 1024**power for power, prefix in enumerate("kmgtp", 1) for end in ("", "b", "ib")
}
#: Milliseconds. There are no months, and M is not accepted for minutes: it often means months.
_DURATIONS = {
    name: length
    for length, names in {
        1: "ms",
        1000: "s sec second seconds",
        60_000: "m min minute minutes",
        3_600_000: "h H hour hours",
        86_400_000: "d D day days",
        604_800_000: "w W week weeks",
        31_536_000_000: "y Y year years",
    }.items()
    for name in names.split()
}
_EXAMPLES = {"size": "512MiB or 8GiB", "duration": "90s, 12h or 30d"}


def converted(value: Any, declaration: Declaration, key: str, default: Any = None) -> Any:
    """Convert a value to the type that its declaration describes.

    :raises InvalidValueError: the value is not of that type, or is out of range.
    """
    if declaration["type"] == "map":
        return _map(value, declaration, key, default or {})
    if not isinstance(value, bool) and str(value) in map(str, declaration.get("allow", ())):
        return next(one for one in declaration["allow"] if str(one) == str(value))
    amount = _amount(value, declaration, key)
    unit = declaration.get("unit", "")
    note = f" (a number without a unit is in {unit})" if unit and re.fullmatch(_NUMBER, str(value).strip()) else ""
    if "min" in declaration and amount < _amount(declaration["min"], declaration, key):
        raise InvalidValueError(key, value, f"too small{note}", f"the minimum is {declaration['min']}")
    if "max" in declaration and amount > _amount(declaration["max"], declaration, key):
        raise InvalidValueError(key, value, f"too large{note}", f"the maximum is {declaration['max']}")
    if declaration["type"] == "count":
        return int(amount)
    if not unit:
        return _canonical(str(value), declaration["type"])
    units = amount / _amount(f"1{unit}", declaration, key)
    if units.denominator != 1 and declaration["type"] == "duration":
        raise InvalidValueError(key, value, f"not a multiple of 1{unit}", f"write {int(units) + 1}{unit}")
    return int(units)


def _amount(value: Any, declaration: Declaration, key: str) -> Fraction:
    """Return bytes, milliseconds or the count."""
    kind, text = declaration["type"], str(value).strip()
    if kind == "count":
        if not re.fullmatch(r"[0-9]{1,20}", text):
            raise InvalidValueError(key, value, "not a count", "write an integer, 0 or more")
        return Fraction(text)
    if re.fullmatch(_NUMBER, text):
        if "unit" not in declaration:
            raise InvalidValueError(key, value, f"a {kind} needs a unit", f"write it like {_EXAMPLES[kind]}")
        text += declaration["unit"]
    units = _SIZES if kind == "size" else _DURATIONS
    parts = _parts(text.lower() if kind == "size" else text)
    if not parts or any(unit not in units for _, unit in parts) or (kind == "size" and len(parts) > 1):
        raise InvalidValueError(key, value, f"not a {kind}", f"write it like {_EXAMPLES[kind]}")
    return sum((Fraction(number) * units[unit] for number, unit in parts), Fraction())


def _parts(text: str) -> list[tuple[str, str]]:
    """Split `1h 30m` into numbers and units. Empty if the text has anything else."""
    part = rf"({_NUMBER})\s*([A-Za-z]+)\s*"
    return re.findall(part, text) if len(text) <= 64 and re.fullmatch(f"(?:{part})+", text) else []


def _canonical(text: str, kind: str) -> str:
    """Format a size as `50GB` and a duration as `90d`, with an integer and one unit."""
    names = ("PB", "TB", "GB", "MB", "KB", "B") if kind == "size" else ("y", "w", "d", "h", "m", "s", "ms")
    lengths = {name: _amount(f"1{name}", {"type": kind}, "") for name in names}
    amount = int(_amount(text, {"type": kind}, ""))
    # Never use a larger unit than the input: 14d stays 14d.
    written = _amount(f"1{_parts(text.strip())[0][1]}", {"type": kind}, "")
    name = next(name for name, length in lengths.items() if length <= written and amount % length == 0)
    return f"{amount // lengths[name]}{name}"


def _map(value: Any, declaration: Declaration, key: str, default: Mapping[str, Any]) -> dict[str, Any]:
    known = [*default, *declaration.get("keys", ())]
    if value is not None and not isinstance(value, Mapping):
        raise InvalidValueError(key, value, "must be a mapping", f"its keys are {', '.join(known)}")
    for name in value or {}:
        if name not in known:
            raise InvalidValueError(f"{key}.{name}", None, "unknown key", nearest(name, known))
    merged = {**default, **(value or {})}
    return {name: converted(one, declaration["values"], f"{key}.{name}") for name, one in merged.items()}
