# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Group addresses and networks by address family."""

from __future__ import annotations

DOCUMENTATION = r"""
name: by_family
short_description: Group addresses and networks by address family
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Groups addresses and networks under C(ip) and C(ip6), the nftables names of the address families.
  - Netmasks and ranges are converted to CIDR notation. An entry that is contained in another one is dropped.
options:
  _input:
    description: Addresses and networks.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the sources of a flow by family
  ansible.builtin.debug:
    msg: "{{ ['10.77.1.11', 'fd00::/64'] | holdfast.platform.by_family }}"
"""

RETURN = r"""
_value:
  description: A list in input order for each of the keys C(ip) and C(ip6). A family without entries is omitted.
  type: dict
"""

from collections.abc import Callable, Iterable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError


def by_family(sources: Iterable[str]) -> dict[str, list[str]]:
    """Group sources into {ip: [...], ip6: [...]}. Raises AnsibleFilterError for an invalid address or network."""
    try:
        parsed = [network for source in sources for network in networks.parse(source, "", strict=False)]
    except InvalidValueError as error:
        raise AnsibleFilterError(f"by_family: {error.args[1]!r} is neither an address nor a network") from None
    kept = set(networks.merged(parsed))
    families: dict[str, list[str]] = {}
    for source in dict.fromkeys(network for network in parsed if network in kept):
        families.setdefault("ip6" if ":" in source else "ip", []).append(source)
    return families


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"by_family": by_family}
