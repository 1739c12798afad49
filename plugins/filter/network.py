# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the addresses and zones of hosts."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address, ip_network
from itertools import zip_longest
from typing import Any

from ansible.errors import AnsibleFilterError

from ..plugin_utils._site import networks
from ..plugin_utils._site.problems import InvalidValueError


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
        return {"by_family": by_family, "endpoints": endpoints, "spread": spread, "zone": zone}
