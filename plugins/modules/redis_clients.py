#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_clients
short_description: Wait until Redis connections opened before a cutoff time are closed
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Redis reports the age of a connection, but not which password it used. A connection that was opened before its
    application received the new password used the old one.
  - Queries all members. On timeout, fails with the user, address and name of each remaining connection.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
attributes:
  check_mode:
    support: full
    description: Checks once, without waiting.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  since:
    description: Cutoff time (ISO 8601, in UTC) for each user. Connections opened after it are ignored.
    type: dict
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
"""

EXAMPLES = r"""
- name: Wait until the old connections are closed
  holdfast.platform.redis_clients:
    since: {shop: "2026-11-21T10:00:00Z"}
"""

RETURN = r"""
connections:
  description: Descriptions of the remaining connections.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.connections import wait_until_closed
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import clients as rules
from ansible_collections.holdfast.platform.plugins.module_utils._redis import cluster


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.OPTIONS,
            "since": {"type": "dict", "required": True},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        since = {user: rules.parse_timestamp(cutoff) for user, cutoff in params["since"].items()}
    except Failed as error:
        module.fail_json(msg=str(error))
    wait_until_closed(
        module, lambda: rules.list_old_connections(params["members"], cluster.access_from_params(params), since)
    )


if __name__ == "__main__":
    main()
