#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rollout
short_description: Run one host's steps of a rolling reboot, a rolling restart or a switchover
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - V(enqueue) records the pending operation in the host's journal, and V(finish) removes the entry.
  - V(check) waits until every cluster can tolerate losing its member on this host. It takes no lock.
  - V(reboot) acquires the locks of all the host's clusters, checks their guards, switches leaders over to other hosts,
    reboots the host and waits until it has booted.
  - V(restart) restarts the units of one service under its guard. V(switchover) changes the service's leader.
  - V(recover) waits until all members are up and in sync again.
  - V(abort) reverts the preparations for a reboot. It is delegated to another member.
attributes:
  check_mode:
    support: none
    description: The playbooks stop after the plan in check mode.
  diff_mode:
    support: none
    description: There is no diff.
options:
  step:
    description: The step to run.
    type: str
    choices: [enqueue, check, reboot, restart, switchover, recover, abort, finish]
    required: true
  name:
    description: The operation's name in the host's journal, from the plan.
    type: str
    default: ""
  services:
    description: The services to act on. Defaults to all services on the host.
    type: list
    elements: str
    default: []
  entry:
    description: The journal entry that V(enqueue) writes, from the plan.
    type: dict
    default: {}
  peers:
    description: For V(check), the other members of each service that has no guard.
    type: dict
    default: {}
  survey:
    description: For V(check), the RV(holdfast.platform.status#module:host) of each of the O(peers).
    type: dict
    default: {}
  healthy:
    description: The services that were healthy before and must be healthy afterwards. The others only have to be up.
    type: list
    elements: str
    default: []
  target:
    description: The new leader for a V(switchover). Defaults to the best candidate.
    type: str
    default: ""
  timeout:
    description: Timeout for each wait, in seconds.
    type: int
    default: 600
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Reboot the host
  holdfast.platform.rollout:
    step: reboot
    name: reboot

- name: Wait until the members have recovered
  holdfast.platform.rollout:
    step: recover
    name: reboot
"""

RETURN = r"""
leaders:
  description: The new leader of each service whose leader was moved.
  type: dict
  returned: with V(reboot), V(restart) and V(switchover)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import rollout


def main() -> None:
    module = AnsibleModule(argument_spec=rollout.ARGUMENTS)
    rollout.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
