# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The catalogue: what the house knows of every service, read from `roles/<service>/meta/service.yml`.

Services are roles of this collection, of other collections, and of the site itself: where Ansible looks for roles
(`roles_path`), and in `roles/` beside the site file.

A service can have parts, such as an agent on every host beside a server: `roles/shop/parts/agent/` is the role of the
service `shop_agent`.

The structure of a descriptor is in `schemas/service.json`; docs/architecture.md explains its keys.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.utils.collection_loader import AnsibleCollectionConfig

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.duration import parse_duration
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import (
    InvalidError,
    Problem,
    nearest,
    read,
    structure,
)

ROLES = Path(__file__).resolve().parents[3] / "roles"
COLLECTION = "holdfast.platform"
#: Directories of roles that a run's site file brought with it: known before Ansible forks its workers.
_brought: dict[Path, None] = {}
TIERS = ("edge", "app", "data", "ops")
# Words that a flow's `from`, or Ansible, has taken.
RESERVED = frozenset({"admin", "backups", "clients", "pods", "site", "all", "ungrouped"})

# What a service that makes backups has by itself: the passphrase of its repositories, and its key for the stores.
BACKUP_SECRETS: Mapping[str, Mapping[str, Any]] = {
    "backup": {"length": 48, "rotation": "dual"},
    "backup_ssh": {"kind": "ssh_key", "rotation": "dual"},
}


class CatalogueError(InvalidError):
    """A descriptor is wrong, or a service was asked for that no descriptor knows."""


@dataclass(frozen=True)
class Port:
    """A port that a service listens on; `number` is the default. A site may override it unless it is `fixed`.

    Only flows of the service itself lead to one that is `closed`. Who listens on one that is `kept` before a first run
    is the service itself. beside: it listens there only where the site has one of these services.
    last: the end of a range from which the service picks free ports; the firewall opens all of it.
    """

    name: str
    number: int
    protocol: str = "tcp"
    fixed: bool = False
    closed: bool = False
    kept: bool = False
    beside: Sequence[str] = ()
    last: int = 0


@dataclass(frozen=True)
class Flow:
    """Who may connect to a port: `sources` are services, `tier/<tier>`, `admin`, `clients`, `site`, ..."""

    sources: tuple[str, ...]
    to: str


@dataclass(frozen=True)
class SecretPolicy:
    """How a secret is made and renewed. `owner` is the service, no lifetime: kept for ever.

    kind: text, or one for which length and alphabet mean nothing: ssh_key (an Ed25519 key pair), ec_key (a P-256 key)
    or ca (a P-256 key and the certificate that it signed for itself).
    length: in characters; for base64 in bytes, before they are encoded.
    alphabet: alnum, hex, base64, uuid or bootstrap (a token of Kubernetes).
    rotation: replace (one value at a time), dual (two at once), alternate (users a and b), none.
    """

    owner: str
    name: str
    length: int = 32
    alphabet: str = "alnum"
    lifetime: timedelta | None = None
    rotation: str = "replace"
    kind: str = "text"


@dataclass(frozen=True)
class Certificate:
    """A certificate of each member. `owner` and `group` are system names, `usage` is of server and client.

    `names` are further subject names, each `<name>.<site_domain>`. `ports`: names of those where it is served.
    """

    service: str
    name: str
    owner: str
    group: str
    usage: tuple[str, ...] = ("server", "client")
    names: tuple[str, ...] = ()
    ports: tuple[str, ...] = ()


@dataclass(frozen=True)
class Endpoint:
    """Where to ask a member for something: a port's name and a path."""

    port: str
    path: str = "/"


@dataclass(frozen=True)
class Metrics:
    """Where a member gives its metrics. `name` tells several of one service apart, and is empty for a single one.

    server_name: what its certificate names, where that is not the host's address. user, secret: what it wants to be
    asked with, a token where there is no user. ca: the secret of who signs its certificate, where it is not the site's
    CA. Both secrets are the service's own, or another one's, `owner/name`. Clients always show their certificate.
    """

    name: str
    port: str
    path: str = "/metrics"
    scheme: str = "https"
    server_name: str = ""
    user: str = ""
    secret: str = ""
    ca: str = ""


@dataclass(frozen=True)
class Backup:
    """How a service is backed up, how often, and how much may be lost (its RPO; by default what `every` says)."""

    method: str
    every: timedelta
    rpo: timedelta


@dataclass(frozen=True)
class Use:
    """What a service needs of another one to be its client: a user with a secret of its own, and what it may touch.

    `prefixes` are key prefixes, for services that keep keys. Keys that match a pattern of `forget` are left out when
    that service is restored, because they are true for their own time alone.
    """

    service: str
    of: str
    secret: str
    prefixes: tuple[str, ...] = ()
    forget: tuple[str, ...] = ()


@dataclass(frozen=True)
class Logs:
    """Where a service tells what it does: units beside the one of its own name, files, those that say who did what, and
    those of containers that it runs for others."""

    units: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    audit: tuple[str, ...] = ()
    containers: tuple[str, ...] = ()


@dataclass(frozen=True)
class Connect:
    """How clients connect.

    ports: names of ports, the main one first. users: the role variable that declares users by name. user, secret: the
    built-in account. settings: {label: role variable}. example: a client's command line, with placeholders.
    """

    ports: Sequence[str]
    users: str = ""
    user: str = ""
    secret: str = ""
    settings: Mapping[str, str] = field(default_factory=dict)
    example: Sequence[str] = ()


@dataclass(frozen=True)
class Service:
    """One descriptor.

    reads: secrets of other services (`owner/name`) that its files are made of, logins for metrics included. inputs:
    {variable of the role: {key: form}}, for variables that hold entries by name. connects: {service: names of the ports
    that it is a client of}. scrapes: whether it reads the metrics of all services. probes: its port where it is told
    whom to ask whether they serve; empty for one that asks nobody. role: by which Ansible finds it, a full name or a
    directory. directory: where the role lies. title: what its plays are called.
    hosts: {verb: pattern of hosts}, where they are not the service's own; empty for what another service calls.
    last: verbs for which it comes after the others. follows: services after whose upgrade it is brought up to date.
    types: {variable of the role: declaration}, as `_site/quantities.py` reads them.
    verbatim: variables whose values the service should get as they are written.
    programs: what its hosts install from the mirror.
    data: patterns of files that are there when a host has data of such a server, whoever set it up.
    units: the systemd units of a member, the main one first; None where the descriptor does not name them.
    leader: an endpoint that answers with status 200 on the leader only.
    """

    name: str
    role: str
    directory: Path
    title: str
    kind: str
    tier: str | None
    everywhere: bool
    beside: tuple[str, ...]
    after: tuple[str, ...]
    ports: Mapping[str, Port]
    flows: tuple[Flow, ...]
    secrets: tuple[SecretPolicy, ...]
    certificates: tuple[Certificate, ...]
    metrics: tuple[Metrics, ...]
    scrapes: bool
    probes: str
    probe: Endpoint | None
    login: Endpoint | None
    backup: Backup | None
    uses: tuple[Use, ...]
    connects: Mapping[str, tuple[str, ...]]
    logs: Logs
    reads: tuple[str, ...]
    inputs: Mapping[str, Mapping[str, str]]
    types: Mapping[str, Mapping[str, Any]]
    verbatim: tuple[str, ...]
    packages: tuple[str, ...]
    programs: tuple[str, ...]
    data: tuple[str, ...]
    verbs: tuple[str, ...]
    hosts: Mapping[str, str]
    last: tuple[str, ...]
    follows: tuple[str, ...]
    units: tuple[str, ...] | None = None
    leader: Endpoint | None = None
    connect: Connect | None = None

    def at(self, verb: str) -> str:
        """Return the pattern of hosts where a verb runs; empty for one that another service calls.

        An ordinary inventory has no group for what is everywhere.
        """
        own = f"{{{{ '{self.name}' if '{self.name}' in groups else 'all' }}}}" if self.everywhere else self.name
        return self.hosts.get(verb, own)

    def path(self, secret: str) -> str:
        """Return `owner/name` of a secret that the descriptor names: one of its own, or another service's."""
        return secret if "/" in secret else f"{self.name}/{secret}"

    def concerns(self, groups: Container[str]) -> bool:
        """Tell whether an inventory with these groups has it."""
        return self.useful(groups.__contains__) if self.everywhere else self.name in groups

    def useful(self, has: Callable[[str], bool]) -> bool:
        """Tell whether a site has what this service, which is everywhere, is a client of: one of those that it names
        there, or else all that it connects to."""
        return any(map(has, self.beside)) if self.beside else all(map(has, self.connects))

    def spreads(self, site: Container[str]) -> bool:
        """Tell whether all hosts of a site with these groups have it."""
        return self.everywhere and (not self.beside or self.useful(site.__contains__))

    @property
    def entrance(self) -> Endpoint | None:
        """Where others find out whether a member serves; None for a service that nobody asks for anything."""
        return self.probe or self.login

    @property
    def rotates(self) -> bool:
        """Whether it has to do with rotations. Without the verb it follows by what a run of the site does."""
        return "rotate" in self.verbs or bool(self.secrets or self.certificates or self.reads)


@dataclass(frozen=True)
class Catalogue:
    """All services, by name in alphabetical order. `files` tells where each was described."""

    services: Mapping[str, Service]
    files: Mapping[str, str]

    def service(self, name: str) -> Service:
        """Return a service.

        :raises CatalogueError: there is none of that name.
        """
        try:
            return self.services[name]
        except KeyError:
            raise CatalogueError(
                [Problem("catalogue", "service", name, "unknown service", nearest(name, self.services))]
            ) from None

    def plays(self, verb: str) -> list[Service]:
        """Return the services that have a verb, in the order of its plays: who needs others leaves before them."""
        ordered = [self.services[name] for name in self.order()]
        able = [one for one in ordered if verb in one.verbs or (verb == "rotate" and one.rotates)]
        able = [one for one in able if one.at(verb)]
        if verb == "remove":
            able.reverse()
        late = {one.name for one in ordered if verb in one.last}
        for one in ordered if verb == "main" else ():  # a deployment keeps `after`
            if late.intersection(one.after):
                late.add(one.name)
        return sorted(able, key=lambda service: service.name in late)

    def order(self) -> list[str]:
        """Return the names so that each comes after those it needs; what is free to choose is alphabetical."""
        placed: dict[str, None] = {}
        while len(placed) < len(self.services):
            ready = next(
                name
                for name, service in self.services.items()
                if name not in placed and placed.keys() >= set(service.after)
            )
            placed[ready] = None
        return list(placed)

    def port(self, service: str, port: str, overrides: Mapping[str, Mapping[str, int]] | None = None) -> int:
        """Return a port's number at a site. `overrides` is the site's `ports`: {service: {port: number}}.

        :raises CatalogueError: unknown service or port.
        """
        ports = self.service(service).ports
        if port not in ports:
            raise CatalogueError([Problem(self.files[service], "ports", port, "unknown port", nearest(port, ports))])
        return (overrides or {}).get(service, {}).get(port, ports[port].number)

    def judge_ports(self, overrides: Mapping[str, Mapping[str, int]], file: str, key: str) -> list[Problem]:
        """Find what a site's overrides can't move. `file` and `key` say where they stand."""
        problems = []
        for service, numbers in overrides.items():
            if service not in self.services:
                problems.append(
                    Problem(file, f"{key}.{service}", None, "unknown service", nearest(service, self.services))
                )
                continue
            ports = self.services[service].ports
            for port in numbers.keys() - ports.keys():
                problems.append(Problem(file, f"{key}.{service}.{port}", None, "unknown port", nearest(port, ports)))
            for port in numbers.keys() & ports.keys():
                if ports[port].fixed and numbers[port] != ports[port].number:
                    reason = f"{service} listens on {ports[port].number} and nowhere else"
                    fix = "take it out; where another service needs this port, move that one"
                    problems.append(Problem(file, f"{key}.{service}.{port}", numbers[port], reason, fix))
        return problems

    def clashes(self, services: Iterable[Service], overrides: Mapping[str, Mapping[str, int]]) -> list[str]:
        """Tell which of these services, on one host together, would listen on one port."""
        taken: dict[tuple[int, str], str] = {}
        clashes = []
        for service in services:
            for port in service.ports.values():
                number = self.port(service.name, port.name, overrides)
                name = f"{service.name}.{port.name}"
                other = taken.setdefault((number, port.protocol), name)
                if other != name:
                    clashes.append(f"{other} and {name} both listen on {port.protocol} port {number}")
        return clashes

    def placed(self, groups: Iterable[str]) -> list[Service]:
        """Return the services of an inventory with these groups, those that are everywhere included."""
        named = set(groups)
        return self.carried(named, named)

    def carried(self, groups: Container[str], site: Container[str]) -> list[Service]:
        """Return the services of a host in these groups, at a site with those."""
        return [service for name, service in self.services.items() if name in groups or service.spreads(site)]

    def secrets_of(self, services: Iterable[str]) -> list[SecretPolicy]:
        """Return the policies of all secrets that these services own, by owner and name.

        :raises CatalogueError: unknown service.
        """
        return [secret for name in sorted(set(services)) for secret in self.service(name).secrets]

    def backed_up(self, groups: Iterable[str]) -> list[Service]:
        """Return the services of an inventory with these groups that make backups."""
        return [service for service in self.placed(groups) if service.backup]

    def certificates_of(self, service: str) -> tuple[Certificate, ...]:
        """Return the certificates that every member of a service has.

        :raises CatalogueError: unknown service.
        """
        return self.service(service).certificates


def load(roots: Sequence[Path] | None = None, *, check: bool = True) -> Catalogue:
    """Read all descriptors below the roots, which are directories of roles; by default all that a run can have.

    Read once per process. Without `check` a descriptor is taken as it is: that is for the many short processes of
    a run, which would pay for the schema each time. The inventory plugin and the tests do check.

    :raises CatalogueError: with every problem of every descriptor.
    """
    given = (ROLES, *_others(), *_brought) if roots is None else tuple(roots)
    if check:
        _check(given)
    return _built(given)


def bring(roles: Path) -> None:
    """Let the services in a directory of roles be known from now on; Ansible may look there, too."""
    if roles.resolve() not in {other.resolve() for other in _others()}:
        _brought[roles] = None


@cache
def _others() -> tuple[Path, ...]:
    """Directories of roles: those of other collections, and where Ansible looks for roles."""
    places = AnsibleCollectionConfig.collection_paths if AnsibleCollectionConfig.collection_finder else ()
    found = [path for place in places for path in Path(place).glob("ansible_collections/*/*/roles")]
    return (*(path for path in found if _collection(path) != COLLECTION), *map(Path, constants.DEFAULT_ROLES_PATH))


def _collection(roles: Path) -> str:
    """Return the collection that a directory of roles belongs to; empty when it belongs to none."""
    if roles == ROLES:
        return COLLECTION
    return ".".join(roles.parts[-3:-1]) if roles.parts[-4:-3] == ("ansible_collections",) else ""


@dataclass(frozen=True)
class _Descriptor:
    """What a file holds; `file` is what messages call it, `role` how Ansible finds the role."""

    document: Mapping[str, Any]
    file: str
    role: str
    directory: Path


@cache
def _read(roots: tuple[Path, ...]) -> Mapping[str, _Descriptor]:
    """Read the descriptors, by service."""
    found: dict[str, _Descriptor] = {}
    problems: list[Problem] = []
    roles = [path.parents[1] for root in roots for path in root.glob("*/meta/service.yml")]
    parts = [path.parents[1] for root in roots for path in root.glob("*/parts/*/meta/service.yml")]
    named = {role: role.name for role in roles} | {part: f"{part.parents[1].name}_{part.name}" for part in parts}
    for role, name in sorted(named.items(), key=lambda item: item[1]):
        path, collection = role / "meta/service.yml", _collection(role.parent)
        file = "/".join(path.parts[-4:]) if collection == COLLECTION else str(path)
        if name in found:
            problems.append(Problem(file, "", name, f"the service is described in {found[name].file} too", "keep one"))
            continue
        try:
            called = f"{collection}.{name}" if collection else str(role)
            found[name] = _Descriptor(read(path, file), file, called, role)
        except InvalidError as error:
            problems += error.problems
    if problems:
        raise CatalogueError(problems)
    return found


@cache
def _built(roots: tuple[Path, ...]) -> Catalogue:
    found = _read(roots)
    try:
        services = {name: _service(name, one) for name, one in found.items()}
    except (KeyError, TypeError, ValueError, AttributeError):  # not of the schema's form: let the schema say so
        _refuse(_structure(found))
        raise
    logins = dict.fromkeys(
        one.path(name)
        for one in services.values()
        for endpoint in one.metrics
        for name in (endpoint.secret, endpoint.ca)
        if name
    )
    services = {
        name: replace(one, reads=(*one.reads, *logins)) if one.scrapes else one for name, one in services.items()
    }
    return Catalogue(services, {name: one.file for name, one in found.items()})


@cache
def _check(roots: tuple[Path, ...]) -> None:
    _refuse(_structure(_read(roots)))
    catalogue = _built(roots)
    _refuse([problem for service in catalogue.services.values() for problem in _judged(catalogue, service)])
    _refuse(list(_cycles(catalogue)))


def _structure(found: Mapping[str, _Descriptor]) -> list[Problem]:
    return [problem for one in found.values() for problem in structure(one.document, "service", one.file)]


def _refuse(problems: list[Problem]) -> None:
    if problems:
        raise CatalogueError(problems)


def _service(name: str, descriptor: _Descriptor) -> Service:
    """Make a service of a descriptor whose structure is right."""
    document = descriptor.document

    def listed(value: str | list[str]) -> tuple[str, ...]:
        return (value,) if isinstance(value, str) else tuple(value)

    def secret(key: str, policy: Mapping[str, Any]) -> SecretPolicy:
        lifetime = parse_duration(policy["lifetime"]) if "lifetime" in policy else None
        return SecretPolicy(owner=name, name=key, **{**policy, "lifetime": lifetime})

    def backup(given: Mapping[str, Any]) -> Backup:
        every = parse_duration(given["every"])
        return Backup(given["method"], every, parse_duration(given["rpo"]) if "rpo" in given else every)

    def certificate(key: str, given: Mapping[str, Any]) -> Certificate:
        return Certificate(
            service=name,
            name=key,
            owner=given["owner"],
            group=given.get("group", given["owner"]),
            usage=tuple(given.get("usage", ("server", "client"))),
            names=tuple(given.get("names", ())),
            ports=tuple(given.get("ports", ())),
        )

    secrets = {**(BACKUP_SECRETS if "backup" in document else {}), **document.get("secrets", {})}
    return Service(
        name=name,
        role=descriptor.role,
        directory=descriptor.directory,
        title=document.get("title", name.replace("_", " ").capitalize()),
        kind=document["kind"],
        tier=document.get("tier"),
        everywhere=bool(document.get("everywhere", False)),
        beside=tuple(document["everywhere"]) if isinstance(document.get("everywhere"), list) else (),
        after=tuple(document.get("after", ())),
        ports={key: Port(key, **port) for key, port in document.get("ports", {}).items()},
        flows=tuple(Flow(listed(flow["from"]), flow["to"]) for flow in document.get("flows", ())),
        secrets=tuple(secret(key, policy) for key, policy in sorted(secrets.items())),
        certificates=tuple(certificate(key, given) for key, given in sorted(document.get("certificates", {}).items())),
        metrics=tuple(_metrics(document.get("metrics", {}))),
        scrapes=document.get("scrapes", False),
        probes=document.get("probes", ""),
        probe=Endpoint(**document["probe"]) if "probe" in document else None,
        login=Endpoint(**document["login"]) if "login" in document else None,
        backup=backup(document["backup"]) if "backup" in document else None,
        uses=tuple(
            Use(name, other, given["secret"], tuple(given.get("prefixes", ())), tuple(given.get("forget", ())))
            for other, given in sorted(document.get("uses", {}).items())
        ),
        connects={other: listed(ports) for other, ports in document.get("connects", {}).items()},
        logs=Logs(**{kind: tuple(places) for kind, places in document.get("logs", {}).items()}),
        reads=tuple(document.get("reads", ())),
        inputs=document.get("inputs", {}),
        types=document.get("types", {}),
        verbatim=tuple(document.get("verbatim", ())),
        packages=tuple(document.get("packages", ())),
        programs=tuple(document.get("programs", ())),
        data=tuple(document.get("data", ())),
        verbs=tuple(document["verbs"]),
        hosts=document.get("hosts", {}),
        last=tuple(document.get("last", ())),
        follows=tuple(document.get("follows", ())),
        units=tuple(document["units"]) if "units" in document else None,
        leader=Endpoint(**document["leader"]) if "leader" in document else None,
        connect=Connect(**document["connect"]) if "connect" in document else None,
    )


def _metrics(given: Mapping[str, Any]) -> Iterator[Metrics]:
    """Read one endpoint, or several by name."""
    several = given if all(isinstance(value, Mapping) for value in given.values()) else {"": given}
    for name, endpoint in sorted(several.items()):
        yield Metrics(
            name, **{key: value for key, value in endpoint.items() if key != "login"}, **endpoint.get("login", {})
        )


def _judged(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    """Judge what a descriptor says about others, and about its own ports and secrets."""
    file, known = catalogue.files[service.name], catalogue.services
    if service.name in RESERVED:
        fix = f"rename it; taken: {', '.join(sorted(RESERVED))}"
        yield Problem(file, "", service.name, "a service can't have this name", fix)
    if not re.fullmatch("[a-z][a-z0-9_]*", service.name):
        fix = "rename the role: lower-case letters, digits and _, a letter first"
        yield Problem(file, "", service.name, "Ansible can't call a group of hosts like this", fix)
    lists = {"after": service.after, "follows": service.follows, "everywhere": service.beside}
    for key, names in {
        **lists,
        **{f"ports.{port.name}.beside": port.beside for port in service.ports.values()},
    }.items():
        for number, name in enumerate(names):
            if name not in known:
                yield Problem(file, f"{key}[{number}]", name, "unknown service", nearest(name, known))
    secrets = {secret.name for secret in service.secrets}
    for use in service.uses:
        if use.of not in known:
            yield Problem(file, f"uses.{use.of}", None, "unknown service", nearest(use.of, known))
        if use.secret not in secrets:
            yield Problem(file, f"uses.{use.of}.secret", use.secret, "unknown secret", nearest(use.secret, secrets))
    owned = {f"{secret.owner}/{secret.name}" for one in known.values() for secret in one.secrets}
    named = [(f"{_key(endpoint)}.login.secret", endpoint.secret) for endpoint in service.metrics]
    named += [(f"{_key(endpoint)}.ca", endpoint.ca) for endpoint in service.metrics]
    named += [("connect.secret", service.connect.secret)] if service.connect else []
    for key, name in named:
        if name and service.path(name) not in owned:
            yield Problem(file, key, name, "unknown secret", nearest(name, owned if "/" in name else secrets))
    for number, path in enumerate(service.reads):
        if path not in owned:
            yield Problem(file, f"reads[{number}]", path, "unknown secret", nearest(path, owned))
    yield from _judged_ports(catalogue, service)
    yield from _judged_clients(catalogue, service)


def _judged_ports(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    file, ports = catalogue.files[service.name], service.ports
    peers = {*catalogue.services, *(f"tier/{tier}" for tier in TIERS), "admin", "backups", "clients", "pods", "site"}
    numbers: dict[tuple[int, str], str] = {}
    for port in ports.values():
        other = numbers.setdefault((port.number, port.protocol), port.name)
        if other != port.name:
            key, fix = f"ports.{port.name}.number", "give each port its own number"
            yield Problem(file, key, port.number, f"ports.{other} has it too", fix)
    for number, flow in enumerate(service.flows):
        for source in flow.sources:
            if source not in peers:
                key = f"flows[{number}].from"
                yield Problem(file, key, source, "unknown service, tier or network", nearest(source, peers))
        if flow.to not in ports:
            yield Problem(file, f"flows[{number}].to", flow.to, "unknown port", nearest(flow.to, ports))
    asked = [(_key(endpoint), endpoint.port) for endpoint in service.metrics]
    endpoints = {"probe": service.probe, "login": service.login, "leader": service.leader}
    asked += [(key, one.port) for key, one in endpoints.items() if one]
    if service.probes and service.probes not in ports:
        yield Problem(file, "probes", service.probes, "unknown port", nearest(service.probes, ports))
    for key, name in asked:
        if name not in ports:
            yield Problem(file, f"{key}.port", name, "unknown port", nearest(name, ports))
    lists = {f"certificates.{certificate.name}.ports": certificate.ports for certificate in service.certificates}
    for key, names in {**lists, "connect.ports": tuple(service.connect.ports) if service.connect else ()}.items():
        for name in names:
            if name not in ports:
                yield Problem(file, key, name, "unknown port", nearest(name, ports))


def _key(endpoint: Metrics) -> str:
    """Return where an endpoint stands in its descriptor."""
    return f"metrics.{endpoint.name}" if endpoint.name else "metrics"


def _judged_clients(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    file = catalogue.files[service.name]
    for other, names in service.connects.items():
        if other not in catalogue.services:
            yield Problem(file, f"connects.{other}", None, "unknown service", nearest(other, catalogue.services))
            continue
        theirs = catalogue.services[other].ports
        for name in names:
            if name not in theirs:
                yield Problem(file, f"connects.{other}", name, "unknown port", nearest(name, theirs))
            elif theirs[name].closed:
                fix = f"take another port, or let {catalogue.files[other]} have a flow from {service.name}"
                yield Problem(file, f"connects.{other}", name, "the port is closed to others", fix)


def _cycles(catalogue: Catalogue) -> Iterator[Problem]:
    """Find services that come after each other in a ring: each ring once, told at its alphabetically first member."""
    for name in catalogue.services:
        ring = _way_back(catalogue, name)
        if ring and min(ring) == name:
            way = " after ".join([*ring, name])
            after = list(catalogue.services[name].after)
            yield Problem(catalogue.files[name], "after", after, f"a ring: {way}", "take one of these out")


def _way_back(catalogue: Catalogue, start: str) -> list[str]:
    """Return the shortest way from a service over `after` back to itself, without its end; [] when there is none."""
    ways = [[start]]
    seen: set[str] = set()
    for way in ways:
        for name in catalogue.services[way[-1]].after:
            if name == start:
                return way
            if name not in seen:
                seen.add(name)
                ways.append([*way, name])
    return []
