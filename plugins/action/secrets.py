# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the site's missing secrets."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping, MutableMapping
from datetime import UTC, datetime
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.data_loss import unconfirmed
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority as pki
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import site_ca
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import lost_secrets
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Policy,
    Secret,
    SecretsError,
    Store,
    fill,
    update,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import declared_policies, open_store
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import load
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

ARGUMENTS = {
    "extra": {"type": "dict", "default": {}},
    "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
}


class ActionModule(ActionBase):
    """Action `holdfast.platform.secrets`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Generate the missing secrets and report their names."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(ARGUMENTS)
        variables = task_vars or {}
        now = datetime.now(UTC)
        try:
            inputs.validate_inventory(variables)
            extra = json.loads(json.dumps(arguments["extra"]))  # the backend's YAML dumper needs plain strings
            declared = declared_policies(variables["groups"], extra)
            store = open_store(variables, self._templar, self._loader)
            self._check_for_lost_secrets(store, declared, variables, arguments["confirm_data_loss"])
            site = str(self._templar.template(variables.get("site_name")) or "holdfast")
            created: list[str] = []
            changed = False
            for owner in sorted({*declared, site_ca.OWNER}):
                generated, written = _generate_missing(
                    store, owner, declared.get(owner, {}), site, now, check=self._task.check_mode
                )
                created += [f"{owner}/{name}" for name in generated]
                changed = changed or written
            authority = site_ca.authority_of(store.read(site_ca.OWNER))
        except (SecretsError, InvalidError) as error:
            raise AnsibleActionFail(str(error)) from error
        if authority and pki.certificate_due(authority.intermediate.certificate, now):
            result.setdefault("warnings", []).append(
                "pki/intermediate_certificate: two thirds of its lifetime have passed; "
                "run holdfast rotate pki/intermediate"
            )
        result.update(changed=changed, created=created)
        if created:
            result["diff"] = {
                "before": "",
                "after": "".join(f"{path}\n" for path in created),
                "after_header": "secrets created",
            }
        return result

    def _check_for_lost_secrets(
        self, store: Store, declared: Mapping[str, Any], variables: Mapping[str, Any], confirmed: Collection[str]
    ) -> None:
        """Refuse to generate an owner's first secrets if a host already has older ones. Raises SecretsError.

        Hosts are queried only if an owner has no secrets at all, which does not happen in a routine run.
        """
        missing = _missing(store, declared)
        if not missing:
            return
        inventory, catalogue = Inventory(variables, self._templar), load(check=False)
        # Every host has the CA. Only a service's members have that service's secrets.
        queried = ["site"] if site_ca.OWNER in missing else missing
        hosts = dict.fromkeys(host for owner in queried for host in inventory.host_names(owner, catalogue))
        host_states = lost_secrets.query_hosts(hosts, variables["hostvars"], self._task, self._play_context)
        reasons = unconfirmed(lost_secrets.losses(host_states, missing, site_ca.OWNER), confirmed)
        if reasons and _missing(store, declared):  # a concurrent first run may have created them
            raise SecretsError("nothing was changed:\n" + "\n".join(reasons))


def _missing(store: Store, declared: Iterable[str]) -> dict[str, str]:
    """Return the owners that have no secrets at all, each with the expected location."""
    return {owner: store.describe(owner) for owner in sorted({*declared, site_ca.OWNER}) if not store.read(owner)}


def _generate_missing(
    store: Store, owner: str, declared: Mapping[str, Policy], site: str, now: datetime, *, check: bool
) -> tuple[list[str], bool]:
    """Generate an owner's missing secrets. Returns their names and whether anything was, or would be, written.

    This takes the lock only if there is something to write, so runs without changes never block each other.
    """
    trial = dict(store.read(owner))
    before = dict(trial)
    generated = _fill(trial, owner, declared, site, now)
    if trial == before or check:
        return generated, trial != before

    def change(held: MutableMapping[str, Secret]) -> tuple[list[str], bool]:
        original = dict(held)
        return _fill(held, owner, declared, site, now), dict(held) != original

    return update(store, owner, change)


def _fill(
    held: MutableMapping[str, Secret], owner: str, declared: Mapping[str, Policy], site: str, now: datetime
) -> list[str]:
    generated = fill(held, declared, now)
    if owner == site_ca.OWNER:
        generated += site_ca.fill_authority(held, site, now)
    return sorted(generated)
