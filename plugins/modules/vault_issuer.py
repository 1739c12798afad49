#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_issuer
short_description: Give a PKI engine of Vault an intermediate CA under the site's root
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: full
    description: Reports whether a certificate would be issued.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - The key is generated in Vault and stays there. The controller signs it with the site's root key.
  - A new issuer becomes the default if the current one has another root or other domains, or is due for renewal.
    Earlier issuers stay, so that their certificates can still be revoked.
options:
  mount:
    description: The path of the engine.
    type: str
    required: true
  domains:
    description: The domains that clients accept the engine's certificates for.
    type: list
    elements: str
    required: true
  certificate:
    description: The certificate of the engine's default issuer, from M(holdfast.platform.vault_state). Empty if none.
    type: str
    default: ""
  chain:
    description: Set by the action plugin. The new certificate and the root. Without it, a new key is generated.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Issue the intermediate CA
  holdfast.platform.vault_issuer:
    mount: pki
    domains: [apps.example.org]
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    admin_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/admin') }}"]
"""

RETURN = r"""
reason:
  description: Why a certificate was issued; empty if none was.
  type: str
  returned: success
"""

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._vault import cluster
from ..module_utils._vault.client import ACCESS, Access, Server

ARGUMENTS: dict[str, Any] = {
    **ACCESS,
    "mount": {"type": "str", "required": True},
    "domains": {"type": "list", "elements": "str", "required": True},
    "certificate": {"type": "str", "default": ""},
    "chain": {"type": "str", "default": ""},
}


def perform(admin: Server, params: Mapping[str, Any]) -> str:
    """Return a certificate request for a new key, or install its certificate. Raises Failed."""
    mount = params["mount"]
    if not params["chain"]:
        body = {"common_name": mount, "key_type": "ec", "key_bits": 256}
        return str(admin.call("POST", f"{mount}/intermediate/generate/internal", body)["csr"])
    keys = admin.call("POST", f"{mount}/intermediate/set-signed", {"certificate": params["chain"]})["mapping"]
    admin.call("POST", f"{mount}/config/issuers", {"default": next(issuer for issuer, key in keys.items() if key)})
    return ""


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)  # the action plugin then skips this
    try:
        with closing(Access.of(module.params)) as access:
            request = perform(cluster.connect(access, module.params["timeout"]), module.params)
    except Failed as error:
        module.fail_json(msg=f"vault_mounts.{module.params['mount']}: {error}")
    module.exit_json(changed=True, request=request)


if __name__ == "__main__":
    main()
