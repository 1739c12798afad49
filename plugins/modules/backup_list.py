#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_list
short_description: List the backups of a site, with their recovery windows
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(operation=locate), a host reports the clusters whose backups it can read.
  - With O(operation=collect), the host reads the backups. A restic repository is slow to open, so only one host reads
    it. An unresponsive host or an unreadable repository is reported and does not fail the task.
  - With O(operation=report), the controller merges the results, and fails if no repository could be read. The result
    is also written to the file in the variable C(site_result_file).
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  operation:
    description: The step to run.
    type: str
    choices: [locate, collect, report]
    required: true
  services:
    description: List only these services, with each of their backups. The default is a summary of all services.
    type: list
    elements: str
    default: []
  survey:
    description: The RV(host) of each host from the previous operation, by name.
    type: dict
    default: {}
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Find the hosts that can read the backups of PostgreSQL
  holdfast.platform.backup_list:
    operation: locate
    services: [postgresql]
  register: located
"""

RETURN = r"""
host:
  description: The clusters that one host can read, or the repositories that it read, by service.
  type: dict
  returned: with O(operation=locate) and O(operation=collect)
repositories:
  description: The repositories of the site with their backups, as C(holdfast backup list --json) prints them.
  type: list
  elements: dict
  returned: with O(operation=report)
lines:
  description: The list as text. Empty when it was written to a file.
  type: list
  elements: str
  returned: with O(operation=report)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import backup_list


def main() -> None:
    module = AnsibleModule(argument_spec=backup_list.ARGUMENTS, supports_check_mode=True)
    backup_list.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
