#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_clients
short_description: Wait for old Elasticsearch client connections to close
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Elasticsearch does not report which credentials a connection uses, only its age. A connection that was opened before
    its application received the new password keeps using the old one.
  - After the timeout, fails with the address and user agent of each remaining connection.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Checks once, without waiting.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  hosts:
    description: Addresses of the hosts whose applications received the new password.
    type: list
    elements: str
    required: true
  since:
    description: Unix timestamp. Connections opened since then are ignored.
    type: float
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
"""

EXAMPLES = r"""
- name: Wait for old connections to close
  holdfast.platform.elasticsearch_clients:
    hosts: [10.77.3.101]
    since: 1797861600
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
"""

RETURN = r"""
connections:
  description: Descriptions of the remaining connections.
  type: list
  elements: str
  returned: always
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.connections import wait_until_closed
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import clients
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until

#: Seconds to wait for connections opened while the hosts were being updated, which may use either password.
SWITCH_GRACE = 30


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "hosts": {"type": "list", "elements": "str", "required": True},
            "since": {"type": "float", "required": True},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    params, now = module.params, time.time()
    client = elasticsearch.create_client(params)
    try:
        if not module.check_mode:
            until(
                lambda: clients.old_connections(client, params["hosts"], now), min(SWITCH_GRACE, params["timeout"]), 1
            )
    except Failed as error:
        module.fail_json(msg=str(error))
    wait_until_closed(module, lambda: clients.old_connections(client, params["hosts"], params["since"]))


if __name__ == "__main__":
    main()
