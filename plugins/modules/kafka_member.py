# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_member
short_description: Format a Kafka member's storage, move its partitions, or wait for it
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
description:
  - Works on the cluster of O(guard), which is required.
  - A new cluster is bootstrapped only if all members are known to be empty, and etcd records no earlier cluster.
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: There is no diff.
options:
  state:
    description:
      - V(inspected) only returns RV(cluster).
      - V(formatted) formats this member's empty storage, for the cluster of the other members or for a new one.
      - V(balanced) moves partitions to the brokers that have none.
      - V(evacuated) moves all partitions off O(name), and V(absent) then takes that stopped member out of the cluster.
      - V(healthy) waits until O(members) are in sync, and V(finalized) then enables the features of O(version).
    type: str
    choices: [inspected, formatted, balanced, evacuated, absent, healthy, finalized]
    required: true
  clusters:
    description: With V(formatted), RV(cluster) of each member in the run.
    type: dict
    default: {}
  restoring:
    description: With V(formatted), whether a new cluster may replace the one that etcd records.
    type: bool
    default: false
  members:
    description: With V(healthy), the members to wait for. By default, the whole cluster is checked.
    type: list
    elements: str
    default: []
  name:
    description: The member that leaves.
    type: str
    default: ""
  version:
    description: With V(healthy) and V(finalized), the site's release. It must not be older than this member's.
    type: str
    default: ""
  throttle:
    description: Bytes per second that each broker may use to move partitions.
    type: int
    default: 52428800
  timeout:
    description: Seconds to wait for moving partitions, or with V(healthy) for the members.
    type: int
    default: 60
  confirm_data_loss:
    description: The names of the losses that the operator has confirmed.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Read the cluster of this member
  holdfast.platform.kafka_member:
    state: inspected
    guard: "{{ kafka_guard }}"
"""

RETURN = r"""
cluster:
  description: The ID of the cluster that this member's storage belongs to, or an empty string.
  type: str
  returned: with V(inspected) and V(formatted)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard_spec
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed
from ..module_utils._kafka import health, installation, storage
from ..module_utils._kafka.client import Client
from ..module_utils._kafka.membership import Membership


def perform(params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Return the module's result. Raises Failed or OSError."""
    state, client = params["state"], Client(params["guard"], 30)
    if state == "inspected":
        return {"changed": False, "cluster": storage.cluster_id()}
    if state in ("healthy", "finalized"):
        installation.refuse_downgrade(params["version"])
        health.require(client, params["members"], params["timeout"])
        return {"changed": state == "finalized" and (check or installation.finalize(client, params["version"]))}
    store = create_lock(params["guard"]).store
    if state == "formatted":
        confirmed = None if params["restoring"] else params["confirm_data_loss"]
        changed = check or storage.ensure(client, store, params["clusters"], confirmed)
        return {"changed": changed, "cluster": storage.cluster_id()}
    membership = Membership(client, store, params["throttle"], params["timeout"])
    if state == "balanced":
        return {"changed": membership.balance(check=check)}
    step = membership.evacuate if state == "evacuated" else membership.forget
    return {"changed": step(params["name"], check=check)}


def main() -> None:
    states = ["inspected", "formatted", "balanced", "evacuated", "absent", "healthy", "finalized"]
    module = AnsibleModule(
        argument_spec={
            "guard": guard_spec.OPTION,
            "state": {"type": "str", "choices": states, "required": True},
            "clusters": {"type": "dict", "default": {}},
            "restoring": {"type": "bool", "default": False},
            "members": {"type": "list", "elements": "str", "default": []},
            "name": {"type": "str", "default": ""},
            "version": {"type": "str", "default": ""},
            "throttle": {"type": "int", "default": 50 << 20},
            "timeout": {"type": "int", "default": 60},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    try:
        result = perform(module.params, check=module.check_mode)
    except (Failed, OSError) as error:
        module.fail_json(msg=f"kafka: {error}")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
