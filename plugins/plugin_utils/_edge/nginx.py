# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The syntax of nginx.conf: every string of an inventory is quoted here, or refused."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.behind import refused
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import misread

#: Headers by their lower-case name: the name as written, and the value in nginx syntax.
Headers = dict[str, tuple[str, str]]

#: YAML reads on, yes and true alike. These headers have only one pair of valid values, so the word is known.
_BOOLEANS = {
    "x-dns-prefetch-control": ("off", "on"),
    "x-accel-buffering": ("no", "yes"),
    "access-control-allow-credentials": ("false", "true"),
    "access-control-allow-private-network": ("false", "true"),
}
_LOCATION = re.compile(r"(=|\^~|~\*|~) *(.*)", re.DOTALL)


def quoted(text: str) -> str:
    """Return a string as one argument of a directive. nginx still expands `$variables` where it allows them."""
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def headers(given: Mapping[Any, Any], key: str) -> Headers:
    """Check and quote headers. A value of several lines becomes one line, and no value becomes the empty string.

    :raises InvalidError: a name or a value cannot be sent. Values are not shown: they may be credentials.
    """
    found: Headers = {}
    for name, value in given.items():
        where, text = f"{key}.{name}", value
        if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]*", name):
            raise refused(where, None, "not a header name", "use letters, digits and -")
        if isinstance(value, bool):
            if name.lower() not in _BOOLEANS:
                raise refused(where, value, *misread(value))
            text = _BOOLEANS[name.lower()][value]
        elif value is not None and not isinstance(value, (str, int)):
            raise refused(where, None, "must be a string", "put the value into quotes")
        text = re.sub(r"[ \t]*[\r\n]\s*", " ", "" if text is None else str(text)).strip()
        if re.search(r"[\x00-\x08\x0b-\x1f\x7f]", text):
            raise refused(where, None, "has a control character", "remove it")
        found[name.lower()] = (name, quoted(text))
    return found


def directives(given: Any, key: str) -> list[str]:
    """Return the lines of extra directives, written as one string or as a list. nginx validates them.

    :raises InvalidError: an item is not a string.
    """
    items = given if isinstance(given, (list, tuple)) else [given or ""]
    if not all(isinstance(item, str) for item in items):
        raise refused(key, None, "must be a string or a list of strings", "write directives as in nginx.conf")
    return [line.rstrip() for item in items for line in item.splitlines() if line.strip()]


def block_headers(inherited: Headers, own: Headers, directive: str, lines: list[str]) -> Headers:
    """Return the headers that a block must list; none where it can inherit them.

    nginx drops all inherited headers in a block that has one `add_header` or `proxy_set_header` of its own.
    """
    text = "\n".join(line for line in lines if not line.lstrip().startswith("#"))
    written = {name.lower() for name in re.findall(rf"""\b{directive}\s+["']?([\w.-]+)""", text)}
    return {name: one for name, one in (inherited | own).items() if name not in written} if own or written else {}


def location(path: str) -> tuple[str, str]:
    """Split a path of a site into nginx's modifier, which may be empty, and the prefix or regular expression."""
    found = _LOCATION.fullmatch(path)
    return (found[1], found[2]) if found else ("", path)


def argument(path: str) -> str:
    """Return a path as an argument of a directive, in quotes only where it needs them."""
    return path if re.fullmatch(r"[A-Za-z0-9._~/-]+", path) else quoted(path)


def stripping(prefix: str) -> str:
    """Return the pattern of a `rewrite` that removes a prefix.

    It cuts only at a slash: `/static../secret` must not become `/../secret`.
    """
    return quoted(f"(?s)^{re.escape(prefix.rstrip('/'))}(?:/(.*))?$")
