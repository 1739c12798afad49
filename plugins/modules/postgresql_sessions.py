#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_sessions
short_description: Wait until roles have no sessions on a PostgreSQL member
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Checks the server and PgBouncer on the target host. PgBouncer's pooled server connections count only while a
    client uses them.
  - Fails if the roles still have sessions after the timeout, and reports their source addresses.
attributes:
  check_mode:
    support: full
    description: Checks once without waiting.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  roles:
    description: The roles whose sessions must end.
    type: list
    elements: str
    required: true
  pooler_port:
    description: Port of PgBouncer on this host.
    type: int
    default: 6432
  local:
    description: Whether to count local Unix socket connections, which include those of the pooler.
    type: bool
    default: false
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
  quiet:
    description: Seconds that must pass without a session, because a client may have just read the old credential.
    type: int
    default: 5
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Wait until the old role has no sessions
  holdfast.platform.postgresql_sessions:
    roles: [orders_a]
"""

RETURN = r"""
seconds:
  description: Seconds until the roles had no sessions.
  type: float
  returned: success
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import sessions


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "roles": {"type": "list", "elements": "str", "required": True},
            "pooler_port": {"type": "int", "default": 6432},
            "local": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 600},
            "quiet": {"type": "int", "default": 5},
        },
        supports_check_mode=True,
    )
    params = module.params
    started = time.monotonic()
    try:
        remaining = sessions.wait(
            params["roles"],
            lambda: sessions.read(params["pooler_port"], local=params["local"]),
            0 if module.check_mode else params["timeout"],
            quiet=params["quiet"],
        )
    except Failed as failure:
        module.fail_json(msg=str(failure))
    if remaining:
        module.fail_json(
            msg=f"still logged in on this member after {params['timeout']} s: {sessions.describe(remaining)}. "
            "Reconnect these clients with the new credential, or stop them; then rerun"
        )
    module.exit_json(changed=False, seconds=round(time.monotonic() - started, 1))


if __name__ == "__main__":
    main()
