# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller side of `packages`, which skips the module if its result is cached as unchanged."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils._runs import result_cache


class ActionModule(ActionBase):
    """Action `holdfast.platform.packages`."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module on the host, unless its result is cached."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        role = (task_vars or {}).get("ansible_role_name", "")
        return result | result_cache.execute_cached(self, f"packages_{role}", self._task.args, task_vars or {})
