#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_state
short_description: Reconcile users, settings and the Sentinel of a Redis member
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Configures this host's server and Sentinel in one call. Applies the declared users and deletes undeclared ones, and
    the server saves its own ACL file. Only the clients of deleted users are disconnected.
  - Applies the settings that need no restart. Configures the Sentinel through commands, and never writes its file.
  - Waits until the member is in service.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
  - holdfast.platform.redis.member
attributes:
  check_mode:
    support: full
    description:
      - Reports the changes that would be made. To compare permissions in the server's own notation, it briefly creates
        the user C(holdfast-scratch), which is disabled and has no password.
  diff_mode:
    support: none
    description: The returned steps describe the changes. Passwords are never shown.
options:
  settings:
    description: Runtime-configurable redis.conf directives, by name.
    type: dict
    required: true
  timeout:
    description: Seconds to wait until the member is in service.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Reconcile users, settings and the Sentinel
  holdfast.platform.redis_state:
    name: "{{ inventory_hostname }}"
    settings: {maxmemory: 512mb}
"""

RETURN = r"""
steps:
  description: Descriptions of the changes.
  type: list
  elements: str
  returned: always
primary:
  description: The primary. Empty if there is none, and with Redis Cluster.
  type: str
  returned: always
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.login import Refused
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._redis import cluster, member, shards, users
from ..module_utils._redis import state as rules
from ..module_utils._redis.client import Client, Unreachable, parse_pairs


def plans(client: Client, component: str, given: dict[str, Any], reading: cluster.ClusterView) -> Iterator[users.Plan]:
    """Query the running `server` or `sentinel`, and plan the changes to its users, then those to its settings."""
    yield users.diff_users(client, users.from_params(given["users"], sentinel=component == "sentinel"))
    if component == "server":
        yield rules.plan_settings(given["settings"], parse_pairs(client.call("CONFIG", "GET", "*")))
    else:
        file = Path(given["directories"]["sentinel"]) / member.SENTINEL
        yield rules.diff_monitoring(client, member.monitor_from_params(given), file, reading)


def reconcile(given: dict[str, Any], *, check: bool) -> list[str]:
    """Apply the pending changes and return their descriptions. Raises Failed."""
    uses_sentinel = given["topology"] == "sentinel"
    reading = cluster.query_from_params(given) if uses_sentinel else cluster.ClusterView({}, {})
    access = cluster.access_from_params(given, 10)
    steps: list[str] = []
    for component in ("server", "sentinel") if uses_sentinel else ("server",):
        try:
            with access.client(given["here"][component]) as client:
                for plan in plans(client, component, given, reading):
                    if not check:
                        plan.apply(client)
                    steps += [f"{component}: {description}" for description in plan.descriptions]
        except (Unreachable, Refused) as error:
            if not check:
                raise
            steps.append(f"{component}: all settings, once it is running ({error})")
    return steps


def readiness_problem(params: dict[str, Any]) -> str:
    """Return why the member is not in service yet, or an empty string."""
    if params["topology"] == "sentinel":
        return rules.readiness_problem(cluster.query_from_params(params), params["name"])
    reading = shards.query_from_params(params)
    return shards.member_problem(reading, reading.nodes[params["name"]])


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **member.OPTIONS,
            "settings": {"type": "dict", "required": True},
            "timeout": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        steps = reconcile(params, check=module.check_mode)
        if not module.check_mode:
            reason = until(lambda: readiness_problem(params), params["timeout"])
            if reason:
                module.fail_json(msg=f"redis: not in service after {params['timeout']} s: {reason}", steps=steps)
        leader = cluster.primary_name(cluster.query_from_params(params)) if params["topology"] == "sentinel" else ""
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(steps), steps=steps, primary=leader)


if __name__ == "__main__":
    main()
