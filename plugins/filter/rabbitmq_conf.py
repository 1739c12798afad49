# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render rabbitmq.conf."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_conf
short_description: Render settings as rabbitmq.conf lines
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Renders one line for each setting, and quotes values that contain C(#).
  - Fails if the format cannot represent a name or value. Errors omit the value, because it may be a secret.
options:
  _input:
    description: The settings by name.
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show a line of rabbitmq.conf
  ansible.builtin.debug:
    msg: "{{ {'channel_max': 1000} | holdfast.platform.rabbitmq_conf }}"
"""

RETURN = r"""
_value:
  description: The lines, without a trailing newline.
  type: str
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError


def _value(name: str, value: Any) -> str:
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
    return "\n".join(f"{name} = {_value(str(name), value)}" for name, value in settings.items())


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"rabbitmq_conf": rabbitmq_conf}
