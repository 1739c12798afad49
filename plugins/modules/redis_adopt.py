#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_adopt
short_description: Seed a new Redis cluster with the data of an existing server
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the primary of a newly bootstrapped cluster, before its first start.
  - Saves all data of the existing server and stops it. The new server starts from a copy of the snapshot, and the
    original data stays in place.
  - Preflight checks run before the server is stopped, and their problems are reported together.
attributes:
  check_mode:
    support: full
    description: Always reports a change.
  diff_mode:
    support: none
    description: Data is not shown as a diff.
options:
  data_dir:
    description: The data directory of the new server.
    type: path
    required: true
  maxmemory:
    description: Memory limit of the new server, in redis.conf syntax. The data must fit within it.
    type: str
    default: '0'
  unit:
    description: The systemd unit, which is the same for the existing and the new server.
    type: str
    default: redis-server.service
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Adopt the data of the existing server
  holdfast.platform.redis_adopt:
    data_dir: /var/lib/redis/holdfast
    maxmemory: 512mb
"""

RETURN = r"""
taken:
  description: Number of adopted keys, including expired ones.
  type: int
  returned: not in check mode
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import member
from ..module_utils._host.run import Failed
from ..module_utils._redis import adopt, data


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "data_dir": {"type": "path", "required": True},
            "maxmemory": {"type": "str", "default": "0"},
            "unit": {"type": "str", "default": "redis-server.service"},
        },
        supports_check_mode=True,
    )
    params = module.params
    if module.check_mode:
        module.exit_json(changed=True)
    data_dir = Path(params["data_dir"])
    try:
        server = adopt.Server(data.read_settings(adopt.CONFIGURATION))
        if member.read_units([params["unit"]])[0].is_running:
            adopt.save_and_stop(server, params["unit"], adopt.parse_size(params["maxmemory"]), data_dir.parent)
        key_count = adopt.import_snapshot(server, data_dir)
    except (Failed, OSError) as error:
        module.fail_json(msg=f"redis: {error}")
    module.exit_json(changed=True, taken=key_count)


if __name__ == "__main__":
    main()
