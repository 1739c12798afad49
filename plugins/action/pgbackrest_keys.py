# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of pgbackrest_keys, which reads the current repository passphrases."""

from __future__ import annotations

from typing import Any

from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.passphrases import passphrases

SERVICE = "postgresql"
ARGUMENTS = {
    "settings": {"type": "path", "required": True},
    "phase": {"type": "str", "choices": list(rotation.PHASES[1:]), "required": True},
    "timeout": {"type": "int", "default": 600},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.pgbackrest_keys`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the module on the host with the passphrases."""
        payload = passphrases(self.store, SERVICE)
        return dict(self._execute_module(module_args={**arguments, "payload": payload}, task_vars=self.variables))
