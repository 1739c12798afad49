#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_clients
short_description: Wait until users have no RabbitMQ connections
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - During a rotation, applications switch from one user to another. The old user can be retired once it has no
    connections.
  - On timeout, fails with the user, address and name of each remaining connection.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Checks once, without waiting.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  name:
    description: The member to query. It reports the connections of the whole cluster.
    type: str
    required: true
  users:
    description: The users whose connections must close.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
"""

EXAMPLES = r"""
- name: Wait until the old user has no connections
  holdfast.platform.rabbitmq_clients:
    name: "{{ inventory_hostname }}"
    users: [shop_a]
"""

RETURN = r"""
connections:
  description: Descriptions of the remaining connections.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.connections import wait_until_closed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "users": {"type": "list", "elements": "str", "required": True},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    params = module.params
    client = rabbitmq.client(params)

    def list_connections() -> list[str]:
        connections = client.request_member(
            params["name"], "/connections?columns=user,name", seconds=rabbitmq.BULK_TIMEOUT
        )
        return sorted(f"{item['user']}: {item['name']}" for item in connections if item.get("user") in params["users"])

    wait_until_closed(module, list_connections, "still connected")


if __name__ == "__main__":
    main()
