# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find undefined names in the variables of the alertmanager role."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alertmanager_problems
short_description: Find undefined names in the variables of the alertmanager role
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Checks the receivers and time intervals that routes refer to, and the templates that receivers call.
positional: routes, time_intervals, heartbeat, templates
options:
  _input:
    description: The receivers.
    type: list
    elements: dict
    required: true
  routes:
    description: The routes.
    type: list
    elements: dict
    required: true
  time_intervals:
    description: The time intervals.
    type: list
    elements: dict
    required: true
  heartbeat:
    description: The name of the heartbeat receiver, or an empty string.
    type: str
    required: true
  templates:
    description: The content of all template files. If omitted, templates are not checked.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ [{'name': 'oncall'}] | holdfast.platform.alertmanager_problems([{'receiver': 'chat'}], [], '') }}
"""

RETURN = r"""
_value:
  description: A message for each problem.
  type: list
  elements: str
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring import alertmanager
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import abridged


def alertmanager_problems(
    receivers: list[Mapping[str, Any]],
    routes: list[Mapping[str, Any]],
    time_intervals: Sequence[Mapping[str, Any]],
    heartbeat: str,
    templates: Sequence[str] | None = None,
) -> list[str]:
    """Return a message for each undefined name."""
    names = ["nobody", *(str(item.get("name")) for item in receivers)]
    problems = [
        *alertmanager.undefined(heartbeat, "alertmanager_heartbeat", names, "alertmanager_receivers"),
        *alertmanager.routes(routes, "alertmanager_routes", names, [str(item.get("name")) for item in time_intervals]),
        *(alertmanager.templates(receivers, templates) if templates is not None else ()),
    ]
    return abridged([str(problem) for problem in problems])


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"alertmanager_problems": alertmanager_problems}
