# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Migrate the site's secrets to the other backend."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import moving
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import BACKENDS, open_backend

ARGUMENTS = {
    "to": {"type": "str", "choices": list(BACKENDS), "required": True},
    "replace": {"type": "bool", "default": False},
    "remove": {"type": "bool", "default": False},
}


class ActionModule(ActionBase):
    """Action `holdfast.platform.secrets_move`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Compare the backends, copy the secrets, and verify the result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(ARGUMENTS)
        variables = task_vars or {}
        (origin,) = (name for name in BACKENDS if name != arguments["to"])
        try:
            source, target = (
                open_backend(name, variables, self._templar, self._loader) for name in (origin, arguments["to"])
            )
            source_secrets = moving.content(source)
            plan = moving.plan(
                source_secrets,
                moving.content(target),
                datetime.now(UTC),
                controller.has_exited,
                replace=arguments["replace"],
            )
            if not self._task.check_mode:
                moving.migrate(source, target, plan, remove=arguments["remove"])
        except SecretsError as error:
            raise AnsibleActionFail(str(error)) from error
        result.update(
            changed=bool(plan.copy or arguments["remove"]),
            moved=plan.copy,
            equal=sorted(source_secrets.keys() - set(plan.copy)),
            kept=plan.kept,
            removed=sorted(source_secrets) if arguments["remove"] else [],
        )
        used = str(self._templar.template(variables.get("secrets_backend")) or "files")
        if used != arguments["to"]:
            result["msg"] = (
                f"Set secrets_backend: {arguments['to']}. Until then, runs still use '{used}', and the backends diverge"
            )
        return result
