#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_health
short_description: Check a RabbitMQ cluster from one of its hosts
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries every member and fails with a list of all problems. It detects members that are down, partitioned or
    undeclared, alarms, quorum queues and streams with missing or offline replicas, and disabled feature flags.
  - Publishes and consumes a test message on a quorum queue through this member. The queue expires automatically.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Still sends one test message to a dedicated queue.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  name:
    description: This member's name.
    type: str
    required: true
  timeout:
    description: Seconds to wait for problems to clear before failing. Replicas need time to catch up after a restart.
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
  description: Descriptions of the problems.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._rabbitmq import client as rabbitmq
from ..module_utils._rabbitmq import health as rules


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 30},
        },
        supports_check_mode=True,
    )
    params = module.params
    client = rabbitmq.client(params)

    def find_problems() -> list[str]:
        views = rabbitmq.get_views(client)
        issues = rules.check_membership(params["nodes"], views)
        reachable = list(rabbitmq.reachable_members(views))
        if reachable[:1] == [params["name"]]:  # only one member runs the cluster-wide checks
            issues += rules.check_cluster(client, reachable, params["nodes"])
        return issues + (rules.probe(client, params["name"]) if params["name"] in reachable else [])

    try:
        problems = until(find_problems, params["timeout"], 2)
    except Failed as error:
        problems = [str(error)]
    if problems:
        module.fail_json(msg=f"rabbitmq: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
