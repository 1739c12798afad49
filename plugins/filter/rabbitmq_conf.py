# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write rabbitmq.conf."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_conf
short_description: Settings as the lines of rabbitmq.conf
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Writes one line for each setting, and quotes a value that contains C(#).
  - Fails for a name or value that the format cannot hold. Values are not shown, since some are secrets.
options:
  _input:
    description: The settings by name.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show a line of rabbitmq.conf
  ansible.builtin.debug:
    msg: "{{ {'channel_max': 1000} | holdfast.platform.rabbitmq_conf }}"
"""

RETURN = r"""
_value:
  description: The lines, without a final line break.
  type: str
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError


def _value(name: str, value: Any) -> str:
    where, text = f"rabbitmq_settings.{name}", str(value)
    if not re.fullmatch(r"[\w.\\-]+", name, re.ASCII):
        raise AnsibleFilterError(f"{where}: not a valid name of a setting")
    if isinstance(value, bool):
        return str(value).lower()
    if not isinstance(value, (str, int, float)) or not text.strip():
        raise AnsibleFilterError(f"{where}: must be one value; write a list as {name}.1, {name}.2 and so on")
    if re.search(r"[\r\n]", text):
        raise AnsibleFilterError(f"{where}: has a line break, which rabbitmq.conf cannot hold")
    if re.fullmatch(r"'[^']*'", text):  # quoted in the inventory
        return text
    if "#" in text and "'" in text:
        raise AnsibleFilterError(f"{where}: has both ' and #, which rabbitmq.conf cannot hold")
    return f"'{text}'" if "#" in text else text


def rabbitmq_conf(settings: Mapping[str, Any]) -> str:
    """Return the lines. Raises AnsibleFilterError."""
    return "\n".join(f"{name} = {_value(str(name), value)}" for name, value in settings.items())


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"rabbitmq_conf": rabbitmq_conf}
