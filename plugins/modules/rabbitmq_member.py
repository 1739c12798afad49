#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_member
short_description: Manage a host's membership in a RabbitMQ cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries the live members for the cluster state. A host without data of this cluster is allowed to start once, and
    then joins.
  - Data from a previous membership is moved aside and kept. A member that lost its data is first removed from the
    cluster together with its replicas, and then gets new replicas.
  - If a running member's Erlang cookie differs from the configured one, the module applies it without a restart.
  - Applies O(limits) without a restart to a member with a memory or disk alarm, and adds a replica of each
    under-replicated stream. Otherwise, the guard would refuse every restart.
  - Does not start the server. Use M(holdfast.platform.member) for that.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: none
    description: Membership has no diff.
options:
  name:
    description: The member's name. With O(state=absent), the member to remove.
    type: str
    required: true
  state:
    description:
      - V(present) determines the membership state, and prepares a host that needs to join.
      - V(bootstrapped) allows a host to bootstrap a cluster. Use it only when all members are V(unformed).
      - V(joined) joins a member that started without data to the cluster, and adds replicas of the under-replicated
        quorum queues and streams.
      - V(removable) fails if a queue that exists only on this member has messages or consumers, or cannot be queried.
      - V(rebalanced) distributes the leaders of quorum queues and streams across the members. A failure only warns.
      - V(absent) removes a stopped node from the cluster.
    type: str
    choices: [present, bootstrapped, joined, removable, absent, rebalanced]
    default: present
  data_dir:
    description: The parent of the node data directories.
    type: path
    default: /var/lib/rabbitmq/mnesia
  unit:
    description: The server's systemd unit.
    type: str
    default: rabbitmq-server.service
  timeout:
    description: With O(state=joined), seconds to wait for the host to become a member.
    type: int
    default: 120
  limits:
    description:
      - With O(state=present), the settings C(disk_free_limit.*) and C(vm_memory_high_watermark.*) of rabbitmq.conf.
    type: dict
    default: {}
  version:
    description:
      - With O(state=present), the installed package version. A host does not join a cluster that runs another version.
        Empty allows any version.
    type: str
    default: ''
  confirm_data_loss:
    description: With O(state=removable), the names of the confirmed data losses, as shown in the error message.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Check this host's cluster membership
  holdfast.platform.rabbitmq_member:
    name: "{{ inventory_hostname }}"
  register: __rabbitmq_member
"""

RETURN = r"""
standing:
  description: V(member), V(joinable), V(unformed), or V(founding) for a host whose bootstrap was interrupted.
  type: str
  returned: with O(state=present)
asked:
  description: Whether the other members could be queried. In check mode, a host without certificates cannot query them.
  type: bool
  returned: with O(state=present)
aside:
  description: The path to which data from a previous membership was moved. Empty if there was none.
  type: str
  returned: with O(state=present)
begins:
  description: Whether the member starts without data and has not joined the cluster yet.
  type: bool
  returned: with O(state=present)
runs:
  description: Whether the unit is running or starting.
  type: bool
  returned: with O(state=present)
members:
  description: The nodes that remain in the cluster.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import member as cluster_member
from ..module_utils._cluster.data_loss import unconfirmed
from ..module_utils._host.run import Failed, run
from ..module_utils._rabbitmq import client as rabbitmq
from ..module_utils._rabbitmq import cookie, health, limits, replicas
from ..module_utils._rabbitmq import member as rules


def repair(client: rabbitmq.Client, params: dict[str, Any], *, check: bool) -> tuple[bool, list[str]]:
    """Fix the conditions that would make the guard refuse. Return whether anything changed, and the warnings."""
    name, node = params["name"], params["nodes"][params["name"]]
    changed = False
    try:
        if params["limits"] and not check and client.health_check(name, "local-alarms"):
            changed = limits.apply(node, params["limits"])
        streams = replicas.streams_needing_replica(client, name, node, len(params["nodes"]))
        return changed or bool(streams), [] if check else replicas.add(node, streams)
    except Failed as error:  # the restart that follows may fix it
        return changed, [str(error)]


def present(client: rabbitmq.Client, given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Determine the host's membership state, and prepare the host to join."""
    name, data_dir, node = given["name"], Path(given["data_dir"]), given["nodes"][given["name"]]
    # A node that was removed while it was down stays in startup forever and never becomes active.
    unit = cluster_member.read_units([given["unit"]])[0]
    runs = unit.active in ("active", "reloading")
    # Apply the cookie before any restart, or a restarted member could not reconnect to its peers.
    cookie_changed = runs and cookie.differs()
    if cookie_changed and not check:
        cookie.apply_cookie()
    host = rules.read_host(data_dir, node, runs=runs)
    views = rabbitmq.get_views(client)
    unjoined = rules.unjoined_members(client, views)
    host = replace(host, unfinished=host.unfinished or name in unjoined)
    peers = {member: view for member, view in rabbitmq.reachable_members(views, name).items() if member not in unjoined}
    membership = rules.determine_membership(host, name, peers)
    joins = membership.where == rules.JOINABLE
    queried = not check or Path(given["ca"]).exists()
    if joins and given["version"]:
        rules.require_version(name, given["version"], health.running_versions(client, peers))
    serving = membership.where == rules.MEMBER and isinstance(views[name], rabbitmq.View)
    repaired, warnings = repair(client, given, check=check) if serving else (False, [])
    result = {
        "changed": joins or cookie_changed or repaired,
        "notes": warnings,
        "runs": unit.is_running,
        "standing": membership.where,
        "asked": queried,
        "begins": joins or host.unfinished,
        "aside": "",
    }
    # The unit can be active without a working server if the join failed or the node was removed from the cluster.
    if not check and (host.unfinished or membership.aside) and not isinstance(views[name], rabbitmq.View):
        run(["systemctl", "stop", "--", given["unit"]])
    if joins and not check:
        if membership.aside:
            result["aside"] = str(rules.set_aside(data_dir, node))
        if membership.forgotten:
            running = list(rabbitmq.reachable_members(rabbitmq.get_views(client), name))
            rules.forget(node, given["nodes"][running[0]])
        rules.allow_first_start()
    return result


def resolve_removal(client: rabbitmq.Client, params: dict[str, Any]) -> tuple[str, rabbitmq.View, list[str]]:
    """Return a remaining node, its view, and the nodes that match the name, whether in the inventory or not."""
    views = rabbitmq.reachable_members(rabbitmq.get_views(client), params["name"])
    if not views:
        raise Failed(f"cannot remove {params['name']}: no other member responds")
    member, view = next(iter(views.items()))
    targets = [
        node
        for node in view.nodes
        if node == params["nodes"].get(params["name"]) or node.partition("@")[2].split(".")[0] == params["name"]
    ]
    return params["nodes"][member], view, targets


def removable(client: rabbitmq.Client, params: dict[str, Any]) -> dict[str, Any]:
    """Refuse a removal that would lose messages, unless the loss is confirmed."""
    through, view, targets = resolve_removal(client, params)
    losses = [loss for node in targets for loss in rules.losses(node, through, runs=view.nodes[node])]
    if reasons := unconfirmed(losses, params["confirm_data_loss"]):
        raise Failed("; ".join(reasons))
    return {"changed": False}


def absent(client: rabbitmq.Client, params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Remove a node from the cluster, whether it is in the inventory or not."""
    through, view, targets = resolve_removal(client, params)
    for node in [] if check else targets:
        if view.nodes[node]:
            raise Failed(f"{node} is still running: stop it first, or permanently isolate its host")
        rules.forget(node, through)
    return {"changed": bool(targets), "members": sorted(set(view.nodes) - set(targets))}


def rebalance_leaders(params: dict[str, Any]) -> list[str]:
    """Rebalance the queue leaders. A failure is returned as a warning, because the cluster still works."""
    try:
        replicas.rebalance(params["nodes"][params["name"]])
    except Failed as error:
        return [f"queue leaders were not rebalanced: {error}"]
    return []


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "state": {
                "type": "str",
                "choices": ["present", "bootstrapped", "joined", "removable", "absent", "rebalanced"],
                "default": "present",
            },
            "data_dir": {"type": "path", "default": "/var/lib/rabbitmq/mnesia"},
            "unit": {"type": "str", "default": "rabbitmq-server.service"},
            "timeout": {"type": "int", "default": 120},
            "limits": {"type": "dict", "default": {}},
            "version": {"type": "str", "default": ""},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    params, check = module.params, module.check_mode
    client = rabbitmq.client(params)
    result: dict[str, Any] = {"changed": True}
    try:
        if params["state"] == "present":
            result = present(client, params, check=check)
        elif params["state"] == "absent":
            result = absent(client, params, check=check)
        elif params["state"] == "removable":
            result = removable(client, params)
        elif check:
            pass
        elif params["state"] == "bootstrapped":
            rules.allow_first_start()
        elif params["state"] == "rebalanced":
            result["notes"] = rebalance_leaders(params)
        else:
            result["notes"] = rules.join(client, params["name"], params["nodes"], params["timeout"])
    except Failed as error:
        module.fail_json(msg=str(error))
    for warning in result.pop("notes", []):
        module.warn(f"rabbitmq: {warning}")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
