# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dashboards as Grafana reads them."""

from __future__ import annotations

DOCUMENTATION = r"""
name: grafana_dashboards
short_description: Dashboards as Grafana reads them
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - The reader chooses zones and, where there are several, one of the Prometheus servers.
positional: directory
options:
  _input:
    description: Dashboards, as P(holdfast.platform.dashboards#lookup) gives them.
    type: list
    elements: dict
    required: true
  directory:
    description: Where the files are to lie.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the files
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.dashboards') | holdfast.platform.grafana_dashboards('/srv/dashboards') }}"
"""

RETURN = r"""
_value:
  description:
    - A file for each dashboard, as P(holdfast.platform.bundle#module) takes them. Grafana finds changed ones by itself.
  type: dict
  sample: {/srv/dashboards/site.json: {effect: none, content: '{"uid": "holdfast-site"}'}}
"""

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards.grafana import dashboard


def grafana_dashboards(dashboards: Sequence[Mapping[str, Any]], directory: str) -> dict[str, dict[str, str]]:
    """Make the files. Raises AnsibleFilterError for a dashboard in another format."""
    for number, one in enumerate(dashboards):
        if not {"name", "title", "panels"} <= one.keys():
            raise AnsibleFilterError(
                f"grafana_dashboards[{number}]: needs name, title and panels; for a dashboard that Grafana exported, "
                "save the JSON and name the file in grafana_dashboard_files"
            )
    return {
        f"{directory}/{one['name']}.json": {"effect": "none", "content": f"{json.dumps(dashboard(one), indent=1)}\n"}
        for one in dashboards
    }


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"grafana_dashboards": grafana_dashboards}
