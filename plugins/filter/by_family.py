# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses and networks by family."""

from __future__ import annotations

DOCUMENTATION = r"""
name: by_family
short_description: Addresses and networks by family
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Sorts addresses and networks into C(ip) and C(ip6), the words that nftables has for the families.
  - Netmasks and ranges become networks in CIDR notation. An entry that another one contains is dropped.
options:
  _input:
    description: Addresses and networks.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show the sources of a flow by family
  ansible.builtin.debug:
    msg: "{{ ['10.77.1.11', 'fd00::/64'] | holdfast.platform.by_family }}"
"""

RETURN = r"""
_value:
  description: The keys C(ip) and C(ip6), each only where there is something, with a list in the given order.
  type: dict
"""

from collections.abc import Callable, Iterable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import UnfitError


def by_family(sources: Iterable[str]) -> dict[str, list[str]]:
    """Sort sources into {ip: [...], ip6: [...]}. Raises AnsibleFilterError for what is neither address nor network."""
    try:
        found = [one for source in sources for one in networks.parse(source, "", strict=False)]
    except UnfitError as error:
        raise AnsibleFilterError(f"by_family: {error.args[1]!r} is neither an address nor a network") from None
    kept = set(networks.merged(found))
    families: dict[str, list[str]] = {}
    for source in dict.fromkeys(one for one in found if one in kept):
        families.setdefault("ip6" if ":" in source else "ip", []).append(source)
    return families


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"by_family": by_family}
