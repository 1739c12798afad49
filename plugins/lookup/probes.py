# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the blackbox probe targets of a site."""

from __future__ import annotations

DOCUMENTATION = r"""
name: probes
short_description: Get the blackbox probe targets of the site and the hosts that probe them
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(probe), or C(login) as a fallback, from the descriptor of each service that has hosts in this inventory.
    Each host of a service with C(probes) probes the members in other zones.
  - Uses only the service catalog and the inventory, never facts or secrets.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the probe targets
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.probes') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of probed members. With C(query), use the first item.
    - A member has C(service), C(host), C(zone), C(target) (the probed address, with the path for HTTP), C(way) (the
      probe type) and C(askers) (the address and port of each prober). The probe type is C(http), C(http_foreign) if the
      certificate is not signed by the site CA, C(tls), or C(tcp) if nothing else is known about the port.
  type: list
  elements: list
  sample:
    - - service: etcd
        host: data-a1
        zone: a
        target: https://10.77.1.11:2379/health
        way: http
        askers: ["10.77.2.61:9115"]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import probes
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.probes')`."""

    about = "the probe targets"

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:
        """Return the probed members."""
        return probes.probes(catalogue, services, lambda name: inventory.hosts(name, catalogue), inventory.overrides())
