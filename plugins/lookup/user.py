# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the user that the current value of a secret belongs to."""

from __future__ import annotations

DOCUMENTATION = r"""
name: user
short_description: The user that the current value of a secret belongs to
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - For the accounts that services use with each other. If the secret alternates, the user switches between C(<user>)
    and C(<user>_b) with each rotation. Otherwise the user never changes.
options:
  _terms:
    description: The secret, as C(owner/name), and the user.
    type: list
    elements: str
    required: true
  all:
    description:
      - Return a list of all users of the secret instead of one name. Each has C(name), and C(password) if it may
        currently log in. A disabled user has C(former), its previous password, until the rotation has verified that
        this password is rejected.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show the replication user
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.user', 'postgresql/replication', 'replicator') }}"
"""

RETURN = r"""
_raw:
  description: One item, the name or the list.
  type: list
  elements: raw
"""

from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.model import Secret


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.user', secret, user)`."""

    def find(self, terms: list[str]) -> list[Any]:
        """Return the name or the list of users as a single item."""
        if len(terms) != 2:
            raise AnsibleError("user: expected a secret and a user")
        path, user = map(str, terms)
        secret = self.read(path)
        if self.get_option("all"):
            return [[_describe_account(account, secret) for account in rotation.accounts(user, secret, own=True)]]
        account = rotation.credential(user, secret, own=True)
        return [account.user if account else user]


def _describe_account(account: rotation.Account, secret: Secret) -> dict[str, str]:
    if account.login and account.password is not None:
        return {"name": account.user, "password": account.password}
    return {"name": account.user} | ({"former": secret.retired} if secret.retired is not None else {})
