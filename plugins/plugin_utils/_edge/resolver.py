# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which backend names nginx resolves per request, and with which name servers.

nginx resolves a name in an `upstream` block once, and does not start if that fails. Its own resolver works per
request, but knows neither /etc/hosts nor search domains, and cannot fail over from one name to another.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from ipaddress import ip_address

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.host_names import is_address


@dataclass(frozen=True)
class Resolver:
    """The name servers of a host, in nginx syntax, and the names in its /etc/hosts."""

    servers: tuple[str, ...] = ()
    local_names: frozenset[str] = frozenset()

    @classmethod
    def parse(cls, text: str) -> Resolver:
        """Read the concatenated contents of /etc/resolv.conf and /etc/hosts."""
        lines = [words for line in text.splitlines() if len(words := line.partition("#")[0].split()) > 1]
        servers = [ip_address(words[1]) for words in lines if words[0] == "nameserver" and is_address(words[1])]
        # nginx rotates among its servers. A local forwarder knows zones that the others do not, such as Consul's.
        if servers and servers[0].is_loopback:
            servers = servers[:1]
        return cls(
            tuple(str(one) if one.version == 4 else f"[{one}]" for one in servers if "%" not in str(one)),
            frozenset(name.lower() for words in lines if is_address(words[0]) for name in words[1:]),
        )

    def resolves(self, servers: Sequence[str]) -> bool:
        """Return whether nginx can resolve the servers (host:port) of a path per request."""
        return bool(self.servers) and (name := dns_name(servers)) != "" and name not in self.local_names


def dns_name(servers: Sequence[str]) -> str:
    """Return the host name if the servers (host:port) are a single name with a domain; otherwise the empty string."""
    name = servers[0].rpartition(":")[0]
    return name if len(servers) == 1 and "." in name and not is_address(name) else ""
