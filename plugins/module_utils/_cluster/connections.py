# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for client connections to close. Shared by the modules of several services."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

#: Describes the connections that a rotation waits for.
STALE_CONNECTIONS = "connections opened before the password was rotated are still open"


def wait_until_closed(
    module: AnsibleModule, list_connections: Callable[[], list[str]], message: str = STALE_CONNECTIONS
) -> None:
    """Wait until no connections remain or the module's timeout expires, then exit the module with those left."""
    seconds = 0 if module.check_mode else module.params["timeout"]
    try:
        remaining = until(list_connections, seconds, 1)
    except Failed as error:
        module.fail_json(msg=str(error))
    if remaining and not module.check_mode:
        module.fail_json(msg=f"{message} after {seconds} s: {'; '.join(remaining)}", connections=remaining)
    module.exit_json(changed=False, connections=remaining)
