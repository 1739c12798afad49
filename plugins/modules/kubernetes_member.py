#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_member
short_description: Bootstrap or join a Kubernetes cluster with kubeadm, and reconcile the control plane
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(state=present), reports the host's membership state. A control plane node that is already a member is also
    reconciled with its configuration. Static pods that differ from what kubeadm would write now are replaced, and
    expiring certificates are renewed, one control plane node at a time under O(guard). kubeadm's in-cluster
    configuration is updated.
  - Every member trusts the CAs in O(ca), the first of which is the signing CA. Certificates issued by another CA are
    renewed; the kubelet renews its own.
  - With O(state=bootstrapped), the host bootstraps a cluster. Use this only if no control plane node has a cluster.
  - With O(state=joined), the host joins the live cluster. A control plane node replaces any node of the same name that
    lost its data. Its join is refused while an etcd member does not respond.
  - With O(state=absent), resets a host that was removed from the cluster. Its etcd data is moved to the C(removed)
    subdirectory of the data directory.
  - An interrupted operation resumes on the next run, which waits up to 30 minutes if it is still running on the host.
  - During a restore, the module fails without changing anything.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
attributes:
  check_mode:
    support: full
    description: Reports what would be done, and warns if the guard would currently refuse it.
  diff_mode:
    support: full
    description: Shows static pod manifests and kubeadm's in-cluster configuration.
options:
  state:
    description: The operation to perform.
    type: str
    choices: [present, bootstrapped, joined, absent]
    default: present
  name:
    description: Name of the node.
    type: str
    required: true
  address:
    description: Address of the node. Required unless O(state=absent), as are O(config), O(server) and O(servers).
    type: str
  config:
    description: The kubeadm configuration as YAML. Its C(kubernetesVersion) is set to that of the installed kubeadm.
    type: str
  server:
    description: Base URL at which nodes reach the cluster.
    type: str
  servers:
    description: Base URLs of all API servers, used to detect an existing cluster.
    type: list
    elements: str
  ca:
    description: Path of the CA bundle that nodes trust.
    type: path
    default: /etc/kubernetes/pki/ca.crt
  control_plane:
    description: Whether the host is a control plane node. Workers have no CA keys and need O(identity) to join.
    type: bool
    default: false
  identity:
    description: Credentials that a worker joins with. See M(holdfast.platform.kubernetes_identity).
    type: dict
  token:
    description: Bootstrap token to join with instead of O(identity). See M(holdfast.platform.kubernetes_token).
    type: str
  cluster_version:
    description: The cluster version, returned along with O(identity). It must match the version on this host.
    type: str
    default: ""
  units:
    description: Control plane systemd units that must be enabled and running, such as timers.
    type: list
    elements: str
    default: []
  effects:
    description: Effects requested by a bundle, mapping each unit to V(reload) or V(restart).
    type: dict
    default: {}
  bundles:
    description: Bundles whose pending effects are cleared when the steps succeed.
    type: list
    elements: str
    default: []
  renew_days:
    description: Renew a control plane node's certificates when they expire within this many days.
    type: int
    default: 120
  api_names:
    description:
      - Additional names and addresses of the API, besides those of its members. An API server certificate that lacks
        one of them is reissued.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for a static pod to become ready again.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Read the membership state of this worker
  holdfast.platform.kubernetes_member:
    name: application-a1
    address: 10.78.1.21
    config: "{{ lookup('ansible.builtin.template', 'kubeadm.yaml.j2') }}"
    server: https://127.0.0.1:7443
    servers: [https://10.78.1.11:6443, https://10.78.2.11:6443, https://10.78.3.11:6443]
  register: worker
"""

RETURN = r"""
standing:
  description:
    - Membership state of the host before this task.
    - V(member) means that it belongs to the cluster. V(joinable) means that it does not, and a live cluster exists.
      V(unformed) means that it does not, and no API server responds. V(founding) means that it started to bootstrap a
      cluster.
  type: str
  returned: always
asked:
  description: Whether the other members could be queried. False in check mode on a host without certificates.
  type: bool
  returned: unless O(state=absent)
steps:
  description: Steps that were (or would be) performed.
  type: list
  elements: str
  returned: always
"""

import time
from contextlib import nullcontext
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._bundle import engine
from ..module_utils._cluster import guard, guard_spec, host_lock, refusals
from ..module_utils._cluster import member as cluster_member
from ..module_utils._etcd.lock import lock_client
from ..module_utils._host.run import Failed, run
from ..module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ..module_utils._kubernetes import member, static, trust
from ..module_utils._kubernetes.guard import Adapter, api_unready_reason

REQUIRED = ["address", "config", "server", "servers"]
LOCK = Path("/run/lock/holdfast-kubernetes-member.lock")


def ensure_units(params: dict[str, Any], *, check: bool) -> list[str]:
    """Enable and start the units, apply pending effects, and return the steps."""
    if any(effect != "none" for effect in params["effects"].values()) and not check:
        run(["systemctl", "daemon-reload"])
    steps = cluster_member.plan(cluster_member.read_units(params["units"]), params["effects"])
    if not check:
        for step in steps:
            cluster_member.apply_step(step, params["timeout"])
        engine.carried_out(params["bundles"], params["effects"])
    return [f"{step.verb} {step.unit}" for step in steps]


def apply_state(module: AnsibleModule) -> dict[str, Any]:
    """Apply the requested state and return the module result."""
    params, check = module.params, module.check_mode
    host = kubernetes_kubeadm.read_host_state()
    if params["state"] == "absent":
        has_state = host.joined or bool(host.unfinished)
        return {
            "standing": kubernetes_kubeadm.MEMBER,
            "steps": [],
            "changed": has_state if check else kubernetes_kubeadm.reset(),
        }
    host_lock.check_held([static.KUBELET])
    ca = Path(params["ca"])
    live = host.joined or not all(api_unready_reason(server, ca) for server in params["servers"])
    membership = kubernetes_kubeadm.membership_state(host, live=live)
    spec = member.NodeSpec(
        params["name"], params["address"], params["timeout"], params["renew_days"] * 86400, tuple(params["api_names"])
    )
    result: dict[str, Any] = {"standing": membership, "asked": not check or ca.exists(), "steps": [], "changed": False}
    if params["state"] == "present":
        if membership != kubernetes_kubeadm.MEMBER:
            return result
        if not params["control_plane"]:
            steps = trust.reconcile_kubelet(ca.read_text(encoding="utf-8"), params["timeout"], check=check)
            return {**result, "steps": steps, "changed": bool(steps)}
        kubeadm = kubernetes_kubeadm.Kubeadm(params["config"], etcd=static.tag(static.current_manifests()["etcd"]))
        node = member.ControlPlane(spec, kubeadm, params["guard"], check=check)
        halted = node.reconcile()
        if halted:
            module.warn(f"{params['name']}: {halted}")
        if check and any(step.startswith(("replace", "renew")) for step in node.steps):
            refusals.predict(module, params["guard"], node.adapter, node.lock)
        steps = [*node.steps, *ensure_units(params, check=check)]
        return {**result, "steps": steps, "changed": bool(steps), "diff": node.diff}
    if membership == kubernetes_kubeadm.MEMBER:
        return result
    if not check:
        kubeadm = kubernetes_kubeadm.Kubeadm(params["config"])
        if params["state"] == "bootstrapped":
            if membership not in (kubernetes_kubeadm.UNFORMED, kubernetes_kubeadm.BOOTSTRAPPING):
                raise Failed(f"{params['name']} cannot bootstrap a cluster: one already exists; rerun to join it")
            kubeadm.bootstrap()
        elif params["control_plane"]:
            etcd = lock_client(params["guard"])
            member.join(spec, kubeadm, etcd, params["server"])
            guard.wait_for_sync(Adapter(params["guard"]), params["name"], None, params["timeout"])
        else:
            kubernetes_kubeadm.clear_pod_network()
            member.check_version(kubeadm.version, params["cluster_version"])
            user = params["identity"] or {"token": params["token"]}
            member.join_worker(spec, kubeadm, user, params["server"], ca)
        member.wait_until_registered(params["name"], params["timeout"])
        ensure_units(params, check=False)
    return {**result, "steps": [params["state"]], "changed": True}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "bootstrapped", "joined", "absent"], "default": "present"},
            "name": {"type": "str", "required": True},
            "address": {"type": "str"},
            "config": {"type": "str"},
            "server": {"type": "str"},
            "servers": {"type": "list", "elements": "str"},
            "ca": {"type": "path", "default": "/etc/kubernetes/pki/ca.crt"},
            "control_plane": {"type": "bool", "default": False},
            "identity": {"type": "dict", "no_log": True},
            "token": {"type": "str", "no_log": True},
            "cluster_version": {"type": "str", "default": ""},
            "units": {"type": "list", "elements": "str", "default": []},
            "effects": {"type": "dict", "default": {}},
            "bundles": {"type": "list", "elements": "str", "default": []},
            "guard": guard_spec.OPTION,
            "renew_days": {"type": "int", "default": 120},
            "api_names": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 300},
        },
        required_if=[
            ("control_plane", True, ["guard"]),
            *(("state", state, REQUIRED) for state in ("present", "bootstrapped", "joined")),
        ],
        supports_check_mode=True,
    )
    started_at = time.monotonic()
    busy = "a previous run is still changing this Kubernetes node; rerun when it has finished"
    try:
        # kubeadm keeps running when its controller dies, and a second join would reset the node under it.
        with nullcontext() if module.check_mode else host_lock.exclusive_lock(LOCK, busy, 1800):
            result = apply_state(module)
    except guard.Refused as refusal:
        refusals.fail(module, "kubernetes", refusal)
    except (Failed, OSError, engine.Refused) as error:
        module.fail_json(msg=str(error))
    result["seconds"] = round(time.monotonic() - started_at, 2)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
