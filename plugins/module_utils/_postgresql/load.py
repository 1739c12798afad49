# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a PostgreSQL server's state into `Server`, and execute statements. This is the only layer that does I/O."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from itertools import groupby
from typing import Any, Optional

from .._host import ports
from . import driver
from .driver import query, rows
from .model import (
    FLAGS,
    Acl,
    ActualDatabase,
    ActualRole,
    Attributes,
    Capabilities,
    Contents,
    Delegated,
    Desired,
    SchemaObject,
    Server,
)
from .sql import Statement

#: Opens a connection to a database; None selects the database for cluster-wide statements.
Connect = Callable[[Optional[str]], Any]

#: Yields the address of each reachable member with a session on it.
Members = Callable[[], Iterable[tuple[str, Any]]]

#: Key of the advisory lock that serializes runs ("holdfast" in ASCII, truncated to 63 bits).
_LOCK = int.from_bytes(b"holdfast", "big") & (2**63 - 1)

#: SQLSTATE for an invalid setting value.
_INVALID_VALUE = "22023"

_ACL = """(
    SELECT coalesce(json_agg(json_build_array(
        CASE a.grantee WHEN 0 THEN 'public' ELSE pg_get_userbyid(a.grantee) END, a.privilege_type)), '[]')
    FROM aclexplode(coalesce({acl}, acldefault('{kind}', {owner}))) a)"""

_ROLES = """
SELECT r.rolname, r.rolcanlogin, r.rolsuper, r.rolcreatedb, r.rolcreaterole, r.rolreplication, r.rolbypassrls,
    r.rolinherit, r.rolconnlimit,
    CASE WHEN isfinite(r.rolvaliduntil) THEN extract(epoch FROM r.rolvaliduntil)::float8 END,
    CASE WHEN r.rolname = ANY(%s) THEN r.rolpassword END,
    (SELECT coalesce(
            json_agg(json_build_array(pg_get_userbyid(m.roleid), pg_get_userbyid(m.grantor), row_to_json(m))), '[]')
        FROM pg_auth_members m WHERE m.member = r.oid),
    (SELECT s.setconfig FROM pg_db_role_setting s WHERE s.setrole = r.oid AND s.setdatabase = 0)
FROM pg_authid r
"""

_DATABASES = """
SELECT d.datname, pg_get_userbyid(d.datdba), pg_encoding_to_char(d.encoding), d.datcollate, d.datctype,
    {provider}, {locale}, d.datconnlimit, {acl}, d.datconnlimit = -2, NOT d.datallowconn, d.datistemplate
FROM pg_database d
"""

_AVAILABLE = "SELECT name, array_agg(version) FROM pg_available_extension_versions GROUP BY name"

_SCHEMAS = f"""
SELECT n.nspname, pg_get_userbyid(n.nspowner), {_ACL.format(acl="n.nspacl", kind="n", owner="n.nspowner")}
FROM pg_namespace n WHERE n.nspname !~ '^pg_(toast|temp)'
"""  # noqa: S608 - no external input

_EXTENSIONS = """
SELECT e.extname, n.nspname, e.extversion FROM pg_extension e JOIN pg_namespace n ON n.oid = e.extnamespace
"""

# GRANT does not accept ORDER BY in an aggregate's argument list, only the types.
_ROUTINE = """format('%%I.%%I(%%s)', n.nspname, p.proname,
    CASE p.prokind WHEN 'a' THEN oidvectortypes(p.proargtypes) ELSE pg_get_function_identity_arguments(p.oid) END)"""

_OBJECTS = f"""
SELECT CASE c.relkind WHEN 'S' THEN 'sequences' ELSE 'tables' END, n.nspname, c.relname,
    format('%%I.%%I', n.nspname, c.relname), pg_get_userbyid(c.relowner),
    CASE c.relkind WHEN 'S' THEN {_ACL.format(acl="c.relacl", kind="s", owner="c.relowner")}
        ELSE {_ACL.format(acl="c.relacl", kind="r", owner="c.relowner")} END
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
WHERE c.relkind IN ('r', 'v', 'm', 'f', 'p', 'S') AND n.nspname = ANY(%(schemas)s)
UNION ALL
SELECT 'functions', n.nspname, p.proname, {_ROUTINE},
    pg_get_userbyid(p.proowner), {_ACL.format(acl="p.proacl", kind="f", owner="p.proowner")}
FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace WHERE n.nspname = ANY(%(schemas)s)
"""  # noqa: S608 - no external input

_DEFAULTS = """
SELECT pg_get_userbyid(d.defaclrole), n.nspname,
    CASE d.defaclobjtype WHEN 'r' THEN 'tables' WHEN 'S' THEN 'sequences' ELSE 'functions' END,
    (SELECT coalesce(json_agg(json_build_array(
        CASE a.grantee WHEN 0 THEN 'public' ELSE pg_get_userbyid(a.grantee) END, a.privilege_type)), '[]')
     FROM aclexplode(d.defaclacl) a)
FROM pg_default_acl d JOIN pg_namespace n ON n.oid = d.defaclnamespace WHERE d.defaclobjtype IN ('r', 'S', 'f')
"""

_DELEGATED = f"""
SELECT o.target, a.privilege_type, CASE a.grantee WHEN 0 THEN 'public' ELSE pg_get_userbyid(a.grantee) END,
    bool_or(a.is_grantable)
FROM (
    SELECT 'DATABASE "' || replace(datname, '"', '""') || '"' AS target, datdba AS owner, datacl AS acl
        FROM pg_database WHERE datname = current_database()
    UNION ALL SELECT 'SCHEMA "' || replace(nspname, '"', '""') || '"', nspowner, nspacl FROM pg_namespace
    UNION ALL SELECT CASE c.relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END
            || format('%%I.%%I', n.nspname, c.relname), c.relowner, c.relacl
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.relacl IS NOT NULL
    UNION ALL SELECT 'ROUTINE ' || {_ROUTINE}, p.proowner, p.proacl
        FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace WHERE p.proacl IS NOT NULL
) o, aclexplode(o.acl) a
WHERE a.grantee <> o.owner AND EXISTS (
    SELECT FROM aclexplode(o.acl) x WHERE x.grantor <> o.owner AND x.privilege_type = a.privilege_type)
GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
"""  # noqa: S608 - no external input

_USER_OBJECTS = """
SELECT count(*) FROM (
    SELECT c.oid, c.relnamespace AS schema, 'pg_class'::regclass AS class FROM pg_class c
        WHERE c.relkind IN ('r', 'v', 'm', 'f', 'p', 'S')
    UNION ALL SELECT p.oid, p.pronamespace, 'pg_proc'::regclass FROM pg_proc p
) o JOIN pg_namespace n ON n.oid = o.schema
WHERE n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'
    AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = o.class AND d.objid = o.oid AND d.deptype = 'e')
"""

_DEPENDENCIES = """
SELECT r.rolname, coalesce(d.datname, ''), CASE s.deptype WHEN 'o' THEN 'o' ELSE 'a' END, count(*)
FROM pg_shdepend s JOIN pg_authid r ON r.oid = s.refobjid LEFT JOIN pg_database d ON d.oid = s.dbid
    -- What it may do with a database itself is looked at, and taken away, inside of it.
    OR (s.deptype <> 'o' AND s.classid = 'pg_database'::regclass AND d.oid = s.objid
        AND d.datallowconn AND d.datconnlimit <> -2)
WHERE s.refclassid = 'pg_authid'::regclass AND r.rolname = ANY(%(roles)s)
    AND NOT (s.classid = 'pg_database'::regclass
        AND s.objid IN (SELECT oid FROM pg_database WHERE datname = ANY(%(databases)s)))
    AND s.classid <> 'pg_auth_members'::regclass
GROUP BY 1, 2, 3
"""


class ServerError(Exception):
    """The server is unreachable or rejected a statement. Earlier statements in other databases are committed."""


def _acl(pairs: Iterable[Sequence[str]]) -> Acl:
    grouped: dict[str, set[str]] = {}
    for grantee, privilege in pairs:
        grouped.setdefault(grantee, set()).add(privilege)
    return {grantee: frozenset(privileges) for grantee, privileges in grouped.items()}


def read(connect: Connect, desired: Desired, members: Members) -> Server:
    """Read the state that the plan needs, with one session for the cluster and one per affected database.

    The members are queried only if a database with a locale, or an extension, must be created.
    """
    with closing(connect(None)) as connection:
        version, user = connection.server_version, rows(connection, "SELECT current_user")[0][0]
        if not rows(connection, "SELECT rolsuper FROM pg_roles WHERE rolname = current_user")[0][0]:
            # Only a superuser can read passwords; validate() reports the problem.
            return Server(version, user, {user: ActualRole(Attributes())}, {}, {}, {})
        roles = {row[0]: _role(row) for row in rows(connection, _ROLES, [sorted(desired.roles)])}
        databases = {row[0]: _database(row) for row in rows(connection, _databases_sql(version))}
        available = {name: frozenset(versions) for name, versions in rows(connection, _AVAILABLE)}
        dependencies: dict[str, dict[tuple[str, str], int]] = {}
        values = {"roles": sorted(desired.absent_roles), "databases": sorted(desired.absent_databases)}
        for role, database, kind, count in rows(connection, _DEPENDENCIES, values) if desired.absent_roles else ():
            dependencies.setdefault(role, {})[database, kind] = count
        icu = _icu(connection, version, _differing_icu_locales(desired, databases))
    contents = {}
    dependent_databases = {database for counts in dependencies.values() for database, _kind in counts}
    usable = {name for name, database in databases.items() if not database.half_dropped and not database.closed}
    for name in sorted(usable & {*desired.databases, *desired.absent_databases, *dependent_databases}):
        with closing(connect(name)) as connection:
            schemas = sorted(desired.databases[name].schemas) if name in desired.databases else []
            contents[name] = _contents(connection, schemas)
    locales, extensions = _new_requirements(desired, databases, contents)
    capabilities = (
        {host: _read_capabilities(session, locales) for host, session in members()} if locales or extensions else {}
    )
    return Server(version, user, roles, databases, available, contents, dependencies, icu, capabilities)


def _new_requirements(
    desired: Desired, databases: Mapping[str, ActualDatabase], contents: Mapping[str, Contents]
) -> tuple[set[str], set[str]]:
    """Return the libc locales and the extensions that new objects need on every member."""
    locales = {
        item.locale
        for item in desired.databases.values()
        if item.locale and item.provider in (None, "libc") and item.name not in databases
    }
    installed = {name: content.extensions.keys() for name, content in contents.items()}
    extensions = {
        name for item in desired.databases.values() for name in item.extensions.keys() - installed.get(item.name, ())
    }
    return locales, extensions


def _read_capabilities(connection: Any, locales: Iterable[str]) -> Capabilities:
    available = {name: frozenset(versions) for name, versions in rows(connection, _AVAILABLE)}
    return Capabilities(available, frozenset(locale for locale in locales if not _has_locale(connection, locale)))


def _has_locale(connection: Any, locale: str) -> bool:
    """Return whether the running server recognizes a locale; it misses those generated after it started."""
    try:
        # Setting any locale parameter calls libc, and this one also works on a standby.
        rows(connection, "SELECT set_config('lc_monetary', %s, true)", [locale])
    except driver.Error as error:
        if error.pgcode != _INVALID_VALUE:
            raise
        return False
    finally:
        connection.rollback()
    return True


def _differing_icu_locales(desired: Desired, databases: Mapping[str, ActualDatabase]) -> set[str]:
    """Return the declared locales that differ in spelling from the ICU locale of the existing database."""
    return {
        item.locale
        for item in desired.databases.values()
        if item.locale and item.name in databases and databases[item.name].provider == "icu"
        if item.locale not in databases[item.name].locales
    }


def _icu(connection: Any, version: int, locales: Iterable[str]) -> dict[str, str]:
    """Return the server's canonical names for ICU locales, which PostgreSQL 16 and later store as language tags.

    Each name is read from a temporary collation that is rolled back immediately.
    """
    column = "colllocale" if version >= 170000 else "colliculocale"
    names = {}
    for locale in sorted(locales) if version >= 160000 else ():
        query(connection, "CREATE COLLATION pg_temp.holdfast (provider = icu, locale = %s)", [locale])
        sql = f"SELECT {column} FROM pg_collation WHERE collnamespace = pg_my_temp_schema()"  # noqa: S608 - a constant
        names[locale] = rows(connection, sql)[0][0]
        connection.rollback()
    return names


def _role(row: Sequence[Any]) -> ActualRole:
    members: dict[str, dict[str, frozenset[str]]] = {}
    for group, grantor, options in row[11]:
        columns = {"ADMIN": "admin_option", "INHERIT": "inherit_option", "SET": "set_option"}
        members.setdefault(group, {})[grantor] = frozenset(word for word, key in columns.items() if options.get(key))
    return ActualRole(
        attributes=Attributes(**dict(zip(FLAGS, row[1:8])), connection_limit=row[8], valid_until=row[9]),
        verifier=row[10],
        member_of=members,
        settings=dict(item.split("=", 1) for item in row[12] or ()),
    )


def _databases_sql(version: int) -> str:
    """Return the query for this version: 15 added locale providers, and 17 a common column for their locale."""
    locale = "d.datlocale" if version >= 170000 else "d.daticulocale" if version >= 150000 else "NULL"
    return _DATABASES.format(
        provider="d.datlocprovider" if version >= 150000 else "'c'",
        locale=locale,
        acl=_ACL.format(acl="d.datacl", kind="d", owner="d.datdba"),
    )


def _database(row: Sequence[Any]) -> ActualDatabase:
    provider = {"c": "libc", "i": "icu", "b": "builtin"}.get(row[5], row[5])
    return ActualDatabase(
        owner=row[1],
        encoding=row[2],
        provider=provider,
        locales=(row[3], row[4]) if provider == "libc" else (row[6] or "",),
        connection_limit=row[7],
        acl=_acl(row[8]),
        half_dropped=row[9],
        closed=row[10],
        template=row[11],
    )


def _contents(connection: Any, schemas: list[str]) -> Contents:
    objects = rows(connection, _OBJECTS, {"schemas": schemas}) if schemas else []
    return Contents(
        schemas={name: (owner, _acl(pairs)) for name, owner, pairs in rows(connection, _SCHEMAS)},
        extensions={name: (schema, version) for name, schema, version in rows(connection, _EXTENSIONS)},
        things=tuple(
            SchemaObject(kind, schema, name, identity, owner, _acl(pairs))
            for kind, schema, name, identity, owner, pairs in objects
        ),
        defaults={tuple(row[:3]): _acl(row[3]) for row in rows(connection, _DEFAULTS)},
        user_objects=rows(connection, _USER_OBJECTS)[0][0],
        delegated=_delegated(rows(connection, _DELEGATED, ())),
    )


def _delegated(grants_by_target: Iterable[Sequence[Any]]) -> tuple[Delegated, ...]:
    return tuple(
        Delegated(target, privilege, {name: grants for _target, _privilege, name, grants in group})
        for (target, privilege), group in groupby(grants_by_target, key=lambda row: (row[0], row[1]))
    )


def execute(connect: Connect, statements: Sequence[Statement]) -> None:
    """Execute the statements, with one transaction per database.

    Raises ServerError with the redacted statement and the server's error.
    """
    for (database, autocommit), group in groupby(statements, key=lambda item: (item.database, item.autocommit)):
        with closing(connect(database)) as connection:
            connection.autocommit = autocommit
            shown = ""
            try:
                for statement in group:
                    shown = statement.shown
                    query(connection, statement.sql)
                if not autocommit:
                    shown = "COMMIT"
                    connection.commit()
            except driver.Error as reason:
                detail = f"{f'database {database}' if database else 'the cluster'}: {shown}: {_error_text(reason)}"
                raise ServerError(f"stopped at a failed statement; fix the cause and rerun. {detail}") from None


def _error_text(reason: Exception) -> str:
    """Return the server's error without the line that quotes the statement, which may contain a verifier."""
    diagnostics = getattr(reason, "diag", None)
    parts = [getattr(diagnostics, key, None) for key in ("message_primary", "message_detail", "message_hint")]
    return "; ".join(part for part in parts if part) or type(reason).__name__


@contextmanager
def advisory_lock(connect: Connect) -> Iterator[None]:
    """Hold the advisory lock that serializes runs. Raises ServerError if another run holds it for more than 15 s."""
    with closing(connect(None)) as connection:
        connection.autocommit = True
        try:
            rows(connection, "SELECT pg_advisory_lock(%s)", [_LOCK])
        except driver.Error as reason:
            raise ServerError(f"another run is in progress on this cluster: {_error_text(reason)}") from None
        yield


def is_listening(hosts: Iterable[str], port: int) -> bool:
    """Return whether a server listens at any of the addresses; a path is a Unix socket directory."""
    return any(_has_socket(host, port) if host.startswith("/") else ports.is_open(host, port) for host in hosts)


def _has_socket(directory: str, port: int) -> bool:
    with socket.socket(socket.AF_UNIX) as channel:
        try:
            channel.connect(f"{directory}/.s.PGSQL.{port}")
        except OSError:
            return False
    return True
