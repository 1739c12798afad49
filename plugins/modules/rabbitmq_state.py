#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_state
short_description: Reconcile the objects of a RabbitMQ cluster with the declared state
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Manages virtual hosts with their limits, exchanges, queues, bindings, policies and parameters, and users with their
    permissions. Everything is read in one request and written in at most three.
  - Deletes objects that are no longer declared, unless they were modified manually or have messages, consumers or
    undeclared objects. Objects that were never declared are ignored.
  - Fails before making any change if an existing queue or exchange differs from its declaration, because they are
    immutable.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows everything except passwords.
options:
  name:
    description: The member to query first. If it does not respond, another member is used.
    type: str
    required: true
  vhosts:
    description:
      - Virtual hosts by name, in the format of the role variable C(rabbitmq_vhosts). The value is JSON because a shovel
        may contain a password, and the other values in it must not be masked in the output.
    type: json
    default: '{}'
  users:
    description: Users, as returned by the P(holdfast.platform.accounts#lookup) lookup.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The user's name.
        type: str
        required: true
      password:
        description: The user's password. A user without a password exists but cannot log in.
        type: str
      tags:
        description: User tags, which control access to the management interface.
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
      - Definitions exports, as a JSON list of items with C(file) and C(content). Their objects are also declared.
        O(vhosts) and O(users) take precedence.
    type: json
  only_degraded:
    description:
      - Only delete the queues that are no longer declared and lack replicas, because they block every restart.
      - Does nothing while a member is down.
    type: bool
    default: false
  confirm_data_loss:
    description: Objects that may be deleted with their messages, by the names shown in the warnings.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Reconcile queues, policies and users
  holdfast.platform.rabbitmq_state:
    name: "{{ inventory_hostname }}"
    vhosts: "{{ {'shop': {'queues': {'orders': {'type': 'quorum'}}}} | to_json }}"
    users: "{{ lookup('holdfast.platform.accounts', 'rabbitmq', rabbitmq_users) }}"
"""

RETURN = r"""
steps:
  description: Descriptions of the changes.
  type: list
  elements: str
  returned: always
left:
  description: Objects that are no longer declared but were kept, each with the reason.
  type: list
  elements: str
  returned: always
"""

import json
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import rest as cluster_rest
from ..module_utils._cluster.members import REQUEST_TIMEOUT, OutcomeUnknown
from ..module_utils._host.run import Failed
from ..module_utils._rabbitmq import client as rabbitmq
from ..module_utils._rabbitmq import export, model, replicas
from ..module_utils._rabbitmq import plan as rules
from ..module_utils._reconcile.run import converge

#: The first attempt normally applies everything. The others cover lost responses.
ATTEMPTS = 3


def build_plan(client: rabbitmq.Client, member: str, params: dict[str, Any]) -> rules.Plan:
    """Read the definitions and plan the changes. Raises Failed."""
    desired, passwords = export.parse_exports(json.loads(params["definitions"] or "[]"))
    desired |= {**model.parse_vhosts(json.loads(params["vhosts"])), **model.parse_users(params["users"])}
    passwords |= {str(user["name"]): user.get("password") for user in params["users"]}
    changes = rules.plan(desired, passwords, rules.get_definitions(client, member))
    node = params["nodes"].get(member, "")
    if params["only_degraded"]:
        changes = rules.removals_of(changes, degraded(client, member, node) if changes.removals else [])
    rules.keep_objects_in_use(client, member, node, changes, params["confirm_data_loss"])
    return changes


def degraded(client: rabbitmq.Client, member: str, node: str) -> list[tuple[str, str]]:
    """List the queues that lack replicas even though all members are running. Raises Failed."""
    nodes = rabbitmq.get_view(client, member).nodes
    queues = replicas.list_replicas(node) if all(nodes.values()) else []
    return [(queue["vhost"], queue["name"]) for queue in queues if replicas.degraded(queue, len(nodes))]


def reconcile(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Apply the planned changes and verify the result. Raises Failed."""
    name, members = given["name"], given["members"]
    client = rabbitmq.client({**given, "members": {name: members[name], **members}})
    try:
        url, _ = client.first("/api/whoami", timeout=REQUEST_TIMEOUT)
    except cluster_rest.UnavailableError as error:
        if given["only_degraded"]:  # the restart may fix it
            return {"changed": False, "steps": [], "left": []}
        if check and error.absent:
            return {"changed": True, "steps": [f"all declared objects, once RabbitMQ runs ({error})"], "left": []}
        raise Failed(str(error)) from error
    member = dict(zip(client.urls, client.members))[url]

    def explain(remaining: rules.Plan, _error: str) -> str:
        pending = "; ".join(remaining.steps[:10]) or f"global parameter {rules.LEDGER}"
        return f"these changes had no effect after {ATTEMPTS} attempts: {pending}. Check the log on {member}"

    # Not strict: a later plan may have new steps, such as a queue whose only consumer was a shovel that is now deleted.
    plan, send = partial(build_plan, client, member, given), partial(rules.apply_plan, client, member, given["user"])
    plans = converge(plan, send, check=check, lost=OutcomeUnknown, attempts=ATTEMPTS, strict=False, explain=explain)
    reason = "is no longer declared, but was kept because it was modified manually"
    return {
        "changed": plans[0].due,
        "steps": list(dict.fromkeys(step for changes in plans for step in changes.steps)),
        "left": [f"{model.describe(key)} {reason}" for key in plans[0].kept] + plans[-1].spared,
        "diff": rules.render_diff(plans[0]),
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
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    try:
        result = reconcile(module.params, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=f"rabbitmq: {error}")
    for reason in result["left"]:
        module.warn(f"rabbitmq: {reason}")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
