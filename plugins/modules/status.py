#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: status
short_description: Report whether each service of a site is healthy, degraded or down
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(operation=collect) a host reports on its own members, backups and certificates. It queries no other host. A
    host that does not respond is reported as such, and does not fail the task.
  - With O(operation=report) the controller aggregates the reports. It also writes the result to the file set in the
    variable C(site_result_file).
  - With O(operation=triage) the controller lists the services whose verification would wait for unreachable hosts.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: There is no diff.
options:
  operation:
    description: The operation to run.
    type: str
    choices: [collect, triage, report]
    default: collect
  services:
    description: Limit the status to these services. Defaults to the services selected with C(--tags), or to all.
    type: list
    elements: str
    default: []
  timeout:
    description:
      - Seconds until a host is considered unreachable. A host whose SSH port accepts connections gets 30 more seconds.
        Each member must also respond within the timeout.
    type: int
    default: 5
  survey:
    description: The RV(host) of each host, by name.
    type: dict
    default: {}
  width:
    description: Width of the text output, in columns.
    type: int
    default: 80
  failures:
    description: The services whose verification failed, by host.
    type: dict
    default: {}
  skipped:
    description: The services that were not verified.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Collect the status of the host
  holdfast.platform.status:
  register: collected

- name: Summarize the status of the site
  holdfast.platform.status:
    operation: report
    survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['collected', 'host']))) }}"
  run_once: true
"""

RETURN = r"""
host:
  description: The report of one host.
  type: dict
  returned: with O(operation=collect)
status:
  description: The status of the site, as C(holdfast status --json) prints it.
  type: dict
  returned: with O(operation=report)
lines:
  description: The status as text. Empty when it was written to a file.
  type: list
  elements: str
  returned: with O(operation=report)
skipped_services:
  description: The services to skip during verification.
  type: list
  elements: str
  returned: with O(operation=triage)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import status


def main() -> None:
    module = AnsibleModule(argument_spec=status.ARGUMENTS, supports_check_mode=True)
    status.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
