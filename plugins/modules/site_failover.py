#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: site_failover
short_description: Show the plan of a failover between sites, and point clients at the new site
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the controller, in the playbook C(failover).
  - V(plan) adds the age of the restored services to the plan, and tests C(site_failover_dns) and C(site_failover_hook).
    V(announce) updates the DNS records and runs the hook. V(summarize) returns the result.
requirements:
  - dnspython, for C(site_failover_dns)
attributes:
  check_mode:
    support: partial
    description: The playbook stops after V(plan).
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  operation:
    description: The step to run.
    type: str
    choices: [plan, announce, summarize]
    required: true
  lines:
    description: What the replicated services have reported.
    type: list
    elements: str
    default: []
  problems:
    description: With V(summarize), the RV(problems) of V(announce), which make it fail.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Point the public names at this site
  holdfast.platform.site_failover:
    operation: announce
"""

RETURN = r"""
lines:
  description: The plan or the summary as text. Empty when it was written to a file.
  type: list
  elements: str
  returned: with V(plan) and V(summarize)
problems:
  description: Why the DNS update or the hook failed.
  type: list
  elements: str
  returned: with V(announce)
"""
