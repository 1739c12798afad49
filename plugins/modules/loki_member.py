#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: loki_member
short_description: Check the Loki ring, or remove a member from it
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - A running member flushes its logs to storage and leaves the ring. This is refused unless all others are active.
  - A dead member is forgotten once the ring reports it as unhealthy.
attributes:
  check_mode:
    support: full
    description: Reads the ring and runs the same preflight checks as a real run.
  diff_mode:
    support: none
    description: There is no diff.
options:
  state:
    description:
      - V(verified) fails if an entry of the ring is not active.
      - V(absent) removes O(name) from the ring.
    type: str
    choices: [verified, absent]
    required: true
  name:
    description: The member to remove. A dead member does not have to be listed in O(members).
    type: str
  members:
    description: Maps member names to base URLs, such as V(https://10.77.1.11:3100).
    type: dict
    required: true
  ca:
    description: CA file for verifying the members' certificates.
    type: path
    required: true
  certificate:
    description: Client certificate file.
    type: path
    required: true
  key:
    description: Private key file for O(certificate).
    type: path
    required: true
  timeout:
    description: Seconds to wait for a running member to flush its logs.
    type: int
    default: 600
extends_documentation_fragment:
  - holdfast.platform.internal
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

from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._logs.ring import Ring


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
    params = module.params
    try:
        ring = Ring(params)
        if params["state"] == "absent":
            changed = ring.remove(params["timeout"], check=module.check_mode)
            module.exit_json(changed=changed, members=sorted(set(ring.states()) - {params["name"]}))
        problems = until(ring.problems, 10, pause=1)  # gossip takes a moment after a restart
    except Failed as error:
        module.fail_json(msg=f"loki: {error}")
    if problems:
        module.fail_json(msg=f"loki: {'; '.join(problems)}")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
