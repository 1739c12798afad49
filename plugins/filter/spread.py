# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Order hosts round-robin across zones."""

from __future__ import annotations

DOCUMENTATION = r"""
name: spread
short_description: Order hosts round-robin across zones
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes one host from each zone in turn. The first two hosts are in two zones and the first three in three, if there
    are enough zones. Within a zone, hosts are sorted by address.
options:
  _input:
    description: Hosts with C(address) and C(zone), as returned by P(holdfast.platform.hosts#lookup).
    type: list
    elements: dict
    required: true
  first:
    description: The zone to start with, such as the local zone. The other zones follow in name order.
    type: str
"""

EXAMPLES = r"""
- name: Select two members in different zones, one of them in the local zone
  ansible.builtin.debug:
    msg: "{{ (lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.spread(zone))[:2] }}"
"""

RETURN = r"""
_value:
  description: The same hosts, reordered.
  type: list
  elements: dict
"""

from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address
from itertools import zip_longest
from typing import Any

from ansible.errors import AnsibleFilterError


def spread(hosts: Iterable[Mapping[str, Any]], first: str | None = None) -> list[Mapping[str, Any]]:
    """Order hosts round-robin by zone. Raises AnsibleFilterError for a host without an address or zone."""
    zones: dict[str, list[tuple[int, Mapping[str, Any]]]] = {}
    for host in hosts:
        try:
            zones.setdefault(host["zone"], []).append((int(ip_address(host["address"])), host))
        except (KeyError, TypeError, ValueError) as error:
            raise AnsibleFilterError(f"spread: {host!r} is not a host with `address` and `zone`") from error
    names = sorted(zones, key=lambda name: (name != first, name))
    rows = zip_longest(*(sorted(zones[name], key=lambda entry: entry[0]) for name in names))
    return [entry[1] for row in rows for entry in row if entry]


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"spread": spread}
