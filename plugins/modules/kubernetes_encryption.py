#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_encryption
short_description: Reload encryption keys and re-encrypt the Secrets of a Kubernetes cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a control plane node. V(loaded) waits until the node's API server has loaded the encryption keys on the
    host. The API server reloads them once a minute.
  - V(rewritten) rewrites all Secrets unless they are all encrypted with the first key already, and verifies the result
    directly in etcd.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Reports whether Secrets would be rewritten.
  diff_mode:
    support: none
    description: Secret values are never shown.
options:
  state:
    description: The state to ensure.
    type: str
    choices: [loaded, rewritten]
    required: true
  server:
    description: Base URL of this host's API server.
    type: str
    required: true
  timeout:
    description: Seconds to wait for the API server to load the keys.
    type: int
    default: 180
"""

EXAMPLES = r"""
- name: Encrypt all Secrets with the newest key
  holdfast.platform.kubernetes_encryption:
    state: rewritten
    server: https://10.78.1.11:6443
  run_once: true
"""

RETURN = r"""
encrypted:
  description: Number of Secrets by encryption key name. Unencrypted Secrets are counted under an empty name.
  type: dict
  returned: with O(state=rewritten)
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._etcd.client import ACCESS, create_client
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import encryption as rules
from ..module_utils._kubernetes.client import ARGUMENTS, connect


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["loaded", "rewritten"], "required": True},
            "server": {"type": "str", "required": True},
            **ARGUMENTS,
            "timeout": {"type": "int", "default": 180},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    params = module.params
    result: dict[str, object] = {"changed": False}
    try:
        if params["state"] == "loaded":
            if not module.check_mode:
                rules.await_reload(params["server"], Path(params["kubeconfig"]), params["timeout"])
        else:
            etcd = create_client(params, params["endpoints"], user=None)
            counts = rules.count_by_key(rules.stored_secrets(etcd))
            changed = bool(set(counts) - {rules.write_key_name()})
            if changed and not module.check_mode:
                counts = rules.reencrypt(connect(params["kubeconfig"]), etcd)
            result = {"changed": changed, "encrypted": dict(counts)}
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
