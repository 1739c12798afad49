#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_health
short_description: Check the health of a Kubernetes cluster from a control plane node
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Probes the cluster over the network, as a client would, and fails with a list of all problems. Changes nothing.
  - Reports API servers that are not ready; nodes that are missing, undeclared, not ready, under resource pressure or
    cordoned; kubelets without a certificate; pending certificate signing requests; DNS failures at the Service address
    or at any replica; and missing metrics.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  nodes:
    description: Names and addresses of each declared node, by node name.
    type: dict
    required: true
  servers:
    description: URLs of all API servers.
    type: list
    elements: str
    required: true
  dns:
    description: The C(address) of the cluster DNS service, and a C(name) that it must resolve.
    type: dict
    required: true
  metrics:
    description: Whether every node must have metrics. Waits up to a minute for the metrics of newly joined nodes.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.kubernetes_health:
    nodes: {control-a1: [control-a1, 10.77.1.11]}
    servers: [https://10.77.1.11:6443]
    dns: {address: 10.96.0.10, name: kubernetes.default.svc.cluster.local}
  run_once: true
"""

RETURN = r"""
problems:
  description: A message for each problem.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import health as rules
from ..module_utils._kubernetes.client import ARGUMENTS, connect


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "dict", "required": True},
            "servers": {"type": "list", "elements": "str", "required": True},
            "dns": {"type": "dict", "required": True},
            "metrics": {"type": "bool", "default": True},
            **ARGUMENTS,
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        client = connect(params["kubeconfig"])
        results = rules.collect(client, params["nodes"], params["servers"], params["dns"], metrics=params["metrics"])
        problems = rules.find_problems(params["nodes"], results, metrics=params["metrics"])
    except Failed as failure:
        problems = [str(failure)]
    if problems:
        module.fail_json(msg="Kubernetes: " + "; ".join(problems), problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
