# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Determine which backend names nginx resolves per request, and with which name servers.

nginx resolves a name in an `upstream` block once, and does not start if that fails. Its own resolver works per
request, but ignores /etc/hosts and search domains, and cannot fail over from one name to another.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from ipaddress import ip_address

from .._site.host_names import is_address


@dataclass(frozen=True)
class Resolver:
    """The name servers of a host, in nginx syntax, and the names in its /etc/hosts."""

    servers: tuple[str, ...] = ()
    local_names: frozenset[str] = frozenset()

    @classmethod
    def parse(cls, text: str) -> Resolver:
        """Read the concatenated contents of /etc/resolv.conf and /etc/hosts."""
        lines = [tokens for line in text.splitlines() if len(tokens := line.partition("#")[0].split()) > 1]
        servers = [ip_address(tokens[1]) for tokens in lines if tokens[0] == "nameserver" and is_address(tokens[1])]
        # nginx rotates among its name servers, but only a local forwarder resolves some zones, such as Consul's.
        if servers and servers[0].is_loopback:
            servers = servers[:1]
        return cls(
            tuple(
                str(server) if server.version == 4 else f"[{server}]" for server in servers if "%" not in str(server)
            ),
            frozenset(name.lower() for tokens in lines if is_address(tokens[0]) for name in tokens[1:]),
        )

    def resolves(self, servers: Sequence[str]) -> bool:
        """Return whether nginx can resolve the servers (host:port) of a path per request."""
        return bool(self.servers) and (name := dns_name(servers)) != "" and name not in self.local_names


def dns_name(servers: Sequence[str]) -> str:
    """Return the host name if the servers (host:port) are a single name with a domain; otherwise the empty string."""
    name = servers[0].rpartition(":")[0]
    return name if len(servers) == 1 and "." in name and not is_address(name) else ""
