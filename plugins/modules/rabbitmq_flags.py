#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_flags
short_description: Enable the feature flags of a RabbitMQ cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - A new version does not start if a flag that it requires is disabled, and its own new flags stay disabled until all
    members support them. Run this module both before and after an upgrade.
  - Experimental flags are not changed. An enabled flag cannot be disabled again.
  - The flag C(khepri_db) migrates the metadata store, and is enabled only with O(khepri).
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Reports which flags would be enabled.
  diff_mode:
    support: none
    description: RV(flags) lists the changes.
options:
  name:
    description: The member to send the requests to.
    type: str
    required: true
  khepri:
    description: Whether to migrate the metadata store to Khepri, on versions where that is stable.
    type: bool
    default: false
  target:
    description: The package version about to be installed. Fails if it needs Khepri and Khepri stays disabled.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Enable the feature flags of the current version
  holdfast.platform.rabbitmq_flags:
    name: "{{ inventory_hostname }}"
"""

RETURN = r"""
flags:
  description: The flags that were enabled.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.members import path
from ..module_utils._host.run import Failed
from ..module_utils._rabbitmq import client as rabbitmq
from ..module_utils._rabbitmq import versions
from ..module_utils._rabbitmq.health import KHEPRI, disabled_flags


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
        all_flags = client.request_member(name, "/feature-flags")
        flags = disabled_flags(all_flags, khepri=khepri)
        enabled = [flag["name"] for flag in all_flags if flag["state"] == "enabled"]
        if target and KHEPRI not in (*flags, *enabled) and (reason := versions.needs_khepri(target)):
            module.fail_json(msg=f"rabbitmq: nothing was changed: {reason}")
        if module.check_mode:
            module.exit_json(changed=bool(flags), flags=flags)
        for flag in flags:
            url = f"/feature-flags{path(flag)}/enable"
            client.request_member(name, url, method="PUT", body={"name": flag}, seconds=rabbitmq.BULK_TIMEOUT)
        remaining = disabled_flags(client.request_member(name, "/feature-flags"), khepri=khepri)
    except Failed as error:
        module.fail_json(msg=str(error))
    if remaining:
        module.fail_json(msg=f"rabbitmq: feature flags still disabled: {', '.join(remaining)}; check the log on {name}")
    module.exit_json(changed=bool(flags), flags=flags)


if __name__ == "__main__":
    main()
