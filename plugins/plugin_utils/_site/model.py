# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site model: build hosts, groups, addresses and ports from the site file, or report all of its problems.

No I/O: the inventory plugin reads the file. Time and memory must grow linearly with the number of hosts, so addresses
are integers here, and simple host entries bypass JSON schema validation.
docs/site.md is the reference for the file.
"""

from __future__ import annotations

import contextlib
import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, MutableMapping, Sequence
from dataclasses import dataclass, field, replace
from ipaddress import AddressValueError, IPv4Address, IPv4Network, IPv6Network
from typing import Any

from .._services.catalogue import Catalogue, Service
from . import networks
from .inputs import coerce_variables
from .problems import InvalidError, InvalidValueError, Problem, nearest, schema_problems

# Variables that the model sets for each host. They cannot be set as host or pool variables.
RESERVED_VARIABLES = frozenset({"address", "zone", "tier", "pool"})

_HOST_KEYS = ({"name", "zone", "address"}, {"name", "zone", "address", "vars"})
_LABEL = re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")


@dataclass(frozen=True, slots=True)
class Host:
    """One host. `variables` are those of its own entry; `where` is its key in the file."""

    name: str
    zone: str
    tier: str
    pool: str
    address: str
    variables: Mapping[str, Any]
    where: str


@dataclass(frozen=True)
class Site:
    """A valid site.

    `zones` is {zone: network or {tier: network}}. Every zone and pool is a group of hosts. `children` is
    {service or tier group: its pool groups}. `variables` is {group: {variable: value}}: zone, tier and pool are set
    once per group, not once per host.
    """

    name: str
    domain: str
    lab: bool
    network: str | None
    admin: tuple[str, ...]
    zones: Mapping[str, Any]
    ports: Mapping[str, Mapping[str, int]]
    hosts: tuple[Host, ...]
    children: Mapping[str, Sequence[str]]
    variables: Mapping[str, Mapping[str, Any]]

    def plan(self) -> dict[str, dict[str, Any]]:
        """Return all hosts and groups of the site, including any that a controller omits from a run.

        {hosts: {name: {address, zone, pool}}, groups: {group: names of the pools that it consists of}}
        """
        pools = {host.pool for host in self.hosts}
        groups = {group: [pool.removeprefix("pool_") for pool in parts] for group, parts in self.children.items()}
        return {
            "hosts": {
                host.name: {"address": host.address, "zone": host.zone, "pool": host.pool} for host in self.hosts
            },
            "groups": groups | {f"pool_{pool}": [pool] for pool in sorted(pools)},
        }


@dataclass
class _Draft:
    """A site under construction: the parsed parts of the document, and the problems so far."""

    file: str
    document: Mapping[str, Any]
    catalogue: Catalogue
    problems: list[Problem] = field(default_factory=list)
    # (zone, tier or None for all tiers) -> network; None if the network is missing or invalid
    networks: dict[tuple[str, str | None], IPv4Network | None] = field(default_factory=dict)
    # Networks that must not contain a host, with the variables that set them
    inner: list[tuple[IPv4Network, str]] = field(default_factory=list)
    hosts: list[Host] = field(default_factory=list)

    def add_problem(self, key: str, value: Any, reason: str, fix: str) -> None:
        self.problems.append(Problem(self.file, key, value, reason, fix))


def build(
    document: Any, catalogue: Catalogue, file: str = "site.yml", inner: Mapping[str, Sequence[str]] | None = None
) -> Site:
    """Build a site from the content of its file.

    inner: the pod and service networks, by the variable that sets them. They apply only if a service has pods.

    :raises InvalidError: with every problem that was found.
    """
    if problems := _schema_problems(document, file):
        raise InvalidError(problems)
    draft = _Draft(file, document, catalogue)
    _read_networks(draft, inner or {})
    admin = _read_admin(draft)
    _read_pools(draft)
    _check_hosts(draft)
    _check_ports(draft)
    _check_quorum(draft)
    if draft.problems:
        raise InvalidError(draft.problems)
    return Site(
        name=document["name"],
        domain=document["domain"],
        lab=document.get("lab", False),
        network=_cidr(document["network"]) if "network" in document else None,
        admin=admin,
        zones={name: _cidr(zone.get("cidr", {})) for name, zone in document["zones"].items()},
        ports=document.get("ports", {}),
        hosts=tuple(draft.hosts),
        children=_children(draft),
        variables=_group_variables(document),
    )


def populated_groups(site: Site) -> list[str]:
    """Return the groups that have hosts, including service groups."""
    pools = {f"pool_{host.pool}" for host in site.hosts}
    return [name for name, parts in site.children.items() if pools.intersection(parts)]


def missing_dependencies(site: Site, catalogue: Catalogue) -> dict[str, list[str]]:
    """Return the services that no host runs but other services use, each with its dependents."""
    deployed, missing = populated_groups(site), dict[str, list[str]]()
    for name in sorted(catalogue.services.keys() & set(deployed)):
        for use in catalogue.services[name].uses:
            if use.of not in deployed and not use.optional:
                missing.setdefault(use.of, []).append(name)
    return missing


def services_without_backups(site: Site, catalogue: Catalogue) -> list[str]:
    """Return the services that need backups if the site has no backup store."""
    deployed = populated_groups(site)
    return [] if "backup_store" in deployed else [service.name for service in catalogue.backed_up(deployed)]


def rebase(site: Site, network: str) -> Site:
    """Move a site to another network of the same size. Every address in `site.network` keeps its offset.

    This lets several labs from one file run side by side. Addresses outside the site's network do not change.

    :raises InvalidError: `network` is invalid or has a different size.
    """
    if site.network is None or network == site.network:
        return site
    old = IPv4Network(site.network)
    try:
        new = IPv4Network(network)
    except ValueError:
        new = None
    if new is None or new.prefixlen != old.prefixlen:
        reason = f"not a network of the same size as the site's ({site.network})"
        raise InvalidError([Problem("lab.json", "network", network, reason, "start the lab again")])
    shift = int(new.network_address) - int(old.network_address)

    def moved(text: str) -> str:
        address, slash, length = text.partition("/")
        number = IPv4Address(address)
        return f"{number + shift}{slash}{length}" if number in old else text

    def moved_zone(cidr: str | Mapping[str, str]) -> Any:
        return moved(cidr) if isinstance(cidr, str) else {tier: moved(value) for tier, value in cidr.items()}

    return replace(
        site,
        network=network,
        admin=tuple(map(moved, site.admin)),
        zones={name: moved_zone(cidr) for name, cidr in site.zones.items()},
        hosts=tuple(replace(host, address=moved(host.address)) for host in site.hosts),
    )


def _schema_problems(document: Any, file: str) -> list[Problem]:
    """Validate the document against the schema. Simple host entries are skipped, because validating each is slow."""
    pools = document.get("pools") if isinstance(document, dict) else None
    if not isinstance(pools, dict):
        return schema_problems(document, "site", file)
    reduced = {
        name: pool | {"hosts": []}
        for name, pool in pools.items()
        if isinstance(pool, dict) and isinstance(pool.get("hosts"), list) and all(map(_is_simple_host, pool["hosts"]))
    }
    return schema_problems(document | {"pools": pools | reduced}, "site", file)


def _is_simple_host(entry: Any) -> bool:
    """Return whether a host entry certainly matches the schema."""
    return (
        type(entry) is dict
        and entry.keys() in _HOST_KEYS
        and type(entry["name"]) is str
        and type(entry["zone"]) is str
        and type(entry["address"]) is str
        and _LABEL.fullmatch(entry["name"]) is not None
        and ("vars" not in entry or (type(entry["vars"]) is dict and all(map(_is_variable_name, entry["vars"]))))
    )


def _is_variable_name(name: Any) -> bool:
    return isinstance(name, str) and name.isidentifier() and name.isascii()


def _network(draft: _Draft, key: str, text: str) -> IPv4Network | None:
    """Parse a network, and report a problem if it is invalid or has host bits set."""
    address, _, length = text.partition("/")
    try:
        network = IPv4Network(text, strict=False)
    except ValueError:
        draft.add_problem(key, text, "not an IPv4 network", "write it as 10.77.1.0/24")
        return None
    if not length:
        draft.add_problem(key, text, "the network has no prefix length", f"write {text}/24, or the correct length")
        return None
    if str(network.network_address) != address:
        draft.add_problem(key, text, "a host address, not a network address", f"write {network}")
        return None
    return network


def _read_networks(draft: _Draft, inner: Mapping[str, Sequence[str]]) -> None:
    """Parse the site and zone networks. Zones must be inside the site's network, and overlap no zone or `inner`."""
    document = draft.document
    site_network = _network(draft, "network", document["network"]) if "network" in document else None
    if document.get("lab") and not draft.problems and (site_network is None or site_network.prefixlen != 16):
        reason = "a lab needs a network of 65,536 addresses"
        draft.add_problem("network", document.get("network"), reason, "use a /16 such as 10.77.0.0/16")
    zone_networks: list[tuple[IPv4Network, str]] = []
    for zone, zone_spec in document["zones"].items():
        if "cidr" not in zone_spec:
            draft.networks[zone, None] = None
            if document.get("lab"):
                draft.add_problem(
                    f"zones.{zone}.cidr", None, "missing", "specify the network to create for this lab zone"
                )
        cidr = zone_spec.get("cidr", {})
        for tier, text in [(None, cidr)] if isinstance(cidr, str) else cidr.items():
            key = f"zones.{zone}.cidr" + (f".{tier}" if tier else "")
            network = draft.networks[zone, tier] = _network(draft, key, text)
            if network is None:
                continue
            zone_networks.append((network, key))
            if site_network and not network.subnet_of(site_network):
                reason = f"outside the site's network {site_network}"
                draft.add_problem(key, text, reason, "move the zone into it, or widen `network`")
    deployed = (service for pool in document["pools"].values() for service in _services(draft, pool))
    if any("pods" in flow.sources for service in deployed for flow in service.flows):
        variables_draft = replace(draft, file="group_vars")  # reports their own file, but shares the list of problems
        draft.inner = [
            (network, name)
            for name, texts in inner.items()
            for network in _cluster_networks(variables_draft, name, texts)
        ]
    _check_overlaps(draft, zone_networks + draft.inner, inner)


def _cluster_networks(draft: _Draft, name: str, texts: Iterable[Any]) -> Iterator[IPv4Network]:
    """Parse the networks of a variable. IPv6 networks cannot overlap a zone, because zones are IPv4 only."""
    for text in map(str, texts):
        with contextlib.suppress(ValueError):
            IPv6Network(text)
            continue
        if network := _network(draft, name, text):
            yield network


def _check_overlaps(draft: _Draft, candidates: list[tuple[IPv4Network, str]], inner: Container[str]) -> None:
    """Report overlaps. In address order, a network can only overlap the earlier network that extends furthest."""
    furthest: tuple[IPv4Network, str] | None = None
    for network, key in sorted(candidates):
        if furthest and network.overlaps(furthest[0]):
            reason = f"overlaps {furthest[1]} ({furthest[0]})"
            fix = "give every zone and tier its own network"
            if variable := next((name for name in (key, furthest[1]) if name in inner), None):
                fix = _overlap_fix(variable)
            draft.add_problem(key, str(network), reason, fix)
        if furthest is None or network.broadcast_address > furthest[0].broadcast_address:
            furthest = network, key


def _overlap_fix(variable: str) -> str:
    return f"set {variable} in group_vars/all to an unused network before the cluster is bootstrapped"


def _read_admin(draft: _Draft) -> tuple[str, ...]:
    sources = []
    for number, text in enumerate(draft.document.get("admin", ())):
        key = f"admin[{number}]"
        if "/" in text:
            sources.append(str(_network(draft, key, text)))
        elif all(_number(part.strip()) is not None for part in text.split("-")):
            try:
                sources += networks.parse(text, key)
            except InvalidValueError as error:
                draft.add_problem(*error.args)
        else:
            draft.add_problem(key, text, "neither an IPv4 address nor a network", "write 10.0.0.5 or 10.0.0.0/24")
    return tuple(sources)


def _cidr(cidr: str | Mapping[str, str]) -> Any:
    """Return a validated network, or one for each tier, in CIDR notation."""
    return networks.parse(cidr, "")[0] if isinstance(cidr, str) else {tier: _cidr(one) for tier, one in cidr.items()}


def _number(text: str) -> int | None:
    """Return an IPv4 address as an integer, or None if it is invalid."""
    try:
        return int(IPv4Address(text))
    except AddressValueError:
        return None


def _read_pools(draft: _Draft) -> None:
    """Validate the pools and build their listed or generated hosts."""
    services = draft.catalogue.services
    for name, pool in draft.document["pools"].items():
        key = f"pools.{name}"
        for number, service in enumerate(pool.get("services", ())):
            if service not in services:
                draft.add_problem(f"{key}.services[{number}]", service, "unknown service", nearest(service, services))
        _check_variables(draft, f"{key}.vars", pool.get("vars", {}))
        if ("hosts" in pool) == ("generate" in pool):
            draft.add_problem(
                key, None, "needs either `hosts` or `generate`", "list the hosts, or let a lab generate them"
            )
        elif "hosts" in pool:
            draft.hosts += _listed(draft, name, pool)
        elif not draft.document.get("lab"):
            fix = "list the hosts with their addresses under `hosts`"
            draft.add_problem(f"{key}.generate", None, "hosts can only be generated in a lab", fix)
        else:
            draft.hosts += _generated(draft, name, pool)


def _listed(draft: _Draft, name: str, pool: Mapping[str, Any]) -> Iterator[Host]:
    tier = pool["tier"]
    for number, entry in enumerate(pool["hosts"]):
        where = f"pools.{name}.hosts[{number}]"
        host_vars = entry.get("vars", {})
        if host_vars:
            _check_variables(draft, f"{where}.vars", host_vars)
        yield Host(entry["name"], entry["zone"], tier, name, entry["address"], host_vars, where)


def _generated(draft: _Draft, name: str, pool: Mapping[str, Any]) -> Iterator[Host]:
    """Generate a lab's hosts as `<pool>-<zone><n>`, starting at offset `first` in the zone's network."""
    generate, where = pool["generate"], f"pools.{name}.generate"
    for zone in generate["zones"]:
        network = _zone_network(draft, f"{where}.zones", zone, pool["tier"])
        if network is None:
            continue
        for number in range(generate["per_zone"]):
            address = str(network.network_address + generate["first"] + number)
            short = f"{name}-{zone}{number + 1}".replace("_", "-")
            yield Host(short, zone, pool["tier"], name, address, {}, where)


def _check_variables(draft: _Draft, key: str, variables: MutableMapping[str, Any]) -> None:
    draft.problems += coerce_variables(variables, draft.file, f"{key}.", own=RESERVED_VARIABLES)


def _zone_network(draft: _Draft, key: str, zone: str, tier: str) -> IPv4Network | None:
    """Return a tier's network in a zone, or None if it is unset or was rejected. Report at `key` if it has none."""
    for location in ((zone, tier), (zone, None)):
        if location in draft.networks:
            return draft.networks[location]
    if zone in draft.document["zones"]:
        reason = f"zone {zone} has no network for tier {tier}"
        draft.add_problem(key, zone, reason, f"specify the network in zones.{zone}.cidr")
    else:
        draft.add_problem(key, zone, "unknown zone", nearest(zone, draft.document["zones"]))
    return None


def _check_hosts(draft: _Draft) -> None:
    """Check that names and addresses are unique, and that each address is valid for the host's zone and tier."""
    names: dict[str, str] = {}
    numbers: dict[int, str] = {}
    groups = draft.catalogue.services.keys() | {"all", "ungrouped", "site"}
    for host in draft.hosts:
        if host.name in names:
            draft.add_problem(
                f"{host.where}.name", host.name, f"already used by {names[host.name]}", "give each host a unique name"
            )
        names[host.name] = host.where
        if host.name in groups:
            draft.add_problem(f"{host.where}.name", host.name, "a group has this name", "rename the host")
        zone_network = _zone_network(draft, f"{host.where}.zone", host.zone, host.tier)
        key, number = f"{host.where}.address", _number(host.address)
        if number is None:
            draft.add_problem(key, host.address, "not an IPv4 address", "write it as 10.77.1.11")
            continue
        if number in numbers:
            draft.add_problem(
                key, host.address, f"already used by {numbers[number]}", "give each host a unique address"
            )
        numbers[number] = host.where
        if zone_network is not None:
            _check_address(draft, host, number, zone_network)
        elif {(host.zone, host.tier), (host.zone, None)} & draft.networks.keys():  # an unset or rejected network
            for network, variable in draft.inner:
                if IPv4Address(number) in network:
                    draft.add_problem(key, host.address, f"overlaps {variable} ({network})", _overlap_fix(variable))


def _check_address(draft: _Draft, host: Host, number: int, zone_network: IPv4Network) -> None:
    first, last = int(zone_network.network_address), int(zone_network.broadcast_address)
    key = f"{host.where}.address"
    if not first <= number <= last:
        fix = f"use an address in {zone_network}, or another zone"
        draft.add_problem(key, host.address, f"outside zone {host.zone}, tier {host.tier} ({zone_network})", fix)
    elif number in (first, last) and zone_network.prefixlen < 31:  # a /31 has only these two: RFC 3021
        draft.add_problem(
            key, host.address, f"the network or broadcast address of {zone_network}", "use an address between them"
        )
    elif number == first + 1 and draft.document.get("lab"):
        draft.add_problem(key, host.address, f"the gateway of {zone_network} in a lab", "start at 2 or higher")


def _services(draft: _Draft, pool: Mapping[str, Any]) -> list[Service]:
    """Return the services of a pool's hosts, including those that run on every host."""
    site = {name for one in draft.document["pools"].values() for name in one.get("services", ())}
    return draft.catalogue.host_services(pool.get("services", ()), site)


def _check_ports(draft: _Draft) -> None:
    """Check that the overrides refer to existing ports, and that no two services on a host share a port."""
    overrides = draft.document.get("ports", {})
    draft.problems += draft.catalogue.validate_port_overrides(overrides, draft.file, "ports")
    for name, pool in draft.document["pools"].items():
        for conflict in draft.catalogue.port_conflicts(_services(draft, pool), overrides):
            fix = "change one port in `ports`, or move one service to another pool"
            draft.add_problem(f"pools.{name}.services", None, conflict, fix)


def _check_quorum(draft: _Draft) -> None:
    """Check that quorum services survive the loss of any zone: an odd number of voters, no majority in one zone.

    A single voter is allowed, because a site may choose to have no redundancy.
    """
    pools = draft.document["pools"]
    sizes = Counter((host.pool, host.zone) for host in draft.hosts)
    for service in draft.catalogue.services.values():
        if service.kind != "quorum":
            continue
        voters: Counter[str] = Counter()
        for (pool, zone), hosts in sizes.items():
            if service in _services(draft, pools[pool]):
                voters[zone] += hosts
        count = voters.total()
        majority = count // 2 + 1
        distribution = ", ".join(f"{zone}: {hosts}" for zone, hosts in sorted(voters.items()))
        if count and count % 2 == 0:
            reason = f"{count} voters ({distribution}) tolerate no more failures than {count - 1}"
            draft.add_problem("pools", service.name, reason, f"place it on {count - 1} or {count + 1} hosts")
        for zone, hosts in voters.items():
            if count > 1 and hosts >= majority:
                reason = f"zone {zone} has {hosts} of {count} voters ({distribution}): without it there is no quorum"
                draft.add_problem("pools", service.name, reason, f"place at most {count - majority} in one zone")


def _children(draft: _Draft) -> dict[str, list[str]]:
    """Return the pools of each service and tier. A service that runs on every host may have none."""
    children: dict[str, list[str]] = {service.name: [] for service in _services(draft, {})}
    for name, pool in draft.document["pools"].items():
        parents = [*(service.name for service in _services(draft, pool)), f"tier_{pool['tier']}"]
        for parent in parents:
            children.setdefault(parent, []).append(f"pool_{name}")
    return children


def _group_variables(document: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    pools = document["pools"]
    variables: dict[str, dict[str, Any]] = {f"zone_{zone}": {"zone": zone} for zone in document["zones"]}
    variables |= {f"tier_{pool['tier']}": {"tier": pool["tier"]} for pool in pools.values()}
    return variables | {f"pool_{name}": {**pool.get("vars", {}), "pool": name} for name, pool in pools.items()}
