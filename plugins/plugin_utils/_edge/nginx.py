# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The syntax of nginx.conf. Every string from the inventory is quoted or rejected here."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._site.problems import boolean_hint
from .backends import invalid_value

#: Headers by their lower-case name: the name as written, and the value in nginx syntax.
Headers = dict[str, tuple[str, str]]

#: YAML parses on, yes and true alike. Each of these headers has one pair of valid values, so a boolean is unambiguous.
_BOOLEANS = {
    "x-dns-prefetch-control": ("off", "on"),
    "x-accel-buffering": ("no", "yes"),
    "access-control-allow-credentials": ("false", "true"),
    "access-control-allow-private-network": ("false", "true"),
}
_LOCATION = re.compile(r"(=|\^~|~\*|~) *(.*)", re.DOTALL)


def quote(text: str) -> str:
    """Return a string as one argument of a directive. nginx still expands `$variables` where it allows them."""
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def parse_headers(declared: Mapping[Any, Any], key: str) -> Headers:
    """Validate and quote headers. A multiline value becomes one line, and null becomes an empty string.

    :raises InvalidError: a name or a value is invalid. Values are omitted because they may be credentials.
    """
    result: Headers = {}
    for name, value in declared.items():
        where, text = f"{key}.{name}", value
        if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]*", name):
            raise invalid_value(where, None, "invalid header name", "use letters, digits and -")
        if isinstance(value, bool):
            if name.lower() not in _BOOLEANS:
                raise invalid_value(where, value, *boolean_hint(value))
            text = _BOOLEANS[name.lower()][value]
        elif value is not None and not isinstance(value, (str, int)):
            raise invalid_value(where, None, "must be a string", "quote the value")
        text = re.sub(r"[ \t]*[\r\n]\s*", " ", "" if text is None else str(text)).strip()
        if re.search(r"[\x00-\x08\x0b-\x1f\x7f]", text):
            raise invalid_value(where, None, "contains a control character", "remove it")
        result[name.lower()] = (name, quote(text))
    return result


def parse_directives(value: Any, key: str) -> list[str]:
    """Return the lines of extra directives, written as one string or as a list. nginx validates them.

    :raises InvalidError: an item is not a string.
    """
    items = value if isinstance(value, (list, tuple)) else [value or ""]
    if not all(isinstance(item, str) for item in items):
        raise invalid_value(key, None, "must be a string or a list of strings", "write directives as in nginx.conf")
    return [line.rstrip() for item in items for line in item.splitlines() if line.strip()]


def block_headers(inherited: Headers, own: Headers, directive: str, lines: list[str]) -> Headers:
    """Return the headers that a block must list, or none if it can inherit them.

    nginx drops all inherited headers in a block that has one `add_header` or `proxy_set_header` of its own.
    """
    text = "\n".join(line for line in lines if not line.lstrip().startswith("#"))
    written = {name.lower() for name in re.findall(rf"""\b{directive}\s+["']?([\w.-]+)""", text)}
    return {name: header for name, header in (inherited | own).items() if name not in written} if own or written else {}


def split_location(path: str) -> tuple[str, str]:
    """Split a path of a site into nginx's modifier, which may be empty, and the prefix or regular expression."""
    match = _LOCATION.fullmatch(path)
    return (match[1], match[2]) if match else ("", path)


def format_argument(path: str) -> str:
    """Return a path as a directive argument, quoted only if necessary."""
    return path if re.fullmatch(r"[A-Za-z0-9._~/-]+", path) else quote(path)


def strip_pattern(prefix: str) -> str:
    """Return the pattern of a `rewrite` that removes a prefix.

    It only splits at a slash: `/static../secret` must not become `/../secret`.
    """
    return quote(f"(?s)^{re.escape(prefix.rstrip('/'))}(?:/(.*))?$")
