# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the passphrases of restic repositories: the controller side, which reads the secrets."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.passphrases import passphrases
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store

ARGUMENTS = {
    "service": {"type": "str", "required": True},
    "settings": {"type": "path", "required": True},
    "phase": {"type": "str", "choices": list(rotation.PHASES[1:]), "required": True},
}


class ActionModule(ActionBase):
    """Action `holdfast.platform.restic_keys`."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Pass the passphrases to the module on the host."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(ARGUMENTS)
        try:
            payload = passphrases(open_store(task_vars or {}, self._templar, self._loader), arguments["service"])
        except SecretsError as error:
            raise AnsibleActionFail(str(error)) from error
        module_result = self._execute_module(module_args={**arguments, "payload": payload}, task_vars=task_vars)
        return {**result, **module_result}
