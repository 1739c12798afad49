#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_survivor
short_description: Recover a Kubernetes cluster from quorum loss on its last control plane node
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the surviving control plane node. Its etcd member becomes a single-member cluster with its current data
    (etcd, C(--force-new-cluster)). Other nodes then join as usual.
  - Fails without changing anything while etcd has a leader or another member responds.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: Reports whether the recovery would be refused.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  peers:
    description: Client URLs of the lost etcd members, by host name.
    type: dict
    required: true
  server:
    description: Base URL of this host's API server.
    type: str
    required: true
  timeout:
    description: Seconds to wait for a component to stop or to become ready again.
    type: int
    default: 180
"""

EXAMPLES = r"""
- name: Recover the cluster from the surviving control plane node
  holdfast.platform.kubernetes_survivor:
    peers: {control-b1: https://10.78.2.11:2379, control-c1: https://10.78.3.11:2379}
    server: https://10.78.1.11:6443
"""

RETURN = r"""
revision:
  description: The etcd revision that the cluster resumes from. 0 in check mode.
  type: int
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._etcd.client import ACCESS, create_client
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import restore


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "peers": {"type": "dict", "required": True},
            "server": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 180},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    params = module.params
    own = create_client(params, params["endpoints"], user=None)
    try:
        peers = {name: create_client(params, [url], user=None) for name, url in params["peers"].items()}
        with restore_lock("kubernetes"):
            restore.check_sole_survivor(own, peers)
            if not module.check_mode:
                restore.force_new_cluster(own, params["server"], params["timeout"])
        module.exit_json(changed=True, revision=0 if module.check_mode else own.status().revision)
    except (Failed, OSError) as failure:
        module.fail_json(msg=str(failure))


if __name__ == "__main__":
    main()
