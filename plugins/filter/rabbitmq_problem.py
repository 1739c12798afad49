# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the RabbitMQ objects and plugins that an inventory declares."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_problem
short_description: Return the first error in the declared RabbitMQ objects and plugins
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Runs the checks of M(holdfast.platform.rabbitmq_state) on the controller, before any host is changed.
  - Also rejects the virtual host and user names that the role reserves, and malformed plugin names.
options:
  _input:
    description: The value of C(rabbitmq_vhosts).
    type: dict
    required: true
  users:
    description: The value of C(rabbitmq_users).
    type: dict
    required: true
  definitions:
    description: Definitions exports, as P(holdfast.platform.documents#lookup) returns them.
    type: list
    elements: dict
    required: true
  plugins:
    description: Plugin names.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the error
  ansible.builtin.debug:
    msg: "{{ {'shop': {'queue': {}}} | holdfast.platform.rabbitmq_problem(users={}, definitions=[], plugins=[]) }}"
"""

RETURN = r"""
_value:
  description: The variable or file, the key and the cause. Empty if there is no error.
  type: str
"""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import export, model
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.users import LOGIN_KEYS


def rabbitmq_problem(
    vhosts: Mapping[str, Any],
    *,
    users: Mapping[str, Any],
    definitions: Iterable[Mapping[str, Any]],
    plugins: Iterable[str],
) -> str:
    """Return the first error, or an empty string."""
    reserved = [f"rabbitmq_vhosts.{name}" for name in vhosts if name == model.OWN_VHOST]
    reserved += [f"rabbitmq_users.{name}" for name in users if name in model.OWN_USERS]
    if reserved:
        return f"{reserved[0]}: this name is reserved for the role's own use; choose another one"
    if invalid := [plugin for plugin in plugins if not re.fullmatch(r"[a-z]\w*", plugin, re.ASCII)]:
        return f"rabbitmq_plugins: {invalid[0]!r} is not a plugin name such as rabbitmq_shovel"
    try:
        model.parse_vhosts(vhosts)
        model.parse_users(
            {**{key: value for key, value in user.items() if key not in LOGIN_KEYS}, "name": name}
            for name, user in users.items()
            if isinstance(user, Mapping)
        )
        export.parse_exports(definitions)
    except Failed as error:
        return str(error)
    return ""


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"rabbitmq_problem": rabbitmq_problem}
