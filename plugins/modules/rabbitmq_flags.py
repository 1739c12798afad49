#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_flags
short_description: Turn on the feature flags of a RabbitMQ cluster
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - A new version does not start where a flag is off that it takes for granted, and leaves its own ones off until all
    members know them. So this belongs before an upgrade, and after it.
  - Experimental flags stay as they are. What is on can't be turned off again.
  - The flag C(khepri_db) migrates the metadata store, and is enabled only with O(khepri).
extends_documentation_fragment:
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Says which would be turned on.
  diff_mode:
    support: none
    description: RV(flags) says what changes.
options:
  name:
    description: The member that is told.
    type: str
    required: true
  khepri:
    description: Whether to migrate the metadata store to Khepri, on versions where that is stable.
    type: bool
    default: false
  target:
    description: The package version that is about to be installed. Fails if it needs Khepri, and Khepri stays off.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Turn on the feature flags of today's version
  holdfast.platform.rabbitmq_flags:
    name: "{{ inventory_hostname }}"
"""

RETURN = r"""
flags:
  description: What was turned on.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import path
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import versions
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.health import KHEPRI, off


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "khepri": {"type": "bool", "default": False},
            "target": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    name, client = module.params["name"], rabbitmq.client(module.params)
    khepri, target = module.params["khepri"], module.params["target"]
    try:
        known = client.ask(name, "/feature-flags")
        flags = off(known, khepri=khepri)
        enabled = [flag["name"] for flag in known if flag["state"] == "enabled"]
        if target and KHEPRI not in (*flags, *enabled) and (reason := versions.needs_khepri(target)):
            module.fail_json(msg=f"rabbitmq: nothing was changed: {reason}")
        for flag in [] if module.check_mode else flags:
            client.ask(
                name, f"/feature-flags{path(flag)}/enable", method="PUT", body={"name": flag}, seconds=rabbitmq.ALL
            )
        left = [] if module.check_mode else off(client.ask(name, "/feature-flags"), khepri=khepri)
    except Failed as error:
        module.fail_json(msg=str(error))
    if left:
        module.fail_json(msg=f"rabbitmq: still off: {', '.join(left)}; the log of {name} says why")
    module.exit_json(changed=bool(flags), flags=flags)


if __name__ == "__main__":
    main()
