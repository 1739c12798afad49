#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_nodes
short_description: Manage the labels, annotations, taints and serving certificates of Kubernetes nodes
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Reconciles all nodes with their declarations in one task.
  - Entries that are no longer declared are removed. Entries set by others, such as the kubelet, a controller or a user,
    are preserved.
  - A taint is identified by its key and effect.
  - Approves kubelet serving certificate requests (CSRs) that contain only the node's declared names and addresses, and
    waits until every reachable kubelet has its certificate. Other CSRs stay pending, with a warning.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Uses a server-side dry run. If the cluster does not exist yet, every node is reported as changed.
  diff_mode:
    support: full
    description: Shows the labels, annotations and taints of every node that changes.
options:
  nodes:
    description: Declared labels, annotations and taints, by node name.
    type: dict
    required: true
  identities:
    description: Names and addresses that each node's certificate may contain. If empty, no CSR is approved.
    type: dict
    default: {}
  wait:
    description: Seconds to wait for certificates.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Reconcile the pools
  holdfast.platform.kubernetes_nodes:
    nodes:
      data-a1:
        labels: {topology.kubernetes.io/zone: a, platform.holdfast/pool: data}
        taints: [{key: dedicated, value: data, effect: NoSchedule}]
    identities:
      data-a1: [data-a1, data-a1.north.example.org, 10.77.1.11]
  run_once: true
"""

RETURN = r"""
nodes:
  description: The nodes that changed.
  type: list
  elements: str
  returned: always
absent:
  description: Declared nodes that are not in the cluster.
  type: list
  elements: str
  returned: always
approved:
  description: Nodes whose CSRs were approved.
  type: list
  elements: str
  returned: always
undecided:
  description: The reason why each pending CSR was not approved, by CSR name.
  type: dict
  returned: always
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import applyset, nodes, serving
from ..module_utils._kubernetes.client import ARGUMENTS, Client, Object, connect


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "dict", "required": True},
            "identities": {"type": "dict", "default": {}},
            "wait": {"type": "int", "default": 60},
            **ARGUMENTS,
        },
        supports_check_mode=True,
    )
    params, check = module.params, module.check_mode
    try:
        desired = nodes.parse(params["nodes"])
        if check and not Path(params["kubeconfig"]).is_file():
            names = sorted(desired)
            module.exit_json(changed=bool(names), nodes=names, absent=names, approved=[], undecided={})
        client = connect(params["kubeconfig"])
    except Failed as failure:
        module.fail_json(str(failure))
    changed: dict[str, tuple[Object, Object]] = {}
    absent, problems = [], []
    for name, spec in desired.items():
        try:
            before, after = nodes.reconcile(client, name, spec, check=check)
        except nodes.NodeNotFoundError:
            absent.append(name)
        except Failed as failure:
            problems.append(str(failure))
        else:
            if before != after:
                changed[name] = (before, after)
    approval = serving.ApprovalResult([], {}, serving.ProbeResults())
    try:
        if params["identities"]:
            approval = _approve_certificates(module, client)
    except Failed as failure:
        problems.append(str(failure))
    result = {
        "changed": bool(changed or approval.approved),
        "nodes": sorted(changed),
        "absent": sorted(absent),
        "approved": approval.approved,
        "undecided": approval.pending,
        "diff": [applyset.ansible_diff(name, *sides) for name, sides in changed.items()],
    }
    if problems:
        module.fail_json("; ".join(problems), **result)
    module.exit_json(**result)


def _approve_certificates(module: AnsibleModule, client: Client) -> serving.ApprovalResult:
    """Approve CSRs, wait for the certificates, and warn about remaining problems. Raises Failed."""
    params: dict[str, Any] = module.params

    def probe() -> serving.ProbeResults:
        declared_nodes = [
            node for node in client.items("/api/v1/nodes") if node["metadata"]["name"] in params["identities"]
        ]
        return serving.probe_kubelets(declared_nodes, client.access.ca)

    approval = serving.approve_and_wait(
        client.request_unless_stale, probe, params["identities"], params["wait"], check=module.check_mode
    )
    for request, reason in approval.pending.items():
        module.warn(f"CSR {request} for a serving certificate stays pending: {reason}")
    if not module.check_mode:
        for name, reason in approval.probes.untrusted.items():
            module.warn(f"{name} has no valid serving certificate after {params['wait']} s: {reason}")
    return approval


if __name__ == "__main__":
    main()
