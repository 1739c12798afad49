# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse addresses and networks in CIDR, netmask or range notation."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import netaddr  # type: ignore[import-untyped]

from .problems import InvalidValueError


def parse(value: Any, key: str, *, strict: bool = True) -> list[str]:
    """Return an address unchanged, a network in CIDR notation, and a range as the networks that cover it exactly.

    strict: reject `10.0.0.5/24`, which may mean the host or its network.

    :raises InvalidValueError: the value is none of these.
    """
    text = str(value).strip()
    try:
        if "-" in text:
            first, last = (part.strip() for part in text.split("-"))
            return [str(network) for network in netaddr.IPRange(first, last).cidrs()]
        if "/" not in text:
            netaddr.IPAddress(text)
            return [text]
        network = netaddr.IPNetwork(text)
    except (netaddr.AddrFormatError, ValueError):
        fix = "write 10.0.0.5 or 10.0.0.0/24"
        raise InvalidValueError(key, value, "neither an address nor a network", fix) from None
    if strict and network.ip != network.network:
        raise InvalidValueError(key, value, "a host address, not a network address", f"write {network.cidr}")
    return [str(network.cidr)]


def merged(texts: Iterable[str]) -> list[str]:
    """Sort by address and drop entries contained in others, because an nftables set rejects overlapping intervals.

    Adjacent entries are not merged, so that a host's address can be found in the firewall or in pg_hba.conf.
    """
    networks = {netaddr.IPNetwork(text): text for text in texts}
    kept: list[netaddr.IPNetwork] = []
    for network in sorted(networks):
        if not kept or network not in kept[-1]:
            kept.append(network)
    return [networks[network] for network in kept]
