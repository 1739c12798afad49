# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the virtual IPs of a host, and the hosts that share them."""

from __future__ import annotations

DOCUMENTATION = r"""
name: vrrp_instances
short_description: List the virtual IPs of a host with their peers and health checks
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates the variables of the C(keepalived) role. Hosts that declare the same address are peers.
  - Fails if two addresses have the same router ID, or one address has two router IDs.
options:
  _terms:
    description: A mapping of the role's variables on this host, without the prefix C(keepalived_).
    type: list
    elements: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the peers of a virtual IP
  ansible.builtin.debug:
    msg: "{{ query('holdfast.platform.vrrp_instances', settings) }}"
  vars:
    settings: {address: 10.0.0.10/24, router_id: 64, instances: {}}
"""

RETURN = r"""
_raw:
  description:
    - One item for each virtual IP, with its settings and C(name), C(ip), C(source) (the host's own address), C(peers)
      and C(priority).
  type: list
  elements: dict
"""

from typing import Any

from ..plugin_utils._edge import vrrp
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`query('holdfast.platform.vrrp_instances', {address: ..., ...})`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return the instances of the current host."""
        host, local_settings = str(self.variables["inventory_hostname"]), terms[0]
        members = self.hosts("keepalived")
        settings: dict[str, Any] = {member["name"]: {} for member in members}
        for key, default in vrrp.ELECTION.items():
            values = self.inventory.settings(settings, f"keepalived_{key}")
            # A value from outside the inventory is a role default or a play variable, so it applies to all hosts.
            fallback = default if host in values else local_settings[key]
            for name, host_settings in settings.items():
                host_settings[key] = values.get(name, fallback)
        return vrrp.instances(host, members, settings | {host: local_settings})
