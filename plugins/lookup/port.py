# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a port of a service."""

from __future__ import annotations

DOCUMENTATION = r"""
name: port
short_description: The number of a service's port at this site
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the port from the service's descriptor. The variable V(site_ports) overrides it.
options:
  _terms:
    description: The service, then the name of its port.
    type: list
    elements: str
    required: true
seealso:
  - plugin: holdfast.platform.site
    plugin_type: inventory
"""

EXAMPLES = r"""
- name: Show the etcd client port
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.port', 'etcd', 'client') }}"
"""

RETURN = r"""
_raw:
  description: The port number.
  type: list
  elements: int
"""

from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.port', service, port)`."""

    def find(self, terms: list[str]) -> list[int]:
        """Return the port number."""
        service, port = self.exact_terms(terms, 2, "a service and one of its port names")
        return [self.catalogue.port(service, port, self.inventory.overrides())]
