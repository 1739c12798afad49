# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert a role's variable to the type that its descriptor declares."""

from __future__ import annotations

DOCUMENTATION = r"""
name: typed
short_description: Convert a size, duration, count or retention map of a role
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Converts a variable to the type that C(types) in the role's descriptor declares for it, and checks its range.
  - A partial map is merged with the variable's default, and an unknown key is an error.
  - The site plugin makes the same checks when it reads the inventory. This filter also covers values that are only
    known at run time, such as templates and vaulted values.
positional: variable
options:
  _input:
    description: The value.
    type: raw
    required: true
  variable:
    description: The name of the variable.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the retention of all periods
  ansible.builtin.debug:
    msg: "{{ {'daily': 30} | holdfast.platform.typed('etcd_backup_keep') }}"
"""

RETURN = r"""
_value:
  description: The converted value.
  type: raw
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs, quantities
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError, Problem


def typed(value: Any, variable: str) -> Any:
    """Return the converted value. Raises AnsibleFilterError with key and cause."""
    option = inputs.option_of(variable) or {}
    if "declared" not in option:
        raise AnsibleFilterError(f"{variable}: no descriptor declares it under `types`")
    try:
        return quantities.converted(value, option["declared"], variable, option.get("default"))
    except InvalidValueError as error:
        raise AnsibleFilterError(str(Problem("inventory", *error.args))) from None


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"typed": typed}
