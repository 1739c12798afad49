# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render grafana.ini.

Grafana treats # and ; as the start of a comment unless the value is in triple quotes. Error messages never include a
value, because it could be a password.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._site.problems import InvalidError, Problem

#: The settings that precede the first section.
GLOBAL = ("app_mode", "force_migration", "instance_name")
_NAME = re.compile(r"\w[\w.:/@ -]*")
_QUOTED = re.compile(r'"""(?:(?!""").)*"""|`[^`]*`', re.DOTALL)
_NEEDS_QUOTES = re.compile(r'[#;]|^\s|\s$|\\$|^`|^"""')


def render(defaults: Mapping[str, Mapping[str, Any]], settings: Mapping[str, Any]) -> str:
    """Return the file content, with `grafana_settings` merged over the role's defaults.

    :raises InvalidError: a setting cannot be written.
    """
    lines = [_line(name, settings[name], name) for name in GLOBAL if name in settings]
    for section in {**defaults, **settings}:
        if section in GLOBAL:
            continue
        overrides = settings.get(section)
        if not _NAME.fullmatch(str(section)) or not (overrides is None or isinstance(overrides, Mapping)):
            raise _invalid(section, "not a section", "put settings under their section, as in smtp: {enabled: true}")
        merged = {**defaults.get(section, {}), **(overrides or {})}
        lines += ["", f"[{section}]", *(_line(name, value, f"{section}.{name}") for name, value in merged.items())]
    return "\n".join(lines)


def _line(name: Any, value: Any, key: str) -> str:
    if not re.fullmatch(r"\w[\w.-]*", str(name)):
        raise _invalid(key, "not a valid name", "use letters, digits, _, . and -")
    if isinstance(value, list):
        items = [_scalar(item, key) for item in value]
        if any(re.search(r"[,\s]", item) for item in items):
            raise _invalid(
                key, "an item has a comma or a space", "write the value as one string, as Grafana expects it"
            )
        rendered = ",".join(items)
    else:
        rendered = _scalar(value, key).rstrip("\n")  # YAML's > and | end with a newline
    if _QUOTED.fullmatch(rendered):
        return f"{name} = {rendered}"
    if re.search(r"[\r\n\0]", rendered):
        raise _invalid(key, "has a line break", "write the value on one line")
    return f'{name} = """{rendered}"""' if _NEEDS_QUOTES.search(rendered) else f"{name} = {rendered}"


def _scalar(value: Any, key: str) -> str:
    if isinstance(value, (Mapping, list)):
        raise _invalid(key, "nested too deeply", "name a subsection with a dot, as in auth.ldap: {enabled: true}")
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def _invalid(key: str, reason: str, fix: str) -> InvalidError:
    return InvalidError([Problem("inventory", f"grafana_settings.{key}", None, reason, fix)])
