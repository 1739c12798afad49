# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep matchers on deprecated alert names working."""

from __future__ import annotations

DOCUMENTATION = r"""
name: deprecated_alerts
short_description: Keep matchers on deprecated alert names working
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Extends each C(alertname) matcher that selects a renamed alert, so that it also selects the new name.
  - Handles Alertmanager matchers and C(match) mappings, PromQL label matchers, and C(eq) in Go templates.
options:
  _input:
    description: Routes, inhibit rules, receivers, rule groups or file contents.
    type: raw
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Extend the site's routes
  ansible.builtin.debug:
    msg: "{{ alertmanager_routes | default([]) | holdfast.platform.deprecated_alerts }}"
"""

RETURN = r"""
_value:
  description: The input, with extended matchers.
  type: raw
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._compat import alerts


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"deprecated_alerts": alerts.extend}
