#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_shards
short_description: Bootstrap and reconcile the shards of a Redis Cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Run it once, on any member. It queries all members and applies steps until the cluster has converged. Members join
    the cluster, a new cluster assigns its slots, and each empty member replicates the primary in another zone that most
    needs a replica. An interrupted run resumes when rerun.
  - Slots are assigned only while no member has data. The slots of a primary that is lost with all its replicas are
    never reassigned.
  - If one zone has so many primaries that losing it would stop the cluster, a replica in another zone is promoted
    without losing writes.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
attributes:
  check_mode:
    support: full
    description: Reports only the first steps.
  diff_mode:
    support: none
    description: The returned steps describe the changes.
options:
  state:
    description:
      - V(bootstrapped) reconciles the cluster.
      - V(forgotten) makes all other nodes forget the stopped member O(name).
    type: str
    choices: [bootstrapped, forgotten]
    default: bootstrapped
  name:
    description: The member to remove. It does not have to be in O(members).
    type: str
    default: ''
  address:
    description: Address of that member, as C(host:port), if it is not in O(members).
    type: str
    default: ''
  timeout:
    description: Timeout in seconds.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Reconcile the shards
  holdfast.platform.redis_shards:
    members: "{{ addresses }}"
    zones: {data-a1: a, data-b1: b, data-c1: c, data-a2: a, data-b2: b, data-c2: c}
"""

RETURN = r"""
steps:
  description: Descriptions of the applied steps.
  type: list
  elements: str
  returned: always
primaries:
  description: The primaries, each with its slots.
  type: dict
  returned: always
members:
  description: The reachable members, excluding a removed one.
  type: list
  elements: str
  returned: always
"""

import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._redis import cluster
from ..module_utils._redis import shards as rules

POLL_INTERVAL = 0.5


def reconcile(params: dict[str, Any], done: list[str], *, check: bool) -> None:
    """Apply one kind of step at a time until the cluster converges, appending each to `done`. Raises Failed."""
    access = cluster.access_from_params(params)
    deadline = time.monotonic() + params["timeout"]
    while True:
        reading = rules.query_from_params(params)
        reason = ""
        try:
            planned = rules.next_steps(reading, params["replicas"])
            if not check:
                rules.apply_steps(reading, planned, access)
            done += [step.text for step in planned if step.text not in done]
        except Failed as error:
            if check:
                done.append(f"the remaining steps, once the members are running ({error})")
            planned, reason = [], str(error)  # the problem may resolve itself
        waiting = [reason] if reason else rules.convergence_problems(reading)
        if check or (not planned and not waiting):
            return
        if time.monotonic() > deadline:
            raise Failed(f"the shards are not healthy after {params['timeout']} s: {'; '.join(waiting)}")
        time.sleep(POLL_INTERVAL)


def forget(params: dict[str, Any], done: list[str], *, check: bool) -> None:
    """Make the other nodes forget a member as soon as its slots have failed over. Raises Failed."""
    access = cluster.access_from_params(params)
    deadline = time.monotonic() + params["timeout"]
    while True:
        reading = rules.query_from_params(params)
        try:
            planned = rules.plan_removal(reading, params["name"], params["address"])
        except Failed:
            if check or time.monotonic() > deadline:
                raise
            time.sleep(1)
            continue
        if not check:
            rules.apply_steps(reading, planned, access)
        done += [step.text for step in planned]
        return


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.OPTIONS,
            "state": {"type": "str", "choices": ["bootstrapped", "forgotten"], "default": "bootstrapped"},
            "name": {"type": "str", "default": ""},
            "address": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    params, steps = module.params, list[str]()
    try:
        (reconcile if params["state"] == "bootstrapped" else forget)(params, steps, check=module.check_mode)
        reading = rules.query_from_params(params)
    except Failed as error:
        module.fail_json(msg=f"redis: {error}", steps=steps)
    module.exit_json(
        changed=bool(steps),
        steps=steps,
        primaries={node.name: rules.format_slots(node.slots) for node in reading.primaries},
        members=[
            node.name for node in reading.reachable if params["state"] == "bootstrapped" or node.name != params["name"]
        ],
    )


if __name__ == "__main__":
    main()
