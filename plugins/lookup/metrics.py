# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the metrics endpoints of a site's services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: metrics
short_description: Get the metrics endpoints of the site's services
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(metrics) from the descriptor of each service that has hosts in this inventory.
  - Uses only the service catalog and the inventory, never facts or secrets.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Show the scrape targets
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.metrics') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of endpoints. With C(query), use the first item.
    - An endpoint has C(job) (the service name, plus the endpoint name if there are several), C(service), C(port),
      C(path), C(params) (query parameters, each a list of values), C(scheme), C(server_name) (the name in its
      certificate, if that is not the address), C(user), C(secret), C(ca) and C(hosts) (as returned by
      P(holdfast.platform.hosts#lookup)).
    - C(secret) is the owner and name of the password, as P(holdfast.platform.secret#lookup) expects them, or of a token
      if C(user) is empty. Both are empty if the endpoint needs no authentication. C(ca) likewise identifies the CA that
      signs the endpoint's certificate, if that is not the site CA.
  type: list
  elements: list
  sample:
    - - job: etcd
        service: etcd
        port: 2379
        path: /metrics
        params: {}
        scheme: https
        server_name: ""
        user: ""
        secret: ""
        ca: ""
        hosts: [{name: data-a1, address: 10.77.1.11, zone: a, fqdn: data-a1.lab.internal}]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import metrics
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.metrics')`."""

    about = "the metrics endpoints"

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:
        """Return the endpoints."""
        return metrics.jobs(catalogue, services, lambda name: inventory.hosts(name, catalogue), inventory.overrides())
