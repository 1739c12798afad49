# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Point the runbook links of the collection's alerts at another page."""

from __future__ import annotations

DOCUMENTATION = r"""
name: runbook_links
short_description: Point the runbook links of the collection's alerts at another page
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Keeps the anchor of each link, and leaves links to other pages alone.
positional: url
options:
  _input:
    description: Prometheus rule groups.
    type: list
    elements: dict
    required: true
  url:
    description: The URL of the page. An empty string removes the links.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ lookup('holdfast.platform.catalog', 'alert_rules')
      | holdfast.platform.runbook_links('https://wiki.example.org/alerts') }}
"""

RETURN = r"""
_value:
  description: The rule groups.
  type: list
  elements: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.rules import relink_runbooks


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"runbook_links": relink_runbooks}
