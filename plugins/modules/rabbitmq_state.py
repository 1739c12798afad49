#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_state
short_description: Reconcile what a RabbitMQ cluster has with what is declared
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Virtual hosts with their limits, exchanges, queues, bindings, policies and parameters, and users with their rights.
    All of it is read in one call and written in at most three.
  - What was declared before and is declared no more is removed, unless somebody has changed it since, or it has
    messages, consumers or objects of others. What was never declared is left alone.
  - Fails before it changes anything when a queue or an exchange is there in another form, for that can't be changed.
extends_documentation_fragment:
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Says what would be done.
  diff_mode:
    support: full
    description: Shows all but passwords.
options:
  name:
    description: The member that is asked first; another one does when it gives no answer.
    type: str
    required: true
  vhosts:
    description:
      - Virtual hosts by name, as the role's variable C(rabbitmq_vhosts) has them. As JSON, for a shovel in it may hold
        a password, and what is none is not to be masked.
    type: json
    default: '{}'
  users:
    description: Users, as the lookup P(holdfast.platform.rabbitmq_users#lookup) gives them.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The user's name.
        type: str
        required: true
      password:
        description: The user's password. Without one the user is there, and can't log in.
        type: str
      tags:
        description: What the user may see and do in the management interface.
        type: list
        elements: str
        default: []
      limits:
        description: C(max-connections) and C(max-channels).
        type: dict
        default: {}
      permissions:
        description: Regular expressions C(configure), C(write) and C(read) by virtual host.
        type: dict
        default: {}
      topic_permissions:
        description: Regular expressions C(write) and C(read) by virtual host and exchange.
        type: dict
        default: {}
  definitions:
    description:
      - Definitions exports as JSON, a list with C(file) and C(content) of each. Their objects are declared too.
        O(vhosts) and O(users) take precedence.
    type: json
  only_degraded:
    description:
      - Only delete the queues that are no longer declared and lack replicas, because they block every restart.
      - Does nothing while a member is down.
    type: bool
    default: false
  give_up:
    description: What may go with its messages, by the names that a warning gave.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Reconcile queues, policies and users
  holdfast.platform.rabbitmq_state:
    name: "{{ inventory_hostname }}"
    vhosts: "{{ {'shop': {'queues': {'orders': {'type': 'quorum'}}}} | to_json }}"
    users: "{{ lookup('holdfast.platform.rabbitmq_users', rabbitmq_users) }}"
"""

RETURN = r"""
steps:
  description: What was done, in words.
  type: list
  elements: str
  returned: always
left:
  description: What is declared no more, and stays, with the reason.
  type: list
  elements: str
  returned: always
"""

import contextlib
import json
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest as cluster_rest
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import SOON, Unsure
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import export, model, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import plan as rules

#: The first one does the work; answers may be lost.
ATTEMPTS = 3


def planned(client: rabbitmq.Client, member: str, given: dict[str, Any]) -> rules.Plan:
    """Read, and decide what is missing. Raises Failed."""
    wanted, passwords = export.declared(json.loads(given["definitions"] or "[]"))
    wanted |= {**model.vhosts(json.loads(given["vhosts"])), **model.users(given["users"])}
    passwords |= {str(user["name"]): user.get("password") for user in given["users"]}
    found = rules.plan(wanted, passwords, rules.look(client, member))
    if found.obstacles:
        raise Failed("; ".join(found.obstacles))
    node = given["nodes"].get(member, "")
    if given["only_degraded"]:
        found = rules.removals_of(found, degraded(client, member, node) if found.goes else [])
    rules.spare(client, member, node, found, given["give_up"])
    return found


def degraded(client: rabbitmq.Client, member: str, node: str) -> list[tuple[str, str]]:
    """List the queues that lack replicas although all members run. Raises Failed."""
    nodes = rabbitmq.look(client, member).nodes
    queues = replicas.survey(node) if all(nodes.values()) else []
    return [(queue["vhost"], queue["name"]) for queue in queues if replicas.degraded(queue, len(nodes))]


def reconcile(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Do what is missing, and look whether it is there. Raises Failed."""
    name, members = given["name"], given["members"]
    client = rabbitmq.client({**given, "members": {name: members[name], **members}})
    try:
        url, _ = client.first("/api/whoami", timeout=SOON)
    except cluster_rest.UnavailableError as error:
        if given["only_degraded"]:  # the restart may be the cure
            return {"changed": False, "steps": [], "left": []}
        if check and error.absent:
            return {"changed": True, "steps": [f"all that is declared, once it runs ({error})"], "left": []}
        raise Failed(str(error)) from error
    member = dict(zip(client.urls, client.members))[url]
    found = rest = planned(client, member, given)
    steps = list(found.words)
    for _ in range(0 if check else ATTEMPTS):
        if not rest.due:
            break
        with contextlib.suppress(Unsure):  # the next look tells what was done
            rules.carry_out(client, member, rest)
        rest = planned(client, member, given)
        steps += rest.words  # such as a queue whose only consumer was a shovel that is gone now
    if rest.due and not check:
        pending = "; ".join(rest.words[:10]) or f"global parameter {rules.LEDGER}"
        raise Failed(f"these changes had no effect after {ATTEMPTS} attempts: {pending}. Check the log of {member}")
    difference = {"before": "\n".join([*found.before, ""]), "after": "\n".join([*found.after, ""])}
    return {
        "changed": found.due,
        "steps": list(dict.fromkeys(steps)),
        "left": found.left + rest.spared,
        "diff": difference,
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "vhosts": {"type": "json", "default": "{}", "no_log": True},
            "users": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "password": {"type": "str", "no_log": True},
                    "tags": {"type": "list", "elements": "str", "default": []},
                    "limits": {"type": "dict", "default": {}},
                    "permissions": {"type": "dict", "default": {}},
                    "topic_permissions": {"type": "dict", "default": {}},
                },
            },
            "definitions": {"type": "json", "no_log": True},
            "only_degraded": {"type": "bool", "default": False},
            "give_up": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    try:
        done = reconcile(module.params, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=f"rabbitmq: {error}")
    for reason in done["left"]:
        module.warn(f"rabbitmq: {reason}")
    module.exit_json(**done)


if __name__ == "__main__":
    main()
