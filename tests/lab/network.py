# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab's addresses and the rules that partition its zones. Pure: nothing here touches a network."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from ipaddress import IPv4Address, IPv4Network

DIRECTIONS = ("in", "out", "both")
TABLE = "lab"


def choose(preferred: IPv4Network, taken: Iterable[IPv4Network]) -> IPv4Network:
    """Choose an unused /16 for a lab: the site's own if it is free, otherwise the next free one.

    Raises LookupError when the private ranges are exhausted.
    """
    busy = list(taken)
    second = int(preferred.network_address) >> 16 & 0xFF
    candidates = [preferred, *(IPv4Network(f"10.{(second + step) % 256}.0.0/16") for step in range(1, 256))]
    for candidate in candidates:
        if not any(candidate.overlaps(network) for network in busy):
            return candidate
    raise LookupError("every 10.x.0.0/16 overlaps a network of this machine")


def gateway(subnet: IPv4Network) -> IPv4Address:
    """Return the controller's address in a zone's network, which is the first address."""
    return subnet.network_address + 1


def router(subnet: IPv4Network) -> IPv4Address:
    """Return the router's address in a zone's network, which is the last address."""
    return subnet.broadcast_address - 1


def masquerade(table: str, network: IPv4Network) -> str:
    """Return the machine's nft rules that masquerade outbound traffic, but not traffic between zones.

    The engine's own rule would also rewrite what the router passes from one bridge to the next (br_netfilter).
    """
    return f"""table ip {table}
delete table ip {table}
table ip {table} {{
    chain postrouting {{
        type nat hook postrouting priority srcnat; policy accept;
        ip saddr {network} ip daddr != {network} masquerade
    }}
}}
"""


def masqueraded(ruleset: str) -> dict[str, IPv4Network]:
    """Return the network of each `masquerade` table, parsed from the machine's `nft list ruleset`."""
    matches = re.findall(r"^table ip (\S+) \{\n[^}]*ip saddr (\S+) ip daddr != \2 masquerade$", ruleset, re.MULTILINE)
    return {table: IPv4Network(cidr) for table, cidr in matches}


def partition_rules(cuts: Mapping[str, str], zones: Mapping[str, Sequence[IPv4Network]]) -> str:
    """Return the router's nft rules for a set of partitions, as one transaction.

    `cuts` maps each zone to a direction: `in` drops its inbound traffic, `out` its outbound traffic. The rules are
    stateless, so they also block established connections. Traffic inside a zone is unaffected.
    """
    lines = [f"table ip {TABLE}", f"delete table ip {TABLE}", f"table ip {TABLE} {{", "    chain cut {"]
    lines.append("        type filter hook forward priority filter; policy accept;")
    for zone, direction in sorted(cuts.items()):
        subnets = "{ " + ", ".join(str(subnet) for subnet in zones[zone]) + " }"
        if direction in ("in", "both"):
            lines.append(f'        ip saddr != {subnets} ip daddr {subnets} drop comment "{zone} in"')
        if direction in ("out", "both"):
            lines.append(f'        ip saddr {subnets} ip daddr != {subnets} drop comment "{zone} out"')
    return "\n".join([*lines, "    }", "}", ""])


def read_partitions(ruleset: str) -> dict[str, str]:
    """Return the direction of each partitioned zone, parsed from the router's `nft -j list ruleset`."""
    cuts: dict[str, str] = {}
    for item in json.loads(ruleset)["nftables"]:
        comment = item.get("rule", {}).get("comment", "")
        if comment:
            zone, direction = comment.split()
            cuts[zone] = "both" if zone in cuts else direction
    return cuts
