# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the accounts of the backup stores."""

from __future__ import annotations

DOCUMENTATION = r"""
name: backup_accounts
short_description: List the accounts that services need on a backup store
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns one account for each service in the inventory that takes backups according to the service catalog.
  - The public keys come from the service's C(backup_ssh) secret, and include all current and upcoming versions.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the accounts
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.backup_accounts') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of accounts, each with C(service), C(user) and C(keys). With C(query), use the first
      item.
  type: list
  elements: list
  sample: [[{service: etcd, user: backup-etcd, keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA]}]]
"""

from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._services import backup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.backup_accounts')`."""

    def find(self, terms: list[str]) -> list[list[dict[str, Any]]]:
        """Return a list that holds the list of accounts."""
        if terms:
            raise AnsibleError("this lookup takes no terms: it returns the accounts of the entire site")
        groups = self.inventory.groups_with_hosts()
        return [backup.accounts(self.catalogue, groups, self.store, check=self.check)]
