# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the statements that reconcile a PostgreSQL cluster's databases, roles and grants with the desired state.

The functions are pure: they take the actual and desired state and return an ordered list of statements. They manage:

- declared databases: owner, connection limit and PUBLIC's privileges. Encoding and locale apply only at creation.
- declared schemas and extensions, which are never dropped.
- declared roles, in full: attributes, settings, memberships, and the password if one is declared.
- the grants of declared roles, authoritatively: on the declared databases, their declared schemas, and the tables,
  sequences, functions and default privileges in those schemas. A grant inside a database implies CONNECT on the
  database and USAGE on the schema, without which it would be useless.
- nothing else.

Source of the SQL: PostgreSQL manual, part "SQL Commands", and section "Privileges".
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import datetime, timezone

from . import guc, scram
from .inherited_grants import GRANTED_BY_SINCE, Regranter, regrant_memberships, revoke_granted_by
from .model import (
    FLAGS,
    MAINTAIN_SINCE,
    PRIVILEGES,
    PUBLIC,
    TEMPLATE0,
    Acl,
    ActualDatabase,
    ActualRole,
    Attributes,
    Database,
    Desired,
    DesiredError,
    Grant,
    Role,
    SchemaObject,
    Server,
    split_names,
)
from .sql import Statement, grantee, ident, literal, plain, privilege_list, set_password

#: The GRANT keyword for a single object. All objects of a kind, and ALTER DEFAULT PRIVILEGES, take its plural.
_KEYWORDS = {"tables": "TABLE", "sequences": "SEQUENCE", "functions": "ROUTINE"}
#: Maximum number of objects in one REVOKE.
_BATCH = 200
_NONE: frozenset[str] = frozenset()


# --- Validation against the server's state -------------------------------------------------------------------------


def validate(server: Server, desired: Desired) -> None:
    """Reject what the server cannot apply, before anything is changed. Raises DesiredError with all problems."""
    problems = [
        *_role_problems(server, desired),
        *(problem for database in desired.databases.values() for problem in _database_problems(server, database)),
        *(problem for i, grant in enumerate(desired.grants) for problem in _grant_problems(server, desired, i, grant)),
        *_removal_problems(server, desired),
    ]
    if problems:
        raise DesiredError(problems)


def _role_problems(server: Server, desired: Desired) -> Iterator[str]:
    known = ({*server.roles, *desired.roles, *desired.owners}) - desired.absent_roles
    if server.user and not server.roles[server.user].attributes.superuser:
        yield f"user: {server.user} is not a superuser; managing roles and their passwords requires one"
    if server.user in {*desired.roles, *desired.absent_roles}:
        yield f"roles.{server.user}: is the role that this module itself logs in with; it is managed elsewhere"
    for name, role in desired.roles.items():
        for group in sorted(role.member_of - known):
            yield f"roles.{name}.member_of: {group} does not exist; declare it under roles"
    for cycle in _cycles(desired):
        yield f"roles: {' -> '.join(cycle)} form a membership cycle"


def _cycles(desired: Desired) -> Iterator[tuple[str, ...]]:
    """Yield each cycle in the declared memberships once."""
    done: set[str] = set()

    def visit(name: str, trail: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
        if name in trail:
            yield (*trail[trail.index(name) :], name)
        elif name not in done and name in desired.roles:
            for group in sorted(desired.roles[name].member_of):
                yield from visit(group, (*trail, name))
            done.add(name)

    for name in sorted(desired.roles):
        yield from visit(name, ())


def _database_problems(server: Server, database: Database) -> Iterator[str]:
    where = f"databases.{database.name}"
    actual = server.databases.get(database.name)
    if actual is not None and actual.half_dropped:
        yield (
            f"{where}: an interrupted DROP DATABASE left it permanently unusable. Declare it once with "
            "state: absent to complete the drop; then recreate it and restore its data from a backup"
        )
    elif actual is not None and actual.closed:
        yield (
            f"{where}: does not allow connections; "
            f"enable them with ALTER DATABASE {ident(database.name)} ALLOW_CONNECTIONS true"
        )
    elif actual is not None:
        yield from _immutable_problems(where, database, actual, server.icu)
    lacking = [host for host, offer in server.offers.items() if database.locale in offer.lacks]
    if actual is None and lacking:
        yield (
            f"{where}.locale: {database.locale} is unknown to PostgreSQL on {', '.join(lacking)}; add locales-all to "
            "postgresql_packages"
        )
    for name, extension in database.extensions.items():
        versions = server.available.get(name)
        lacking = [host for host, offer in server.offers.items() if name not in offer.available]
        if versions is None or lacking:
            hosts = ", ".join(lacking) or "the server"
            available_hint = "" if versions else f". Available: {', '.join(sorted(server.available)) or 'none'}"
            fix = f"add its package to postgresql_packages{available_hint}"
            yield f"{where}.extensions.{name}: not available on {hosts}; {fix}"
        elif extension.version is not None:
            yield from _version_problems(server, f"{where}.extensions.{name}.version", name, extension.version)
        if extension.schema is not None and extension.schema not in {
            *database.schemas,
            *server.contents.get(database.name, TEMPLATE0).schemas,
            "pg_catalog",
        }:
            yield f"{where}.extensions.{name}.schema: {extension.schema} does not exist; declare it under schemas"


def _version_problems(server: Server, where: str, name: str, version: str) -> Iterator[str]:
    offers = {host: offer.available[name] for host, offer in server.offers.items()} or {"": server.available[name]}
    for host, versions in offers.items():
        if version not in versions:
            place = f" on {host}" if host else ""
            yield f"{where}: {version} is not available{place}; available versions: {', '.join(sorted(versions))}"


def normalize_locale(locale: str) -> str:
    """Normalize a locale name, so that `en_US.utf8` and `en_US.UTF-8` compare equal."""
    language, dot, codeset = locale.partition(".")
    return language + dot + codeset.lower().replace("-", "")


def _same_locale(actual: ActualDatabase, locale: str, icu: Mapping[str, str]) -> bool:
    """Return whether the database has this locale, in any spelling."""
    if actual.provider == "icu":
        locale = icu.get(locale, locale)
        return actual.locales[0].lower().replace("_", "-") == locale.lower().replace("_", "-")
    return all(normalize_locale(item) == normalize_locale(locale) for item in actual.locales)


def _immutable_problems(
    where: str, database: Database, actual: ActualDatabase, icu: Mapping[str, str]
) -> Iterator[str]:
    hint = "it cannot be changed after creation: dump the data, drop the database and let it be recreated"
    if database.encoding is not None and database.encoding.upper().replace("-", "") != actual.encoding.replace("-", ""):
        yield f"{where}.encoding: the database exists with {actual.encoding}, not {database.encoding}; {hint}"
    if database.provider is not None and database.provider != actual.provider:
        yield f"{where}.provider: the database exists with {actual.provider}, not {database.provider}; {hint}"
    elif database.locale is not None and not _same_locale(actual, database.locale, icu):
        actual_locales = ", ".join(dict.fromkeys(actual.locales))
        yield f"{where}.locale: the database exists with {actual_locales}, not {database.locale}; {hint}"


def _grant_problems(server: Server, desired: Desired, index: int, grant: Grant) -> Iterator[str]:
    known = {*server.roles, *desired.roles, *desired.owners, PUBLIC}
    for key, roles in (("role", {grant.role}), ("default", grant.creators)):
        for role in sorted(roles - known):
            yield f"grants[{index}].{key}: {role} does not exist; declare it under roles"
    objects = server.contents.get(grant.database, TEMPLATE0).things
    existing = {obj.name for obj in objects if (obj.schema, obj.kind) == (grant.schema, grant.kind)}
    for name in sorted(grant.names - existing):
        yield f"grants[{index}].names: {grant.schema}.{name} does not exist in {grant.database}"


def _removal_problems(server: Server, desired: Desired) -> Iterator[str]:
    for name, drop_data in desired.absent_databases.items():
        actual = server.databases.get(name)
        if actual is not None and actual.closed and not actual.half_dropped and not drop_data:
            yield (
                f"databases.{name}: is declared absent, but does not allow connections, so its contents are unknown; "
                "set drop_data: true to drop it anyway"
            )
        count = server.contents[name].user_objects if name in server.contents else 0
        if count and not drop_data:
            yield (
                f"databases.{name}: is declared absent, but contains {count} tables, sequences or functions; "
                "set drop_data: true to drop them"
            )
    for name in sorted(desired.absent_roles & server.roles.keys()):
        for (database, kind), count in sorted(server.dependencies.get(name, {}).items()):
            actual = server.databases.get(database)
            if (
                actual is not None
                and (actual.half_dropped or actual.closed)
                and database not in desired.absent_databases
            ):
                yield (
                    f"roles.{name}: is declared absent, but has dependencies in the inaccessible database {database}; "
                    "drop that database first (state: absent), or allow connections to it"
                )
            elif kind == "o" and database not in desired.absent_databases:
                place = f"in database {database}" if database else "shared across the cluster"
                yield (
                    f"roles.{name}: is declared absent, but owns {count} objects {place}; reassign them first "
                    f"(REASSIGN OWNED BY {ident(name)} TO ...)"
                )


# --- The plan ----------------------------------------------------------------------------------------------------


def plan(server: Server, desired: Desired, verifier: Callable[[str], object] = scram.make) -> list[Statement]:
    """Return the statements in execution order; none if the server is already in the desired state.

    verifier: computes the SCRAM verifier of a password (with a random salt by default; tests use a fixed one).
    """
    regranter = Regranter(server)
    statements = list(_roles(server, desired, verifier))
    statements += [_create_database(one) for one in desired.databases.values() if one.name not in server.databases]
    for database in desired.databases.values():
        statements += _DatabasePlan(server, desired, database, regranter).statements()
    return [*statements, *_removals(server, desired, regranter)]


def _roles(server: Server, desired: Desired, verifier: Callable[[str], object]) -> Iterator[Statement]:
    for owner in sorted(desired.owners - desired.roles.keys() - server.roles.keys()):
        yield plain(f"CREATE ROLE {ident(owner)}")
    for name, role in desired.roles.items():
        actual = server.roles.get(name)
        clauses = " ".join(_attribute_clauses(role.attributes, actual.attributes if actual else Attributes()))
        if actual is None:
            yield plain(f"CREATE ROLE {ident(name)}{' WITH ' if clauses else ''}{clauses}")
        elif clauses:
            yield plain(f"ALTER ROLE {ident(name)} WITH {clauses}")
        actual = actual or ActualRole(Attributes())
        if role.password is not None and not scram.matches(actual.verifier, role.password):
            yield set_password(name, role.password if scram.parse(role.password) else str(verifier(role.password)))
        yield from _settings(role, actual)
    if server.version >= GRANTED_BY_SINCE:
        for name in desired.roles.keys() & server.roles.keys():
            yield from _inheritance(desired.roles[name], server.roles[name])
    yield from regrant_memberships(server, desired)
    for name, role in desired.roles.items():
        yield from _memberships(server, role, server.roles.get(name, ActualRole(Attributes())))


def _attribute_clauses(wanted: Attributes, actual: Attributes) -> Iterator[str]:
    for flag, word in FLAGS.items():
        if getattr(wanted, flag) != getattr(actual, flag):
            yield word if getattr(wanted, flag) else f"NO{word}"
    if wanted.connection_limit != actual.connection_limit:
        yield f"CONNECTION LIMIT {wanted.connection_limit}"
    if wanted.valid_until != actual.valid_until:
        if wanted.valid_until is None:
            yield "VALID UNTIL 'infinity'"
        else:
            yield f"VALID UNTIL {literal(datetime.fromtimestamp(wanted.valid_until, timezone.utc).isoformat())}"


def _settings(role: Role, actual: ActualRole) -> Iterator[Statement]:
    stored = {name.lower(): value for name, value in actual.settings.items()}
    for name, value in role.settings.items():
        if isinstance(value, tuple):
            same = name in stored and split_names(stored[name]) == value
            rendered = ", ".join(ident(item) for item in value) or "''"
        else:
            same = name in stored and guc.same(stored[name], value)
            rendered = literal(value)
        if not same:
            yield plain(f"ALTER ROLE {ident(role.name)} SET {_setting_name(name)} TO {rendered}")
    for name in sorted(stored.keys() - role.settings.keys()):
        yield plain(f"ALTER ROLE {ident(role.name)} RESET {_setting_name(name)}")


def _setting_name(name: str) -> str:
    """Quote each part of a setting name: `role` is a keyword, and `pgaudit.log` has two parts."""
    return ".".join(ident(part) for part in name.split("."))


def _inheritance(role: Role, actual: ActualRole) -> Iterator[Statement]:
    """Yield INHERIT changes for existing memberships: since PostgreSQL 16, the role attribute affects only new ones."""
    for group in sorted(role.member_of & actual.member_of.keys()):
        inherited = {grantor for grantor, options in actual.member_of[group].items() if "INHERIT" in options}
        # One grant with INHERIT is enough to inherit.
        wrong = actual.member_of[group].keys() if role.attributes.inherit and not inherited else inherited
        for grantor in sorted(wrong if bool(inherited) != role.attributes.inherit else ()):
            option = f"INHERIT {str(role.attributes.inherit).upper()}"
            yield plain(f"GRANT {ident(group)} TO {ident(role.name)} WITH {option} GRANTED BY {ident(grantor)}")


def _options(actual: ActualRole, group: str) -> frozenset[str]:
    """Return the options of a membership, from all of its grantors."""
    return frozenset[str]().union(*actual.member_of.get(group, {}).values())


def _memberships(server: Server, role: Role, actual: ActualRole) -> Iterator[Statement]:
    for group in sorted(role.member_of - actual.member_of.keys()):
        yield plain(f"GRANT {ident(group)} TO {ident(role.name)}")
    for group in sorted(role.admin_of):
        if "ADMIN" not in _options(actual, group):
            yield plain(f"GRANT {ident(group)} TO {ident(role.name)} WITH ADMIN OPTION")
    for group in sorted(actual.member_of.keys() - role.member_of):
        # Since PostgreSQL 16, a role gets this membership in each role that it creates, and needs it to drop that role.
        if role.admin_of and role.attributes.createrole and _options(actual, group) == {"ADMIN"}:
            continue
        yield from revoke_granted_by(server, role.name, group)
        for grantor in sorted(actual.member_of[group]):
            by = f" GRANTED BY {ident(grantor)}" if server.version >= GRANTED_BY_SINCE else ""
            yield plain(f"REVOKE {ident(group)} FROM {ident(role.name)}{by}")


def _create_database(database: Database) -> Statement:
    clauses = [f"CREATE DATABASE {ident(database.name)} OWNER {ident(database.owner)} TEMPLATE template0"]
    if database.encoding is not None:
        clauses.append(f"ENCODING {literal(database.encoding)}")
    if database.provider is not None:
        clauses.append(f"LOCALE_PROVIDER {database.provider}")
    if database.locale is not None:
        word = {"icu": "ICU_LOCALE", "builtin": "BUILTIN_LOCALE"}.get(database.provider or "", "LOCALE")
        clauses.append(f"{word} {literal(database.locale)}")
    if database.connection_limit != -1:
        clauses.append(f"CONNECTION LIMIT {database.connection_limit}")
    return plain(" ".join(clauses), autocommit=True)


def _fresh_database(database: Database) -> ActualDatabase:
    """Return the state after CREATE DATABASE, as the starting point for the rest of the plan."""
    acl = {PUBLIC: frozenset(("CONNECT", "TEMPORARY")), database.owner: frozenset(PRIVILEGES["database"])}
    return ActualDatabase(database.owner, "", "", (), database.connection_limit, acl)


def _acl_after_owner_change(acl: Acl, before: str, after: str) -> Acl:
    """Return the ACL after an ownership change, which transfers the old owner's privileges to the new owner."""
    if before == after:
        return acl
    rest = {role: privileges for role, privileges in acl.items() if role != before}
    return {**rest, after: rest.get(after, _NONE) | acl.get(before, _NONE)}


def _batches(groups: Mapping[frozenset[str], list[str]]) -> Iterator[tuple[frozenset[str], list[str]]]:
    for privileges, identities in sorted(groups.items(), key=lambda item: sorted(item[0])):
        if privileges:
            for start in range(0, len(identities), _BATCH):
                yield privileges, sorted(identities)[start : start + _BATCH]


class _DatabasePlan:
    """The plan for one database: its desired grants by level, and the grantees for which they are authoritative."""

    def __init__(self, server: Server, desired: Desired, database: Database, regranter: Regranter) -> None:
        self.database, self.regranter = database, regranter
        self.actual = server.databases.get(database.name) or _fresh_database(database)
        self.contents = server.contents.get(database.name, TEMPLATE0)
        self.grants = [grant for grant in desired.grants if grant.database == database.name]
        self.managed = frozenset(desired.roles)
        self.version = server.version

    def statements(self) -> Iterator[Statement]:
        """Yield the statements for the database, which run in one transaction."""
        database, actual, schemas = self.database, self.actual, self.contents.schemas
        target = f"DATABASE {ident(database.name)}"
        if actual.owner != database.owner:
            yield self._sql(f"ALTER {target} OWNER TO {ident(database.owner)}")
        if actual.connection_limit != database.connection_limit:
            yield self._sql(f"ALTER {target} CONNECTION LIMIT {database.connection_limit}")
        yield from self._schemas()
        yield from self._extensions()

        acl = _acl_after_owner_change(actual.acl, actual.owner, database.owner)
        yield from self._container_grants(target, acl, database.owner, self._on_database())
        for schema, owner in database.schemas.items():
            old_owner, acl = schemas.get(schema, (owner, {}))
            acl = _acl_after_owner_change(acl, old_owner, owner)
            yield from self._container_grants(f"SCHEMA {ident(schema)}", acl, owner, self._on_schema(schema))
        if "public" in schemas.keys() - database.schemas.keys():
            owner, acl = schemas["public"]
            acl = {PUBLIC: acl.get(PUBLIC, _NONE)}  # the schema is not declared, so other grantees are left alone
            yield from self._container_grants('SCHEMA "public"', acl, owner, {})
        yield from self._object_grants()
        yield from self._defaults()

    def _sql(self, sql: str) -> Statement:
        return plain(sql, self.database.name)

    def _grant(self, privileges: Iterable[str], target: str, role: str, head: str = "") -> Statement:
        return self._sql(f"{head}GRANT {privilege_list(privileges)} ON {target} TO {grantee(role)}")

    def _revoke(self, privileges: Iterable[str], target: str, role: str, head: str = "") -> Statement:
        return self._sql(f"{head}REVOKE {privilege_list(privileges)} ON {target} FROM {grantee(role)}")

    def _schemas(self) -> Iterator[Statement]:
        for schema, owner in self.database.schemas.items():
            if schema not in self.contents.schemas:
                yield self._sql(f"CREATE SCHEMA {ident(schema)} AUTHORIZATION {ident(owner)}")
            elif self.contents.schemas[schema][0] != owner:
                yield self._sql(f"ALTER SCHEMA {ident(schema)} OWNER TO {ident(owner)}")

    def _extensions(self) -> Iterator[Statement]:
        for name, desired in self.database.extensions.items():
            if name not in self.contents.extensions:
                place = f" SCHEMA {ident(desired.schema)}" if desired.schema else ""
                version = f" VERSION {literal(desired.version)}" if desired.version else ""
                yield self._sql(f"CREATE EXTENSION {ident(name)}{place}{version} CASCADE")
                continue
            schema, version = self.contents.extensions[name]
            if desired.schema is not None and desired.schema != schema:
                yield self._sql(f"ALTER EXTENSION {ident(name)} SET SCHEMA {ident(desired.schema)}")
            if desired.version is not None and desired.version != version:
                yield self._sql(f"ALTER EXTENSION {ident(name)} UPDATE TO {literal(desired.version)}")

    def _privileges(self, grant: Grant) -> frozenset[str]:
        """Return a grant's privileges, with ALL expanded for this server version."""
        if "ALL" not in grant.privileges:
            return grant.privileges
        return frozenset(PRIVILEGES[grant.kind]) - ({"MAINTAIN"} if self.version < MAINTAIN_SINCE else _NONE)

    def _on_database(self) -> Acl:
        desired: dict[str, frozenset[str]] = defaultdict(frozenset)
        for grant in self.grants:
            desired[grant.role] |= self._privileges(grant) if grant.kind == "database" else {"CONNECT"}
        return desired

    def _on_schema(self, schema: str) -> Acl:
        desired: dict[str, frozenset[str]] = defaultdict(frozenset)
        for grant in self.grants:
            if grant.schema == schema:
                desired[grant.role] |= self._privileges(grant) if grant.kind == "schema" else {"USAGE"}
        return desired

    def _surplus(self, role: str, have: frozenset[str], want: frozenset[str], target: str) -> frozenset[str]:
        """Return the privileges to revoke."""
        if role in self.managed:
            return have - want
        if role == PUBLIC and self.database.revoke_public:
            if target.startswith("DATABASE"):
                return have - want
            if target == 'SCHEMA "public"':
                return have & {"CREATE"} - want
        return _NONE

    def _container_grants(self, target: str, acl: Acl, owner: str, wanted: Acl) -> Iterator[Statement]:
        """Yield the grants on one database or schema, skipping the owner, which has all privileges."""
        for role in sorted({*acl, *wanted} - {owner}):
            have, want = acl.get(role, _NONE), wanted.get(role, _NONE)
            surplus = self._surplus(role, have, want, target)
            if surplus:
                yield from self.regranter.before_revoke(self.database.name, role, target, surplus)
                yield self._revoke(surplus, target, role)
            if want - have:
                yield self._grant(want - have, target, role)

    def _object_grants(self) -> Iterator[Statement]:
        """Yield the grants on tables, sequences and functions of the declared schemas."""
        groups: dict[tuple[str, str], list[SchemaObject]] = defaultdict(list)
        for obj in self.contents.things:
            groups[obj.schema, obj.kind].append(obj)
        for (schema, kind), objects in sorted(groups.items()):
            if schema not in self.database.schemas:
                continue
            grants = [grant for grant in self.grants if (grant.schema, grant.kind) == (schema, kind)]
            for role in sorted({grant.role for grant in grants} | self.managed):
                role_grants = [grant for grant in grants if grant.role == role]
                yield from self._role_object_grants(schema, kind, role, objects, role_grants)

    def _role_object_grants(
        self, schema: str, kind: str, role: str, objects: list[SchemaObject], grants: list[Grant]
    ) -> Iterator[Statement]:
        schema_wide = _NONE.union(*(self._privileges(grant) for grant in grants if not grant.names))
        lacking: set[str] = set()
        missing: dict[frozenset[str], list[str]] = defaultdict(list)
        surplus: dict[frozenset[str], list[str]] = defaultdict(list)
        for obj in objects:
            if obj.owner == role:
                continue
            have = obj.acl.get(role, _NONE)
            named = _NONE.union(*(self._privileges(grant) for grant in grants if obj.name in grant.names))
            lacking |= schema_wide - have
            missing[named - schema_wide - have].append(obj.identity)
            surplus[self._surplus(role, have, schema_wide | named, kind)].append(obj.identity)
        keyword = _KEYWORDS[kind]
        for privileges, identities in _batches(surplus):
            for identity in identities:
                yield from self.regranter.before_revoke(self.database.name, role, f"{keyword} {identity}", privileges)
            yield self._revoke(privileges, f"{keyword} {', '.join(identities)}", role)
        if lacking:
            yield self._grant(lacking, f"ALL {keyword}S IN SCHEMA {ident(schema)}", role)
        for privileges, identities in _batches(missing):
            yield self._grant(privileges, f"{keyword} {', '.join(identities)}", role)

    def _defaults(self) -> Iterator[Statement]:
        """Yield the default privileges in the declared schemas."""
        desired: dict[tuple[str, str, str], dict[str, frozenset[str]]] = defaultdict(lambda: defaultdict(frozenset))
        for grant in self.grants:
            for creator in grant.creators - {grant.role}:
                desired[creator, grant.schema, grant.kind][grant.role] |= self._privileges(grant)
        for key in sorted({*desired, *self.contents.defaults}):
            creator, schema, kind = key
            if schema not in self.database.schemas:
                continue
            acl, desired_acl = self.contents.defaults.get(key, {}), desired.get(key, {})
            head = f"ALTER DEFAULT PRIVILEGES FOR ROLE {ident(creator)} IN SCHEMA {ident(schema)} "
            for role in sorted({*acl, *desired_acl} - {creator}):
                have, want = acl.get(role, _NONE), desired_acl.get(role, _NONE)
                surplus = self._surplus(role, have, want, kind)
                if surplus:
                    yield self._revoke(surplus, f"{_KEYWORDS[kind]}S", role, head)
                if want - have:
                    yield self._grant(want - have, f"{_KEYWORDS[kind]}S", role, head)


def _removals(server: Server, desired: Desired, regranter: Regranter) -> Iterator[Statement]:
    for name in desired.absent_databases:
        if name in server.databases:
            if server.databases[name].template:
                yield plain(f"ALTER DATABASE {ident(name)} IS_TEMPLATE false")
            # Force the drop, because poolers keep sessions open indefinitely.
            yield plain(f"DROP DATABASE {ident(name)} WITH (FORCE)", autocommit=True)
    for name in sorted(desired.absent_roles & server.roles.keys()):
        # validate() ensured that the role owns nothing, so DROP OWNED only revokes its privileges: those in the current
        # database and those on shared objects.
        yield from revoke_granted_by(server, name)
        databases = {
            database for database, _kind in server.dependencies.get(name, {})
        } - desired.absent_databases.keys()
        for database in sorted(databases - {""}) or sorted(databases):
            yield from regranter.before_revoke(database, name)
            yield plain(f"DROP OWNED BY {ident(name)}", database or None)
        yield plain(f"DROP ROLE {ident(name)}")
