#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_health
short_description: Check a Redis cluster from one of its hosts
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries every member and every Sentinel over the network, and fails with a list of all problems.
  - Discovers the primary through the Sentinels as a client does, writes a key, and reads it from every member. The key
    expires after one minute.
  - With Redis Cluster, writes a key to each shard, following redirections from this member, and reads it from the
    shard's replicas. Every slot must be served and have a replica in another zone.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
attributes:
  check_mode:
    support: full
    description: Writes one key, which expires.
  diff_mode:
    support: none
    description: The module changes no configuration.
options:
  name:
    description: This member's name.
    type: str
    required: true
  timeout:
    description: Seconds to retry before failing. The cluster needs a moment to converge after a failover.
    type: int
    default: 20
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.redis_health:
    name: "{{ inventory_hostname }}"
"""

RETURN = r"""
problems:
  description: Descriptions of the problems.
  type: list
  elements: str
  returned: always
primary:
  description: The primary, or all primaries of a Redis Cluster.
  type: str
  returned: success
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._redis import cluster, shards
from ..module_utils._redis import health as rules


def check(params: dict[str, Any]) -> list[str]:
    """Return the cluster's problems."""
    access, probe_access = cluster.access_from_params(params), cluster.access_from_params(params, 10)
    endpoints = {f"the server of {name}": address for name, address in params["members"].items()}
    if params["topology"] == "cluster":
        nodes = shards.query_from_params(params)
        problems = shards.find_problems(nodes, params["replicas"]) + shards.probe(nodes, params["name"], probe_access)
    else:
        endpoints.update({f"the Sentinel of {name}": address for name, address in params["sentinels"].items()})
        reading = cluster.query_from_params(params)
        problems = rules.find_problems(reading)
        try:
            address = rules.discover(params["sentinels"], params["cluster"], access)
            problems += rules.probe(reading, params["name"], address, probe_access)
        except Failed as error:
            problems.append(str(error))
    return problems + rules.check_authentication(endpoints, access)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.OPTIONS,
            "name": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 20},
        },
        supports_check_mode=True,
    )
    params = module.params
    problems = until(lambda: check(params), params["timeout"], 1)
    if problems:
        module.fail_json(msg="redis: " + "; ".join(problems), problems=problems)
    if params["topology"] == "cluster":
        primaries = ", ".join(node.name for node in shards.query_from_params(params).primaries)
    else:
        primaries = cluster.primary_name(cluster.query_from_params(params))
    module.exit_json(changed=False, problems=[], primary=primaries)


if __name__ == "__main__":
    main()
