# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the site's missing secrets."""

from __future__ import annotations

from collections.abc import Collection, Mapping, MutableMapping
from datetime import UTC, datetime
from typing import Any

from ..module_utils._cluster.data_loss import unconfirmed
from ..plugin_utils._pki import authority as pki
from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets import lost_secrets
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import Policy, Secret, SecretsError, fill, update
from ..plugin_utils._secrets.store import declared_policies
from ..plugin_utils._services.catalogue import load
from ..plugin_utils._site import inputs
from ..plugin_utils._site.inventory import Inventory
from ..plugin_utils._site.problems import plain

ARGUMENTS = {
    "extra": {"type": "dict", "default": {}},
    "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.secrets`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False
    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Generate the missing secrets and report their names."""
        now = datetime.now(UTC)
        inputs.validate_inventory(self.variables)
        declared = declared_policies(self.variables["groups"], plain(arguments["extra"]))
        owners = sorted({*declared, site_ca.OWNER})
        self._check_for_lost_secrets(owners, arguments["confirm_data_loss"])
        if not self._task.check_mode:
            self.store.synchronize()
        created: list[str] = []
        changed = False
        for owner in owners:
            generated, written = self._generate_missing(owner, declared.get(owner, {}), now)
            created += [f"{owner}/{name}" for name in generated]
            changed = changed or written
        result: dict[str, Any] = {"changed": changed, "created": created}
        authority = site_ca.authority_of(self.store.read(site_ca.OWNER))
        if authority and pki.certificate_due(authority.intermediate.certificate, now):
            result["warnings"] = [
                "pki/intermediate_certificate: two thirds of its lifetime have passed; "
                "run holdfast rotate pki/intermediate"
            ]
        if created:
            result["diff"] = {
                "before": "",
                "after": "".join(f"{path}\n" for path in created),
                "after_header": "secrets created",
            }
        return result

    def _check_for_lost_secrets(self, owners: Collection[str], confirmed: Collection[str]) -> None:
        """Refuse to generate an owner's first secrets if a host already has older ones. Raises SecretsError.

        Hosts are queried only if an owner has no secrets at all, which does not happen in a routine run.
        """
        missing = self._missing(owners)
        if not missing:
            return
        inventory, catalogue = Inventory(self.variables, self._templar), load(check=False)
        # Every host has the CA. Only a service's members have that service's secrets.
        queried = ["site"] if site_ca.OWNER in missing else missing
        hosts = dict.fromkeys(host for owner in queried for host in inventory.host_names(owner, catalogue))
        host_states = lost_secrets.query_hosts(hosts, self.variables["hostvars"], self._task, self._play_context)
        reasons = unconfirmed(lost_secrets.losses(host_states, missing, site_ca.OWNER), confirmed)
        if reasons and self._missing(owners):  # a concurrent first run may have created them
            raise SecretsError("nothing was changed:\n" + "\n".join(reasons))

    def _missing(self, owners: Collection[str]) -> dict[str, str]:
        """Return the owners that have no secrets at all, each with the expected location."""
        return {owner: self.store.describe(owner) for owner in owners if not self.store.read(owner)}

    def _generate_missing(self, owner: str, declared: Mapping[str, Policy], now: datetime) -> tuple[list[str], bool]:
        """Generate an owner's missing secrets. Returns their names and whether anything was, or would be, written.

        This takes the lock only if there is something to write, so runs without changes never block each other.
        """

        def change(held: MutableMapping[str, Secret]) -> tuple[list[str], bool]:
            before = dict(held)
            generated = fill(held, declared, now)
            if owner == site_ca.OWNER:
                generated += site_ca.fill_authority(held, self.site_name, now)
            return sorted(generated), dict(held) != before

        generated, changed = change(dict(self.store.read(owner)))
        if not changed or self._task.check_mode:
            return generated, changed
        return update(self.store, owner, change)
