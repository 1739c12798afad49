#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_state
short_description: Reconcile Consul with a site's declared state
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Manages policies, roles, tokens, configuration entries, intentions, queries, keys and the gossip keyring in one
    call.
  - Deletes objects that the site no longer declares, unless they were modified since. Objects created by others are
    left alone. An ownership marker identifies the site's objects.
  - Writes keys in transactions, and plans again after a concurrent write. The author and time of each key change are
    recorded in Consul under C(holdfast/<owner>/changes/).
  - If the ACL system is not bootstrapped yet, bootstraps it with the first of O(tokens).
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: Reports what would change. If the cluster cannot be read, warns and reports everything as a change.
  diff_mode:
    support: full
    description: Shows objects before and after, including KV values. Token secrets are never shown.
options:
  owner:
    description: The owner of the declared objects, as one word. Sites that share a cluster need different owners.
    type: str
    required: true
  author:
    description: The author to record in the KV change history.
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
    description: ACL tokens, as returned by P(holdfast.platform.accounts#lookup).
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The name of the token, which describes its purpose.
        type: str
        required: true
      secrets:
        description: Secrets that are valid.
        type: list
        elements: str
        required: true
      former:
        description: Retired secrets, which are no longer valid.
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
        description: Service identities, which let the token register and discover services.
        type: list
        elements: str
        default: []
  config_entries:
    description: Configuration entries as C(consul config read) prints them.
    type: list
    elements: dict
    default: []
  intentions:
    description: Service mesh intentions. Maps each destination service to V(allow) or V(deny) for each source.
    type: dict
    default: {}
  queries:
    description: Prepared queries by name, in Consul's API format.
    type: dict
    default: {}
  peers:
    description:
      - Cluster peerings with other sites, by name, each with the peering token that the other site generated.
      - A peering that O(owner) established is deleted when it is no longer listed.
    type: dict
    default: {}
  kv:
    description: KV values by key. Non-string values are stored as JSON.
    type: dict
    default: {}
  kv_exports:
    description:
      - Files that C(consul kv export) wrote, each with C(file) and C(content), as P(holdfast.platform.documents#lookup)
        returns them. Their keys are managed like those of O(kv).
      - Keys under C(holdfast/) are skipped. A key with flags keeps them, and is never removed.
    type: list
    elements: dict
    default: []
  gossip:
    description: Gossip encryption keys, the primary key first. An empty list leaves the keyring unchanged.
    type: list
    elements: str
    default: []
  former_gossip:
    description: Retired gossip keys to remove from the keyring.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for a leader, and for all running servers to become voters.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Declare a key and a policy that can read it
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
  description: Whether the cluster exists. If it does not, nothing is changed.
  type: bool
  returned: success
steps:
  description: A description of each change, without values.
  type: list
  elements: str
  returned: success
  sample: [add policy shop, change kv shop/limit]
kept:
  description: Objects that are no longer declared but were kept, because they were modified outside Holdfast.
  type: list
  elements: str
  returned: success
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._consul import bootstrap, keyring, model, state
from ..module_utils._consul.client import ACCESS
from ..module_utils._consul.cluster import Access, pending_voters, read, select_token
from ..module_utils._consul.plan import plan, render_diff
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._reconcile.plan import Plan

NAMES = {"type": "list", "elements": "str", "default": []}


def reconcile(
    given: dict[str, Any], desired: model.DesiredState, warn: Callable[[str], None], *, check: bool
) -> tuple[bool, Plan[model.Key], list[str]]:
    """Return whether the cluster exists, the plan that was applied, and descriptions of the other changes."""
    access = Access(given["members"], given["ca"], given["tokens"])
    probe = partial(bootstrap.cluster_exists, access)
    if check:
        exists = check_mode.cluster_exists(
            "Consul", given["members"].values(), probe, ca=given["ca"], timeout=given["timeout"], warn=warn
        )
    else:
        exists = probe(given["timeout"])
    if not exists:
        return False, plan(state.with_bookkeeping(desired), {}), []
    with access.client(timeout=30) as client:
        if check and not select_token(client, given["tokens"]):
            warn("Consul accepts none of the site's management tokens, so everything is reported as a change")
            return True, plan(state.with_bookkeeping(desired), {}), []
        steps = ["bootstrap the ACL system"] if not check and bootstrap.authenticate(client, given["tokens"]) else []
        applied = state.reconcile(client, desired, check=check)
        steps += state.configure_autopilot(client, len(given["members"]), check=check)
        steps += state.reconcile_peerings(client, given["peers"], given["owner"], check=check)
        steps += keyring.reconcile(client, given["gossip"], given["former_gossip"], check=check)
    if not check:
        wait_for_voters(access, given["timeout"])
    return True, applied, steps


def wait_for_voters(access: Access, seconds: int) -> None:
    """Wait until all running members are voters. Raises Failed."""
    if pending := until(lambda: pending_voters(read(access)), seconds, 1):
        raise Failed(f"timed out after {seconds} s: {'; '.join(pending)}; see its log: journalctl -u consul")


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
    params = module.params
    try:
        desired = model.parse_desired_state(params, params["owner"])
        exists, applied, other_changes = reconcile(params, desired, module.warn, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=str(error))
    kept = [str(key) for key in sorted(applied.kept)]
    for key in kept:
        module.warn(f"{key} is no longer declared but was not deleted: it was modified outside Holdfast")
    module.exit_json(
        changed=applied.due or bool(other_changes),
        formed=exists,
        steps=[*other_changes, *map(str, applied.changes)],
        kept=kept,
        diff=render_diff(applied.changes),
    )


if __name__ == "__main__":
    main()
