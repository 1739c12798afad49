# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render a site's dashboards as a single HTML page."""

from __future__ import annotations

DOCUMENTATION = r"""
name: dashboard_page
short_description: Render a site's dashboards as a single HTML page
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Renders a self-contained HTML file with all charts. The page loads no external resources.
positional: dashboards, hosts, site
options:
  _input:
    description:
      - The results of P(holdfast.platform.prometheus_query#module), one for each Prometheus server. Each server has all
        metrics except for its own downtime, so the most complete result is used.
    type: list
    elements: dict
    required: true
  dashboards:
    description: The dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup).
    type: list
    elements: dict
    required: true
  hosts:
    description: All hosts of the site, as returned by P(holdfast.platform.hosts#lookup).
    type: list
    elements: dict
    required: true
  site:
    description: Name of the site.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Write the dashboard page
  ansible.builtin.copy:
    content: "{{ [result] | holdfast.platform.dashboard_page(dashboards, hosts, 'north') }}"
    dest: /srv/www/dashboards.html
    mode: "0644"
  vars:
    dashboards: "{{ lookup('holdfast.platform.catalog', 'dashboards') }}"
    hosts: "{{ lookup('holdfast.platform.hosts', 'site') }}"
"""

RETURN = r"""
_value:
  description: The HTML of the page.
  type: str
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards.page import page


def dashboard_page(
    responses: Iterable[Mapping[str, Any]],
    dashboards: Iterable[Mapping[str, Any]],
    hosts: Iterable[Mapping[str, str]],
    site: str,
) -> str:
    """Render the page from the most complete result. Raises AnsibleFilterError if no query succeeded."""
    results = list(responses)
    successful = [result for result in results if "answers" in result]
    if not successful:
        reasons = "; ".join(str(result.get("msg", "no reason given")) for result in results)
        raise AnsibleFilterError(f"dashboard_page: no Prometheus server returned metrics: {reasons}")
    return page(site, dashboards, max(successful, key=_coverage), {host["name"]: host["zone"] for host in hosts})


def _coverage(answered: Mapping[str, Any]) -> int:
    """Return the total seconds that all series cover. The step is shorter for a server with less history."""
    lines = [series["values"] for answer in answered["answers"].values() for series in answer["series"]]
    return int(answered["step"]) * sum(value is not None for values in lines for value in values)


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"dashboard_page": dashboard_page}
