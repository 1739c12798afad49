#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_member
short_description: Form a Consul cluster, or take a server or an agent out of it
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(state=formed), called on all servers of a new cluster at once, they begin together. A server that knows of a
    cluster is left as it is.
  - With O(state=absent) the others forget a server or an agent that was stopped or is dead.
extends_documentation_fragment:
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: Says what would be done.
  diff_mode:
    support: none
    description: There is nothing to compare.
options:
  name:
    description: The server or agent.
    type: str
    required: true
  kind:
    description: What O(state=absent) removes. With V(agent), the name of a server changes nothing.
    type: str
    choices: [server, agent]
    default: server
  state:
    description: What is to be.
    type: str
    choices: [formed, absent]
    required: true
  unit:
    description: The unit that runs the server.
    type: str
    default: consul.service
  timeout:
    description: Seconds until somebody has to lead, or the others have to forget the server.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Take a dead server out of the cluster
  holdfast.platform.consul_member:
    state: absent
    name: data-b1
    members: {data-a1: "https://10.77.1.11:8501"}
    ca: /etc/holdfast/ca.crt
    tokens: ["{{ lookup('holdfast.platform.secret', 'consul/management') }}"]
  run_once: true
"""

RETURN = r"""
leader:
  description: Who leads.
  type: str
  returned: with O(state=absent)
servers:
  description: The servers that the cluster has now.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._consul import cluster, founding, leaving
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import ACCESS
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until


def form(given: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    answer = cluster.ask(given["members"][given["name"]], access)
    if isinstance(answer, cluster.Answer) and answer.peers:
        return {"changed": False}
    if not check:
        founding.found(given["unit"], len(given["members"]))
        founding.wait(given["members"], access, given["timeout"])
    return {"changed": True}


def remove(given: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    others = {name: url for name, url in given["members"].items() if name != given["name"]}
    # When it has led until now, the others are choosing.
    until(lambda: cluster.read(others, access).error, 0 if check else 30, 1)
    reading = cluster.read(others, access)
    leaving.check(given["name"], reading)
    changed = given["name"] in reading.servers
    if not check:
        living = [url for name, url in others.items() if name not in reading.silent]
        with access.client(living) as client:
            cluster.admitted(client, access.tokens)
            changed = leaving.leave(client, given["name"], given["timeout"])
        reading = cluster.read(others, access)
    servers = sorted(set(reading.servers) - {given["name"]})
    return {"changed": changed, "leader": reading.leader, "servers": servers}


def remove_agent(given: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    reading = cluster.read(given["members"], access)
    if reading.error:
        raise Failed(f"{given['name']} was not removed: {reading.error}")
    with access.client([url for name, url in given["members"].items() if name not in reading.silent], 30) as client:
        cluster.admitted(client, access.tokens)
        changed = leaving.remove_agent(client, given["name"], given["timeout"], check_only=check)
    return {"changed": changed, "leader": reading.leader, "servers": sorted(reading.servers)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "name": {"type": "str", "required": True},
            "kind": {"type": "str", "choices": ["server", "agent"], "default": "server"},
            "state": {"type": "str", "choices": ["formed", "absent"], "required": True},
            "unit": {"type": "str", "default": "consul.service"},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    given = module.params
    act = form if given["state"] == "formed" else {"server": remove, "agent": remove_agent}[given["kind"]]
    try:
        module.exit_json(**act(given, cluster.Access(given["ca"], given["tokens"]), check=module.check_mode))
    except Failed as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
