#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_member
short_description: Let a host become a member of a RabbitMQ cluster, or leave it
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Asks the live members what the cluster is. A host without data of it may start once, and joins it then.
  - What a host has of an earlier membership is set aside, and kept. A member that lost its data is taken out of the
    cluster first, with its replicas, and gets new ones.
  - A member that runs, and has another cookie than its host, gets that one without a restart.
  - A member with a memory or disk alarm gets O(limits) without a restart, and a member gets a replica of each stream
    that has too few. The guard would refuse every restart otherwise.
  - Starts nothing. M(holdfast.platform.member) does.
extends_documentation_fragment:
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Says what would be done.
  diff_mode:
    support: none
    description: Membership has no diff.
options:
  name:
    description: The member's name. With O(state=absent) of the one that leaves.
    type: str
    required: true
  state:
    description:
      - V(present) asks, and makes ready what has to join.
      - V(formed) lets a host found a cluster. Only when all members are V(unformed).
      - V(joined) lets a member that has started without data join the others, and gives it replicas of the quorum
        queues and streams that lack one.
      - V(removable) fails if a queue that exists only on this member has messages or consumers, or cannot be queried.
      - V(rebalanced) spreads the leaders of quorum queues and streams over the members. A failure is a warning.
      - V(absent) takes a node that does not run out of the cluster.
    type: str
    choices: [present, formed, joined, removable, absent, rebalanced]
    default: present
  data_dir:
    description: Where the server keeps a directory for each node.
    type: path
    default: /var/lib/rabbitmq/mnesia
  unit:
    description: The server's unit.
    type: str
    default: rabbitmq-server.service
  timeout:
    description: With O(state=joined), seconds until it has to be a member.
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
  give_up:
    description: With O(state=removable), the confirmed losses, by the names that a refusal gave.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Ask the live cluster about this member
  holdfast.platform.rabbitmq_member:
    name: "{{ inventory_hostname }}"
  register: __rabbitmq_member
"""

RETURN = r"""
standing:
  description: V(member), V(joinable), V(unformed), or V(founding) for one that was cut off when it was the first.
  type: str
  returned: with O(state=present)
asked:
  description: Whether the other members could be asked. Check mode can't do so on a host without certificates.
  type: bool
  returned: with O(state=present)
aside:
  description: Where data of an earlier membership are kept; empty when there were none.
  type: str
  returned: with O(state=present)
begins:
  description: Whether it begins without data, and has not been seen among the others yet.
  type: bool
  returned: with O(state=present)
runs:
  description: Whether its unit is running or starting.
  type: bool
  returned: with O(state=present)
members:
  description: The cluster's nodes after the call.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member as cluster_member
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import withheld
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import cookie, health, limits, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import member as rules


def others(client: rabbitmq.Client, given: dict[str, Any]) -> list[str]:
    """Name the nodes of living members other than this one: those that can do work for it."""
    views = rabbitmq.views(client)
    return [given["nodes"][member] for member in rabbitmq.living(views) if member != given["name"]]


def repair(client: rabbitmq.Client, given: dict[str, Any], *, check: bool) -> tuple[bool, list[str]]:
    """Fix what would make the guard refuse. Returns whether anything changed, and warnings."""
    name, node = given["name"], given["nodes"][given["name"]]
    changed = False
    try:
        if given["limits"] and not check and client.objection(name, "local-alarms"):
            changed = limits.apply(node, given["limits"])
        streams = replicas.missing_here(client, name, node, len(given["nodes"]))
        return changed or bool(streams), [] if check else replicas.add(node, streams)
    except Failed as error:  # the restart that follows may be the cure
        return changed, [str(error)]


def present(client: rabbitmq.Client, given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Say where the host stands, and make it ready to join."""
    name, place, node = given["name"], Path(given["data_dir"]), given["nodes"][given["name"]]
    # One that was taken out while it was down tries to start for ever, and never gets as far.
    unit = cluster_member.read_units([given["unit"]])[0]
    runs = unit.active in ("active", "reloading")
    # Before anything restarts: the others would not know it again.
    renewed = runs and cookie.differs()
    if renewed and not check:
        cookie.settle()
    host = rules.read(place, node, runs=runs)
    views = rabbitmq.views(client)
    beginners = rules.beginners(client, views)
    host = replace(host, unfinished=host.unfinished or name in beginners)
    found = rules.standing(host, name, {member: view for member, view in views.items() if member not in beginners})
    joins = found.where == rules.JOINABLE
    asked = not check or Path(given["ca"]).exists()
    if joins and given["version"]:
        cluster = [member for member in rabbitmq.living(views) if member != name and member not in beginners]
        rules.require_version(name, given["version"], health.running_versions(client, cluster))
    serves = found.where == rules.MEMBER and isinstance(views[name], rabbitmq.View)
    repaired, warnings = repair(client, given, check=check) if serves else (False, [])
    done = {
        "changed": joins or renewed or repaired,
        "notes": warnings,
        "runs": unit.runs,
        "standing": found.where,
        "asked": asked,
        "begins": joins or host.unfinished,
        "aside": "",
    }
    # Its unit may be up without a server in it: joining has failed, or the others don't know it any more.
    if not check and (host.unfinished or found.aside) and not isinstance(views[name], rabbitmq.View):
        run(["systemctl", "stop", "--", given["unit"]])
    if joins and not check:
        if found.aside:
            done["aside"] = str(rules.set_aside(place, node))
        if found.forgotten:
            rules.forget(node, others(client, given)[0])
        rules.allow()
    return done


def leaving(client: rabbitmq.Client, given: dict[str, Any]) -> tuple[str, rabbitmq.View, list[str]]:
    """Return a node that stays, its view, and the nodes that the name stands for, in the inventory or not."""
    views = {member: view for member, view in rabbitmq.views(client).items() if isinstance(view, rabbitmq.View)}
    views.pop(given["name"], None)
    if not views:
        raise Failed(f"no other member answers that could let {given['name']} go")
    member, view = next(iter(views.items()))
    wanted = [
        node
        for node in view.nodes
        if node == given["nodes"].get(given["name"]) or node.partition("@")[2].split(".")[0] == given["name"]
    ]
    return given["nodes"][member], view, wanted


def removable(client: rabbitmq.Client, given: dict[str, Any]) -> dict[str, Any]:
    """Refuse a removal that loses messages without confirmation."""
    through, view, wanted = leaving(client, given)
    losses = [loss for node in wanted for loss in rules.losses(node, through, runs=view.nodes[node])]
    if reasons := withheld(losses, given["give_up"]):
        raise Failed("; ".join(reasons))
    return {"changed": False}


def absent(client: rabbitmq.Client, given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Take a node out of the cluster, whether the inventory knows it or not."""
    through, view, wanted = leaving(client, given)
    for node in [] if check else wanted:
        if view.nodes[node]:
            raise Failed(f"{node} still runs: stop it first, or cut its host off for good")
        rules.forget(node, through)
    return {"changed": bool(wanted), "members": sorted(set(view.nodes) - set(wanted))}


def rebalanced(given: dict[str, Any]) -> list[str]:
    """Spread the leaders, and return warnings: the cluster works without."""
    try:
        replicas.rebalance(given["nodes"][given["name"]])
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
                "choices": ["present", "formed", "joined", "removable", "absent", "rebalanced"],
                "default": "present",
            },
            "data_dir": {"type": "path", "default": "/var/lib/rabbitmq/mnesia"},
            "unit": {"type": "str", "default": "rabbitmq-server.service"},
            "timeout": {"type": "int", "default": 120},
            "limits": {"type": "dict", "default": {}},
            "version": {"type": "str", "default": ""},
            "give_up": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    given, check = module.params, module.check_mode
    client = rabbitmq.client(given)
    done: dict[str, Any] = {"changed": True}
    try:
        if given["state"] == "present":
            done = present(client, given, check=check)
        elif given["state"] == "absent":
            done = absent(client, given, check=check)
        elif given["state"] == "removable":
            done = removable(client, given)
        elif check:
            pass
        elif given["state"] == "formed":
            rules.allow()
        elif given["state"] == "rebalanced":
            done["notes"] = rebalanced(given)
        else:
            done["notes"] = rules.join(client, given["name"], given["nodes"], given["timeout"])
    except Failed as error:
        module.fail_json(msg=str(error))
    for warning in done.pop("notes", []):
        module.warn(f"rabbitmq: {warning}")
    module.exit_json(**done)


if __name__ == "__main__":
    main()
