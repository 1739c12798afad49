#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: object_store_health
short_description: Check the object store from one of its hosts
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.object_store
description:
  - Queries every server, and fails with a list of all problems. Changes nothing.
  - Detects servers that are down, a missing leader, volumes without a second replica, undeclared servers, mixed
    versions, gateways that reject the administrator or list buckets without a key, and writes that are not flushed.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  access_key:
    description: Access key ID of an administrator.
    type: str
    required: true
  secret_key:
    description: Secret of O(access_key).
    type: str
    required: true
  upgrade_to:
    description: The version that an upgrade will install. Members may run different versions, but no newer one.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.object_store_health:
    members:
      data-a1: https://10.77.1.11:9333
      data-b1: https://10.77.2.11:9333
      data-c1: https://10.77.3.11:9333
    ports: {volume: 9340, filer: 9350, s3: 8333}
    ca: /etc/holdfast/pki/object_store/ca.crt
    certificate: /etc/holdfast/pki/object_store/seaweedfs.crt
    key: /etc/holdfast/pki/object_store/seaweedfs.key
    access_key: holdfast
    secret_key: "{{ lookup('holdfast.platform.secret', 'object_store/admin') }}"
"""

RETURN = r"""
problems:
  description: A description of each problem.
  type: list
  elements: str
  returned: always
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.s3 import Credentials
from ..module_utils._host.wait import until
from ..module_utils._object_store import cluster, health, s3

#: Seconds that a problem must persist to be reported, because a server that has just started is not registered yet.
GRACE_PERIOD = 15


def check(params: dict[str, Any]) -> list[str]:
    """Check the cluster once."""
    access = cluster.Access(params["members"], params["ports"], params)
    view, key = cluster.read(access), Credentials(params["access_key"], params["secret_key"])
    gateways = (problem for name in view.working() for problem in health.check_gateway(access, name, key))
    return [*health.find_problems(view, params["upgrade_to"]), *dict.fromkeys(gateways)]


def main() -> None:
    options = {**cluster.ACCESS, **s3.KEY, "upgrade_to": {"type": "str", "default": ""}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    if problems := until(lambda: check(module.params), GRACE_PERIOD, 1):
        module.fail_json(msg=f"object store: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
