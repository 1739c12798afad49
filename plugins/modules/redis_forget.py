#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_forget
short_description: Remove a member from the Sentinels of a Redis cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Sentinels never forget a server or another Sentinel automatically, and still count removed Sentinels in elections.
    This module resets them one at a time, and waits until each has rediscovered the remaining members.
  - Fails while the member is still the primary, or while another member is not in service. Stop the member first, or
    the Sentinels rediscover it.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
attributes:
  check_mode:
    support: full
    description: Reports which Sentinels still list the member.
  diff_mode:
    support: none
    description: A reset has no diff.
options:
  name:
    description: The member to remove. It does not have to be in O(members) or O(sentinels).
    type: str
    required: true
  address:
    description: Address of the member's server, as C(host:port). Empty if it is no longer known.
    type: str
    default: ''
  timeout:
    description: Seconds to wait for a new primary.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Remove a member from the Sentinels
  holdfast.platform.redis_forget:
    name: data-b1
    address: 10.77.2.11:6379
"""

RETURN = r"""
reset:
  description: The Sentinels that were reset.
  type: list
  elements: str
  returned: always
leader:
  description: The primary.
  type: str
  returned: always
members:
  description: The remaining members.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._redis import cluster
from ..module_utils._redis import restore as rules


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.OPTIONS,
            "name": {"type": "str", "required": True},
            "address": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    params = module.params
    name, address = params["name"], params["address"] or params["members"].get(params["name"], "")
    timeout = 0 if module.check_mode else params["timeout"]
    reason = until(lambda: rules.removal_problem(cluster.query_from_params(params), name), timeout, 1)
    if reason and not module.check_mode:
        module.fail_json(msg=f"redis: {reason}")
    try:
        reading = cluster.query_from_params(params)
        if module.check_mode:
            stale = rules.stale_sentinels(reading, name, address)
        else:
            stale = rules.reset_sentinels(reading, name, address, params["cluster"], cluster.access_from_params(params))
        leader = cluster.primary_name(reading)
    except Failed as error:
        module.fail_json(msg=f"redis: {error}")
    members = sorted(other for other in params["members"] if other != name)
    module.exit_json(changed=bool(stale), reset=stale, leader=leader, members=members)


if __name__ == "__main__":
    main()
