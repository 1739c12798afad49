# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the rules for alerts that the services of a site bring."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alert_rules
short_description: The rules for alerts that the services of the site bring
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(meta/alerts.yml) beside the descriptor of each service that has hosts in this inventory. It is a file of
    rules as Prometheus reads it. Nothing in it is taken for a template of Ansible.
  - The file may also be called C(meta/alerts.yaml), and may hold PrometheusRule objects.
  - Adds a group that records the virtual IPs of each keepalived host as C(holdfast_virtual_ip_info).
options:
  _terms:
    description: None is taken.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Show all alerts
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.alert_rules') | map(attribute='rules') | flatten | map(attribute='alert') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, which is the list of groups, as Prometheus has them. With C(query), take its first item.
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
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.whole import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.alert_rules')`."""

    about = "the rules"

    def found(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:
        """Make the list of groups."""
        hosts = [host["name"] for host in inventory.hosts("keepalived", catalogue)]
        addresses, instances = (inventory.settings(hosts, f"keepalived_{name}") for name in ("address", "instances"))
        return metrics.rules(services) + virtual_ips(addresses, instances)
