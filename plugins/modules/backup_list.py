#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_list
short_description: List the backups of a site, with the window that can be restored
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(operation=locate) a host names the clusters whose backups it can read.
  - With O(operation=collect) it reads them; a restic repository, which is costly to open, is read by one host only. A
    host that does not respond, or a repository that cannot be read, is reported as such and does not fail the task.
  - With O(operation=report) the controller merges what the hosts read, and fails if no repository could be read. The
    result also goes to the file that the variable C(site_result_file) names.
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It has no diff.
options:
  operation:
    description: What to do.
    type: str
    choices: [locate, collect, report]
    required: true
  services:
    description: Only these services, with each of their backups. By default a summary of all.
    type: list
    elements: str
    default: []
  survey:
    description: The RV(host) of each host from the previous operation, by name.
    type: dict
    default: {}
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

import os
from dataclasses import asdict
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._copies import listings, repository, restic
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def read(service: str) -> list[dict[str, Any]]:
    """Return the repositories of one service; one without a name where none could be found."""
    lister = listings.get(service) if service in listings.KINDS else repository.of_restic
    try:
        return [asdict(one) for one in lister(service)]
    except (Failed, restic.BackupError) as error:
        return [asdict(repository.Repository("", error=str(error)))]


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "operation": {"type": "str", "choices": ["locate", "collect", "report"], "required": True},
            "services": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    work = repository.restic_cluster if module.params["operation"] == "locate" else read
    os.nice(19)  # the members of this host come first
    module.exit_json(changed=False, host={service: work(service) for service in module.params["services"]})


if __name__ == "__main__":
    main()
