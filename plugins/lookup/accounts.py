# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the accounts of a service's users."""

from __future__ import annotations

DOCUMENTATION = r"""
name: accounts
short_description: The accounts of a service's users, with their currently valid passwords
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes a mapping of users by name, each with a C(secret) as C(owner/name), and returns the accounts that the service
    must have in the current phase of any rotation. A user's other keys are copied to its accounts.
  - The key C(accounts) of the service's descriptor describes the service's users, and C(inputs) their valid keys. Both
    are optional.
  - By default, a user has one password. A secret with alternating rotation then yields two accounts, C(<name>_a) and
    C(<name>_b). During a rotation both can log in, otherwise only the one that clients use; see
    P(holdfast.platform.credentials#lookup).
  - "With C(rotation: dual) in C(accounts), a user has one account, which has both passwords during a rotation."
  - With the key C(own), which marks a service's internal users, the two accounts are C(<name>) and C(<name>_b).
  - With the key C(certificate) instead of C(secret), the account has no password and logs in with a client certificate.
options:
  _terms:
    description: The service, then the mapping of users.
    type: list
    elements: raw
    required: true
  drained:
    description:
      - Instead of the accounts, describe the connections that must close, for the secrets that this run is rotating and
        that are in the phase V(drained). C(accounts.drain) in the descriptor selects the form.
      - For V(user), the default, it is the list of outgoing accounts.
      - For V(age), it maps each user to the time (ISO 8601, in UTC) at which clients received the new password.
      - For V(host), it has C(hosts), the addresses of the hosts to which such a secret is delivered, and
        C(since), the Unix timestamp at which they received the new password.
    type: bool
    default: false
notes:
  - The built-in roles document the keys of their users with C(postgresql_roles), C(redis_users), C(rabbitmq_users),
    C(consul_tokens) and C(elasticsearch_users). A lookup of the same name is this lookup without its first term.
  - Pass the result only to module options that mark passwords C(no_log), or to files that only their user can read.
"""

EXAMPLES = r"""
- name: Show the accounts that can log in
  ansible.builtin.debug:
    msg: "{{ accounts | selectattr('password', 'defined') | map(attribute='name') }}"
  vars:
    accounts: "{{ lookup('holdfast.platform.accounts', 'shop', {'till': {'secret': 'shop/till', 'role': 'sales'}}) }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of accounts. Each has C(name), and C(password) if it may currently log in.
    - "With C(rotation: dual), each has C(passwords) instead, the current one first, and C(former), which lists the old
      password while a rotation verifies that it is rejected."
    - For PostgreSQL and Redis, the item has the format of M(holdfast.platform.postgresql_state) and
      M(holdfast.platform.redis_state).
  type: list
  elements: raw
  sample: [[{name: till_a, role: sales, password: sesame}, {name: till_b, role: sales}]]
"""

from collections.abc import Callable, Collection, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._compat.deprecated_names import ACCOUNT_LOOKUPS
from ..plugin_utils._postgresql import accounts as postgresql
from ..plugin_utils._redis import accounts as redis
from ..plugin_utils._runs import controller
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.users import Users
from ..plugin_utils._services import provided

#: The services whose accounts need more than their descriptor can express.
FORMATS: dict[str, Callable[[Users], Any]] = {"postgresql": postgresql.accounts, "redis": redis.accounts}


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.accounts', service, users)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the accounts, or the connections to drain, as a single item."""
        terms = [*self.implied_terms(ACCOUNT_LOOKUPS), *terms]
        if len(terms) != 2 or not isinstance(terms[0], str) or not isinstance(terms[1], Mapping):
            raise AnsibleError("expected a service and one mapping of users")
        service = self.catalogue.service(terms[0])
        users = Users(service, terms[1], self.read)
        if self.get_option("drained"):
            return [users.drained(controller.name(), self._holders)]
        return [FORMATS[service.name](users) if service.name in FORMATS else users.accounts()]

    def _holders(self, secrets: Collection[str]) -> list[str]:
        """Return the addresses that clients with one of these secrets connect from."""
        addresses = self.inventory.credential_holders(secrets)
        for readers, entries in provided.deliveries(self.catalogue, self.inventory) if secrets else ():
            if any(entry.get("secret") in secrets for entry in entries):
                addresses += self.inventory.members(readers)
        return list(dict.fromkeys(addresses))
