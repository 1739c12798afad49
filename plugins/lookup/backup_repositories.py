# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the repositories of a service."""

from __future__ import annotations

DOCUMENTATION = r"""
name: backup_repositories
short_description: List the backup repositories of a service
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the SFTP connection details of every host in the C(backup_store) group, followed by the off-site bucket if
    C(site_offsite) is set. The list is empty if the site has neither.
  - The private key is the service's C(backup_ssh) secret, and the repository passphrase is its C(backup) secret.
  - Reads only the inventory and the secrets backend, never facts.
options:
  _terms:
    description: The service whose repositories are returned.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show where PostgreSQL keeps its backups
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.backup_repositories', 'postgresql') | map(attribute='name') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of repositories. With C(query), use the first item.
    - A repository has C(name), C(address), C(zone), C(port), C(user), C(path), C(known_hosts) (lines with the backup
      store's SSH host key) and C(every) (the backup interval in seconds, from the service's descriptor).
    - The bucket has the name C(offsite) and no C(zone), C(user) or C(known_hosts). It also has the keys of
      C(site_offsite), B(including the secret key), with the text of the CA in C(ca).
  type: list
  elements: list
  sample:
    - - {name: backup-a1, address: 10.77.1.51, zone: a, port: 2222, user: backup-etcd, path: /data,
         known_hosts: ['[10.77.1.51]:2222 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA'], every: 3600}
"""

from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._services import backup as services_backup
from ..plugin_utils._site import offsite


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.backup_repositories', service)`."""

    def find(self, terms: list[str]) -> list[list[dict[str, Any]]]:
        """Return a list that holds the list of repositories."""
        if len(terms) != 1:
            raise AnsibleError(f"expected one service, got {len(terms)} terms")
        service = str(terms[0])
        backup = self.catalogue.service(service).backup
        if backup is None:
            raise AnsibleError(f"{service} takes no backups: roles/{service}/meta/service.yml has no key 'backup'")
        hosts = self.hosts(services_backup.STORE)
        bucket = offsite.bucket(self.inventory.setting)
        remote = services_backup.offsite_repositories(service, bucket, hosts, backup.every)
        if not hosts:
            return [remote]
        port = self.catalogue.port(services_backup.STORE, "sftp", self.inventory.overrides())
        keys = services_backup.public_keys(self.store, services_backup.STORE, "host_key", check=self.check)
        return [services_backup.repositories(service, hosts, port, keys, backup.every) + remote]
