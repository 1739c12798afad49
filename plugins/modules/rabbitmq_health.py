#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_health
short_description: Check a RabbitMQ cluster from one of its hosts
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Asks every member, and fails with all that is wrong. Members that are down, apart or unknown, alarms, quorum queues
    and streams with missing or offline replicas, feature flags that are off.
  - Sends a message to a quorum queue at this member, and takes it out again. The queue goes by itself.
extends_documentation_fragment:
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: It sends one message, to a queue of its own.
  diff_mode:
    support: none
    description: It only reads.
options:
  name:
    description: This member's name.
    type: str
    required: true
  timeout:
    description: Seconds for which something may be wrong before it counts. After a restart replicas take a moment.
    type: int
    default: 30
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.rabbitmq_health:
    name: "{{ inventory_hostname }}"
"""

RETURN = r"""
problems:
  description: What is wrong, in words.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import health as rules


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 30},
        },
        supports_check_mode=True,
    )
    given = module.params
    client = rabbitmq.client(given)

    def look() -> list[str]:
        views = rabbitmq.views(client)
        found = rules.judge(given["nodes"], views)
        living = rabbitmq.living(views)
        if living[:1] == [given["name"]]:  # what is the same for all, one member asks
            found += rules.problems(client, living, given["nodes"])
        return found + (rules.probe(client, given["name"]) if given["name"] in living else [])

    try:
        problems = until(look, given["timeout"], 2)
    except Failed as error:
        problems = [str(error)]
    if problems:
        module.fail_json(msg=f"rabbitmq: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
