# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `vault_issuer`: decide whether a PKI engine needs a new intermediate CA, and sign it."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from ..modules.vault_issuer import ARGUMENTS
from ..plugin_utils._pki import authority as pki
from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import SecretsError
from ..plugin_utils._site.problems import plain


class ActionModule(SecretsAction):
    """Action `holdfast.platform.vault_issuer`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Replace the default issuer if necessary. Otherwise the host is not contacted."""
        arguments, now = plain(arguments), datetime.now(UTC)
        mount, domains, current = arguments["mount"], arguments["domains"], arguments["certificate"]
        root, key = (self.store.read(site_ca.OWNER).get(name) for name in site_ca.ROOT)
        reason = pki.subordinate_problem(current, root.current, domains, now) if current and root else "missing"
        if issue := reason and not self._task.check_mode:
            if root is None or key is None:
                raise SecretsError(
                    f"pki/root_key: is offline, but is needed to sign the CA of vault_mounts.{mount} ({reason}); "
                    "put it back for one run (ansible-vault edit), then remove it again"
                )
            request, issuer = self._step(arguments), pki.Pair(root.current, key.current)
            certificate = pki.sign_subordinate(request, issuer, (self.site_name, f"Vault {mount}"), domains, now)
            self._step(arguments, chain=certificate + root.current)
        return {"changed": bool(reason), "reason": reason, "round_trips": 2 if issue else 0}

    def _step(self, arguments: dict[str, Any], **more: str) -> str:
        result = self._execute_module(module_args=arguments | more, task_vars=self.variables)
        if result.get("failed"):
            raise SecretsError(result.get("msg"))
        return str(result["request"])
