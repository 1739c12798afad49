# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Migrate the site's secrets to the other backend."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from ..plugin_utils._runs import controller
from ..plugin_utils._secrets import moving
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import SecretsError
from ..plugin_utils._secrets.store import open_backend

BACKENDS = ("files", "kv")
ARGUMENTS = {
    "to": {"type": "str", "choices": list(BACKENDS), "required": True},
    "replace": {"type": "bool", "default": False},
    "remove": {"type": "bool", "default": False},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.secrets_move`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False
    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Compare the backends, copy the secrets, and verify the result."""
        to, used = arguments["to"], str(self.setting("secrets_backend") or "files")
        if used == "site":
            raise SecretsError("secrets_backend: site needs no move; deploy, and then set secrets_backend: files")
        (origin,) = (name for name in BACKENDS if name != to)
        source, target = (open_backend(name, self.variables, self._templar, self._loader) for name in (origin, to))
        source_secrets, target_secrets = moving.content(source), moving.content(target)
        plan = moving.plan(
            source_secrets, target_secrets, datetime.now(UTC), controller.has_exited, replace=arguments["replace"]
        )
        if not self._task.check_mode:
            moving.migrate(source, target, plan, remove=arguments["remove"])
        result: dict[str, Any] = {
            "changed": bool(plan.copy or arguments["remove"]),
            "moved": plan.copy,
            "equal": sorted(source_secrets.keys() - set(plan.copy)),
            "kept": plan.kept,
            "removed": sorted(source_secrets) if arguments["remove"] else [],
        }
        if used != to:
            result["msg"] = f"Set secrets_backend: {to}. Until then, runs still use '{used}', and the backends diverge"
        return result
