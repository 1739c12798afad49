# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `vault_keys`: store new key shares before they take effect."""

from __future__ import annotations

import json
import secrets
from collections.abc import MutableMapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from ..module_utils._vault.keys import mask
from ..modules.vault_keys import ARGUMENTS
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import Secret, stamp, update
from ..plugin_utils._site.problems import plain

OWNER, NAME = "vault", "key_shares"


class ActionModule(SecretsAction):
    """Action `holdfast.platform.vault_keys`."""

    _supports_check_mode = False
    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Get the shares from the host, store them, and let the host finish."""
        arguments, secret = plain(arguments), secrets.token_hex(32)
        self.required_secret(OWNER, NAME)
        created = self._execute_module(module_args=arguments | {"mask": secret}, task_vars=self.variables)
        if created.get("failed"):
            return dict(created)
        entry = {
            "shares": mask(bytes.fromhex(created["masked"]), secret).decode(),
            "login": arguments["recovery_secrets"][0],
        }

        def prepend(held: MutableMapping[str, Secret]) -> None:
            # Earlier shares stay: they unseal the backups of their time.
            earlier = [one for one in json.loads(held[NAME].current) if one["shares"] != entry["shares"]]
            held[NAME] = replace(held[NAME], current=json.dumps([entry, *earlier]), created=stamp(datetime.now(UTC)))

        update(self.store, OWNER, prepend)
        stored = {"unseal_keys": [entry["shares"]], "mask": None}
        finished = self._execute_module(module_args=arguments | stored, task_vars=self.variables)
        if finished.get("failed"):
            return dict(finished)
        location = self.store.describe(OWNER)
        self._display.warning(f"Vault's new key shares are only in {location}: commit it or back it up now")
        return {"changed": True, "stored_in": location}
