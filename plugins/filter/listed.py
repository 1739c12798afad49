# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert a comma-separated string to a list."""

from __future__ import annotations

DOCUMENTATION = r"""
name: listed
short_description: Convert a comma-separated string to a list
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns a list unchanged, and splits a string at commas. Without it, Jinja treats a string as a list of characters.
options:
  _input:
    description: A list or a string.
    type: raw
    required: true
"""

EXAMPLES = r"""
- name: Show the servers of an inventory that sets `servers=10.0.0.1,10.0.0.2`
  ansible.builtin.debug:
    msg: "{{ servers | holdfast.platform.listed | join(' ') }}"
"""

RETURN = r"""
_value:
  description: The list.
  type: list
  elements: raw
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import listed


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"listed": listed}
