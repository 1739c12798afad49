# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data models for the desired and actual databases, roles and grants of a PostgreSQL cluster.

`parse` validates the module parameters and returns `Desired`; the loader populates `Server`. This module does no I/O.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any

#: The grantee that means all roles. No role can have this name.
PUBLIC = "public"

#: Privileges by kind of object, in the manual's order (section "Privileges").
PRIVILEGES: Mapping[str, tuple[str, ...]] = {
    "database": ("CREATE", "CONNECT", "TEMPORARY"),
    "schema": ("CREATE", "USAGE"),
    "tables": ("SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER", "MAINTAIN"),
    "sequences": ("USAGE", "SELECT", "UPDATE"),
    "functions": ("EXECUTE",),
}
#: The first server version (`server_version_num`) with the MAINTAIN privilege on tables.
MAINTAIN_SINCE = 170000

#: Boolean role attributes and the keywords that enable them.
FLAGS: Mapping[str, str] = {
    "login": "LOGIN",
    "superuser": "SUPERUSER",
    "createdb": "CREATEDB",
    "createrole": "CREATEROLE",
    "replication": "REPLICATION",
    "bypassrls": "BYPASSRLS",
    "inherit": "INHERIT",
}

Acl = Mapping[str, frozenset[str]]


class DesiredError(ValueError):
    """The desired state is invalid and nothing was changed. The message names each key, the cause and the fix."""

    def __init__(self, problems: Sequence[str]) -> None:
        """Store the problems, one line each."""
        super().__init__("; ".join(problems))
        self.problems = tuple(problems)


@dataclass(frozen=True)
class Attributes:
    """Role attributes with PostgreSQL's defaults; `valid_until` is a Unix timestamp, or None for no expiry."""

    login: bool = False
    superuser: bool = False
    createdb: bool = False
    createrole: bool = False
    replication: bool = False
    bypassrls: bool = False
    inherit: bool = True
    connection_limit: int = -1
    valid_until: float | None = None


@dataclass(frozen=True)
class Role:
    """A desired role. A `password` of None is unmanaged; list-valued `settings` are tuples of names.

    admin_of: the groups of `member_of` that the role may grant to others.
    """

    name: str
    attributes: Attributes = field(default_factory=Attributes)
    password: str | None = field(default=None, repr=False)
    member_of: frozenset[str] = frozenset()
    settings: Mapping[str, str | tuple[str, ...]] = field(default_factory=dict)
    admin_of: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Extension:
    """A desired extension. None accepts any schema or version."""

    schema: str | None = None
    version: str | None = None


@dataclass(frozen=True)
class Database:
    """A desired database. An encoding, locale or provider of None uses the cluster default and is not compared."""

    name: str
    owner: str
    encoding: str | None = None
    locale: str | None = None
    provider: str | None = None
    connection_limit: int = -1
    revoke_public: bool = True
    schemas: Mapping[str, str] = field(default_factory=dict)
    extensions: Mapping[str, Extension] = field(default_factory=dict)


@dataclass(frozen=True)
class Grant:
    """A desired grant. Empty `names` means all objects of the kind; it also covers future objects of `creators`."""

    role: str
    database: str
    kind: str
    privileges: frozenset[str]
    schema: str = ""
    names: frozenset[str] = frozenset()
    creators: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Desired:
    """The complete desired state. `absent_databases` maps each name to whether its data may be dropped."""

    roles: Mapping[str, Role] = field(default_factory=dict)
    databases: Mapping[str, Database] = field(default_factory=dict)
    grants: tuple[Grant, ...] = ()
    absent_roles: frozenset[str] = frozenset()
    absent_databases: Mapping[str, bool] = field(default_factory=dict)

    @property
    def owners(self) -> frozenset[str]:
        """The roles that own a desired database or schema. Missing ones are created with NOLOGIN."""
        return frozenset(
            owner for database in self.databases.values() for owner in (database.owner, *database.schemas.values())
        )


@dataclass(frozen=True)
class ActualRole:
    """An existing role, with its settings as stored.

    member_of: {group: {grantor: options (ADMIN, INHERIT, SET)}}.
    """

    attributes: Attributes
    verifier: str | None = field(default=None, repr=False)
    member_of: Mapping[str, Mapping[str, frozenset[str]]] = field(default_factory=dict)
    settings: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ActualDatabase:
    """An existing database. `locales` depends on the provider (for libc: collation and character type).

    half_dropped: DROP DATABASE was interrupted. closed: connections are not allowed. template: it is marked as a
    template, which prevents dropping it.
    """

    owner: str
    encoding: str
    provider: str
    locales: tuple[str, ...]
    connection_limit: int
    acl: Acl
    half_dropped: bool = False
    closed: bool = False
    template: bool = False


@dataclass(frozen=True)
class SchemaObject:
    """A table, sequence or function. `kind` is a key of PRIVILEGES, and `identity` is quoted for GRANT."""

    kind: str
    schema: str
    name: str
    identity: str
    owner: str
    acl: Acl


@dataclass(frozen=True)
class Delegated:
    """A privilege on an object with at least one grantor other than the owner.

    target: the object in GRANT syntax. holders: each grantee, and whether it has the grant option.
    """

    target: str
    privilege: str
    holders: Mapping[str, bool]


@dataclass(frozen=True)
class Contents:
    """The contents of a database.

    schemas: owner and privileges. extensions: schema and version. defaults: default privileges by (creator, schema,
    kind). user_objects: the number of tables, sequences and functions.
    """

    schemas: Mapping[str, tuple[str, Acl]]
    extensions: Mapping[str, tuple[str, str]]
    things: tuple[SchemaObject, ...] = ()
    defaults: Mapping[tuple[str, str, str], Acl] = field(default_factory=dict)
    user_objects: int = 0
    delegated: tuple[Delegated, ...] = ()


@dataclass(frozen=True)
class Capabilities:
    """The extensions and versions available on one member, and the desired locales that it lacks."""

    available: Mapping[str, frozenset[str]]
    lacks: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Server:
    """A snapshot of a server's state.

    version: as in `server_version_num`. available: the versions of each extension.
    icu: the server's canonical name for each desired ICU locale, where it differs.
    offers: capabilities by member address, read only when a new object needs files on every member.
    dependencies: for each role to drop, counts by (database or '' for shared objects, 'o' owned or 'a' granted).
    """

    version: int
    user: str
    roles: Mapping[str, ActualRole]
    databases: Mapping[str, ActualDatabase]
    available: Mapping[str, frozenset[str]]
    contents: Mapping[str, Contents]
    dependencies: Mapping[str, Mapping[tuple[str, str], int]] = field(default_factory=dict)
    icu: Mapping[str, str] = field(default_factory=dict)
    offers: Mapping[str, Capabilities] = field(default_factory=dict)


# The contents of template0. Databases are always created from it, so they do not inherit changes to template1.
TEMPLATE0 = Contents(
    schemas={"public": ("pg_database_owner", {PUBLIC: frozenset(("USAGE",))})},
    extensions={"plpgsql": ("pg_catalog", "")},
)

#: The empty server that check mode compares with before PostgreSQL is installed.
EMPTY_SERVER = Server(version=MAINTAIN_SINCE, user="", roles={}, databases={}, available={}, contents={})

_DATABASE_KEYS = (
    "state",
    "drop_data",
    "owner",
    "encoding",
    "locale",
    "provider",
    "connection_limit",
    "revoke_public",
    "schemas",
    "extensions",
)
_ROLE_KEYS = ("state", *FLAGS, "connection_limit", "valid_until", "password", "member_of", "admin_of", "settings")
# The key is `objects` because a bare `on` is a boolean in YAML 1.1.
_GRANT_KEYS = ("role", "database", "schema", "privileges", "objects", "names", "default")
_SETTING = re.compile(r"[A-Za-z_][A-Za-z0-9_$]*(\.[A-Za-z_][A-Za-z0-9_$]*)*")
_PROVIDERS = ("libc", "icu", "builtin")
#: Settings that hold a list of names (GUC_LIST_QUOTE). A string value is split at commas.
LIST_SETTINGS = ("local_preload_libraries", "search_path", "session_preload_libraries", "temp_tablespaces")


class _Reader:
    """Reads one mapping of the parameters and records each problem with its key path. `known`: None for any keys."""

    def __init__(self, value: Any, where: str, known: Sequence[str] | None, problems: list[str]) -> None:
        self.where, self.problems = where, problems
        if value is not None and not isinstance(value, Mapping):
            # Omit the value: it may be a misplaced password.
            self.problem("", f"must be a mapping, not {type(value).__name__}")
        self.values: Mapping[str, Any] = value if isinstance(value, Mapping) else {}
        for key in self.values:
            if known is not None and key not in known:
                suggestions = difflib.get_close_matches(str(key), known, n=1)
                hint = f"did you mean {suggestions[0]}?" if suggestions else f"valid keys are {', '.join(known)}"
                self.problem(key, f"unknown key; {hint}")

    def problem(self, key: str, text: str) -> None:
        self.problems.append(f"{self.where}{'.' if key else ''}{key}: {text}")

    def name(self, key: str, default: str | None = None) -> str:
        value = self.values.get(key)
        value = default if value is None else value
        if not isinstance(value, str):
            self.problem(key, "a name is required" if value is None else f"must be a name, not {value!r}")
            return ""
        check_name(value, f"{self.where}.{key}", self.problems)
        return value

    def text(self, key: str) -> str | None:
        value = self.values.get(key)
        if value is not None and (not isinstance(value, str) or not value or "\0" in value):
            self.problem(key, "must be a non-empty string")
            return None
        return value

    def flag(self, key: str, default: bool) -> bool:
        value = self.values.get(key)
        if value is None:
            return default
        if not isinstance(value, bool):
            self.problem(key, f"must be true or false, not {value!r}")
            return default
        return value

    def limit(self, key: str) -> int:
        value = self.values.get(key)
        value = -1 if value is None else value
        if isinstance(value, bool) or not re.fullmatch(r"-1|\d+", str(value)):
            self.problem(key, f"must be a number of connections, -1 for no limit, not {value!r}")
            return -1
        return int(value)

    def names(self, key: str) -> frozenset[str]:
        value = self.values.get(key)
        value = [] if value is None else value
        if not isinstance(value, list) or not all(isinstance(item, str) for item in value):
            self.problem(key, f"must be a list of names, not {value!r}")
            return frozenset()
        for item in value:
            check_name(item, f"{self.where}.{key}", self.problems)
        return frozenset(value)

    def mapping(self, key: str, *, or_names: bool = False) -> Mapping[str, Any]:
        """Return a mapping that accepts arbitrary keys. or_names: a list of the keys is accepted too."""
        value = self.values.get(key)
        if or_names and isinstance(value, list):
            return dict.fromkeys(self.names(key))
        return _Reader(value, f"{self.where}.{key}", None, self.problems).values

    def absent(self) -> bool:
        state = self.values.get("state", "present")
        if state not in ("present", "absent"):
            self.problem("state", f"must be present or absent, not {state!r}")
        return bool(state == "absent")


def check_name(name: str, where: str, problems: list[str]) -> None:
    """Record a problem if PostgreSQL would truncate or reject the name."""
    if not name or "\0" in name or len(name.encode()) > 63:
        problems.append(f"{where}: {name!r} must be 1 to 63 bytes long; PostgreSQL truncates longer names")


def parse(databases: Mapping[str, Any], roles: Mapping[str, Any], grants: Sequence[Any]) -> Desired:
    """Parse the module parameters. Raises DesiredError with all problems at once."""
    problems: list[str] = []
    desired_databases: dict[str, Database] = {}
    absent_databases: dict[str, bool] = {}
    for name, value in databases.items():
        reader = _Reader(value, f"databases.{name}", _DATABASE_KEYS, problems)
        check_name(name, f"databases.{name}", problems)
        if name in ("template0", "template1"):
            reader.problem("", "is reserved by PostgreSQL")
        if reader.absent():
            absent_databases[name] = reader.flag("drop_data", False)
        else:
            desired_databases[name] = _database(name, reader)
    desired_roles: dict[str, Role] = {}
    absent_roles: set[str] = set()
    for name, value in roles.items():
        reader = _Reader(value, f"roles.{name}", _ROLE_KEYS, problems)
        check_name(name, f"roles.{name}", problems)
        if name.startswith("pg_") or name in (PUBLIC, "none"):
            reader.problem("", "is a name reserved by PostgreSQL")
        if reader.absent():
            absent_roles.add(name)
        else:
            desired_roles[name] = _role(name, reader)
    desired = Desired(
        roles=desired_roles,
        databases=desired_databases,
        grants=tuple(_grant(f"grants[{i}]", value, desired_databases, problems) for i, value in enumerate(grants)),
        absent_roles=frozenset(absent_roles),
        absent_databases=absent_databases,
    )
    problems.extend(_contradictions(desired))
    if problems:
        raise DesiredError(problems)
    return desired


def _database(name: str, reader: _Reader) -> Database:
    owner = reader.name("owner", name)
    provider = reader.text("provider")
    if provider is not None and provider not in _PROVIDERS:
        reader.problem("provider", f"must be one of {', '.join(_PROVIDERS)}, not {provider!r}")
    if provider is not None and reader.text("locale") is None:
        reader.problem("locale", "is required when provider is set")
    if "drop_data" in reader.values:
        reader.problem("drop_data", "is only valid with state: absent")
    return Database(
        name=name,
        owner=owner,
        encoding=reader.text("encoding"),
        locale=reader.text("locale"),
        provider=provider,
        connection_limit=reader.limit("connection_limit"),
        revoke_public=reader.flag("revoke_public", True),
        schemas=_schemas(reader, owner),
        extensions=_extensions(reader),
    )


def _schemas(reader: _Reader, owner: str) -> dict[str, str]:
    schemas = {}
    for name, entry in reader.mapping("schemas", or_names=True).items():
        nested = _Reader(entry, f"{reader.where}.schemas.{name}", ("owner",), reader.problems)
        check_name(name, nested.where, reader.problems)
        if name.startswith("pg_") or name == "information_schema":
            nested.problem("", "is reserved by PostgreSQL")
        default = "pg_database_owner" if name == "public" else owner
        schemas[name] = nested.name("owner", default)
    return schemas


def _extensions(reader: _Reader) -> dict[str, Extension]:
    extensions = {}
    for name, entry in reader.mapping("extensions", or_names=True).items():
        nested = _Reader(entry, f"{reader.where}.extensions.{name}", ("schema", "version"), reader.problems)
        extensions[name] = Extension(schema=nested.text("schema"), version=nested.text("version"))
    return extensions


def _role(name: str, reader: _Reader) -> Role:
    password = reader.text("password")
    if password is not None and re.fullmatch(r"md5[0-9a-f]{32}", password):
        reader.problem("password", "is an MD5 hash; use the plaintext password or a SCRAM-SHA-256 verifier")
    flags = {key: reader.flag(key, {"inherit": True, "login": password is not None}.get(key, False)) for key in FLAGS}
    admin_of = reader.names("admin_of")
    return Role(
        name=name,
        attributes=Attributes(
            **flags, connection_limit=reader.limit("connection_limit"), valid_until=_valid_until(reader)
        ),
        password=password,
        member_of=reader.names("member_of") | admin_of,
        settings=_settings(reader),
        admin_of=admin_of,
    )


def _valid_until(reader: _Reader) -> float | None:
    value = reader.values.get("valid_until")
    if value is None or value == "infinity":
        return None
    try:
        timestamp = datetime.fromisoformat(re.sub(r"[zZ]$", "+00:00", str(value)))
    except ValueError:
        reader.problem("valid_until", f"must be a timestamp such as 2027-01-31T12:00:00Z, or infinity, not {value!r}")
        return None
    return (timestamp if timestamp.tzinfo else timestamp.replace(tzinfo=timezone.utc)).timestamp()


def _settings(reader: _Reader) -> dict[str, str | tuple[str, ...]]:
    settings: dict[str, str | tuple[str, ...]] = {}
    for name, entry in reader.mapping("settings").items():
        key = name.lower()
        if not _SETTING.fullmatch(name):
            reader.problem(f"settings.{name}", "is not a valid setting name")
        elif isinstance(entry, list):
            settings[key] = tuple(str(item) for item in entry)
        elif isinstance(entry, bool):
            settings[key] = "on" if entry else "off"
        elif not isinstance(entry, (str, int, float)) or "\0" in str(entry):
            reader.problem(f"settings.{name}", f"must be a single value or a list of names, not {entry!r}")
        elif key in LIST_SETTINGS:
            settings[key] = split_names(str(entry))
        else:
            settings[key] = str(entry)
        if isinstance(entry, list) and key not in LIST_SETTINGS:
            reader.problem(f"settings.{name}", f"only {', '.join(LIST_SETTINGS)} accept a list")
    return settings


def split_names(text: str) -> tuple[str, ...]:
    """Split a list of names as PostgreSQL stores it: `"$user", public` becomes `$user` and `public`."""
    matches = re.findall(r'"((?:[^"]|"")*)"|([^\s,"]+)', text)
    # An empty list is stored as one empty name.
    return tuple(quoted.replace('""', '"') or plain.lower() for quoted, plain in matches if quoted or plain)


def _grant(where: str, value: Any, databases: Mapping[str, Database], problems: list[str]) -> Grant:
    reader = _Reader(value, where, _GRANT_KEYS, problems)
    role, database = reader.name("role"), reader.name("database")
    kind = reader.values.get("objects", "schema" if reader.values.get("schema") else "database")
    if kind not in PRIVILEGES:
        reader.problem("objects", f"must be one of {', '.join(PRIVILEGES)}, not {kind!r}")
        kind = "database"
    schema = "" if kind == "database" else reader.name("schema")
    if kind == "database" and reader.values.get("schema"):
        reader.problem("schema", "is not valid with objects: database")
    if database and database not in databases:
        reader.problem("database", f"{database!r} is not in databases; declare it there")
    elif schema and database and schema not in databases[database].schemas:
        reader.problem("schema", f"{schema!r} is not in databases.{database}.schemas; declare it there")
    names = reader.names("names")
    if names and kind in ("database", "schema"):
        reader.problem("names", "is only valid with objects: tables, sequences or functions")
    return Grant(
        role=role,
        database=database,
        kind=kind,
        schema=schema,
        names=names,
        privileges=_privileges(reader, kind),
        creators=_creators(reader, kind, names, databases.get(database), schema),
    )


def _privileges(reader: _Reader, kind: str) -> frozenset[str]:
    value = reader.values.get("privileges")
    if not isinstance(value, list) or not value:
        reader.problem("privileges", f"must be a list of {', '.join(PRIVILEGES[kind])} or ALL")
        return frozenset()
    privileges = {str(item).upper() for item in value}
    privileges = {{"TEMP": "TEMPORARY", "ALL PRIVILEGES": "ALL"}.get(item, item) for item in privileges}
    for item in sorted(privileges - {"ALL", *PRIVILEGES[kind]}):
        reader.problem("privileges", f"{item} does not exist for {kind}; choose from {', '.join(PRIVILEGES[kind])}")
    return frozenset(privileges)


def _creators(
    reader: _Reader, kind: str, names: Iterable[str], database: Database | None, schema: str
) -> frozenset[str]:
    value = reader.values.get("default", False)
    if not value:
        return frozenset()
    if kind in ("database", "schema") or names:
        reader.problem("default", "is only valid with objects: tables, sequences or functions, without names")
    if value is True:
        return frozenset({database.schemas[schema]} if database and schema in database.schemas else ())
    return reader.names("default")


def _contradictions(desired: Desired) -> Iterable[str]:
    """Yield the problems that can be detected without a server."""
    known = {*desired.roles, *desired.owners}
    for owner in sorted(desired.absent_roles & desired.owners):
        yield f"roles.{owner}: is declared absent, but owns a declared database or schema"
    for name, role in desired.roles.items():
        if name in role.member_of:
            yield f"roles.{name}.member_of: a role can't be a member of itself"
        for group in sorted(role.member_of & desired.absent_roles):
            yield f"roles.{name}.member_of: {group} is declared absent"
    for index, grant in enumerate(desired.grants):
        if grant.role in desired.absent_roles and grant.role not in known:
            yield f"grants[{index}].role: {grant.role} is declared absent"
