# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert dashboards to Grafana's JSON model."""

from __future__ import annotations

DOCUMENTATION = r"""
name: grafana_dashboards
short_description: Convert dashboards to Grafana's JSON model
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Each dashboard has variables to select zones and, if there are several, a Prometheus server.
positional: directory
options:
  _input:
    description: The dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup).
    type: list
    elements: dict
    required: true
  directory:
    description: The directory for the files on the host.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the files
  ansible.builtin.debug:
    msg: >-
      {{ lookup('holdfast.platform.catalog', 'dashboards') | holdfast.platform.grafana_dashboards('/srv/dashboards') }}
"""

RETURN = r"""
_value:
  description:
    - One file per dashboard, in the format that P(holdfast.platform.bundle#module) expects. Grafana reloads changed
      files automatically.
  type: dict
  sample: {/srv/dashboards/site.json: {effect: none, content: '{"uid": "holdfast-site"}'}}
"""

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards.grafana import dashboard


def grafana_dashboards(dashboards: Sequence[Mapping[str, Any]], directory: str) -> dict[str, dict[str, str]]:
    """Return the dashboard files. Raises AnsibleFilterError for a dashboard in another format."""
    for number, item in enumerate(dashboards):
        if not {"name", "title", "panels"} <= item.keys():
            raise AnsibleFilterError(
                f"grafana_dashboards[{number}]: needs name, title and panels; for a dashboard exported from Grafana, "
                "save the JSON and list the file in grafana_dashboard_files"
            )
    return {
        f"{directory}/{item['name']}.json": {"effect": "none", "content": f"{json.dumps(dashboard(item), indent=1)}\n"}
        for item in dashboards
    }


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"grafana_dashboards": grafana_dashboards}
