# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the passphrases of restic repositories: the controller side, which reads the secrets."""

from __future__ import annotations

from typing import Any

from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.passphrases import passphrases

ARGUMENTS = {
    "service": {"type": "str", "required": True},
    "settings": {"type": "path", "required": True},
    "phase": {"type": "str", "choices": list(rotation.PHASES[1:]), "required": True},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.restic_keys`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Pass the passphrases to the module on the host."""
        payload = passphrases(self.store, arguments["service"])
        return dict(self._execute_module(module_args={**arguments, "payload": payload}, task_vars=self.variables))
