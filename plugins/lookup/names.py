# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the DNS names of services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: names
short_description: The DNS names of services, with the addresses of their members
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - The additional names in a service's certificates are the DNS names of the service. Every member serves them.
  - Reads only the catalog and the inventory, never facts.
options:
  _terms:
    description: Takes no terms.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Show the names of services
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.names') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, a list of entries with C(name) and C(address). A name appears once for each member.
  type: list
  elements: list
  sample: [[{name: postgresql, address: 10.77.1.11}]]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.names')`."""

    about = "the names"

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:
        """Return the list of names."""
        return [
            {"name": name, "address": host["address"]}
            for service in services
            for name in sorted({name for certificate in service.certificates for name in certificate.names})
            for host in inventory.hosts(service.name, catalogue)
        ]
