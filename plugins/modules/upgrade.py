#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade
short_description: Upgrade the packages of one member of a service, under the guard
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Pending work is read from the host, so an interrupted upgrade resumes. A package is pending if apt has a newer
    version, and a unit is pending if it started before its package was unpacked.
  - The sequence is that of a restart by M(holdfast.platform.member). The module acquires the lock, checks that the
    cluster tolerates losing the member, and performs a switchover if needed. It then upgrades the packages while the
    service is still running, restarts the units, and waits until the member is back in sync.
extends_documentation_fragment:
  - holdfast.platform.guard
attributes:
  check_mode:
    support: full
    description:
      - Reports the pending work according to fresh package lists, and warns if the guard would currently refuse it.
      - Downloads no packages, and does not change the host's package lists.
  diff_mode:
    support: none
    description: Packages have no diff.
options:
  service:
    description: The service's name in the service catalog.
    type: str
    required: true
  packages:
    description: The service's packages, each mapped to the unit that runs it.
    type: dict
    required: true
  units:
    description: Units of the service, in start order.
    type: list
    elements: str
    required: true
  state:
    description:
      - V(fetched) updates the package lists, downloads the pending packages, and changes nothing else.
      - V(upgraded) installs the pending packages.
    type: str
    choices: [fetched, upgraded]
    default: upgraded
  stops:
    description:
      - Whether to stop the units before upgrading their packages. Needed for applications that load code lazily, such
        as Java applications.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for the member to be back in sync.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Download the pending packages
  holdfast.platform.upgrade:
    service: postgresql
    packages: {postgresql-17: patroni.service, patroni: patroni.service, pgbouncer: pgbouncer.service}
    units: [patroni.service, pgbouncer.service]
    state: fetched
"""

RETURN = r"""
packages:
  description: Packages that are pending or were just upgraded, each with its old and new version.
  type: list
  elements: str
  returned: always
  sample: [patroni 4.0.6-1 -> 4.0.7-3]
units:
  description: Units that need a restart or were just restarted.
  type: list
  elements: str
  returned: always
leads:
  description: Whether the member is the leader of its cluster.
  type: bool
  returned: state is fetched
successor:
  description: The new leader if this member was the leader. Empty if there was no switchover.
  type: str
  returned: state is upgraded
seconds:
  description: Duration in seconds.
  type: float
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import upgrade


def main() -> None:
    module = AnsibleModule(argument_spec=upgrade.ARGUMENTS, supports_check_mode=True)
    upgrade.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
