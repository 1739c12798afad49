#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_member
short_description: Bootstrap a Consul cluster, or remove a server or an agent from it
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - O(state=bootstrapped) bootstraps a new cluster and must run on all its servers at once. A server that already
    belongs to a cluster is left unchanged.
  - O(state=absent) removes a stopped or dead server or agent from the cluster.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: none
    description: There is nothing to compare.
options:
  name:
    description: The node name of the server or agent.
    type: str
    required: true
  kind:
    description: The kind of member that O(state=absent) removes. With V(agent), naming a server changes nothing.
    type: str
    choices: [server, agent]
    default: server
  state:
    description: Whether to bootstrap the cluster or to remove the member.
    type: str
    choices: [bootstrapped, absent]
    required: true
  unit:
    description: The systemd unit of the server.
    type: str
    default: consul.service
  timeout:
    description: Seconds to wait for a leader, or for the removal to complete.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Remove a dead server from the cluster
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
  description: The name of the leader.
  type: str
  returned: with O(state=absent)
servers:
  description: The servers that remain in the cluster.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._consul import bootstrap, cluster, removal
from ..module_utils._consul.client import ACCESS
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until


def bootstrap_server(params: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    status = cluster.query_server(params["members"][params["name"]], access)
    if isinstance(status, cluster.ServerStatus) and status.peers:
        return {"changed": False}
    if not check:
        bootstrap.bootstrap_cluster(params["unit"], len(params["members"]))
        bootstrap.wait_for_leader(access, params["timeout"])
    return {"changed": True}


def remove_server(params: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    others = replace(access, members={name: url for name, url in access.members.items() if name != params["name"]})
    # If the removed server was the leader, an election is in progress.
    until(lambda: cluster.read(others).error, 0 if check else 30, 1)
    view = cluster.read(others)
    removal.check_removable(params["name"], view)
    changed = params["name"] in view.servers
    if not check:
        with others.client(others.reachable(view)) as client:
            cluster.select_token(client, access.tokens)
            changed = removal.remove_server(client, params["name"], params["timeout"])
        view = cluster.read(others)
    servers = sorted(set(view.servers) - {params["name"]})
    return {"changed": changed, "leader": view.leader, "servers": servers}


def remove_agent(params: dict[str, Any], access: cluster.Access, *, check: bool) -> dict[str, Any]:
    view = cluster.read(access)
    if view.error:
        raise Failed(f"{params['name']} was not removed: {view.error}")
    with access.client(access.reachable(view), 30) as client:
        cluster.select_token(client, access.tokens)
        changed = removal.remove_agent(client, params["name"], params["timeout"], check_only=check)
    return {"changed": changed, "leader": view.leader, "servers": sorted(view.servers)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "name": {"type": "str", "required": True},
            "kind": {"type": "str", "choices": ["server", "agent"], "default": "server"},
            "state": {"type": "str", "choices": ["bootstrapped", "absent"], "required": True},
            "unit": {"type": "str", "default": "consul.service"},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    params = module.params
    remove = remove_server if params["kind"] == "server" else remove_agent
    action = bootstrap_server if params["state"] == "bootstrapped" else remove
    access = cluster.Access(params["members"], params["ca"], params["tokens"])
    try:
        module.exit_json(**action(params, access, check=module.check_mode))
    except Failed as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
