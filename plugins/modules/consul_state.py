#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_state
short_description: Reconcile what lives in Consul with what a site declares
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Policies, roles, tokens, configuration entries, intentions, queries, keys and the gossip's keyring, all in one call.
  - What the site declared before and no longer does is removed, if nobody has changed it since. All else that others
    made is left alone. A mark in each object tells this.
  - Keys are written in transactions. A write that crosses somebody else's is planned anew. Who has changed which keys,
    and when, is in Consul as well, below C(holdfast/<owner>/changes/).
  - A cluster without a token gets the first of O(tokens) as its first.
extends_documentation_fragment:
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: Says what would change. Works before the cluster is there, too.
  diff_mode:
    support: full
    description: Shows objects before and after, keys with their values. Values of tokens are never shown.
options:
  owner:
    description: Who declares this, one word. Two sites that share a Consul have different ones.
    type: str
    required: true
  author:
    description: Who changes keys, for the history.
    type: str
    default: ""
  policies:
    description: Policies by name, with C(rules) in HCL and a C(description).
    type: dict
    default: {}
  roles:
    description: Roles by name, with C(policies), C(services) (service identities) and a C(description).
    type: dict
    default: {}
  acl_tokens:
    description: Tokens, as P(holdfast.platform.consul_tokens#lookup) gives them.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: What it is for.
        type: str
        required: true
      secrets:
        description: Values that are accepted.
        type: list
        elements: str
        required: true
      former:
        description: Values that are no longer accepted.
        type: list
        elements: str
        default: []
      policies:
        description: Names of policies.
        type: list
        elements: str
        default: []
      roles:
        description: Names of roles.
        type: list
        elements: str
        default: []
      services:
        description: Services that it may register and find.
        type: list
        elements: str
        default: []
  config_entries:
    description: Configuration entries as C(consul config read) prints them.
    type: list
    elements: dict
    default: []
  intentions:
    description: Who may connect to a service of the mesh, V(allow) or V(deny) by source, by service.
    type: dict
    default: {}
  queries:
    description: Prepared queries by name, as Consul's interface takes them.
    type: dict
    default: {}
  peers:
    description:
      - The Consul of other sites to join, by name, each with the token that was made there for this one.
      - A peering that O(owner) established is deleted when it is no longer listed.
    type: dict
    default: {}
  kv:
    description: Values by key. What is no text is written as JSON.
    type: dict
    default: {}
  kv_exports:
    description:
      - Files that C(consul kv export) wrote, each with C(file) and C(content), as P(holdfast.platform.documents#lookup)
        returns them. Their keys are managed like those of O(kv).
      - Keys below C(holdfast/) are skipped. A key with flags keeps them, and is never removed.
    type: list
    elements: dict
    default: []
  gossip:
    description: Keys that the servers' gossip is encrypted with, the one to use first. None leaves the keyring alone.
    type: list
    elements: str
    default: []
  former_gossip:
    description: Keys that the gossip has to forget.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds until somebody has to lead the cluster, and until all servers that run have to have a vote.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Declare a setting, and who may read it
  holdfast.platform.consul_state:
    members: {data-a1: "https://10.77.1.11:8501"}
    ca: /etc/holdfast/ca.crt
    tokens: ["{{ lookup('holdfast.platform.secret', 'consul/management') }}"]
    owner: north
    policies: {shop: {rules: 'key_prefix "shop/" { policy = "read" }'}}
    kv: {shop/limit: 100}
"""

RETURN = r"""
formed:
  description: Whether there is a cluster. Nothing is done when there is none.
  type: bool
  returned: success
steps:
  description: What was changed, without values.
  type: list
  elements: str
  returned: success
  sample: [add policy shop, change kv shop/limit]
kept:
  description: What the site declared before and somebody has changed since. It stays.
  type: list
  elements: str
  returned: success
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._consul import founding, keyring, model, state
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import ACCESS
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import Access, admitted, joining, read
from ansible_collections.holdfast.platform.plugins.module_utils._consul.plan import Plan, plan, shown
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until

NAMES = {"type": "list", "elements": "str", "default": []}


def reconcile(given: dict[str, Any], wishes: model.Wishes, *, check: bool) -> tuple[bool, Plan, list[str]]:
    """Whether there is a cluster, what was changed there, and what more was done."""
    access = Access(given["ca"], given["tokens"])
    try:
        formed = founding.formed(given["members"], access, 0 if check else given["timeout"])
    except Failed:
        if not check:
            raise
        formed = False  # nothing runs yet
    if not formed:
        return False, plan(state.remembering(wishes), {}), []
    with access.client(list(given["members"].values()), timeout=30) as client:
        if check and not admitted(client, given["tokens"]):
            return True, plan(state.remembering(wishes), {}), []
        begun = ["give the cluster its first token"] if not check and founding.enter(client, given["tokens"]) else []
        if check:
            wishes = state.remembering(wishes)
            done = plan(wishes, state.read(client, wishes))
        else:
            done = state.reconcile(client, wishes)
        more = state.keep_servers(client, len(given["members"]), check=check)
        more += state.join(client, given["peers"], given["owner"], check=check)
        turns = state.ring(client, given["gossip"], given["former_gossip"])
        if not check:
            keyring.carry_out(client, turns)
            settle(given, access)
    return True, done, [*begun, *more, *(turn.words for turn in turns)]


def settle(given: dict[str, Any], access: Access) -> None:
    """Wait until all members that run have a vote. Raises Failed."""
    lacking = until(lambda: joining(read(given["members"], access)), given["timeout"], 1)
    if lacking:
        raise Failed(f"after {given['timeout']} s {'; '.join(lacking)}; see its journal: journalctl -u consul")


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "owner": {"type": "str", "required": True},
            "author": {"type": "str", "default": ""},
            "policies": {"type": "dict", "default": {}},
            "roles": {"type": "dict", "default": {}},
            "acl_tokens": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "no_log": False,
                "options": {
                    "name": {"type": "str", "required": True},
                    "secrets": {"type": "list", "elements": "str", "required": True, "no_log": True},
                    "former": {**NAMES, "no_log": True},
                    "policies": NAMES,
                    "roles": NAMES,
                    "services": NAMES,
                },
            },
            "config_entries": {"type": "list", "elements": "dict", "default": []},
            "intentions": {"type": "dict", "default": {}},
            "queries": {"type": "dict", "default": {}},
            "peers": {"type": "dict", "default": {}, "no_log": True},
            "kv": {"type": "dict", "default": {}},
            "kv_exports": {"type": "list", "elements": "dict", "default": []},
            "gossip": {**NAMES, "no_log": True},
            "former_gossip": {**NAMES, "no_log": True},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    given = module.params
    try:
        wishes = model.declared(given, given["owner"])
        formed, done, more = reconcile(given, wishes, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=str(error))
    for key in done.kept:
        module.warn(f"{key} is no longer declared, and stays: somebody has changed it since the site did")
    module.exit_json(
        changed=bool(done.steps or more),
        formed=formed,
        steps=[*more, *(step.words for step in done.steps)],
        kept=[str(key) for key in done.kept],
        diff=shown(done.steps),
    )


if __name__ == "__main__":
    main()
