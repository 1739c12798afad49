# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The public DNS names that follow a failover: validate `site_failover_dns`."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Callable, Mapping
from ipaddress import ip_address
from typing import Any

from .problems import InvalidValueError, check_keys

VARIABLE = "site_failover_dns"
REQUIRED = ("servers", "zone", "key_name", "key_secret", "records")
DEFAULTS: Mapping[str, Any] = {"port": 53, "ttl": 30, "key_algorithm": "hmac-sha256"}
ALGORITHMS = ("hmac-sha224", "hmac-sha256", "hmac-sha384", "hmac-sha512")
_LABEL = r"[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?"
_NAME = rf"(?=.{{1,253}}\Z)({_LABEL}\.)*{_LABEL}\.?"


def as_list(value: Any) -> list[Any]:
    """Return a list unchanged, and any other value as its only item."""
    return list(value) if isinstance(value, list | tuple) else [value]


def record_type(target: Any) -> str:
    """Return A or AAAA for an address, CNAME for a name, and otherwise an empty string."""
    if not isinstance(target, str):
        return ""
    try:
        return "A" if ip_address(target).version == 4 else "AAAA"
    except ValueError:
        return "CNAME" if re.fullmatch(_NAME, target) and not re.fullmatch(r"[\d.]+", target) else ""


def absolute(name: str, zone: str) -> str:
    """Return a record's full name. Names are relative to the zone unless they end with it or with a dot."""
    name, zone = name.lower(), zone.lower().rstrip(".")
    if name == "@":
        return f"{zone}."
    return f"{name.rstrip('.')}." if name.endswith(".") or f".{name}".endswith(f".{zone}") else f"{name}.{zone}."


def _is_name(value: Any) -> bool:
    return isinstance(value, str) and re.fullmatch(_NAME, value) is not None


def _is_base64(value: Any) -> bool:
    try:
        return bool(base64.b64decode(value.strip(), validate=True))
    except (AttributeError, binascii.Error, ValueError):
        return False


def _is_between(value: Any, low: int, high: int) -> bool:
    return not isinstance(value, bool) and str(value).isdecimal() and low <= int(value) <= high


#: Each key's test, with the reason and the fix if it fails.
_FORMS: Mapping[str, tuple[Callable[[Any], bool], str, str]] = {
    "servers": (
        lambda value: bool(value) and all(record_type(one) for one in as_list(value)),
        "not a list of addresses or host names",
        "list the servers that accept updates; a port goes in `port`",
    ),
    "port": (lambda value: _is_between(value, 1, 65535), "not a port number", "use 1 to 65535"),
    "zone": (_is_name, "not a zone name", "write it as example.org"),
    "ttl": (lambda value: _is_between(value, 0, 86400), "not a number of seconds", "use 0 to 86400"),
    "key_name": (_is_name, "not the name of a TSIG key", "use the name in the server's configuration"),
    "key_secret": (_is_base64, "not base64", "use the `secret` that tsig-keygen prints, without quotes"),
    "key_algorithm": (lambda value: value in ALGORITHMS, "not supported", f"use one of {', '.join(ALGORITHMS)}"),
    "records": (lambda value: bool(value) and isinstance(value, Mapping), "not a mapping", "write {www: 192.0.2.10}"),
}


def validate(value: Any, key: str = VARIABLE, is_deferred: Callable[[Any], bool] = lambda _: False) -> None:
    """Raise InvalidValueError for the first problem. Values for which `is_deferred` is true are checked at run time."""
    if not value:
        return
    check_keys(value, key, _FORMS, REQUIRED)
    known = {name: item for name, item in value.items() if not any(map(is_deferred, as_list(item)))}
    for name, item in known.items():
        test, reason, fix = _FORMS[name]
        if not test(item):
            raise InvalidValueError(f"{key}.{name}", None, reason, fix)
    for name, targets in known.get("records", {}).items() if "zone" in known else ():
        if not any(map(is_deferred, as_list(targets))) and (problem := _record_problem(name, targets, known["zone"])):
            raise InvalidValueError(f"{key}.records.{name}", None, *problem)


def _record_problem(name: Any, targets: Any, zone: str) -> tuple[str, str] | None:
    if not (name in ("@", "*") or _is_name(str(name).removeprefix("*."))):
        return "not a DNS name", "write www, *.shop or @"
    full, apex = absolute(str(name), zone), absolute("@", zone)
    if not f".{full}".endswith(f".{apex}"):
        return f"outside the zone {zone}", "use a name in that zone"
    types = [record_type(target) for target in as_list(targets)]
    if not types or "" in types:
        return "needs addresses or one host name", "write 192.0.2.10, a list of addresses, or lb.example.org"
    if "CNAME" in types and (len(types) > 1 or full == apex):
        return "a host name must be the only target, and cannot be used for the zone itself", "use addresses"
    return None
