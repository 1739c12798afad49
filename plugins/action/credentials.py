# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `credentials`: run it in the modules that have the services' login checks."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._services import hooks


class ActionModule(hooks.HookedAction):
    """Action `holdfast.platform.credentials`."""

    OPERATION = "credentials"

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run each module with its credentials, until one fails."""
        entries = arguments.get("credentials")
        groups = hooks.group(entries if isinstance(entries, list) else (), lambda one: hooks.named_by(one, "login"))
        if len(groups) == 1:
            return self.execute(arguments, *groups)
        if self._task.async_val:
            raise AnsibleActionFail(f"async runs one module, and these credentials need {', '.join(groups)}")
        merged: dict[str, Any] = {"changed": False, "paths": [], "round_trips": len(groups)}
        for module, own in groups.items():
            result = self.execute({**arguments, "credentials": own}, module)
            merged |= result | {
                "changed": merged["changed"] or result.get("changed", False),
                "paths": [*merged["paths"], *result.get("paths", ())],
            }
            if result.get("failed"):
                break
        return merged
