#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_upgrade
short_description: Run the steps of a Kubernetes cluster upgrade
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(state=checked), a control plane node reads the cluster's versions and reports what needs an upgrade. If the
    cluster cannot be upgraded to O(version), the module fails with all the reasons.
  - With O(state=control_plane), upgrades this node's static pods to O(version), one control plane node at a time under
    O(guard). The binaries of O(version) must be on the host, but need not be active.
  - With O(state=cluster), upgrades kubeadm's in-cluster configuration to O(version), once all API servers run it.
  - With O(state=node), restarts the kubelet of this previously drained node with the active binaries, and waits until
    the node is ready. A control plane node needs O(guard), because its static pods may restart too.
  - Each step is idempotent, so rerunning all steps resumes an interrupted upgrade.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
attributes:
  check_mode:
    support: full
    description: Reports what needs an upgrade, and warns if the guard would currently refuse it.
  diff_mode:
    support: full
    description: Shows static pod manifests.
options:
  state:
    description: The step to run.
    type: str
    choices: [checked, control_plane, cluster, node]
    required: true
  version:
    description: Target version, such as V(v1.36.3).
    type: str
    required: true
  name:
    description: Name of the node, for O(state=control_plane) and O(state=node).
    type: str
  address:
    description: Address of the node, for O(state=control_plane).
    type: str
  config:
    description: The kubeadm configuration as YAML, for O(state=control_plane) and O(state=cluster).
    type: str
  servers:
    description: Base URLs of all API servers, for O(state=checked).
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for a static pod or the node to become ready again.
    type: int
    default: 300
seealso:
  - module: holdfast.platform.kubernetes_drain
"""

EXAMPLES = r"""
- name: Check the upgrade path
  holdfast.platform.kubernetes_upgrade:
    state: checked
    version: v1.36.3
    servers: [https://10.78.1.11:6443, https://10.78.2.11:6443, https://10.78.3.11:6443]
  register: versions
"""

RETURN = r"""
control_planes:
  description: API servers that are not at the target version.
  type: list
  elements: str
  returned: with O(state=checked)
nodes:
  description: Nodes whose kubelet is not at the target version, or that an upgrade left drained.
  type: list
  elements: str
  returned: with O(state=checked)
due:
  description: Whether any component needs an upgrade.
  type: bool
  returned: with O(state=checked)
steps:
  description: Steps that were (or would be) performed on the control plane node.
  type: list
  elements: str
  returned: with O(state=control_plane)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard as cluster_guard
from ..module_utils._cluster import guard_spec, refusals
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ..module_utils._kubernetes import member, upgrade, version
from ..module_utils._kubernetes.guard import Adapter


def check_upgrade(module: AnsibleModule) -> dict[str, Any]:
    """Report what needs an upgrade, or fail with the reasons that block it."""
    target = module.params["version"]
    versions = upgrade.read_versions(member.admin_client(), module.params["servers"])
    reasons = version.upgrade_blockers(target, versions)
    if reasons:
        module.fail_json(msg=f"Kubernetes cannot be upgraded to {target}: {'; '.join(reasons)}", reasons=reasons)
    removed_apis = version.apis_removed_by(versions, target)
    if removed_apis:
        module.warn(f"clients have used APIs that Kubernetes {target} no longer serves: {', '.join(removed_apis)}")
    return {
        "changed": False,
        "due": bool(versions.outdated_servers(target) or versions.outdated_nodes(target) or versions.cluster != target),
        "control_planes": versions.outdated_servers(target),
        "nodes": versions.outdated_nodes(target),
    }


def target_kubeadm(module: AnsibleModule) -> kubernetes_kubeadm.Kubeadm:
    """Return a runner for the target version's kubeadm."""
    return kubernetes_kubeadm.Kubeadm(module.params["config"], program=upgrade.find_kubeadm(module.params["version"]))


def upgrade_control_plane(module: AnsibleModule) -> dict[str, Any]:
    """Upgrade this host's static pods to the target version."""
    params = module.params
    if module.check_mode:  # the new binaries have not been downloaded
        if guard := params["guard"]:
            refusals.predict(module, guard, Adapter(guard), create_lock(guard))
        return {"changed": True, "steps": [f"bring the static pods to {params['version']}"]}
    spec = member.NodeSpec(params["name"], params["address"], params["timeout"])
    node = member.ControlPlane(spec, target_kubeadm(module), params["guard"], check=False)
    node.replace_static_pods()
    return {"changed": bool(node.steps), "steps": node.steps, "diff": node.diff}


def upgrade_cluster(module: AnsibleModule) -> dict[str, Any]:
    """Upgrade kubeadm's in-cluster configuration to the target version."""
    client = member.admin_client()
    if kubernetes_kubeadm.cluster_version(client) == module.params["version"]:
        return {"changed": False}
    if not module.check_mode:
        upgrade.upgrade_cluster_config(target_kubeadm(module))
    return {"changed": True}


def upgrade_kubelet(module: AnsibleModule) -> dict[str, Any]:
    """Upgrade this node's kubelet to the target version."""
    params, guard, guarded = module.params, module.params["guard"], None
    if guard:
        guarded = Adapter(guard), create_lock(guard)
    needed = upgrade.upgrade_node(
        params["name"], params["version"], params["timeout"], guarded, check=module.check_mode
    )
    if needed and guarded and module.check_mode:
        refusals.predict(module, guard, *guarded)
    return {"changed": needed}


STATES = {
    "checked": check_upgrade,
    "control_plane": upgrade_control_plane,
    "cluster": upgrade_cluster,
    "node": upgrade_kubelet,
}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": list(STATES), "required": True},
            "version": {"type": "str", "required": True},
            "name": {"type": "str"},
            "address": {"type": "str"},
            "config": {"type": "str"},
            "servers": {"type": "list", "elements": "str", "default": []},
            "guard": guard_spec.OPTION,
            "timeout": {"type": "int", "default": 300},
        },
        required_if=[
            ("state", "checked", ["servers"]),
            ("state", "control_plane", ["name", "address", "config", "guard"]),
            ("state", "cluster", ["config"]),
            ("state", "node", ["name"]),
        ],
        supports_check_mode=True,
    )
    try:
        result = STATES[module.params["state"]](module)
    except cluster_guard.Refused as refusal:
        refusals.fail(module, "kubernetes", refusal)
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
