# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who is asked from outside whether it serves, how, and by whom."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service

Host = Mapping[str, str]


def probes(
    catalogue: Catalogue,
    services: Iterable[Service],
    hosts: Callable[[str], Sequence[Host]],
    overrides: Mapping[str, Mapping[str, int]],
) -> list[dict[str, Any]]:
    """Return an entry for each member that others can ask, with the hosts that ask it.

    hosts: gives those of a service. Who asks is in another zone, if there is such a one. Nothing where nobody asks.
    """
    placed = list(services)
    askers = [
        (host["zone"], place(host, catalogue.port(service.name, service.probes, overrides)))
        for service in placed
        if service.probes
        for host in hosts(service.name)
    ]
    found = []
    for service in placed:
        if service.entrance is None or not askers:
            continue
        port = catalogue.port(service.name, service.entrance.port, overrides)
        for host in hosts(service.name):
            target, elsewhere = place(host, port), [asker for zone, asker in askers if zone != host["zone"]]
            found.append(
                {
                    "service": service.name,
                    "host": host["name"],
                    "zone": host["zone"],
                    "target": f"https://{target}{service.probe.path}" if service.probe else target,
                    "way": way(service, service.entrance.port),
                    "askers": elsewhere or [asker for _, asker in askers],
                }
            )
    return found


def way(service: Service, port: str) -> str:
    """Return how a port is asked: http or tls, http_foreign where another CA than the site's vouches for it, or tcp."""
    own = any(port in certificate.ports for certificate in service.certificates)
    if service.probe:
        return "http" if own else "http_foreign"
    return "tls" if own else "tcp"


def place(host: Host, port: int) -> str:
    """Return address and port as a URL has them."""
    return f"[{host['address']}]:{port}" if ":" in host["address"] else f"{host['address']}:{port}"
