# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may connect to whom: the catalogue's flows, laid over an inventory.

Pure: what an inventory says comes through the small interface `Peers`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Protocol

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import (
    Catalogue,
    CatalogueError,
    Service,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import Problem

Overrides = Mapping[str, Mapping[str, int]]


class Peers(Protocol):
    """What flows ask of an inventory. Addresses are texts."""

    def everyone(self) -> Iterable[str]:
        """Return the addresses of all hosts."""

    def members(self, service: str) -> Iterable[str]:
        """Return the addresses of the hosts in a service's group."""

    def tier(self, tier: str) -> Iterable[str]:
        """Return the addresses of the hosts in a tier."""

    def admin(self) -> Iterable[str]:
        """Return the addresses and networks that administrators come from."""

    def clients(self) -> Iterable[str]:
        """Return the networks that clients of the site come from."""

    def pods(self) -> Iterable[str]:
        """Return the networks of the pods of a Kubernetes cluster."""


@dataclass(frozen=True)
class Inbound:
    """What a host accepts at one port. `sources` are addresses and networks in order, none inside another."""

    service: str
    port_name: str
    port: int
    protocol: str
    sources: tuple[str, ...]


def sources(catalogue: Catalogue, peers: Peers, service: str, port: str) -> tuple[str, ...]:
    """Return who may connect to a port of a service's members; nobody when no flow leads there.

    :raises CatalogueError: unknown service or port.
    """
    catalogue.port(service, port)
    named = _named(catalogue, catalogue.service(service), port)
    return tuple(networks.merged(_addresses(catalogue, peers, named)))


def inbound(catalogue: Catalogue, peers: Peers, services: Iterable[Service], overrides: Overrides) -> list[Inbound]:
    """Return all that a host with these services accepts, in the order of start and then of the ports' names.

    :raises CatalogueError: two of the services listen on one port, or an override names what there is not.
    """
    given = list(services)
    problems = catalogue.judge_ports(overrides, "inventory", "site_ports")
    for clash in catalogue.clashes(given, overrides):
        problems.append(Problem("inventory", "site_ports", None, clash, "move one of them"))
    if problems:
        raise CatalogueError(problems)
    order = catalogue.order()
    found = []
    merged: dict[tuple[str, ...], tuple[str, ...]] = {}  # many ports have the same peers
    for service in sorted(given, key=lambda service: order.index(service.name)):
        for name, port in sorted(service.ports.items()):
            named = _named(catalogue, service, name)
            if named not in merged:
                merged[named] = tuple(networks.merged(_addresses(catalogue, peers, named)))
            if merged[named]:
                number = catalogue.port(service.name, name, overrides)
                found.append(Inbound(service.name, name, number, port.protocol, merged[named]))
    return found


def _named(catalogue: Catalogue, service: Service, port: str) -> tuple[str, ...]:
    """Return what a service's flows name as sources of a port, and the services that say that they connect to it.

    Those that scrape connect to each port with metrics, those that probe to each entrance.
    """
    named = {source for flow in service.flows if flow.to == port for source in flow.sources}
    clients = {one.name for one in catalogue.services.values() if port in one.connects.get(service.name, ())}
    if any(endpoint.port == port for endpoint in service.metrics):
        clients |= {one.name for one in catalogue.services.values() if one.scrapes}
    if service.entrance and service.entrance.port == port:
        clients |= {one.name for one in catalogue.services.values() if one.probes}
    return tuple(sorted(named | clients))


def _addresses(catalogue: Catalogue, peers: Peers, named: Iterable[str]) -> Iterable[str]:
    for source in named:
        if source == "admin":
            yield from peers.admin()
        elif source == "clients":
            yield from peers.clients()
        elif source == "pods":
            yield from peers.pods()
        elif source == "site":
            yield from peers.everyone()
        elif source == "backups":
            for service in catalogue.services.values():
                if service.backup:
                    yield from peers.everyone() if service.everywhere else peers.members(service.name)
        elif source.startswith("tier/"):
            yield from peers.tier(source.removeprefix("tier/"))
        elif catalogue.service(source).everywhere:
            if catalogue.service(source).useful(lambda other: any(True for _ in peers.members(other))):
                yield from peers.everyone()
        else:
            yield from peers.members(source)
