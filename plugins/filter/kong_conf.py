# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render kong.conf."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kong_conf
short_description: Render settings in kong.conf syntax
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Writes booleans as C(on) and C(off), and joins a multiline value into one line.
  - Joins a list with commas, or with spaces for an injected nginx directive (C(nginx_*)).
  - Parses C(trusted_ips) as addresses, networks and ranges.
options:
  _input:
    description: The settings by name.
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show two lines of kong.conf
  ansible.builtin.debug:
    msg: "{{ {'real_ip_recursive': true, 'plugins': ['bundled', 'shop']} | holdfast.platform.kong_conf }}"
"""

RETURN = r"""
_value:
  description: The lines, sorted by name.
  type: str
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.backends import parse_networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import listed
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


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
        text = (" " if name.startswith("nginx_") else ",").join(_format_scalar(name, item) for item in items)
        lines.append(f"{name} = {text}".rstrip())
    return "\n".join(lines)


def _parse_trusted_ips(value: Any) -> list[str]:
    items = listed(value)
    try:
        cidrs = parse_networks([item for item in items if item != "unix:"], "trusted_ips")
    except InvalidError as error:
        raise AnsibleFilterError(str(error)) from None
    return cidrs + (["unix:"] if "unix:" in items else [])


def _format_scalar(name: str, value: Any) -> str:
    if isinstance(value, (Mapping, list, tuple)):
        raise AnsibleFilterError(f"kong_settings.{name}: kong.conf has no nested values; use a single value or a list")
    if isinstance(value, bool):
        return "on" if value else "off"
    return re.sub(r"\s*[\r\n]\s*", " ", "" if value is None else str(value)).replace("#", "\\#")


class FilterModule:
    """The filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"kong_conf": kong_conf}
