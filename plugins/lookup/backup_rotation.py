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

from ..plugin_utils._runs import controller
from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._services import backup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.backup_rotation', phase, service)`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return a list that holds the mapping."""
        if len(terms) not in (1, 2) or terms[0] not in rotation.PHASES:
            raise AnsibleError(f"expected one of the phases {', '.join(rotation.PHASES)}, and optionally a service")
        phase, requester = str(terms[0]), str(terms[1]) if len(terms) == 2 else None
        if requester in (None, backup.STORE):
            groups = self.inventory.groups_of_host() if requester is None else self.inventory.groups_with_hosts()
            services = [service.name for service in self.catalogue.backed_up(groups)]
        else:
            services = [str(requester)]
        hosts = self.hosts(backup.STORE) if services else []
        secrets = backup.rotating(services, self.store, phase, controller.name()) if hosts else []
        result: dict[str, Any] = {"secrets": secrets, "accepted": [], "refused": []}
        if not secrets or requester == backup.STORE:
            return [result]
        port = self.catalogue.port(backup.STORE, "sftp", self.inventory.overrides())
        server = self.store.read(backup.STORE)["host_key"]
        for service in services:
            keys = backup.Keys(service, self.store.read(service)[backup.KEY], server, secrets)
            for state, logins in backup.login_checks(keys, phase, hosts, port).items():
                result[state] += logins
        return [result]
