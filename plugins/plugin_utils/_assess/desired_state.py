# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The desired state of a host, derived from the inventory and the catalog. New services are covered automatically."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from ipaddress import ip_network
from typing import Any

from .._services import bundle_request, role_variables
from .._services.catalogue import Catalogue, Service
from .._site import distributions, flows
from .._site.inputs import to_bool
from .._site.inventory import Inventory


@dataclass(frozen=True)
class Listener:
    """A port that a service will listen on. `key` is its name in `site_ports`, or empty if the port is fixed."""

    service: str
    port: int
    protocol: str
    key: str = ""


@dataclass(frozen=True)
class DesiredState:
    """The desired state of a host.

    titles: {service: title}. files: {path: service}. site: {address: host}, including this host. accepted: the
    (protocol, port) pairs that the firewall will allow. admin: the allowed SSH sources. users: the users that get keys.
    everywhere: the services that run on all hosts. adopts: the services that can adopt an existing server's data.
    units: the (service, unit) pairs that will run. root: whether root can log in afterward. pods: whether the host will
    run pods. resolves: whether CoreDNS, in one of those pods, forwards queries to the host's name servers.
    distribution: `site_distribution`. repositories: whether the site adds package repositories to the host.
    """

    name: str
    address: str
    titles: Mapping[str, str]
    listeners: Sequence[Listener]
    site: Mapping[str, str]
    files: Mapping[str, str] = field(default_factory=dict)
    accepted: frozenset[tuple[str, int]] = frozenset()
    admin: Sequence[str] = ()
    users: frozenset[str] = frozenset()
    everywhere: frozenset[str] = frozenset()
    adopts: frozenset[str] = frozenset()
    units: frozenset[tuple[str, str]] = frozenset()
    firewall: bool = True
    root: bool = False
    pods: bool = False
    resolves: bool = False
    distribution: str = distributions.DEFAULT
    repositories: bool = False

    def without(self, known: Container[str]) -> DesiredState:
        """Return the desired state without the services that the host already has."""
        return replace(
            self,
            titles={name: title for name, title in self.titles.items() if name not in known},
            listeners=[listener for listener in self.listeners if listener.service not in known],
        )


def for_host(
    catalogue: Catalogue, inventory: Inventory, asked: Container[str], name: str
) -> tuple[DesiredState, list[Service]]:
    """Return the desired state of the current host, `name`, for the requested services, and the services that it gets.

    :raises InvalidError: the inventory is invalid.
    """
    overrides = inventory.overrides()
    placed = inventory.host_services(catalogue)
    inbound = flows.inbound(catalogue, inventory, placed, overrides)
    with_inbound_flows, populated_groups = {flow.service for flow in inbound}, {*inventory.groups_with_hosts()}
    services = [
        service
        for service in placed
        if service.name in asked
        if applies_bundle(service)
        # An exporter that nothing scrapes is not deployed.
        if not (service.everywhere and service.metrics and not service.beside) or service.name in with_inbound_flows
        if service.is_in_inventory(populated_groups)
    ]
    site = {host["address"]: host["name"] for host in inventory.hosts("site", catalogue)}
    accepted = {(flow.protocol, flow.port) for flow in inbound}
    accepted |= {
        (flow["protocol"], port) for flow in inventory.setting("base_firewall_flows", []) for port in _ports(flow)
    }
    pods = any("pods" in flow.sources for service in services for flow in service.flows)
    resolv_conf = "/etc/resolv.conf"
    desired = DesiredState(
        name=name,
        address=next((address for address, host in site.items() if host == name), ""),
        titles={service.name: service.title for service in services},
        listeners=[
            Listener(
                service.name,
                catalogue.port(service.name, port.name, overrides),
                port.protocol,
                "" if port.fixed else port.name,
            )
            for service in services
            for port in service.ports.values()
            if port.protocol != "ip" and not port.kept and (not port.beside or populated_groups & {*port.beside})
        ],
        site=site,
        files={path: service.name for service in services for path in bundle_request.discover(service.directory)},
        accepted=frozenset(accepted),
        admin=next((flow.sources for flow in inbound if (flow.service, flow.port_name) == ("base", "ssh")), ()),
        users=frozenset(inventory.setting("base_users", {})),
        everywhere=frozenset(service.name for service in services if service.everywhere),
        adopts=frozenset(service.name for service in services if mentions(service, "site_adopt")),
        units=frozenset(
            (service.name, unit) for service in services for unit in (f"{service.name}.service", *service.logs.units)
        ),
        firewall=to_bool(inventory.setting("base_firewall", True)),
        root=str(inventory.setting("base_ssh_root", "no")) == "prohibit-password",
        pods=pods,
        resolves=pods
        and resolv_conf in inventory.setting_of("kubernetes_content", "kubernetes_content_dns_forward", resolv_conf),
        distribution=inventory.setting("site_distribution", distributions.DEFAULT),
        repositories=bool(inventory.setting("base_repositories", {})),
    )
    return desired, services


def _ports(flow: Mapping[str, Any]) -> Iterator[int]:
    """Return the ports of a flow in nftables syntax: 80, 8000-8010 or { 80, 443 }."""
    for first, last in re.findall(r"(\d+)(?:\s*-\s*(\d+))?", str(flow.get("port", ""))):
        yield from range(int(first), int(last or first) + 1)


def request(
    services: Sequence[Service], files: Mapping[str, str], variables: Mapping[str, Any], templar: Any, loader: Any
) -> dict[str, Any]:
    """Return the module request: {service: {data, files, requires, minimum}}. files: as in `DesiredState`.

    requires: a role's host requirements, `__<service>_requires`, as the role would evaluate them, without the ports.
    """
    read = partial(role_variables.read, variables=variables, templar=templar, loader=loader)
    return {
        service.name: {
            "data": list(service.data),
            "files": sorted(path for path, owner in files.items() if owner == service.name),
            "requires": dict(read(service, "requires", without=("ports", "unit")) or {}),
            "minimum": read(service, "minimum") or [],
        }
        for service in services
    }


def applies_bundle(service: Service) -> bool:
    """Return whether the service's role applies a bundle, by which a host recognizes the service as managed.

    Without a bundle, there is no way to determine whether a running process belongs to the site.
    """
    return mentions(service, "holdfast.platform.bundle:")


def mentions(service: Service, text: str) -> bool:
    """Return whether a role's tasks or vars files contain a string."""
    files = (path for part in ("tasks", "vars") for path in (service.directory / part).rglob("*.yml"))
    return any(text in path.read_text(encoding="utf-8") for path in files)


def peers(site: Mapping[str, str], name: str) -> list[str]:
    """Return the address of one other host per /24 (IPv6: /64) network. Routes are rarely more specific."""
    by_network: dict[Any, str] = {}
    for address in sorted(address for address, host in site.items() if host != name):
        by_network.setdefault(ip_network((address, 24 if "." in address else 64), strict=False), address)
    return list(by_network.values())


def combined_packages(
    services: Sequence[Service], seen: Mapping[str, Any], variables: Mapping[str, Any], templar: Any, loader: Any
) -> dict[str, Any]:
    """Return `names`, `before` and `minimum` for the module `packages`.

    A host can install these packages in one transaction, before the roles of its new services run.
    They combine the roles' `__<service>_packages`, `__<service>_before_packages` and `__<service>_minimum`.
    seen: the facts from the `assess` module. A service is left to its own role if that role may still reject the host,
    because the role has requirements or the host has existing data for the service.
    """
    names: dict[str, None] = {}
    before: dict[str, str] = {}
    minimum: list[Any] = []
    data = seen.get("data", {})  # covers only new services
    for service in services:
        if service.name in data and not data[service.name] and not role_variables.defines(service, "requires"):
            names |= dict.fromkeys(role_variables.read(service, "packages", variables, templar, loader) or ())
            before |= role_variables.read(service, "before_packages", variables, templar, loader) or {}
            minimum += role_variables.read(service, "minimum", variables, templar, loader) or []
    return {"names": list(names), "before": before, "minimum": minimum}
