#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: loki_member
short_description: Check Loki's ring, or take a member out of it
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - A running member flushes its logs to the storage and leaves the ring. This is refused unless all others are active.
  - A dead member is forgotten, once the ring reports it as unhealthy.
attributes:
  check_mode:
    support: full
    description: Reads the ring, and refuses what a real run would refuse at the start.
  diff_mode:
    support: none
    description: There is no diff.
options:
  state:
    description:
      - V(verified) fails if an entry of the ring is not active.
      - V(absent) takes O(name) out of the ring.
    type: str
    choices: [verified, absent]
    required: true
  name:
    description: The member to remove. A dead one need not be among O(members).
    type: str
  members:
    description: Names of the members, and the base URL of each, such as V(https://10.77.1.11:3100).
    type: dict
    required: true
  ca:
    description: File of the CA certificates that the members are verified with.
    type: path
    required: true
  certificate:
    description: File of the client certificate.
    type: path
    required: true
  key:
    description: File of the client certificate's key.
    type: path
    required: true
  timeout:
    description: Seconds that a running member may take to flush its logs.
    type: int
    default: 600
"""

EXAMPLES = r"""
- name: Forget a dead member
  holdfast.platform.loki_member:
    state: absent
    name: data-b1
    members: {data-a1: "https://10.77.1.11:3100", data-c1: "https://10.77.3.11:3100"}
    ca: /etc/holdfast/pki/loki/ca.crt
    certificate: /etc/holdfast/pki/loki/loki.crt
    key: /etc/holdfast/pki/loki/loki.key
"""

RETURN = r"""
members:
  description: The members that remain in the ring.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._logs.ring import Ring


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["verified", "absent"], "required": True},
            "name": {"type": "str"},
            "members": {"type": "dict", "required": True},
            "ca": {"type": "path", "required": True},
            "certificate": {"type": "path", "required": True},
            "key": {"type": "path", "required": True, "no_log": False},
            "timeout": {"type": "int", "default": 600},
        },
        required_if=[("state", "absent", ["name"])],
        supports_check_mode=True,
    )
    given = module.params
    try:
        ring = Ring(given)
        if given["state"] == "absent":
            changed = ring.remove(given["timeout"], check=module.check_mode)
            module.exit_json(changed=changed, members=sorted(set(ring.states()) - {given["name"]}))
        problems = until(ring.problems, 10, pause=1)  # gossip takes a moment after a restart
    except Failed as error:
        module.fail_json(msg=f"loki: {error}")
    if problems:
        module.fail_json(msg=f"loki: {'; '.join(problems)}")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
