#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_identity
short_description: Issue per-node credentials for joining a Kubernetes cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a control plane node. Each node gets a certificate for its own name, valid for one hour, which is long
    enough to join. A node cannot use it to impersonate another node.
  - The result contains private keys, so set C(no_log) on the task.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Issues no credentials and returns empty values.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  nodes:
    description: Names of the nodes.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Issue join credentials for two nodes
  holdfast.platform.kubernetes_identity:
    nodes: [app-a1, app-b1]
  register: answer
  no_log: true
"""

RETURN = r"""
identities:
  description: The value for O(holdfast.platform.kubernetes_member#module:identity), by node. Sensitive.
  type: dict
  returned: success
version:
  description: Kubernetes version that a node must have to join, such as v1.36.3.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ..module_utils._kubernetes.client import ARGUMENTS, connect


def main() -> None:
    module = AnsibleModule(
        argument_spec={**ARGUMENTS, "nodes": {"type": "list", "elements": "str", "required": True}},
        supports_check_mode=True,
    )
    identities, version = {}, ""
    try:
        if not module.check_mode:
            cluster = kubernetes_kubeadm.uploaded_config(connect(module.params["kubeconfig"]))
            version, kubeadm = kubernetes_kubeadm.version_of(cluster), kubernetes_kubeadm.Kubeadm(cluster)
            identities = {name: kubeadm.issue_node_credentials(name) for name in module.params["nodes"]}
    except Failed as failure:
        module.fail_json(str(failure))
    module.exit_json(changed=True, identities=identities, version=version)


if __name__ == "__main__":
    main()
