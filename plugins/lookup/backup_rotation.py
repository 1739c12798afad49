# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the pending rotation work for the SSH keys of the backup stores and their clients."""

from __future__ import annotations

DOCUMENTATION = r"""
name: backup_rotation
short_description: List the backup SSH keys in a rotation phase, and the logins that test them
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - The keys are the C(backup_ssh) secrets of services that take backups, and C(backup_store/host_key).
  - Returns only keys that are in the requested phase and that this run is rotating.
options:
  _terms:
    description:
      - The phase, and optionally the service. C(backup_store) means all services. Defaults to this host's services.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the keys that are being rotated
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.backup_rotation', 'added', 'backup_store').secrets }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, a mapping. C(secrets) lists the secret paths of the keys. C(accepted) and C(refused) list the
      logins for M(holdfast.platform.sftp_login) to test from this host.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import backup
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.backup_rotation', phase, service)`."""

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[dict[str, Any]]:
        """Return a list that holds the mapping."""
        self.set_options(var_options=variables, direct=kwargs)
        variables = variables or {}
        if len(terms) not in (1, 2) or terms[0] not in rotation.PHASES:
            raise AnsibleError(f"expected one of the phases {', '.join(rotation.PHASES)}, and optionally a service")
        phase, requester = str(terms[0]), str(terms[1]) if len(terms) == 2 else None
        try:
            catalogue = services_catalogue.load(check=False)
            inventory = Inventory(variables, self._templar)
            store = open_store(variables, self._templar, self._loader)
            if requester in (None, backup.STORE):
                groups = inventory.groups_of_host() if requester is None else inventory.groups_with_hosts()
                services = [service.name for service in catalogue.backed_up(groups)]
            else:
                services = [str(requester)]
            hosts = inventory.hosts(backup.STORE, catalogue) if services else []
            secrets = backup.rotating(services, store, phase, controller.name()) if hosts else []
            result: dict[str, Any] = {"secrets": secrets, "accepted": [], "refused": []}
            if not secrets or requester == backup.STORE:
                return [result]
            port = catalogue.port(backup.STORE, "sftp", inventory.overrides())
            server = store.read(backup.STORE)["host_key"]
            for service in services:
                keys = backup.Keys(service, store.read(service)[backup.KEY], server, secrets)
                for state, logins in backup.login_checks(keys, phase, hosts, port).items():
                    result[state] += logins
        except (InvalidError, SecretsError) as error:
            raise AnsibleError(str(error)) from error
        return [result]
