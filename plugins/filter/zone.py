# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the zone of an address."""

from __future__ import annotations

DOCUMENTATION = r"""
name: zone
short_description: Find the zone that an address belongs to
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Finds the zone whose network contains an address, such as one reported by a cluster's own tools.
options:
  _input:
    description: An address.
    type: str
    required: true
  zones:
    description: The networks of each zone, as in V(site_zones). A zone has one network, or a mapping with one per tier.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the zone of an address
  ansible.builtin.debug:
    msg: "{{ '10.77.2.11' | holdfast.platform.zone(site_zones) }}"
"""

RETURN = r"""
_value:
  description: The zone's name.
  type: str
"""

from collections.abc import Callable, Mapping
from ipaddress import ip_address, ip_network
from typing import Any

from ansible.errors import AnsibleFilterError


def zone(address: str, zones: Mapping[str, str | Mapping[str, str]]) -> str:
    """Return the zone of an address. Raises AnsibleFilterError if the address is invalid or not in any zone."""
    try:
        parsed = ip_address(address)
    except ValueError as error:
        raise AnsibleFilterError(f"zone: {address!r} is not an address") from error
    for name, cidr in zones.items():
        for network in [cidr] if isinstance(cidr, str) else cidr.values():
            if parsed in ip_network(network, strict=False):
                return str(name)
    raise AnsibleFilterError(f"zone: {address} is not in any of the zones {', '.join(zones)}")


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"zone": zone}
