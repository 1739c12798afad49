#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: assess
short_description: Tell what a first run would meet on hosts that have a past
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Looks at a host as it is, in one call, and changes nothing. The host needs nothing of ours.
  - What the site wants of the host comes from the inventory and the catalogue, services of your own included.
  - A service that is ours on the host already is left out. See RV(known). A host knows it by its
    M(holdfast.platform.bundle), so services without one are left out too.
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It only reads.
options:
  state:
    description:
      - V(looked) looks at the host, and judges what it has seen. A host that can't be looked at is a row too.
      - V(told) prints one table of what was found on all hosts of the play. Give it C(run_once).
      - V(ours) fails where the host has data of a server that the site has not set up, for operations that would take
        it for a member. A host that can't be reached is left to the operation.
    type: str
    choices: [looked, told, ours]
    default: looked
  service:
    description: For O(state=ours), the service whose data count; without it, those of all services of the host.
    type: str
    default: ''
  founding:
    description:
      - Whether this belongs to a run that is about to change the hosts. Then a host that has all of its services
        already is not looked at, and one that can't be reached is lost to the run. It is an error when something would
        be lost; otherwise the table has only what is in the way.
    type: bool
    default: false
  found:
    description: What V(looked) returned, by host. For O(state=told).
    type: dict
    default: {}
  give_up:
    description: Names of what may be lost, as RV(rows) call it. For O(state=told).
    type: list
    elements: str
    default: []
  adopt:
    description: Names of servers whose data the run takes over, as RV(rows) call them. For O(state=told).
    type: list
    elements: str
    default: []
  services:
    description: Set by the action.
    type: dict
    default: {}
  peers:
    description: Set by the action.
    type: list
    elements: str
    default: []
  key:
    description: Set by the action.
    type: str
    default: ''
notes:
  - The variables V(base_firewall), V(base_ssh_root) and V(base_users) are read as the role C(base) reads them.
seealso:
  - module: holdfast.platform.host_health
"""

EXAMPLES = r"""
- name: Look at the host
  holdfast.platform.assess:
  register: assess_found

- name: Tell what was found
  holdfast.platform.assess:
    state: told
    found: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'assess_found'))) }}"
  run_once: true
"""

RETURN = r"""
rows:
  description:
    - What was found, worst first. C(effect) is what a run would do, C(what) was found, C(way) is what to do.
      C(loss) is the name by which O(give_up) lets a run go on, and empty where nothing would be lost. C(adoptable)
      tells whether O(adopt) takes that name too.
  type: list
  elements: dict
  returned: state is looked
known:
  description: The services that are ours on the host already.
  type: list
  elements: str
  returned: state is looked, and the host could be looked at
name:
  description: What the host is called, now and after its next boot; empty when these differ.
  type: str
  returned: state is looked, and the host could be looked at
packages:
  description:
    - C(names) and C(before) for M(holdfast.platform.packages), to install the packages of all new services in one
      transaction.
  type: dict
  returned: state is looked with O(founding), and something is new on the host
seen:
  description: What the host is, as it was seen.
  type: dict
  returned: state is looked, and something is new on the host
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._assess import look
from ansible_collections.holdfast.platform.plugins.module_utils._host import settled


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["looked", "told", "ours"], "default": "looked"},
            "service": {"type": "str", "default": ""},
            "founding": {"type": "bool", "default": False},
            "found": {"type": "dict", "default": {}},
            "give_up": {"type": "list", "elements": "str", "default": []},
            "adopt": {"type": "list", "elements": "str", "default": []},
            "services": {"type": "dict", "default": {}},
            "peers": {"type": "list", "elements": "str", "default": []},
            "key": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    given = module.params
    if given["state"] != "looked":
        module.fail_json(msg=f"state {given['state']} is the action plugin's; call this as a task, not as a module")
    known = look.known()
    new = {name: service for name, service in given["services"].items() if name not in known}
    result = {"changed": False, "known": known, "name": look.name()}
    if given["key"]:
        result["settled"] = settled.standing(given["key"])
    if given["founding"] and not new:
        module.exit_json(**result)
    module.exit_json(**result, seen=look.look(new, given["peers"]))


if __name__ == "__main__":
    main()
