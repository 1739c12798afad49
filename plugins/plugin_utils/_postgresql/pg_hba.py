# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rendering of pg_hba.conf lines from rules. Source: PostgreSQL manual, chapter "Client Authentication"."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._runs.columns import aligned
from .._site import networks
from .._site.problems import InvalidValueError

_KEYS = ("type", "database", "user", "sources", "method", "options")
#: Allowed methods by connection type. Unencrypted connections can only be rejected, and `trust` is never allowed.
_METHODS = {
    "local": ("peer", "scram-sha-256", "reject"),
    "hostssl": ("scram-sha-256", "cert", "reject"),
    "host": ("reject",),
    "hostnossl": ("reject",),
}
#: A name that needs no quotes. Keywords such as `all` and `replication` must stay unquoted.
_PLAIN = re.compile(r"\+?[a-z_][a-z0-9_$-]*")


def lines(rules: Any) -> list[str]:
    """Return aligned lines, one per source of each rule, in order. Raises ValueError with the rule's index."""
    if not isinstance(rules, Sequence) or isinstance(rules, str):
        raise ValueError(f"expected a list of rules, not {rules!r}")  # noqa: TRY004 - one exception type for all errors
    rows = [row for index, rule in enumerate(rules) for row in _rows(f"rule {index}", rule)]
    return aligned(rows)


def _rows(where: str, rule: Any) -> Iterator[tuple[str, str, str, str, str]]:
    """Yield the columns: type, database, user, address, and method with options."""
    if not isinstance(rule, Mapping) or set(rule) - set(_KEYS):
        raise ValueError(f"{where}: {rule!r} must be a mapping of {', '.join(_KEYS)}")
    kind, method = rule.get("type", "hostssl"), rule.get("method", "scram-sha-256")
    if kind not in _METHODS:
        raise ValueError(f"{where}: type {kind!r} must be one of {', '.join(_METHODS)}")
    if method not in _METHODS[kind]:
        raise ValueError(f"{where}: method {method!r} with type {kind} must be one of {', '.join(_METHODS[kind])}")
    sources = rule.get("sources", [])
    if isinstance(sources, str) or bool(sources) == (kind == "local"):
        raise ValueError(f"{where}: sources must be a list, empty for type local and non-empty for other types")
    options = "".join(f" {name}={_quote(where, str(value))}" for name, value in (rule.get("options") or {}).items())
    database, user = (_name_list(where, rule.get(key, "all")) for key in ("database", "user"))
    for source in sources or [""]:
        for network in _networks(where, source):
            yield kind, database, user, network, f"{method}{options}"


def _networks(where: str, source: Any) -> list[str]:
    """Convert an address, network or range to CIDR networks; an empty source stays empty."""
    try:
        return [str(ipaddress.ip_network(one)) for one in networks.parse(source, where)] if source else [""]
    except InvalidValueError as error:
        raise ValueError(
            f"{where}: source {source!r} is not an address or network: {'; '.join(error.args[2:])}"
        ) from None


def _name_list(where: str, value: Any) -> str:
    names = [value] if isinstance(value, str) else value
    if not isinstance(names, Sequence) or not names or not all(isinstance(name, str) and name for name in names):
        raise ValueError(f"{where}: {value!r} must be a name or a list of names")
    return ",".join(_quote(where, name) for name in names)


def _quote(where: str, word: str) -> str:
    if _PLAIN.fullmatch(word):
        return word
    if re.search(r'[\r\n"]', word):
        raise ValueError(f"{where}: {word!r} can't be written in pg_hba.conf")
    return f'"{word}"'
