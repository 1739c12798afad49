#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: drill_summary
short_description: Summarize the restore drills of a run
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Reports for each selected service whether its drill passed, failed or had no host to run on.
  - Runs on the controller, and does not connect to any host.
attributes:
  check_mode:
    description: The module is read-only.
    support: full
  diff_mode:
    description: The module returns no diff.
    support: none
options:
  services:
    description: The selected services; by default those in C(--tags). V(all) also lists the services without a drill.
    type: list
    elements: str
    default: []
  outcomes:
    description: For each host and service, the cause of the drill's failure, or an empty string if it passed.
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Summarize the drills
  holdfast.platform.drill_summary:
    services: [all]
    outcomes: {data-a1: {etcd: ""}}
"""

RETURN = r"""
lines:
  description: One line for each service.
  type: list
  elements: str
  returned: success
passed:
  description: The services whose drill passed.
  type: list
  elements: str
  returned: success
problems:
  description: A message for each drill that failed or did not run.
  type: list
  elements: str
  returned: success
"""
