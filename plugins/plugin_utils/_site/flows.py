# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve the catalog's flows against an inventory, to determine which addresses may connect to each port."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from .._services.catalogue import Catalogue, CatalogueError, Service
from . import networks
from .inventory import Inventory
from .problems import Problem

Overrides = Mapping[str, Mapping[str, int]]


@dataclass(frozen=True)
class Inbound:
    """The allowed sources of one port on a host. `sources` are sorted, non-overlapping addresses and networks."""

    service: str
    port_name: str
    port: int
    protocol: str
    sources: tuple[str, ...]


def sources(catalogue: Catalogue, peers: Inventory, service: str, port: str) -> tuple[str, ...]:
    """Return the sources that may connect to a port of a service's members. Empty if the port has no flow.

    :raises CatalogueError: unknown service or port.
    """
    catalogue.port(service, port)
    source_names = _source_names(catalogue, catalogue.service(service), port)
    return tuple(networks.merged(_addresses(catalogue, peers, source_names)))


def inbound(catalogue: Catalogue, peers: Inventory, services: Iterable[Service], overrides: Overrides) -> list[Inbound]:
    """Return the inbound flows of a host with these services, in dependency order and then by port name.

    :raises CatalogueError: two services listen on the same port, or an override is for an unknown service or port.
    """
    host_services = list(services)
    problems = catalogue.validate_port_overrides(overrides, "inventory", "site_ports")
    for conflict in catalogue.port_conflicts(host_services, overrides):
        problems.append(Problem("inventory", "site_ports", None, conflict, "move one of them"))
    if problems:
        raise CatalogueError(problems)
    order = catalogue.order()
    flows = []
    merged: dict[tuple[str, ...], tuple[str, ...]] = {}  # many ports have the same peers
    for service in sorted(host_services, key=lambda service: order.index(service.name)):
        for name, port in sorted(service.ports.items()):
            source_names = _source_names(catalogue, service, name)
            if source_names not in merged:
                merged[source_names] = tuple(networks.merged(_addresses(catalogue, peers, source_names)))
            if merged[source_names]:
                number = catalogue.port(service.name, name, overrides)
                flows.append(Inbound(service.name, name, number, port.protocol, merged[source_names]))
    return flows


def _source_names(catalogue: Catalogue, service: Service, port: str) -> tuple[str, ...]:
    """Return a port's sources: those in the service's flows, and the services that declare it in `connects`.

    Services that scrape connect to every metrics port, and services that probe connect to every health endpoint.
    """
    source_names = {source for flow in service.flows if flow.to == port for source in flow.sources}
    clients = {one.name for one in catalogue.services.values() if port in one.connects.get(service.name, ())}
    if any(endpoint.port == port for endpoint in service.metrics):
        clients |= {one.name for one in catalogue.services.values() if one.scrapes}
    if service.health_endpoint and service.health_endpoint.port == port:
        clients |= {one.name for one in catalogue.services.values() if one.probes}
    return tuple(sorted(source_names | clients))


def _addresses(catalogue: Catalogue, peers: Inventory, source_names: Iterable[str]) -> Iterable[str]:
    named: Mapping[str, Callable[[], Iterable[str]]] = {
        "admin": peers.admin,
        "clients": peers.clients,
        "pods": peers.pods,
        "site": peers.everyone,
    }
    for source in source_names:
        if source in named:
            yield from named[source]()
        elif source == "backups":
            for service in catalogue.services.values():
                if service.backup:
                    yield from peers.everyone() if service.everywhere else peers.members(service.name)
        elif source.startswith("tier/"):
            yield from peers.tier(source.removeprefix("tier/"))
        elif source.startswith("peer/"):
            yield from peers.peer_members(source.removeprefix("peer/"))
        elif catalogue.service(source).everywhere:
            if catalogue.service(source).is_needed(lambda other: any(True for _ in peers.members(other))):
                yield from peers.everyone()
        else:
            yield from peers.members(source)
