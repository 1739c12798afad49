#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_authorities
short_description: Run the checks and steps of a Kubernetes CA rotation
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Used by C(playbooks/rotate.yml) on control plane nodes between the phases of a CA rotation.
  - With O(state=accepted), fails unless this control plane node accepts certificates signed by the new CAs.
  - With O(state=published), waits until the CA bundle for all pods contains both CAs, then restarts workloads, each
    with its own update strategy. Clients older than client-go 1.36 read the bundle only once.
  - With O(state=served), approves kubelet serving certificate requests until every kubelet has a certificate from the
    signing CA.
  - With O(state=refused), fails unless this control plane node rejects certificates signed by the retired CAs.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Reports which workloads would be restarted. The other checks are skipped.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  state:
    description: The check or step to run.
    type: str
    choices: [accepted, published, served, refused]
    required: true
  authorities:
    description:
      - The new CAs for V(accepted), or the retired CAs for V(refused). Maps each secret name (V(ca), V(etcd_ca) or
        V(front_proxy_ca)) to its private key and certificate in PEM format.
    type: dict
    default: {}
  address:
    description: Address of this control plane node, for V(accepted) and V(refused).
    type: str
  port:
    description: Port of the node's API server.
    type: int
    default: 6443
  nodes:
    description: Nodes whose kubelets are checked, for V(served).
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for the requested state.
    type: int
    default: 600
notes:
  - Requires the C(openssl) command on the host.
"""

EXAMPLES = r"""
- name: Publish both CAs to pods
  holdfast.platform.kubernetes_authorities:
    state: published
  run_once: true
"""

RETURN = r"""
workloads:
  description: Workloads that were (or would be) restarted, as C(kind/namespace/name).
  type: list
  elements: str
  returned: with O(state=published)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import ca_rotation, kubeadm, serving, trust
from ..module_utils._kubernetes.client import ARGUMENTS, connect


def publish_ca_bundle(module: AnsibleModule, trusted: str) -> None:
    """Publish this control plane node's CA bundle to pods, and exit the module."""
    params, check = module.params, module.check_mode
    client = connect(params["kubeconfig"])
    workloads, unmanaged = ca_rotation.publish(client, trusted, params["timeout"], check=check)
    if unmanaged:
        module.warn(
            f"these pods are not restarted automatically: {', '.join(unmanaged)}. If they read the CA bundle only "
            "once, they will lose access to the API in the next phases; recreate them"
        )
    module.exit_json(changed=bool(workloads), workloads=workloads)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["accepted", "published", "served", "refused"], "required": True},
            "authorities": {"type": "dict", "default": {}, "no_log": True},
            "address": {"type": "str"},
            "port": {"type": "int", "default": 6443},
            "nodes": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 600},
            **ARGUMENTS,
        },
        required_if=[("state", "accepted", ["address"]), ("state", "refused", ["address"])],
        supports_check_mode=True,
    )
    params, state = module.params, module.params["state"]
    problems: list[str] = []
    try:
        trusted = kubeadm.CA.read_text(encoding="utf-8")
        if state == "published":
            publish_ca_bundle(module, trusted)
        elif module.check_mode:
            module.exit_json(changed=False)
        elif state == "served":
            client = connect(params["kubeconfig"])
            serving.require_certificates(client, trust.signing_ca(trusted), params["nodes"], params["timeout"])
        else:
            problems = ca_rotation.trust_problems(
                params["authorities"], params["address"], params["port"], params["timeout"], trusted=state == "accepted"
            )
    except (Failed, OSError) as failure:
        module.fail_json(msg=str(failure))
    if problems:
        module.fail_json(msg="; ".join(problems))
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
