# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The dashboards of a site as one page."""

from __future__ import annotations

DOCUMENTATION = r"""
name: dashboard_page
short_description: The dashboards of a site as one page
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Makes one HTML file with all charts. It loads nothing.
positional: dashboards, hosts, site
options:
  _input:
    description:
      - What P(holdfast.platform.prometheus_query#module) returned, once for each Prometheus. Each has all figures by
        itself, but for the time when it was down, so that of the fullest is taken.
    type: list
    elements: dict
    required: true
  dashboards:
    description: The dashboards, as P(holdfast.platform.dashboards#lookup) gives them.
    type: list
    elements: dict
    required: true
  hosts:
    description: All hosts of the site, as P(holdfast.platform.hosts#lookup) gives them.
    type: list
    elements: dict
    required: true
  site:
    description: Name of the site.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Write the page
  ansible.builtin.copy:
    content: "{{ [asked] | holdfast.platform.dashboard_page(dashboards, hosts, 'north') }}"
    dest: /srv/www/dashboards.html
    mode: "0644"
  vars:
    dashboards: "{{ lookup('holdfast.platform.dashboards') }}"
    hosts: "{{ lookup('holdfast.platform.hosts', 'site') }}"
"""

RETURN = r"""
_value:
  description: The text of the page.
  type: str
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards.page import page


def dashboard_page(
    asked: Iterable[Mapping[str, Any]],
    dashboards: Iterable[Mapping[str, Any]],
    hosts: Iterable[Mapping[str, str]],
    site: str,
) -> str:
    """Make the page of the answer that has most figures. Raises AnsibleFilterError when there is none."""
    results = list(asked)
    answers = [one for one in results if "answers" in one]
    if not answers:
        reasons = "; ".join(str(one.get("msg", "no reason given")) for one in results)
        raise AnsibleFilterError(f"dashboard_page: no Prometheus gave figures: {reasons}")
    return page(site, dashboards, max(answers, key=_figures), {host["name"]: host["zone"] for host in hosts})


def _figures(answered: Mapping[str, Any]) -> int:
    """Return the seconds that all series cover together. The step is shorter for a server with less history."""
    lines = [one["values"] for answer in answered["answers"].values() for one in answer["series"]]
    return int(answered["step"]) * sum(value is not None for values in lines for value in values)


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"dashboard_page": dashboard_page}
