# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab's hosts and zones, built by the inventory plugin's code so that names and addresses have a single source."""

from __future__ import annotations

from dataclasses import dataclass, replace
from ipaddress import IPv4Address, IPv4Network
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import mirror
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import model as site_model
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import pair
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, read

from . import machine

INVENTORIES = machine.CHECKOUT / "inventories"
MIRROR = mirror.resolve_directory()


@dataclass(frozen=True)
class Segment:
    """One network of the lab, for a zone or for one tier of a zone."""

    zone: str
    tier: str
    subnet: IPv4Network

    @property
    def name(self) -> str:
        return f"{self.zone}-{self.tier}" if self.tier else self.zone


@dataclass(frozen=True)
class Host:
    """A lab host. node: whether it runs its own containers, which needs more access to the machine."""

    name: str
    zone: str
    address: IPv4Address
    segment: Segment
    node: bool = False
    pool: str = ""


@dataclass(frozen=True)
class Site:
    """The site that the lab builds. Each host's address is in its segment, and each segment is in the network."""

    name: str
    domain: str
    network: IPv4Network
    segments: tuple[Segment, ...]
    hosts: tuple[Host, ...]
    services: frozenset[str] = frozenset()


def load(site: str, network: str | None = None) -> Site:
    """Load a lab's site from inventories/<site>/site.yml, moving its addresses to `network` if that is set.

    site: can also be the path of another directory.
    Raises LabError if the site is unknown, invalid or not a lab.
    """
    file = INVENTORIES / site / "site.yml"
    try:
        if not file.is_file():
            raise machine.LabError(f"SITE={site} is unknown: {file} does not exist; known labs: {_known()}")
        catalogue.add_role_directory(file.parent / "roles")
        document = read(file)
        model = site_model.build(document, catalogue.load(), str(file))
        if not model.lab or model.network is None:
            raise machine.LabError(f"SITE={site} is not a lab: it has its own hosts; known labs: {_known()}")
        peer = pair.find(document, model, file, catalogue.load())
        own = parse(site_model.rebase(model, network or model.network))
        return _with_peer(own, parse(site_model.rebase(peer.site, network or model.network))) if peer else own
    except InvalidError as error:
        raise machine.LabError(f"the site model is invalid:\n{error}") from error


def _with_peer(site: Site, peer: Site) -> Site:
    """Return a lab with both sites of a standby pair, which share its network and its domain."""
    segments, hosts = site.segments + peer.segments, site.hosts + peer.hosts
    return replace(site, segments=segments, hosts=hosts, services=site.services | peer.services)


def _known() -> str:
    names = [file.parent.name for file in sorted(INVENTORIES.glob("*/site.yml")) if read(file).get("lab") is True]
    return ", ".join(names) or "none"


def parse(model: site_model.Site) -> Site:
    """Return the segments and hosts of a site model, which has already checked that each address is in its zone."""
    segments = tuple(
        Segment(zone, tier, IPv4Network(cidr))
        for zone, networks in sorted(model.zones.items())
        for tier, cidr in sorted(_by_tier(networks).items())
    )
    hosts = []
    nodes = model.children.get("kubernetes_node", ())
    for host in model.hosts:
        address = IPv4Address(host.address)
        segment = next(segment for segment in segments if address in segment.subnet)
        hosts.append(Host(host.name, host.zone, address, segment, f"pool_{host.pool}" in nodes, host.pool))
    network = IPv4Network(model.network or "")
    return Site(model.name, model.domain, network, segments, tuple(hosts), frozenset(model.children))


def _by_tier(networks: Any) -> dict[str, str]:
    return {"": networks} if isinstance(networks, str) else dict(networks)
