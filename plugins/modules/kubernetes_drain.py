#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_drain
short_description: Drain, uncordon or delete Kubernetes nodes
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a control plane node. With O(state=drained), all O(nodes) are cordoned and then drained one at a time with
    C(kubectl drain), which respects PodDisruptionBudgets. DaemonSet pods and static pods stay, and data in C(emptyDir)
    volumes is lost.
  - If pods cannot be evicted in time, the module fails and reports which pods and why. The nodes stay cordoned.
  - With O(state=absent), the nodes are deleted from the cluster. Their hosts are not contacted.
  - With O(state=released), nodes that this module drained are uncordoned once they are ready. A manually cordoned node
    stays cordoned.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Reports which pods would be evicted.
  diff_mode:
    support: none
    description: Evicted pods are returned in RV(pods) instead.
options:
  state:
    description: Desired state of the nodes.
    type: str
    choices: [drained, released, absent]
    required: true
  nodes:
    description: Names of the nodes.
    type: list
    elements: str
    required: true
  skip_absent:
    description: Whether to skip names that are not nodes of the cluster instead of failing.
    type: bool
    default: false
  why:
    description: Reason for the drain, shown in an annotation on each node while it is drained.
    type: str
    default: maintenance
  match_why:
    description: With O(state=released), keep a node cordoned if it was drained for a reason other than O(why).
    type: bool
    default: false
    version_added: 0.2.0
  timeout:
    description: Seconds to wait for each node to be drained or to become ready.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Drain a zone
  holdfast.platform.kubernetes_drain:
    state: drained
    nodes: [application-b1, application-b2]
    why: new switches
"""

RETURN = r"""
pods:
  description: Pods that were (or would be) evicted, by node.
  type: dict
  returned: with O(state=drained)
nodes:
  description: Nodes that were (or would be) uncordoned or deleted.
  type: list
  elements: str
  returned: with O(state=released) and O(state=absent)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes.client import ARGUMENTS, connect
from ..module_utils._kubernetes.drain import Node


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["drained", "released", "absent"], "required": True},
            "nodes": {"type": "list", "elements": "str", "required": True},
            "skip_absent": {"type": "bool", "default": False},
            "why": {"type": "str", "default": "maintenance"},
            "match_why": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
            **ARGUMENTS,
        },
        supports_check_mode=True,
    )
    params, check = module.params, module.check_mode
    try:
        client = connect(params["kubeconfig"])
        nodes = [Node(client, name, params["kubeconfig"]) for name in params["nodes"]]
        if params["state"] == "released":
            why = params["why"] if params["match_why"] else ""
            released = [node.name for node in nodes if node.uncordon(params["timeout"], check=check, why=why)]
            module.exit_json(changed=bool(released), nodes=released)
        if params["state"] == "absent":
            deleted = [node.name for node in nodes if node.delete(check=check)]
            module.exit_json(changed=bool(deleted), nodes=deleted)
        if params["skip_absent"]:
            nodes = [node for node in nodes if node.exists()]
        # Cordon all nodes first, so that evicted pods are not scheduled on the next node to be drained.
        cordoned = [node.cordon(params["why"], check=check) for node in nodes]
        pods = {node.name: node.drain(params["timeout"], check=check) for node in nodes}
    except Failed as failure:
        module.fail_json(msg=str(failure))
    module.exit_json(changed=any(cordoned) or any(pods.values()), pods=pods)


if __name__ == "__main__":
    main()
