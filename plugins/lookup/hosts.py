# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the hosts of a service."""

from __future__ import annotations

DOCUMENTATION = r"""
name: hosts
short_description: The hosts of a service, with address and zone
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads only the inventory, never facts, so it returns the same list with C(--limit).
  - Each host needs a V(zone). It also needs an V(address), unless V(ansible_host) or the host's name is an IP address.
options:
  _terms:
    description: A service, any other group, or V(site) for all hosts.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show the members of etcd
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.hosts', 'etcd') | map(attribute='address') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, the list of hosts, so that C(lookup) returns a list even for one host or none. With C(query), take the
      first item.
    - A host has C(name), C(address), C(zone) and C(fqdn), its name in V(site_domain). The list is sorted by name.
  type: list
  elements: list
  sample: [[{name: db1, address: 172.22.0.11, zone: a, fqdn: db1.north.example.org}]]
"""

from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.hosts', group)`."""

    def find(self, terms: list[str]) -> list[list[dict[str, str]]]:
        """Return the list of hosts as a single item."""
        (group,) = self.exact_terms(terms, 1, "one service, one group or 'site'")
        return [self.hosts(group)]
