# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Blackbox probes: their targets, types and probers."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from .catalogue import Catalogue, Service

Host = Mapping[str, str]


def probes(
    catalogue: Catalogue,
    services: Iterable[Service],
    hosts: Callable[[str], Sequence[Host]],
    overrides: Mapping[str, Mapping[str, int]],
) -> list[dict[str, Any]]:
    """Return an entry for each member that can be probed, with its probers.

    hosts: returns a service's hosts. Probers in other zones are preferred. Without any prober, the result is empty.
    """
    placed = list(services)
    probers = [
        (host["zone"], host_port(host, catalogue.port(service.name, service.probes, overrides)))
        for service in placed
        if service.probes
        for host in hosts(service.name)
    ]
    result = []
    for service in placed:
        if service.health_endpoint is None or not probers:
            continue
        port = catalogue.port(service.name, service.health_endpoint.port, overrides)
        for host in hosts(service.name):
            target, other_zones = host_port(host, port), [prober for zone, prober in probers if zone != host["zone"]]
            result.append(
                {
                    "service": service.name,
                    "host": host["name"],
                    "zone": host["zone"],
                    "target": f"https://{target}{service.probe.path}" if service.probe else target,
                    "way": probe_type(service, service.health_endpoint.port),
                    "askers": other_zones or [prober for _, prober in probers],
                }
            )
    return result


def probe_type(service: Service, port: str) -> str:
    """Return a port's probe type: http, tls, tcp, or http_foreign if the site CA did not sign its certificate."""
    site_signed = any(port in certificate.ports for certificate in service.certificates)
    if service.probe:
        return "http" if site_signed else "http_foreign"
    return "tls" if site_signed else "tcp"


def host_port(host: Host, port: int) -> str:
    """Return address:port in URL syntax."""
    return f"[{host['address']}]:{port}" if ":" in host["address"] else f"{host['address']}:{port}"
