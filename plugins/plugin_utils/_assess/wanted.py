# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the site wants of one host, from the inventory and the catalogue: a new service is in it without an edit."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from ipaddress import ip_network
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import bundle_request, role_variables
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import flows
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import truth
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory


@dataclass(frozen=True)
class Listener:
    """A port that a service will listen on; `key` is how `site_ports` calls it, empty where it can't be moved."""

    service: str
    port: int
    protocol: str
    key: str = ""


@dataclass(frozen=True)
class Wanted:
    """What one host is to become.

    titles: {service: title}. files: {path: service}. site: {address: host}, itself included. accepted: (protocol, port)
    that the firewall will let in. admin: from where people may log in; users: those who get keys. everywhere: services
    that all hosts have. adopts: services that can begin with the data of a server that was there. units: (service,
    unit) of what will run. root: whether root may log in afterwards. pods: whether the host will have some. resolves:
    whether CoreDNS, in one of them, asks the name servers of the host.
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

    def without(self, known: Container[str]) -> Wanted:
        """Leave out services that the host has already."""
        return replace(
            self,
            titles={name: title for name, title in self.titles.items() if name not in known},
            listeners=[listener for listener in self.listeners if listener.service not in known],
        )


def wanted(
    catalogue: Catalogue, inventory: Inventory, asked: Container[str], name: str
) -> tuple[Wanted, list[Service]]:
    """Put together what the services of `asked` make of the current host, `name`; and those that it gets.

    :raises InvalidError: the inventory can't work.
    """
    overrides = inventory.overrides()
    placed = inventory.carried(catalogue)
    inbound = flows.inbound(catalogue, inventory, placed, overrides)
    read, there = {flow.service for flow in inbound}, {*inventory.groups_with_hosts()}
    services = [
        service
        for service in placed
        if service.name in asked
        if is_known_by_files(service)
        # Figures without a reader: not set up.
        if not (service.everywhere and service.metrics and not service.beside) or service.name in read
        if service.concerns(there)
    ]
    site = {host["address"]: host["name"] for host in inventory.hosts("site", catalogue)}
    accepted = {(flow.protocol, flow.port) for flow in inbound}
    accepted |= {
        (flow["protocol"], port) for flow in inventory.setting("base_firewall_flows", []) for port in _ports(flow)
    }
    pods = any("pods" in flow.sources for service in services for flow in service.flows)
    own = "/etc/resolv.conf"
    site_wants = Wanted(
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
            if port.protocol != "ip" and not port.kept and (not port.beside or there & {*port.beside})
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
        firewall=truth(inventory.setting("base_firewall", True)),
        root=str(inventory.setting("base_ssh_root", "no")) == "prohibit-password",
        pods=pods,
        resolves=pods and own in inventory.setting_of("kubernetes_content", "kubernetes_content_dns_forward", own),
    )
    return site_wants, services


def _ports(flow: Mapping[str, Any]) -> Iterator[int]:
    """Return the ports of a flow as nftables reads them: 80, 8000-8010 or { 80, 443 }."""
    for first, last in re.findall(r"(\d+)(?:\s*-\s*(\d+))?", str(flow.get("port", ""))):
        yield from range(int(first), int(last or first) + 1)


def request(
    services: Sequence[Service], files: Mapping[str, str], variables: Mapping[str, Any], templar: Any, loader: Any
) -> dict[str, Any]:
    """Return what the module looks for: {service: {data, files, requires}}. files: those of `Wanted`."""
    return {
        service.name: {
            "data": list(service.data),
            "files": sorted(path for path, owner in files.items() if owner == service.name),
            "requires": _requires(service, variables, templar, loader),
        }
        for service in services
    }


def is_known_by_files(service: Service) -> bool:
    """Tell whether a host can say that a service is ours there: by the bundle that its role applies.

    Of another one nobody could tell whether the program that runs there is the site's own.
    """
    return mentions(service, "holdfast.platform.bundle:")


def mentions(service: Service, words: str) -> bool:
    """Tell whether tasks of a role, or their variables, contain these words."""
    files = (path for part in ("tasks", "vars") for path in (service.directory / part).rglob("*.yml"))
    return any(words in path.read_text(encoding="utf-8") for path in files)


def peers(site: Mapping[str, str], name: str) -> list[str]:
    """Return an address of another host in each network of 256: routes hardly tell more apart."""
    found: dict[Any, str] = {}
    for address in sorted(address for address, host in site.items() if host != name):
        found.setdefault(ip_network((address, 24 if "." in address else 64), strict=False), address)
    return list(found.values())


def _requires(service: Service, variables: Mapping[str, Any], templar: Any, loader: Any) -> dict[str, Any]:
    """Return what a role wants of its hosts, `__<service>_requires`, as the role itself would read it; ports apart."""
    found = role_variables.read(service, "requires", variables, templar, loader, without=("ports", "unit"))
    return dict(found or {})
