# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_state
short_description: Reconcile Kafka's topics, users, ACLs and quotas
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
description:
  - Works on the cluster of O(guard), which is required. Kafka validates all changes of topics before the first is made.
  - Users, ACLs and quotas that are no longer declared are removed if a ledger in etcd proves that this module wrote
    them. A topic is deleted only if it is declared as absent, and its loss is confirmed.
attributes:
  check_mode:
    support: full
    description: If the cluster cannot be read, everything is reported as a change.
  diff_mode:
    support: full
    description: Shows the objects that change, without passwords.
options:
  topics:
    description: The topics by name, each with C(partitions), C(replicas) and C(settings). An empty one is deleted.
    type: dict
    default: {}
  accounts:
    description: The users.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {description: The user., type: str, required: true}
      password: {description: "The password. Without one, the user cannot log in.", type: str}
      acls:
        description: Lists of the permission, operation, resource type, pattern type and resource.
        type: list
        elements: list
        default: []
      quota: {description: The limits by Kafka's names., type: dict, default: {}}
  timeout:
    description: Seconds to wait for the cluster.
    type: int
    default: 120
  confirm_data_loss:
    description: The names of the losses that the operator has confirmed.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Create a topic
  holdfast.platform.kafka_state:
    guard: "{{ kafka_guard }}"
    topics: {orders: {partitions: 12, replicas: 3, settings: {retention.ms: "86400000"}}}
"""

RETURN = r"""
steps:
  description: The changes.
  type: list
  elements: str
  returned: success
  sample: [add topic orders]
kept:
  description: Objects that are no longer declared, but were left in place because someone else changed them.
  type: list
  elements: str
  returned: success
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode, guard_spec
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed
from ..module_utils._kafka import cluster, state, storage
from ..module_utils._kafka.client import Client
from ..module_utils._reconcile import plan


def reconcile(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result. Raises Failed."""
    params, guard = module.params, module.params["guard"]
    client = Client(guard, 30)
    if module.check_mode and not check_mode.cluster_exists(
        "Kafka",
        guard["members"].values(),
        lambda seconds: bool(cluster.wait(client, seconds, partitions=False)),
        ca=guard["access"]["ca"],
        timeout=params["timeout"],
        warn=module.warn,
    ):
        return plan.summary(plan.compare(state.desired_objects(params), {}))
    store = create_lock(guard).store
    if not module.check_mode:
        storage.record(store)
    return plan.summary(state.reconcile(client, store, params, check=module.check_mode))


def main() -> None:
    account = {
        "name": {"type": "str", "required": True},
        "password": {"type": "str", "no_log": True},
        "acls": {"type": "list", "elements": "list", "default": []},
        "quota": {"type": "dict", "default": {}},
    }
    module = AnsibleModule(
        argument_spec={
            "guard": guard_spec.OPTION,
            "topics": {"type": "dict", "default": {}},
            "accounts": {"type": "list", "elements": "dict", "default": [], "options": account},
            "timeout": {"type": "int", "default": 120},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    try:
        result = reconcile(module)
    except Failed as error:
        module.fail_json(msg=str(error))
    for name in result["kept"]:
        module.warn(f"{name} is no longer declared, but was kept because someone else changed it")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
