# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `member`: run it in the module that has the service's guard."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from urllib.parse import quote

from ansible import constants as C

from ..plugin_utils._services.hooks import HookedAction


class ActionModule(HookedAction):
    """Action `holdfast.platform.member`."""

    OPERATION = "member"

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the operation. In a rolling restart without a guard, stop no member after one has failed.

        `throttle` only orders the hosts: Ansible runs the task on all of them, even with `any_errors_fatal`.
        """
        if self._task.throttle != 1 or self._task.check_mode or arguments.get("guard"):
            return super().perform(arguments)
        host = str((self.variables or {})["inventory_hostname"])
        unfinished = Path(C.DEFAULT_LOCAL_TMP, f"holdfast-unfinished-{quote(str(arguments.get('service')), safe='')}")
        if unfinished.exists() and (failed := unfinished.read_text(encoding="utf-8")) != host:
            return super().perform({**arguments, "failed_member": failed})
        unfinished.write_text(host, encoding="utf-8")  # it also remains if the connection is lost
        result = super().perform(arguments)
        if not result.get("failed"):
            unfinished.unlink()
        return result
