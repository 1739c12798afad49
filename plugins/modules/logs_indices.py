#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: logs_indices
short_description: Apply the replica count to existing log and trace indices
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - An index template only affects new indices. This module sets the replica count of existing open daily indices.
  - Warns if the configured retention needs more shards than the cluster allows while one zone is down.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Reports the indices that would change, and none if the cluster cannot be queried yet.
  diff_mode:
    support: none
    description: RV(indices) lists the changes.
options:
  replicas:
    description: Number of replicas of each index.
    type: int
    required: true
  keep:
    description: Retention in days, by tier.
    type: dict
    required: true
  zones:
    description: Number of zones that the data nodes are spread over.
    type: int
    default: 1
"""

EXAMPLES = r"""
- name: Set one replica for every log index
  holdfast.platform.logs_indices:
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/holdfast/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
    replicas: 1
    keep: {short: 7, long: 30, audit: 365, traces: 7}
"""

RETURN = r"""
indices:
  description: Indices whose replica count was changed.
  type: list
  elements: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed
from ..module_utils._logs import keeping, shards


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "replicas": {"type": "int", "required": True},
            "keep": {"type": "dict", "required": True},
            "zones": {"type": "int", "default": 1},
        },
        supports_check_mode=True,
    )
    params = module.params
    client, replicas = elasticsearch.create_client(params), params["replicas"]
    try:
        timeout = 0 if module.check_mode else elasticsearch.ELECTION_TIMEOUT
        indices = keeping.parse(elasticsearch.read(client, keeping.LIST, timeout))
        warning = shards.capacity_warning(
            client, indices, shards.required_shards(params["keep"], replicas), params["zones"]
        )
        if warning:
            module.warn(warning)
        names = [index.name for index in indices if index.is_open and index.replicas != replicas]
        if not module.check_mode:
            shards.set_replicas(client, names, replicas)
    except Failed as error:
        if module.check_mode:
            module.exit_json(changed=False, indices=[], msg=f"log indices were not checked: {error}")
        module.fail_json(msg=f"log indices: {error}")
    module.exit_json(changed=bool(names), indices=names)


if __name__ == "__main__":
    main()
