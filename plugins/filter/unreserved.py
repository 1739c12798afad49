# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of a site, which win over those of a role, unless the role can't work with others than its own."""

from __future__ import annotations

DOCUMENTATION = r"""
name: unreserved
short_description: A site's own settings of a program, refused where a role needs its own
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the settings as they are when none of them differs from what the role has to set itself.
  - Fails with the names of all that do. Values are not shown, since some are secrets.
positional: variable, own
options:
  _input:
    description: The site's settings by name.
    type: dict
    required: true
  variable:
    description: The variable that they stand in, for the message.
    type: str
    required: true
  own:
    description: What the role sets itself, by name. Upper and lower case are the same, and so are
      nested and dotted names.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Refuse another port than the site's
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
    """Return the settings. Raises AnsibleFilterError for those that the role has otherwise."""
    reserved = {str(name).lower(): value for name, value in own.items()}
    wrong = [
        f"{variable}.{name}"
        for name, value in settings.items()
        if str(name).lower() in reserved and not same(value, reserved[str(name).lower()])
    ]
    wrong += [
        f"{variable}.{path}"
        for name, value in settings.items()
        for path in _nested(name, value)
        if path.lower() in reserved
    ]
    if wrong:
        raise AnsibleFilterError(f"{', '.join(wrong)}: the role sets this itself, and needs it so; take it out")
    return settings


def _nested(name: Any, value: Any) -> Iterator[str]:
    """Yield the dotted names below a setting: `path: {data: x}` is another spelling of `path.data`."""
    for key, one in value.items() if isinstance(value, Mapping) else ():
        yield f"{name}.{key}"
        yield from _nested(f"{name}.{key}", one)


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"unreserved": unreserved}
