#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: report
short_description: Write a site's disaster recovery report as an HTML page
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Compares the backups, and the drills and restores in the audit log, with the recovery targets.
  - Runs on the controller, and does not connect to any host. The findings never fail the task.
attributes:
  check_mode:
    description: Returns the summary without writing the page.
    support: full
  diff_mode:
    description: The module returns no diff.
    support: none
options:
  path:
    description: The file to write.
    type: path
    required: true
  targets:
    description: The durations C(rto) and C(rpo) for each service, for C(default) and for C(site).
    type: raw
    default: {}
  status:
    description: The site's status from M(holdfast.platform.status).
    type: dict
    required: true
  secrets:
    description: The result of listing the secrets with M(holdfast.platform.rotation), also if that failed.
    type: dict
    required: true
  survey:
    description:
      - For each host, its C(repositories) from M(holdfast.platform.backup_list), its C(chains) from
        M(holdfast.platform.evidence), and C(issued) from M(holdfast.platform.certificate_age).
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Write the report
  holdfast.platform.report:
    path: /srv/www/report.html
    status: "{{ report_status.status }}"
    secrets: "{{ report_secrets }}"
    survey: "{{ report_survey }}"
"""

RETURN = r"""
lines:
  description: The summary of the report, and its path.
  type: list
  elements: str
  returned: success
"""
