# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reject site settings that override a setting that the role reserves."""

from __future__ import annotations

DOCUMENTATION = r"""
name: unreserved
short_description: Reject site settings that override a setting that the role reserves
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the settings unchanged if none of them conflicts with a value that the role must set itself.
  - Otherwise fails with the names of all conflicting settings. Values are not shown, because some are secrets.
positional: variable, own
options:
  _input:
    description: The site's settings by name.
    type: dict
    required: true
  variable:
    description: The name of the variable that contains the settings, for the error message.
    type: str
    required: true
  own:
    description: The settings that the role reserves, by name. Names are case-insensitive, and nested and dotted names
      are equivalent.
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Reject a port override in the Redis settings
  ansible.builtin.debug:
    msg: "{{ {'maxclients': 100} | holdfast.platform.unreserved('redis_settings', {'port': 0}) }}"
"""

RETURN = r"""
_value:
  description: The settings.
  type: dict
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.guc import same


def unreserved(settings: Mapping[str, Any], variable: str, own: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the settings. Raises AnsibleFilterError if any of them conflicts with a reserved setting."""
    reserved = {str(name).lower(): value for name, value in own.items()}
    conflicts = [
        f"{variable}.{name}"
        for name, value in settings.items()
        if str(name).lower() in reserved and not same(value, reserved[str(name).lower()])
    ]
    conflicts += [
        f"{variable}.{path}"
        for name, value in settings.items()
        for path in _dotted_names(name, value)
        if path.lower() in reserved
    ]
    if conflicts:
        raise AnsibleFilterError(
            f"{', '.join(conflicts)}: reserved by the role, which requires its own value; remove it"
        )
    return settings


def _dotted_names(name: Any, value: Any) -> Iterator[str]:
    """Yield the dotted names nested in a setting: `path: {data: x}` is equivalent to `path.data`."""
    for key, child in value.items() if isinstance(value, Mapping) else ():
        yield f"{name}.{key}"
        yield from _dotted_names(f"{name}.{key}", child)


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"unreserved": unreserved}
