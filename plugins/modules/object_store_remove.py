#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: object_store_remove
short_description: Remove a stopped or dead member from the object store
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.object_store
description:
  - Takes the member's master out of the quorum, and creates new replicas of its volumes on the remaining
    members. Fails if the member is running, or if another member is not.
attributes:
  check_mode:
    support: full
    description: Assumes that the member will be stopped first.
  diff_mode:
    support: none
    description: The result lists the steps.
options:
  name:
    description: The member to remove, one of O(members).
    type: str
    required: true
  timeout:
    description: Seconds to wait for the volumes to be copied.
    type: int
    default: 3600
"""

EXAMPLES = r"""
- name: Remove a dead member
  holdfast.platform.object_store_remove:
    name: data-b1
    members:
      data-a1: https://10.77.1.11:9333
      data-b1: https://10.77.2.11:9333
      data-c1: https://10.77.3.11:9333
    ports: {volume: 9340, filer: 9350, s3: 8333}
    ca: /etc/holdfast/pki/object_store/ca.crt
    certificate: /etc/holdfast/pki/object_store/seaweedfs.crt
    key: /etc/holdfast/pki/object_store/seaweedfs.key
"""

RETURN = r"""
steps:
  description: The changes.
  type: list
  elements: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._object_store import cluster, removal


def main() -> None:
    options = {"name": {"type": "str", "required": True}, "timeout": {"type": "int", "default": 3600}}
    module = AnsibleModule(argument_spec={**cluster.ACCESS, **options}, supports_check_mode=True)
    params = module.params
    access = cluster.Access(params["members"], params["ports"], params)
    try:
        steps = removal.remove(access, params["name"], params["timeout"], check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(steps), steps=steps)


if __name__ == "__main__":
    main()
