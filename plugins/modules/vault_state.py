#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_state
short_description: Reconcile the objects behind Vault's API
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: full
    description: If no member is active, everything is reported as a change.
  diff_mode:
    support: full
    description: Shows the declared fields, without passwords.
description:
  - Creates and updates audit devices, mounts, policies, roles and keys, and Holdfast's own logins.
  - A policy, role, connection or secret ID that is no longer declared is deleted if this module created it and nobody
    has changed it since. Mounts and keys are never deleted.
options:
  objects:
    description: The objects, from P(holdfast.platform.vault_objects#filter).
    type: list
    elements: dict
    default: []
    suboptions:
      kind:
        description: The kind of object, which decides how it is read, written and ordered.
        type: str
        choices: [audit device, mount, policy, config, connection, key, role, role ID, secret ID]
        required: true
      path:
        description: The object's path in the API.
        type: str
        required: true
      variable:
        description: The object's place in the inventory, for messages.
        type: str
        default: ""
      body:
        description: The fields that may be shown.
        type: dict
        default: {}
      secrets:
        description: The other fields.
        type: dict
        default: {}
      merges:
        description: Whether a write keeps the fields that it omits. Those that are no longer declared are then emptied.
        type: bool
        default: false
  snapshot_secrets:
    description: The valid secret IDs of the backup job.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Mount a transit engine
  holdfast.platform.vault_state:
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    admin_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/admin') }}"]
    objects: [{kind: mount, path: sys/mounts/transit, body: {type: transit}}]
"""

RETURN = r"""
steps:
  description: The changes.
  type: list
  elements: str
  returned: success
  sample: [add mount sys/mounts/transit]
kept:
  description: Objects that are no longer declared, but were left in place because someone else changed them.
  type: list
  elements: str
  returned: success
rekey:
  description: Whether the cluster may use other key shares than the first of O(unseal_keys), as after a restore.
  type: bool
  returned: success
issuers:
  description: The certificate of each declared PKI engine's default issuer, by path. Empty if it has none.
  type: dict
  returned: success
"""

from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._host.run import Failed
from ..module_utils._vault import cluster, keys, model, objects, state
from ..module_utils._vault.client import ACCESS, Access


def reconcile(module: AnsibleModule, access: Access) -> dict[str, Any]:
    """Return the module's result. Raises Failed."""
    params = module.params
    desired = state.by_key([*model.own_objects(params), *(model.Object(**entry) for entry in params["objects"])])
    if module.check_mode and not check_mode.cluster_exists(
        "Vault",
        access.members.values(),
        lambda _seconds: bool(cluster.connect(access, 10)),  # only a real run can unseal a member
        ca=access.ca,
        timeout=params["timeout"],
        warn=module.warn,
    ):
        return {**state.summary(state.compare(desired, {}, {})), "rekey": False, "issuers": {}}
    reconciler = state.Reconciler(lambda: cluster.connect(access, params["timeout"]), desired)
    result = state.summary(reconciler.converge(check=module.check_mode))
    kept = [f"{name} is no longer declared, but was kept because someone else changed it" for name in result["kept"]]
    for warning in (*reconciler.warnings, *kept):
        module.warn(warning)
    admin = reconciler.connect()
    engines = [one.path.rpartition("/")[2] for one in desired.values() if one.body.get("type") == "pki"]
    return {
        **result,
        "rekey": any(not keys.is_in_use(admin, shares) for shares in access.key_sets[:1]),
        "issuers": {mount: objects.default_issuer(admin, mount) for mount in engines},
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "objects": {"type": "list", "elements": "dict", "default": [], "options": model.OBJECT},
            "snapshot_secrets": {"type": "list", "elements": "str", "default": [], "no_log": True},
        },
        supports_check_mode=True,
    )
    try:
        with closing(Access.of(module.params)) as access:
            result = reconcile(module, access)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
