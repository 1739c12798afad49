#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_health
short_description: Check a Consul cluster from one of its hosts
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries every server, and fails with a list of all problems. Changes nothing.
  - Detects declared servers that are missing, down, non-voting or lagging; undeclared servers; a missing leader; mixed
    versions; mismatched gossip keys; and keys that are readable without a token.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  upgrading:
    description: Whether to allow servers to run different versions.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.consul_health:
    members: {data-a1: "https://10.77.1.11:8501"}
    ca: /etc/holdfast/ca.crt
    tokens: ["{{ lookup('holdfast.platform.secret', 'consul/management') }}"]
"""

RETURN = r"""
problems:
  description: A description of each problem.
  type: list
  elements: str
  returned: always
leader:
  description: The name of the leader; empty if there is none.
  type: str
  returned: always
versions:
  description: The version that each server runs, by name.
  type: dict
  returned: always
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._consul import cluster
from ..module_utils._consul import health as rules
from ..module_utils._consul.client import ACCESS, Client
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until

#: Seconds that a problem must persist to be reported, because a server that has just started lags behind the leader.
GRACE_PERIOD = 15


def check(params: dict[str, Any]) -> dict[str, Any]:
    """Check the cluster once, and return the problems, the leader and the server versions."""
    access = cluster.Access(params["members"], params["ca"], params["tokens"])
    view, security = cluster.read(access), rules.SecurityState()
    reachable_urls = access.reachable(view)
    problems = []
    if not view.error:
        try:
            with access.client(reachable_urls) as client, Client(reachable_urls, ca=access.ca) as anonymous:
                cluster.select_token(client, access.tokens)
                security = rules.read(client, anonymous)
        except Failed as error:
            problems.append(str(error))
    problems = [*rules.find_problems(params["members"], view, security, upgrading=params["upgrading"]), *problems]
    versions = {name: server.version for name, server in view.servers.items()}
    return {"problems": problems, "leader": view.leader, "versions": versions}


def main() -> None:
    options = {**ACCESS, "upgrading": {"type": "bool", "default": False}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    result: dict[str, Any] = {}

    def poll() -> list[str]:
        result.update(check(module.params))
        return list(result["problems"])

    if problems := until(poll, GRACE_PERIOD, 1):
        module.fail_json(msg=f"Consul: {'; '.join(problems)}", **result)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
