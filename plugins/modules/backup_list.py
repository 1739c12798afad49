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
  - With O(operation=collect) a host reads the backup repositories of its services. A host that does not respond, or a
    repository that cannot be read, is reported as such and does not fail the task.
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
    choices: [collect, report]
    default: collect
  services:
    description: Only these services, with each of their backups. By default a summary of all.
    type: list
    elements: str
    default: []
  survey:
    description: The RV(host) of each host, by name.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Read the backup repositories of PostgreSQL
  holdfast.platform.backup_list:
    services: [postgresql]
  register: collected
"""

RETURN = r"""
host:
  description: The repositories that one host read, by service.
  type: dict
  returned: with O(operation=collect)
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

from concurrent.futures import ThreadPoolExecutor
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
        argument_spec={"services": {"type": "list", "elements": "str", "default": []}},
        supports_check_mode=True,
    )
    services = module.params["services"]
    with ThreadPoolExecutor() as pool:
        module.exit_json(changed=False, host=dict(zip(services, pool.map(read, services))))


if __name__ == "__main__":
    main()
