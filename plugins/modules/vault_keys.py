#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_keys
short_description: Create or replace Vault's key shares
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: none
    description: Vault cannot preview either operation.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Runs in two steps. Between them, the controller adds the new shares to the secret C(vault/key_shares).
  - Shares take effect only once they are stored, so an interrupted run loses none. Rerun it.
options:
  operation:
    description:
      - V(initialize) bootstraps a cluster on this host's member, creates Holdfast's logins, and revokes the root token.
      - V(rekey) replaces the shares.
    type: str
    choices: [initialize, rekey]
    required: true
  name:
    description: This host's member.
    type: str
    required: true
  mask:
    description: Set by the action plugin for the first step. A random secret that hides the shares in the result.
    type: str
"""

EXAMPLES = r"""
- name: Replace the key shares
  holdfast.platform.vault_keys:
    operation: rekey
    name: data-a1
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    admin_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/admin') }}"]
    recovery_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/rekey') }}"]
    unseal_keys: "{{ key_sets }}"
"""

RETURN = r"""
stored_in:
  description: Where the shares are stored.
  type: str
  returned: success
"""

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host import directories
from ..module_utils._host.run import Failed
from ..module_utils._vault import cluster, keys
from ..module_utils._vault.client import ACCESS, Access
from ..module_utils._vault.membership import PENDING

ARGUMENTS: dict[str, Any] = {
    **ACCESS,
    "operation": {"type": "str", "choices": ["initialize", "rekey"], "required": True},
    "name": {"type": "str", "required": True},
    "mask": {"type": "str", "no_log": True},
}


def create(access: Access, params: Mapping[str, Any]) -> str:
    """Return new shares."""
    if params["operation"] == "initialize":
        return keys.initialize(access, params["name"])
    return keys.start_rekey(cluster.connect(access, params["timeout"]), params["product"], access.key_sets)


def finish(access: Access, params: Mapping[str, Any]) -> None:
    """Put the newest stored shares into use."""
    if params["operation"] == "initialize":
        keys.finish_initialization(access, params)
    else:
        keys.finish_rekey(cluster.connect(access, params["timeout"]), params["product"], access.key_sets[0])


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS)
    params, masked = module.params, ""
    try:
        PENDING.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with directories.locked(PENDING.parent), closing(Access.of(params)) as access:
            if params["mask"]:
                masked = keys.mask(create(access, params).encode(), params["mask"]).hex()
            else:
                finish(access, params)
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True, masked=masked)


if __name__ == "__main__":
    main()
