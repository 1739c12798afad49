# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the URLs of a service on its hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: endpoints
short_description: Build the URLs of a service on its hosts
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns C(https://address:port) for each host. IPv6 addresses are enclosed in brackets.
positional: port
options:
  _input:
    description: Hosts as returned by P(holdfast.platform.hosts#lookup).
    type: list
    elements: dict
    required: true
  port:
    description: Port number.
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Show the etcd endpoints
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.hosts', 'etcd') | holdfast.platform.endpoints(2379) }}"
"""

RETURN = r"""
_value:
  description: A URL for each host, in the order of the hosts.
  type: list
"""

from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address
from typing import Any

from ansible.errors import AnsibleFilterError


def endpoints(hosts: Iterable[Mapping[str, Any]], port: int) -> list[str]:
    """Return a URL for each host. Raises AnsibleFilterError for a host without a valid address."""
    urls = []
    for host in hosts:
        try:
            address = ip_address(str(host["address"]))
        except (KeyError, TypeError, ValueError) as error:
            raise AnsibleFilterError(f"endpoints: {host!r} has no address; expected a host with `address`") from error
        urls.append(f"https://[{address}]:{port}" if address.version == 6 else f"https://{address}:{port}")
    return urls


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"endpoints": endpoints}
