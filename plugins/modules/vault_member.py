#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_member
short_description: Unseal, add or remove a member of a Vault cluster
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Performs one step for one member. Each step is safe to rerun.
options:
  state:
    description:
      - V(unsealed) unseals a member that waits for key shares, and ignores one that is down or empty.
      - V(inspected) finds out whether a cluster exists.
      - V(joined) also adds an empty member to the cluster, and waits until the member is a healthy voter.
      - V(absent) removes the member's Raft peer.
    type: str
    choices: [unsealed, inspected, joined, absent]
    required: true
  name:
    description: The member.
    type: str
    required: true
  seal:
    description: With O(state=unsealed), fail if the member has data with another type of seal.
    type: str
    choices: [shamir, static, transit]
"""

EXAMPLES = r"""
- name: Unseal the member
  holdfast.platform.vault_member:
    state: unsealed
    name: data-a1
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    unseal_keys: "{{ key_sets }}"
"""

RETURN = r"""
ready:
  description: Whether the member was already unsealed, and has no unfinished bootstrap.
  type: bool
  returned: with O(state=unsealed)
exists:
  description: Whether any member has data.
  type: bool
  returned: with O(state=inspected)
pending:
  description: Whether this host has an unfinished bootstrap.
  type: bool
  returned: with O(state=inspected)
peers:
  description: The remaining Raft peers.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._vault import cluster, membership
from ..module_utils._vault.client import ACCESS, Access


def unsealed(module: AnsibleModule, access: Access, name: str) -> dict[str, Any]:
    member = cluster.query(access.server(name))
    if not member.initialized or membership.PENDING.exists():
        return {"changed": False, "ready": False}
    if module.params["seal"] not in (None, member.seal):
        raise Failed(
            f"vault_unseal: the cluster has a {member.seal} seal, and Holdfast cannot migrate it to "
            f"{module.params['seal']}; nothing was changed"
        )
    changed = membership.waits_for_keys(member)
    if changed and not module.check_mode:
        membership.unseal(access.server(name), access.key_sets)
    return {"changed": changed, "ready": not member.sealed}


def inspected(_module: AnsibleModule, access: Access, _name: str) -> dict[str, Any]:
    exists = cluster.exists(cluster.query_all(access))
    return {"changed": False, "exists": exists, "pending": membership.PENDING.exists()}


def joined(module: AnsibleModule, access: Access, name: str) -> dict[str, Any]:
    member = cluster.query(access.server(name))
    empty = not member.error and not member.initialized
    if not module.check_mode:
        if empty:
            membership.join(access, name, module.params["timeout"])
        membership.wait_for_voter(access, name, module.params["timeout"])
    return {"changed": empty}


def absent(module: AnsibleModule, access: Access, name: str) -> dict[str, Any]:
    peers = membership.peer_names(cluster.connect(access, module.params["timeout"]))
    if not module.check_mode:
        membership.remove_peer(access, name, module.params["timeout"])
    return {"changed": name in peers, "peers": [peer for peer in peers if peer != name]}


STATES = {"unsealed": unsealed, "inspected": inspected, "joined": joined, "absent": absent}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "state": {"type": "str", "choices": list(STATES), "required": True},
            "name": {"type": "str", "required": True},
            "seal": {"type": "str", "choices": ["shamir", "static", "transit"]},
        },
        supports_check_mode=True,
    )
    try:
        with closing(Access.of(module.params)) as access:
            result = STATES[module.params["state"]](module, access, module.params["name"])
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
