# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the syntax of kong.conf, pg_hba.conf and rabbitmq.conf."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._rabbitmq.limits import size
from ..plugin_utils._edge.backends import parse_networks
from ..plugin_utils._postgresql.pg_hba import lines as pg_hba_lines
from ..plugin_utils._site.filter_errors import filter_errors
from ..plugin_utils._site.inputs import listed
from ..plugin_utils._site.problems import InvalidError


def kong_conf(settings: Mapping[Any, Any]) -> str:
    """Render the settings. Raises AnsibleFilterError without the value, which may be a password."""
    lines = []
    for name, value in sorted((str(name), value) for name, value in settings.items()):
        if not re.fullmatch(r"\w+", name):
            raise AnsibleFilterError(f"kong_settings.{name}: invalid setting name; use letters, digits and _")
        items = (
            _parse_trusted_ips(value)
            if name == "trusted_ips"
            else value
            if isinstance(value, (list, tuple))
            else [value]
        )
        text = (" " if name.startswith("nginx_") else ",").join(_kong_scalar(name, item) for item in items)
        lines.append(f"{name} = {text}".rstrip())
    return "\n".join(lines)


def _parse_trusted_ips(value: Any) -> list[str]:
    items = listed(value)
    with filter_errors(InvalidError):
        cidrs = parse_networks([item for item in items if item != "unix:"], "trusted_ips")
    return cidrs + (["unix:"] if "unix:" in items else [])


def _kong_scalar(name: str, value: Any) -> str:
    if isinstance(value, (Mapping, list, tuple)):
        raise AnsibleFilterError(f"kong_settings.{name}: kong.conf has no nested values; use a single value or a list")
    if isinstance(value, bool):
        return "on" if value else "off"
    return re.sub(r"\s*[\r\n]\s*", " ", "" if value is None else str(value)).replace("#", "\\#")


def pg_hba(rules: Any) -> list[str]:
    """Render the lines of pg_hba.conf; see pg_hba.yml."""
    with filter_errors(ValueError, prefix="pg_hba: "):
        return pg_hba_lines(rules)


def _rabbitmq_value(name: str, value: Any) -> str:
    where, text = f"rabbitmq_settings.{name}", str(value)
    if not re.fullmatch(r"[\w.\\-]+", name, re.ASCII):
        raise AnsibleFilterError(f"{where}: not a valid setting name")
    if isinstance(value, bool):
        return str(value).lower()
    if not isinstance(value, (str, int, float)) or not text.strip():
        raise AnsibleFilterError(f"{where}: must be a single value; write a list as {name}.1, {name}.2 and so on")
    if re.search(r"[\r\n]", text):
        raise AnsibleFilterError(f"{where}: contains a line break, which rabbitmq.conf cannot represent")
    if re.fullmatch(r"'[^']*'", text):  # quoted in the inventory
        return text
    if "#" in text and "'" in text:
        raise AnsibleFilterError(f"{where}: contains both ' and #, which rabbitmq.conf cannot represent")
    return f"'{text}'" if "#" in text else text


def rabbitmq_conf(settings: Mapping[str, Any]) -> str:
    """Render the settings as lines. Raises AnsibleFilterError."""
    return "\n".join(f"{name} = {_rabbitmq_value(str(name), value)}" for name, value in settings.items())


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"kong_conf": kong_conf, "pg_hba": pg_hba, "rabbitmq_conf": rabbitmq_conf, "rabbitmq_size": size}
