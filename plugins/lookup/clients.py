# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the clients of a service."""

from __future__ import annotations

DOCUMENTATION = r"""
name: clients
short_description: The user accounts that other services need on a service
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns a user for each service in this inventory whose descriptor declares that it uses the service.
  - The password is a secret of the client, read as by P(holdfast.platform.secret#lookup). An alternating secret has two
    users, C(<client>) and C(<client>_b). The user whose login is disabled has no password.
options:
  _terms:
    description: The service that is used.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Reconcile the users
  holdfast.platform.etcd_auth:
    users: "{{ lookup('holdfast.platform.clients', 'etcd') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, the list of users. Each has C(name) (the client service), C(password) unless its login is disabled,
      C(prefixes) and C(forget).
  type: list
  elements: list
"""

from typing import Any

from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.clients', service)`."""

    def find(self, terms: list[str]) -> list[list[dict[str, Any]]]:
        """Return the list of users as a single item."""
        (name,) = self.exact_terms(terms, 1, "one service")
        self.catalogue.service(name)
        uses = [use for service in self.site_services() for use in service.uses if use.of == name]
        return [
            [
                {"name": account.user, "prefixes": list(use.prefixes), "forget": list(use.forget)}
                | ({"password": account.password} if account.login else {})
                for use in uses
                for account in rotation.accounts(use.service, self.read(f"{use.service}/{use.secret}"), own=True)
            ]
        ]
