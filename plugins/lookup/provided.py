# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a variable together with the entries that applications ask for."""

from __future__ import annotations

DOCUMENTATION = r"""
name: provided
short_description: A service's variable, with the entries that applications ask for
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - An application asks for a database or a user with a request such as V(postgresql/shop). The key C(provides) of the
    service's descriptor says which entries that adds to the service's variables, and to C(site_secrets).
  - Fails if the variable already has an entry of the same name.
options:
  _terms:
    description: The name of the variable, then its value.
    type: list
    elements: raw
    required: true
"""

EXAMPLES = r"""
- name: Show the databases of the site
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.provided', 'postgresql_databases', postgresql_databases) | list }}"
"""

RETURN = r"""
_raw:
  description: A single item, the mapping.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._services import provided
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.provided', name, value)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the mapping as a single item."""
        if len(terms) != 2:
            raise AnsibleError("expected the name of a variable and its value")
        return [provided.merge(self.catalogue, self.inventory, str(terms[0]), terms[1])]
