# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The catalog: the descriptors of all services, read from `roles/<service>/meta/service.yml`.

Services are roles of this collection, of other collections, or of the site itself. A site's roles are in Ansible's
`roles_path`, or in `roles/` next to the site file.

A service can have parts, such as an agent on every host in addition to a server: `roles/shop/parts/agent/` is the role
of the service `shop_agent`. An application is a service whose descriptor is derived from its file in `apps/`.

`schemas/service.json` defines the structure of a descriptor, and docs/descriptor.md explains its keys.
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

from .._compat import replaced_services
from .._compat.deprecated_names import DESCRIPTOR_KEYS, RESERVED_SERVICES
from .._compat.keys import rename_keys
from .._site.duration import parse_duration
from .._site.problems import InvalidError, Problem, nearest, read, schema_problems
from . import applications

ROLES = Path(__file__).resolve().parents[3] / "roles"
COLLECTION = "holdfast.platform"
#: Role directories added by the run's site file. They are registered before Ansible forks its workers.
_site_role_directories: dict[Path, None] = {}
TIERS = ("edge", "app", "data", "ops")
# Names reserved by a flow's `from` or by Ansible.
RESERVED = frozenset({"admin", "backups", "clients", "pods", "site", "all", "ungrouped"})

# The implicit secrets of a service with backups: its repository passphrase, and its SSH key for the backup stores.
BACKUP_SECRETS: Mapping[str, Mapping[str, Any]] = {
    "backup": {"length": 48, "rotation": "dual"},
    "backup_ssh": {"kind": "ssh_key", "rotation": "dual"},
}


class CatalogueError(InvalidError):
    """A descriptor is invalid, or a requested service has no descriptor."""


@dataclass(frozen=True)
class Port:
    """A port that a service listens on. `number` is the default, which a site may override unless it is `fixed`.

    closed: only the service's own flows lead to the port. kept: a process that listens on it before the first
    deployment is the service itself. beside: the port is used only if the site has one of these services.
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
    """The sources that may connect to a port: services, `tier/<tier>`, `admin`, `clients`, `site`, ..."""

    sources: tuple[str, ...]
    to: str


@dataclass(frozen=True)
class SecretPolicy:
    """How a secret is generated and rotated. `owner` is the service. A secret without a lifetime never expires.

    kind: text, or a kind that ignores length and alphabet: ssh_key (an Ed25519 key pair), ec_key (a P-256 key) or ca
    (a P-256 key with a self-signed certificate).
    length: in characters; for base64, in bytes before encoding.
    alphabet: alnum, hex, base64, uuid or bootstrap (a Kubernetes bootstrap token).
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
    """A certificate that each member gets. `owner` and `group` are system names. `usage` is server, client or both.

    names: additional subject names, each `<name>.<site_domain>`. ports: the ports that serve the certificate.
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
    """An endpoint of a member: a port name and a path. auth: HTTP's authentication scheme, for a login check."""

    port: str
    path: str = "/"
    auth: str = ""


@dataclass(frozen=True)
class Metrics:
    """A member's metrics endpoint. `name` distinguishes a service's endpoints, and is empty if it has only one.

    server_name: the name in its certificate, if that is not the host's address. user, secret: its credentials; without
    a user, the secret is a token. ca: the secret of the CA that signs its certificate, if that is not the site's CA.
    Both secrets are the service's own, or `owner/name` of another service. Clients always present their certificate.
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
    """A service's backup method, interval and RPO. The RPO defaults to `every`."""

    method: str
    every: timedelta
    rpo: timedelta


@dataclass(frozen=True)
class Standby:
    """How a standby site follows the service: it can `stream` its changes, or `restore` its backups.

    shared: the descriptor's secrets that are part of the streamed data. login: the port that also accepts logins on a
    standby.
    """

    method: str
    shared: tuple[str, ...] = ()
    login: str = ""


@dataclass(frozen=True)
class Use:
    """A service's account on another service: a user with its own secret, and that user's permissions.

    `prefixes` are key prefixes, for key-value stores. Keys that match a pattern in `forget` are skipped when that
    service is restored, because they were only valid at the time of the backup.
    """

    service: str
    of: str
    secret: str
    prefixes: tuple[str, ...] = ()
    forget: tuple[str, ...] = ()
    optional: bool = False


@dataclass(frozen=True)
class Logs:
    """A service's log sources: units other than its own, files, audit logs, and logs of the containers that it runs."""

    units: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    audit: tuple[str, ...] = ()
    containers: tuple[str, ...] = ()


@dataclass(frozen=True)
class Connect:
    """How clients connect.

    ports: port names, the main port first. users: the role variable that declares users by name. user, secret: the
    built-in account. settings: {label: role variable}. example: a client's command line, with placeholders.
    """

    ports: Sequence[str]
    users: str = ""
    user: str = ""
    secret: str = ""
    settings: Mapping[str, str] = field(default_factory=dict)
    example: Sequence[str] = ()


@dataclass(frozen=True)
class Delivery:
    """How a service hands secrets to applications.

    variable: lists the entries, each with a `secret`. to: the service whose hosts can read all of them; by default,
    each host has its own entries.
    """

    variable: str
    to: str = ""


@dataclass(frozen=True)
class Offer:
    """What a service creates for an application that asks for a name.

    pattern, reserved: the names that are valid, and those of them that are refused. secret: the policy of the user's
    secret. variables, settings: entries of role variables, and a client's settings, with $name, $user and $secret.
    """

    variables: Mapping[str, Mapping[str, Any]]
    secret: Mapping[str, Any]
    settings: Mapping[str, str] = field(default_factory=dict)
    pattern: str = "[a-z][a-z0-9_]{0,39}"
    reserved: str = "holdfast"


@dataclass(frozen=True)
class Accounts:
    """How declared users become accounts on a service.

    variable: the role variable that declares them; its entry in `inputs` lists the valid keys.
    rotation: `alternate` if a user has one password, `dual` if it can have several.
    alphabet: the alphabet that the secrets must have, if any.
    passwords_key: the key of an account's passwords, with `dual`.
    defaults: keys that every account has. A value is converted to the type of its default.
    drain: what identifies a connection with an old password: its `user`, its `age`, or its `host` and age.
    """

    variable: str
    rotation: str = "alternate"
    alphabet: str = ""
    passwords_key: str = "passwords"
    defaults: Mapping[str, Any] = field(default_factory=dict)
    drain: str = "user"


@dataclass(frozen=True)
class Service:
    """One descriptor.

    reads: secrets of other services (`owner/name`) that its files contain, including credentials for metrics.
    inputs: {role variable: {key: type}}, for variables that contain named entries.
    connects: {service: names of the ports that it connects to}.
    scrapes: whether it scrapes the metrics of all services.
    probes: the port on which it accepts probe requests; empty if it does not probe other services.
    role: the fully qualified name or the directory by which Ansible finds the role.
    directory: the role's directory.
    title: the name of its plays.
    hosts: {operation: host pattern}, if not the service's own hosts; empty for an operation that another service calls.
    last: operations in which it runs after the other services.
    follows: services whose upgrade also converges this one.
    types: {role variable: declaration}, in the format of `_site/quantities.py`.
    verbatim: variables whose values are passed to the service as written.
    binaries: the binaries that its hosts install from the mirror.
    data: patterns of files that reveal existing data of such a server, whoever installed it.
    units: the systemd units of a member, the main unit first; None if the descriptor does not list them.
    leader: an endpoint that returns status 200 only on the leader.
    needs: what it asks other services to create, as `<service>/<name>`.
    rpo: the RPO of a service that takes its backups without `backup`.
    application: the declaration, if the service is an application.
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
    hooks: str
    backup: Backup | None
    uses: tuple[Use, ...]
    connects: Mapping[str, tuple[str, ...]]
    logs: Logs
    reads: tuple[str, ...]
    inputs: Mapping[str, Mapping[str, str]]
    types: Mapping[str, Mapping[str, Any]]
    verbatim: tuple[str, ...]
    packages: tuple[str, ...]
    binaries: tuple[str, ...]
    data: tuple[str, ...]
    operations: tuple[str, ...]
    hosts: Mapping[str, str]
    last: tuple[str, ...]
    follows: tuple[str, ...]
    accounts: Accounts
    units: tuple[str, ...] | None = None
    leader: Endpoint | None = None
    connect: Connect | None = None
    standby: Standby | None = None
    stored_in: str = ""
    delivers: Delivery | None = None
    provides: Offer | None = None
    needs: tuple[str, ...] = ()
    rpo: timedelta | None = None
    application: Mapping[str, Any] | None = None

    @property
    def has_own_restore(self) -> bool:
        """Whether the restore of a site must restore this service, because no other service's restore covers it."""
        return "restore" in self.operations and not self.stored_in

    def host_pattern(self, operation: str) -> str:
        """Return the host pattern of an operation, or an empty string if another service calls the operation.

        An ordinary inventory has no group for a service that runs on every host.
        """
        default = f"{{{{ '{self.name}' if '{self.name}' in groups else 'all' }}}}" if self.everywhere else self.name
        return self.hosts.get(operation, default)

    def path(self, secret: str) -> str:
        """Return `owner/name` for a secret in the descriptor, which may belong to this service or to another."""
        return secret if "/" in secret else f"{self.name}/{secret}"

    def is_in_inventory(self, groups: Container[str]) -> bool:
        """Return whether an inventory with these groups includes this service."""
        return self.is_needed(groups.__contains__) if self.everywhere else self.name in groups

    def is_needed(self, has: Callable[[str], bool]) -> bool:
        """Return whether a site needs this service, which runs on every host.

        It does if the site has any service listed in `everywhere` or, without a list, all services in `connects`.
        """
        return any(map(has, self.beside)) if self.beside else all(map(has, self.connects))

    def runs_on_all_hosts(self, site: Container[str]) -> bool:
        """Return whether this service runs on all hosts of a site with these groups."""
        return self.everywhere and (not self.beside or self.is_needed(site.__contains__))

    @property
    def health_endpoint(self) -> Endpoint | None:
        """The endpoint that shows whether a member is serving, or None for a service without clients."""
        return self.probe or self.login

    @property
    def observable(self) -> bool:
        """Whether the descriptor defines a way to check a member."""
        return bool(self.units or self.probe or self.leader)

    @property
    def rotates(self) -> bool:
        """Whether it takes part in rotations. Without a `rotate` operation, its `main` operation applies them."""
        return "rotate" in self.operations or bool(self.secrets or self.certificates or self.reads)


@dataclass(frozen=True)
class Catalogue:
    """All services by name, in alphabetical order. `files` has the path of each descriptor."""

    services: Mapping[str, Service]
    files: Mapping[str, str]

    def service(self, name: str) -> Service:
        """Return a service.

        :raises CatalogueError: unknown service.
        """
        try:
            return self.services[name]
        except KeyError:
            raise CatalogueError(
                [Problem("catalog", "service", name, "unknown service", nearest(name, self.services))]
            ) from None

    def refusal(self, request: str) -> tuple[str, str] | None:
        """Return the reason and the fix if a request `<service>/<name>` is invalid."""
        service, _, name = request.partition("/")
        offers = {one.name: one.provides for one in self.services.values() if one.provides}
        if service not in offers:
            return "this service creates nothing on request", nearest(service, offers)
        if not re.fullmatch(offers[service].pattern, name):
            return "not a valid name", f"use a name that matches {offers[service].pattern}"
        return ("this name is reserved", "choose another") if re.fullmatch(offers[service].reserved, name) else None

    def plays(self, operation: str) -> list[Service]:
        """Return the services that support an operation, in play order. Removal runs in reverse dependency order."""
        ordered = [self.services[name] for name in self.order()]
        supported = [one for one in ordered if operation in one.operations or (operation == "rotate" and one.rotates)]
        supported = [one for one in supported if one.host_pattern(operation)]
        if operation == "remove":
            supported.reverse()
        late = {one.name for one in ordered if operation in one.last}
        for one in ordered if operation == "main" else ():  # a deployment must respect `after`
            if late.intersection(one.after):
                late.add(one.name)
        return sorted(supported, key=lambda service: service.name in late)

    def following(self, method: str) -> list[Service]:
        """Return the services that a standby site follows by this method, in dependency order."""
        ordered = (self.services[name] for name in self.order())
        return [one for one in ordered if one.standby and one.standby.method == method]

    def order(self) -> list[str]:
        """Return the service names in dependency order, breaking ties alphabetically."""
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

    def validate_port_overrides(self, overrides: Mapping[str, Mapping[str, int]], file: str, key: str) -> list[Problem]:
        """Return the problems of a site's port overrides. `file` and `key` are their location."""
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
                    reason = f"{service} can only listen on port {ports[port].number}"
                    fix = "remove the override; if another service needs this port, move that service's port"
                    problems.append(Problem(file, f"{key}.{service}.{port}", numbers[port], reason, fix))
        return problems

    def port_conflicts(self, services: Iterable[Service], overrides: Mapping[str, Mapping[str, int]]) -> list[str]:
        """Describe the port conflicts between these services on one host."""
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

    def site_services(self, groups: Iterable[str]) -> list[Service]:
        """Return the services of an inventory with these groups, including those that run on every host."""
        named = set(groups)
        return self.host_services(named, named)

    def host_services(self, groups: Container[str], site: Container[str]) -> list[Service]:
        """Return the services of a host in `groups`, at a site that has the groups in `site`."""
        return [service for name, service in self.services.items() if name in groups or service.runs_on_all_hosts(site)]

    def secrets_of(self, services: Iterable[str]) -> list[SecretPolicy]:
        """Return the policies of all secrets that these services own, by owner and name.

        :raises CatalogueError: unknown service.
        """
        return [secret for name in sorted(set(services)) for secret in self.service(name).secrets]

    def backed_up(self, groups: Iterable[str]) -> list[Service]:
        """Return the services that have backups in an inventory with these groups."""
        return [service for service in self.site_services(groups) if service.backup]

    def certificates_of(self, service: str) -> tuple[Certificate, ...]:
        """Return the certificates that every member of a service has.

        :raises CatalogueError: unknown service.
        """
        return self.service(service).certificates


def load(roots: Sequence[Path] | None = None, *, check: bool = True) -> Catalogue:
    """Read all descriptors in the role directories `roots`, by default all that are available to a run.

    The result is cached per process. Without `check`, descriptors are not validated, which saves the cost of schema
    validation in each of a run's many short-lived workers. The inventory plugin and the tests do validate.

    :raises CatalogueError: with every problem of every descriptor.
    """
    directories = (ROLES, *_external_role_directories(), *_site_role_directories) if roots is None else tuple(roots)
    if check:
        _check(directories)
    return _build_catalog(directories)


def add_role_directory(roles: Path) -> None:
    """Add the services in a role directory to the catalog, unless Ansible already searches that directory."""
    if roles.resolve() not in {other.resolve() for other in _external_role_directories()}:
        _site_role_directories[roles] = None


@cache
def _external_role_directories() -> tuple[Path, ...]:
    """Return the role directories of other collections, and Ansible's role search path."""
    places = AnsibleCollectionConfig.collection_paths if AnsibleCollectionConfig.collection_finder else ()
    directories = [path for place in places for path in Path(place).glob("ansible_collections/*/*/roles")]
    return (
        *(path for path in directories if _collection(path) != COLLECTION),
        *map(Path, constants.DEFAULT_ROLES_PATH),
    )


def _collection(roles: Path) -> str:
    """Return the collection that a role directory belongs to, or an empty string."""
    if roles == ROLES:
        return COLLECTION
    return ".".join(roles.parts[-3:-1]) if roles.parts[-4:-3] == ("ansible_collections",) else ""


@dataclass(frozen=True)
class _Descriptor:
    """A parsed descriptor. `file` is its name in messages, and `role` is the name by which Ansible finds the role."""

    document: Mapping[str, Any]
    file: str
    role: str
    directory: Path
    application: Mapping[str, Any] | None = None


@cache
def _read(roots: tuple[Path, ...]) -> Mapping[str, _Descriptor]:
    """Read the descriptors, by service."""
    descriptors: dict[str, _Descriptor] = {}
    problems: list[Problem] = []
    roles = [path.parents[1] for root in roots for path in root.glob("*/meta/service.yml")]
    parts = [path.parents[1] for root in roots for path in root.glob("*/parts/*/meta/service.yml")]
    named = {role: role.name for role in roles} | {part: f"{part.parents[1].name}_{part.name}" for part in parts}
    for role, name in sorted(named.items(), key=lambda item: item[1]):
        path, collection = role / "meta/service.yml", _collection(role.parent)
        file = "/".join(path.parts[-4:]) if collection == COLLECTION else str(path)
        if name in descriptors and (name in RESERVED_SERVICES or descriptors[name].directory.parent != ROLES):
            problems.append(
                Problem(file, "", name, f"the service is also defined in {descriptors[name].file}", "keep only one")
            )
            continue
        try:
            role_name = f"{collection}.{name}" if collection else str(role)
            descriptors[name] = _Descriptor(rename_keys(read(path, file), DESCRIPTOR_KEYS), file, role_name, role)
        except InvalidError as error:
            problems += error.problems
    built_in = {role.name for role in roles if role.parent == ROLES}
    if replaced := {name for name, one in descriptors.items() if name in built_in and one.directory.parent != ROLES}:
        for name in descriptors.keys() & built_in - replaced:
            document = replaced_services.without(descriptors[name].document, replaced)
            descriptors[name] = replace(descriptors[name], document=document)
    declared = {path: name for root in roots for name, path in applications.files(root).items()}
    for path, name in declared.items():
        try:
            descriptors[name] = _application(name, path, descriptors)
        except InvalidError as error:
            problems += error.problems
    if problems:
        raise CatalogueError(problems)
    return dict(sorted(descriptors.items()))


def _application(name: str, path: Path, others: Mapping[str, _Descriptor]) -> _Descriptor:
    """Return the descriptor of an application, which follows the services that it needs. Raises InvalidError."""
    if name in others:
        reason = f"the service is also defined in {others[name].file}"
        raise InvalidError([Problem(str(path), "", name, reason, "rename the file")])
    application, role = applications.load(name, path), ROLES / applications.ROLE
    document = applications.descriptor(application, role)
    providers = [request.partition("/")[0] for request in application["needs"]]
    document["after"] = list(dict.fromkeys([*document["after"], *(one for one in providers if one in others)]))
    return _Descriptor(document, str(path), f"{COLLECTION}.{role.name}", role, application)


def requested_user(request: str) -> str:
    """Return the user that a request `<service>/<name>` stands for. Its secret has the same name."""
    return f"{request.partition('/')[2].replace('-', '_')}_app"


def _requested_secrets(needs: Iterable[str]) -> list[str]:
    return [f"{request.partition('/')[0]}/{requested_user(request)}" for request in needs]


@cache
def _build_catalog(roots: tuple[Path, ...]) -> Catalogue:
    descriptors = _read(roots)
    try:
        services = {name: _service(name, one) for name, one in descriptors.items()}
    except (KeyError, TypeError, ValueError, AttributeError):  # malformed: let schema validation report the cause
        _raise_problems(_schema_problems(descriptors))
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
    return Catalogue(services, {name: one.file for name, one in descriptors.items()})


@cache
def _check(roots: tuple[Path, ...]) -> None:
    _raise_problems(_schema_problems(_read(roots)))
    catalogue = _build_catalog(roots)
    _raise_problems(
        [problem for service in catalogue.services.values() for problem in _validate_service(catalogue, service)]
    )
    _raise_problems(list(_cycles(catalogue)))


def _schema_problems(descriptors: Mapping[str, _Descriptor]) -> list[Problem]:
    return [problem for one in descriptors.values() for problem in schema_problems(one.document, "service", one.file)]


def _raise_problems(problems: list[Problem]) -> None:
    if problems:
        raise CatalogueError(problems)


def _service(name: str, descriptor: _Descriptor) -> Service:
    """Build a service from a descriptor that matches the schema."""
    document = descriptor.document

    def listed(value: str | list[str]) -> tuple[str, ...]:
        return (value,) if isinstance(value, str) else tuple(value)

    def secret(key: str, policy: Mapping[str, Any]) -> SecretPolicy:
        lifetime = parse_duration(policy["lifetime"]) if "lifetime" in policy else None
        return SecretPolicy(owner=name, name=key, **{**policy, "lifetime": lifetime})

    def backup(spec: Mapping[str, Any]) -> Backup:
        every = parse_duration(spec["every"])
        return Backup(spec["method"], every, parse_duration(spec["rpo"]) if "rpo" in spec else every)

    def certificate(key: str, spec: Mapping[str, Any]) -> Certificate:
        return Certificate(name, key, **{"group": spec["owner"], **_with_tuples(spec)})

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
        certificates=tuple(certificate(key, spec) for key, spec in sorted(document.get("certificates", {}).items())),
        metrics=tuple(_metrics(document.get("metrics", {}))),
        scrapes=document.get("scrapes", False),
        probes=document.get("probes", ""),
        probe=Endpoint(**document["probe"]) if "probe" in document else None,
        login=Endpoint(**document["login"]) if "login" in document else None,
        hooks=document.get("hooks", ""),
        stored_in=document.get("stored_in", ""),
        delivers=Delivery(**document["delivers"]) if "delivers" in document else None,
        provides=Offer(**document["provides"]) if "provides" in document else None,
        needs=tuple(document.get("needs", ())),
        rpo=parse_duration(document["rpo"]) if "rpo" in document else None,
        backup=backup(document["backup"]) if "backup" in document else None,
        uses=tuple(Use(name, other, **_with_tuples(spec)) for other, spec in sorted(document.get("uses", {}).items())),
        connects={other: listed(ports) for other, ports in document.get("connects", {}).items()},
        logs=Logs(**_with_tuples(document.get("logs", {}))),
        reads=(*document.get("reads", ()), *_requested_secrets(document["needs"] if descriptor.application else ())),
        application=descriptor.application,
        inputs=document.get("inputs", {}),
        types=document.get("types", {}),
        verbatim=tuple(document.get("verbatim", ())),
        packages=tuple(document.get("packages", ())),
        binaries=tuple(document.get("binaries", ())),
        data=tuple(document.get("data", ())),
        operations=tuple(document["operations"]),
        hosts=document.get("hosts", {}),
        last=tuple(document.get("last", ())),
        follows=tuple(document.get("follows", ())),
        accounts=Accounts(**{"variable": f"{name}_users", **document.get("accounts", {})}),
        units=tuple(document["units"]) if "units" in document else None,
        leader=Endpoint(**document["leader"]) if "leader" in document else None,
        connect=Connect(**document["connect"]) if "connect" in document else None,
        standby=Standby(**_with_tuples(document["standby"])) if "standby" in document else None,
    )


def _with_tuples(spec: Mapping[str, Any]) -> dict[str, Any]:
    return {key: tuple(value) if isinstance(value, list) else value for key, value in spec.items()}


def _metrics(spec: Mapping[str, Any]) -> Iterator[Metrics]:
    """Read one endpoint, or several by name."""
    endpoints = spec if all(isinstance(value, Mapping) for value in spec.values()) else {"": spec}
    for name, endpoint in sorted(endpoints.items()):
        yield Metrics(
            name, **{key: value for key, value in endpoint.items() if key != "login"}, **endpoint.get("login", {})
        )


def _validate_service(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    """Validate a descriptor's references to other services, and to its own ports and secrets."""
    file, services = catalogue.files[service.name], catalogue.services
    if service.name in RESERVED:
        fix = f"rename the role; reserved names: {', '.join(sorted(RESERVED))}"
        yield Problem(file, "", service.name, "this name is reserved", fix)
    if not re.fullmatch("[a-z][a-z0-9_]*", service.name):
        fix = "rename the role: lowercase letters, digits and _, starting with a letter"
        yield Problem(file, "", service.name, "not a valid Ansible group name", fix)
    lists: dict[str, Sequence[str]] = {"after": service.after, "follows": service.follows, "everywhere": service.beside}
    lists |= {f"ports.{port.name}.beside": port.beside for port in service.ports.values()}
    for key, names in lists.items():
        for number, name in enumerate(names):
            if name not in services:
                yield Problem(file, f"{key}[{number}]", name, "unknown service", nearest(name, services))
    for number, request in enumerate(service.needs):
        if refusal := catalogue.refusal(request):
            yield Problem(file, f"needs[{number}]", request, *refusal)
    secrets = {secret.name for secret in service.secrets}
    for use in service.uses:
        if use.of not in services:
            yield Problem(file, f"uses.{use.of}", None, "unknown service", nearest(use.of, services))
        if use.secret not in secrets:
            yield Problem(file, f"uses.{use.of}.secret", use.secret, "unknown secret", nearest(use.secret, secrets))
    owned = {f"{secret.owner}/{secret.name}" for one in services.values() for secret in one.secrets}
    owned.update(_requested_secrets(service.needs))
    named = [(f"{_key(endpoint)}.login.secret", endpoint.secret) for endpoint in service.metrics]
    named += [(f"{_key(endpoint)}.ca", endpoint.ca) for endpoint in service.metrics]
    named += [("connect.secret", service.connect.secret)] if service.connect else []
    named += [(f"reads[{number}]", path) for number, path in enumerate(service.reads)]
    for key, name in named:
        if name and service.path(name) not in owned:
            yield Problem(file, key, name, "unknown secret", nearest(name, owned if "/" in name else secrets))
    yield from _validate_ports(catalogue, service)
    yield from _validate_connects(catalogue, service)


def _validate_ports(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    file, ports = catalogue.files[service.name], service.ports
    peers = {*catalogue.services, *(f"tier/{tier}" for tier in TIERS), "admin", "backups", "clients", "pods", "site"}
    peers |= {f"peer/{name}" for name in catalogue.services}
    numbers: dict[tuple[int, str], str] = {}
    for port in ports.values():
        other = numbers.setdefault((port.number, port.protocol), port.name)
        if other != port.name:
            key, fix = f"ports.{port.name}.number", "give each port its own number"
            yield Problem(file, key, port.number, f"already used by ports.{other}", fix)
    for number, flow in enumerate(service.flows):
        for source in flow.sources:
            if source not in peers:
                key = f"flows[{number}].from"
                yield Problem(file, key, source, "unknown service, tier or network", nearest(source, peers))
        if flow.to not in ports:
            yield Problem(file, f"flows[{number}].to", flow.to, "unknown port", nearest(flow.to, ports))
    endpoints = {"probe": service.probe, "login": service.login, "leader": service.leader}
    references = [("probes", service.probes)] if service.probes else []
    references += [(f"{_key(endpoint)}.port", endpoint.port) for endpoint in service.metrics]
    references += [(f"{key}.port", one.port) for key, one in endpoints.items() if one]
    references += [(f"certificates.{one.name}.ports", name) for one in service.certificates for name in one.ports]
    references += [("connect.ports", name) for name in service.connect.ports] if service.connect else []
    for key, name in references:
        if name not in ports:
            yield Problem(file, key, name, "unknown port", nearest(name, ports))


def _key(endpoint: Metrics) -> str:
    """Return the key of an endpoint in its descriptor."""
    return f"metrics.{endpoint.name}" if endpoint.name else "metrics"


def _validate_connects(catalogue: Catalogue, service: Service) -> Iterator[Problem]:
    file = catalogue.files[service.name]
    for other, names in service.connects.items():
        if other not in catalogue.services:
            yield Problem(file, f"connects.{other}", None, "unknown service", nearest(other, catalogue.services))
            continue
        other_ports = catalogue.services[other].ports
        for name in names:
            if name not in other_ports:
                yield Problem(file, f"connects.{other}", name, "unknown port", nearest(name, other_ports))
            elif other_ports[name].closed:
                fix = f"use another port, or add a flow from {service.name} to {catalogue.files[other]}"
                yield Problem(file, f"connects.{other}", name, "the port is closed to other services", fix)


def _cycles(catalogue: Catalogue) -> Iterator[Problem]:
    """Find dependency cycles. Each cycle is reported once, for its alphabetically first service."""
    for name in catalogue.services:
        cycle = _shortest_cycle(catalogue, name)
        if cycle and min(cycle) == name:
            chain = " after ".join([*cycle, name])
            after = list(catalogue.services[name].after)
            yield Problem(
                catalogue.files[name], "after", after, f"dependency cycle: {chain}", "remove one of these dependencies"
            )


def _shortest_cycle(catalogue: Catalogue, start: str) -> list[str]:
    """Return the shortest `after` cycle through a service, without repeating the start, or [] if there is none."""
    paths = [[start]]
    seen: set[str] = set()
    for path in paths:
        for name in catalogue.services[path[-1]].after:
            if name == start:
                return path
            if name not in seen:
                seen.add(name)
                paths.append([*path, name])
    return []
