#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_health
short_description: Check an etcd cluster from one of its hosts
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries every member over the network and fails with a list of all problems. Changes nothing.
  - Reports declared members that are missing, down, learners or lagging; undeclared members; a missing leader; alarms;
    a nearly full database; and disabled authentication, unless O(user) is empty.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  members:
    description: Client URLs of the declared members by name.
    type: dict
    required: true
  quota:
    description: Maximum database size in bytes.
    type: int
    default: 2147483648
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.etcd_health:
    members: {data-a1: "https://10.77.1.11:2379"}
    endpoints: [https://10.77.1.11:2379]
    ca: /etc/holdfast/pki/etcd/ca.crt
    certificate: /etc/holdfast/pki/etcd/etcd.crt
    key: /etc/holdfast/pki/etcd/etcd.key
    password: "{{ etcd_root_password }}"
"""

RETURN = r"""
problems:
  description: The problems found.
  type: list
  elements: str
  returned: always
version:
  description: Versions of the members that responded, by client URL.
  type: dict
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._etcd import health as rules
from ..module_utils._etcd.client import ACCESS, Status, create_client


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "members": {"type": "dict", "required": True},
            "quota": {"type": "int", "default": 2147483648},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    params = module.params
    clients = {url: create_client(params, [url], timeout=3) for url in params["members"].values()}
    anonymous = create_client(params, params["endpoints"], user=None, timeout=3) if params["user"] else None
    reading = rules.read(clients, anonymous)
    problems = rules.find_problems(params["members"], reading, quota=params["quota"])
    versions = {url: response.version for url, response in reading.answers.items() if isinstance(response, Status)}
    if problems:
        module.fail_json(msg="etcd: " + "; ".join(problems), problems=problems, version=versions)
    module.exit_json(changed=False, problems=[], version=versions)


if __name__ == "__main__":
    main()
