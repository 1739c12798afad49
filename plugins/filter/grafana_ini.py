# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render grafana.ini."""

from __future__ import annotations

DOCUMENTATION = r"""
name: grafana_ini
short_description: Render grafana.ini
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Quotes values that Grafana would truncate at C(#) or C(;), joins lists with commas, and rejects line breaks.
positional: settings
options:
  _input:
    description: The default settings, by section.
    type: dict
    required: true
  settings:
    description: The settings to merge over the defaults, as in C(grafana_settings).
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ {'smtp': {'enabled': true}} | holdfast.platform.grafana_ini({'smtp': {'user': 'shop'}}) }}
"""

RETURN = r"""
_value:
  description: The content of the file.
  type: str
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.grafana_ini import render
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


def grafana_ini(defaults: Mapping[str, Mapping[str, Any]], settings: Mapping[str, Any]) -> str:
    """Return the file content. Raises AnsibleFilterError if a setting cannot be written."""
    try:
        return render(defaults, settings)
    except InvalidError as error:
        raise AnsibleFilterError(str(error)) from None


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"grafana_ini": grafana_ini}
