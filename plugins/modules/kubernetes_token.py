#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_token
short_description: Create a short-lived bootstrap token for joining a Kubernetes cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a control plane node. The token is valid for 15 minutes, and only for joining.
  - Anyone with the token can join under any name that no active node uses. To admit only a specific node, use
    M(holdfast.platform.kubernetes_identity).
  - The result contains the token, so set C(no_log) on the task.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Creates no token and returns an empty value.
  diff_mode:
    support: none
    description: The module does not return a diff.
"""

EXAMPLES = r"""
- name: Create a bootstrap token
  holdfast.platform.kubernetes_token:
  register: token
  no_log: true
"""

RETURN = r"""
token:
  description: The bootstrap token. Sensitive.
  type: str
  returned: success
version:
  description: Kubernetes version that a node must have to join, such as v1.36.3.
  type: str
  returned: success
"""

from datetime import datetime, timedelta, timezone

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import kubeadm
from ..module_utils._kubernetes.client import ARGUMENTS, Client, connect

#: Token lifetime in minutes.
LIFETIME_MINUTES = 15


def create_token(client: Client, now: datetime) -> str:
    """Create a short-lived bootstrap token and return it."""
    token_id, secret = kubeadm.bootstrap_token()
    expires = (now + timedelta(minutes=LIFETIME_MINUTES)).strftime("%Y-%m-%dT%H:%M:%SZ")
    client.request("POST", "/api/v1/namespaces/kube-system/secrets", kubeadm.token_secret(token_id, secret, expires))
    return f"{token_id}.{secret}"


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    token = version = ""
    try:
        if not module.check_mode:
            client = connect(module.params["kubeconfig"])
            version = kubeadm.cluster_version(client)
            token = create_token(client, datetime.now(timezone.utc))
    except Failed as failure:
        module.fail_json(str(failure))
    module.exit_json(changed=True, token=token, version=version)


if __name__ == "__main__":
    main()
