# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the alerting rules of a site's services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alert_rules
short_description: Get the alerting rules of the site's services
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(meta/alerts.yml) next to the descriptor of each service that has hosts in this inventory. The file is a
    Prometheus rule file, and Ansible does not template it.
  - The file may also be named C(meta/alerts.yaml), and may contain PrometheusRule objects.
  - Adds a group that records the virtual IPs of each keepalived host as C(holdfast_virtual_ip_info).
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show all alerts
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.alert_rules') | map(attribute='rules') | flatten | map(attribute='alert') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of rule groups in Prometheus format. With C(query), use the first item.
  type: list
  elements: list
  sample: [[{name: etcd, rules: [{alert: EtcdLeaderless, expr: etcd_server_has_leader == 0}]}]]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.rules import virtual_ips
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import metrics
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.alert_rules')`."""

    about = "the alerting rules"

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:
        """Return the rule groups."""
        hosts = [host["name"] for host in inventory.hosts("keepalived", catalogue)]
        addresses, instances = (inventory.settings(hosts, f"keepalived_{name}") for name in ("address", "instances"))
        return metrics.rules(services) + virtual_ips(addresses, instances)
