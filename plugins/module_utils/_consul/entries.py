# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration entries: the body that is sent to Consul, and the normalized form that is compared.

Consul omits most zero values, fills in defaults and rewrites durations, so an entry that is read back differs from the
one that was written (agent/structs/config_entry*.go).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from .._host.run import Failed

#: Fields that Consul adds to an entry or to an intention source.
COMPUTED = frozenset(
    "CreateIndex ModifyIndex Hash Precedence LegacyID LegacyMeta LegacyCreateTime LegacyUpdateTime Status".split()  # noqa: SIM905
)
#: Consul Enterprise fields.
TENANCY = ("Partition", "Namespace")
#: Free-form maps and pointers, which Consul stores as they are: zero and false differ from unset.
VERBATIM = frozenset(("Config", "Arguments", "Limits", "EnforcingConsecutive5xx", "MaxEjectionPercent"))
#: Durations that Consul returns as strings, and those that it returns as nanoseconds.
TIMEOUTS = frozenset(("ConnectTimeout", "RequestTimeout", "IdleTimeout"))
INTERVALS = frozenset(("Interval", "BaseEjectionTime", "TTL"))
_SECOND = 10**9
_UNITS = {"h": 3600 * _SECOND, "m": 60 * _SECOND, "s": _SECOND, "ms": 10**6, "µs": 1000, "us": 1000, "ns": 1}
_PART = r"([0-9]+(?:\.[0-9]+)?)(ms|µs|us|ns|h|m|s)"


def body(declared: Mapping[str, Any], where: str) -> dict[str, Any]:
    """Return a declared entry without the fields that Consul computes. Raises Failed."""
    if not declared.get("Kind") or not (declared.get("Name") or declared["Kind"] == "mesh"):
        raise Failed(f"{where}: needs Kind and Name; write the other fields as `consul config read` prints them")
    meta, sources = declared.get("Meta") or {}, declared.get("Sources") or []
    if not isinstance(meta, Mapping) or not all(isinstance(value, str) for value in meta.values()):
        raise Failed(f"{where}.Meta: must be a mapping of strings; quote numbers and booleans")
    if not isinstance(sources, list) or not all(isinstance(source, Mapping) for source in sources):
        raise Failed(f"{where}.Sources: must be a list of mappings, each with Name")
    for location, part in [(where, declared), *((f"{where}.Sources[{n}]", source) for n, source in enumerate(sources))]:
        for key in TENANCY:
            if part.get(key) not in (None, "", "default"):
                raise Failed(f"{location}.{key}: namespaces and partitions are not supported; remove it")
    return _declarable(declared)


def normalized(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the form that a declared entry and the same entry read from Consul have in common."""
    result: dict[str, Any] = _canonical(_declarable(entry))
    if result.get("Kind") == "service-intentions":
        sources = [{"Type": "consul", **source} for source in result.get("Sources", ())]
        result["Sources"] = sorted(sources, key=lambda source: (str(source.get("Name")), str(source.get("Peer", ""))))
    if result.get("Kind") == "ingress-gateway" and "Listeners" in result:
        result["Listeners"] = [{"Protocol": "tcp", **listener} for listener in result["Listeners"]]
    return result


def _declarable(entry: Mapping[str, Any]) -> dict[str, Any]:
    kept = {key: value for key, value in entry.items() if key not in COMPUTED and key not in TENANCY}
    if kept.get("Sources"):
        kept["Sources"] = [_declarable(source) for source in kept["Sources"]]
    if kept.get("Kind") == "mesh":
        kept.pop("Name", None)
    return kept


def _canonical(value: Any, field: str = "") -> Any:
    if field in VERBATIM:
        return value
    if isinstance(value, Mapping):
        fields = {str(key): _canonical(item, "" if field == "Meta" else key) for key, item in value.items()}
        return {
            key: item
            for key, item in fields.items()
            if item not in (None, "", [], {}) and (item != 0 or key in VERBATIM)  # False == 0
        }
    if isinstance(value, (list, tuple)):
        return [_canonical(item, field) for item in value]
    if isinstance(value, float) and value.is_integer():
        return int(value)
    return _string(value, field) if isinstance(value, str) else value


def _string(value: str, field: str) -> str | int:
    if field in TIMEOUTS | INTERVALS and re.fullmatch(f"(?:{_PART})+", value):
        length = int(sum(Decimal(number) * _UNITS[unit] for number, unit in re.findall(_PART, value)))
        return _duration(length) if length and field in TIMEOUTS else length
    return {"Protocol": value.lower(), "Methods": value.upper()}.get(field, value)


def _duration(nanoseconds: int) -> str:
    """Format a duration as Go does: 1m0s, 1.5s, 250ms."""
    if nanoseconds < _SECOND:
        unit = next(unit for unit, length in _UNITS.items() if nanoseconds >= length)
        return f"{Decimal(nanoseconds) / _UNITS[unit]:f}{unit}"
    minutes, rest = divmod(nanoseconds, _UNITS["m"])
    hours = f"{minutes // 60}h" if minutes // 60 else ""
    return f"{hours}{f'{minutes % 60}m' if minutes else ''}{Decimal(rest) / _SECOND:f}s"
