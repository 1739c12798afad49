#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_tokens
short_description: Reissue Kubernetes service account tokens with a new signing key
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Used during a rotation of the service account signing key, once all API servers sign with the new key.
  - With O(state=requested), restarts this node's kubelet if any pod has a token signed by a key in O(old). Pods keep
    running.
  - With O(state=renewed), waits until no pod on this node has such a token and applications have read their new tokens.
  - With O(state=reissued), reissues the tokens stored in Secrets. Run this step on a control plane node.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Reports whether any token needs to be replaced.
  diff_mode:
    support: none
    description: Tokens are sensitive and never shown.
options:
  state:
    description: The step to run.
    type: str
    choices: [requested, renewed, reissued]
    required: true
  old:
    description: Public keys that are being retired, each in PEM format.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait until all tokens are replaced.
    type: int
    default: 420
"""

EXAMPLES = r"""
- name: Restart kubelets to fetch new tokens
  holdfast.platform.kubernetes_tokens:
    state: requested
    old: ["{{ old_public_key }}"]
"""

RETURN = r"""
secrets:
  description: Secrets whose token was (or would be) reissued.
  type: list
  elements: str
  returned: with O(state=reissued)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import tokens
from ..module_utils._kubernetes.client import ARGUMENTS, connect


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["requested", "renewed", "reissued"], "required": True},
            "old": {"type": "list", "elements": "str", "required": True},
            "timeout": {"type": "int", "default": 420},
            **ARGUMENTS,
        },
        supports_check_mode=True,
    )
    params, check = module.params, module.check_mode
    try:
        old = [tokens.key_id(key) for key in params["old"]]
        if params["state"] == "reissued":
            client = connect(params["kubeconfig"])
            secrets = tokens.reissue(client, old, params["timeout"], check=check)
            module.exit_json(changed=bool(secrets), secrets=secrets)
        if params["state"] == "requested":
            module.exit_json(changed=tokens.refresh(old, check=check))
        if not check:
            tokens.wait(old, params["timeout"])
    except (Failed, OSError) as failure:
        module.fail_json(msg=str(failure))
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
