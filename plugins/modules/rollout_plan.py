#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rollout_plan
short_description: Plan a rolling reboot, a rolling restart or a switchover
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the controller. Selects and orders the hosts, resumes an interrupted operation on the same hosts, and fails
    if a selected host is unreachable or a service cannot tolerate losing its member.
  - Also writes the hosts and the plan text to the file set in the variable C(site_result_file).
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: There is no diff.
options:
  operation:
    description: The operation to plan.
    type: str
    choices: [reboot, restart, switchover]
    required: true
  survey:
    description: The RV(holdfast.platform.status#module:host) of each host, by name.
    type: dict
    required: true
  service:
    description: The service to restart or switch over. Exactly one is required for these operations.
    type: list
    elements: str
    default: []
  zones:
    description: Select the hosts of these zones.
    type: list
    elements: str
    default: []
  hosts:
    description: Select these hosts.
    type: list
    elements: str
    default: []
  needed:
    description: Reboot only the selected hosts that require a reboot.
    type: bool
    default: false
  all:
    description: Select all hosts for a reboot.
    type: bool
    default: false
  target:
    description: The new leader for a switchover. Defaults to the best candidate.
    type: str
    default: ""
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Plan the reboot of zone b
  holdfast.platform.rollout_plan:
    operation: reboot
    zones: [b]
    survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['collected', 'host']))) }}"
  run_once: true
"""

RETURN = r"""
plan:
  description: The plan. Its C(hosts) are in execution order.
  type: dict
  returned: success
lines:
  description: The plan as text. Empty when it was written to a file.
  type: list
  elements: str
  returned: success
"""
