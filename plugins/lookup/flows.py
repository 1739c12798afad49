# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the inbound connections that the current host must accept."""

from __future__ import annotations

DOCUMENTATION = r"""
name: flows
short_description: The inbound connections that the current host must accept
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes the flows declared in the descriptors of the host's services, and resolves their sources to addresses from
    the inventory.
  - A host's services are those of its groups that are in the catalog, plus the services that run on every host.
  - Reads only the inventory. Administrators are V(site_admin). Clients are V(site_clients), by default any address. A
    tier is the group C(tier_<tier>), or all hosts with that V(tier).
  - Fails if two services on the host listen on the same port.
options:
  _terms:
    description: Takes no terms.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Show the inbound flows of this host
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.flows') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, the list of flows. With C(query), take the first item.
    - A flow has C(service), C(port_name), C(port), C(protocol) and C(sources), the sorted, non-overlapping addresses
      and networks that may connect. A port without allowed sources is omitted.
    - The C(port) of a range is a string such as V(6000-6500).
  type: list
  elements: list
  sample: [[{service: etcd, port_name: peer, port: 2380, protocol: tcp, sources: [10.77.1.11]}]]
"""

from dataclasses import asdict
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site import flows


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.flows')`."""

    def find(self, terms: list[str]) -> list[list[dict[str, Any]]]:
        """Return the list of flows as a single item."""
        if terms:
            raise AnsibleError(f"expected no terms, got {len(terms)}: this lookup returns the current host's flows")
        services = self.inventory.host_services(self.catalogue)
        inbound = flows.inbound(self.catalogue, self.inventory, services, self.inventory.overrides())

        def ports(flow: flows.Inbound) -> int | str:
            port = self.catalogue.service(flow.service).ports[flow.port_name]
            return f"{flow.port}-{flow.port + port.last - port.number}" if port.last else flow.port

        return [[asdict(flow) | {"port": ports(flow), "sources": list(flow.sources)} for flow in inbound]]
