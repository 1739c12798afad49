# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the sources that may connect to a port."""

from __future__ import annotations

DOCUMENTATION = r"""
name: sources
short_description: The addresses that may connect to a port of a service
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes the flows that the service's descriptor declares for the port, and resolves their sources to addresses from
    the inventory.
  - Reads only the inventory, like P(holdfast.platform.flows#lookup).
options:
  _terms:
    description: The service, then the name of its port.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show which clients the pooler accepts
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.sources', 'postgresql', 'pooled') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, the sorted list of non-overlapping addresses and networks. With C(query), take the first item.
  type: list
  elements: list
  sample: [[10.77.1.11, 10.77.2.11, 10.77.3.11]]
"""

from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site import flows


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.sources', service, port)`."""

    def find(self, terms: list[str]) -> list[list[str]]:
        """Return the list of sources as a single item."""
        service, port = self.exact_terms(terms, 2, "a service and one of its port names")
        return [list(flows.sources(self.catalogue, self.inventory, service, port))]
