# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planning SQL statements from the current state of the server and the desired state."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import scram
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.model import (
    EMPTY_SERVER,
    PRIVILEGES,
    TEMPLATE0,
    ActualDatabase,
    ActualRole,
    Attributes,
    Capabilities,
    Contents,
    Delegated,
    Desired,
    DesiredError,
    SchemaObject,
    Server,
    parse,
)
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.sql import ident, literal
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.state import plan, validate

ADMIN = ActualRole(Attributes(login=True, superuser=True))


def _acl(**roles: str) -> Mapping[str, frozenset[str]]:
    return {role: frozenset(privileges.split()) for role, privileges in roles.items()}


def _granted(*grantors: str, options: str = "INHERIT SET", group: str = "d") -> Mapping[str, Any]:
    """A membership in group, with the same options from each grantor."""
    return {group: {grantor: frozenset(options.split()) for grantor in grantors}}


def _database(owner: str = "d", **values: Any) -> ActualDatabase:
    acl = {owner: frozenset(PRIVILEGES["database"])}
    return replace(ActualDatabase(owner, "UTF8", "libc", ("C.UTF-8", "C.UTF-8"), -1, acl), **values)


def _server(**values: Any) -> Server:
    """A server with role r, database d and schema s. Role d owns the database and the schema."""
    contents = Contents(
        schemas={"public": TEMPLATE0.schemas["public"], "s": ("d", _acl(d="CREATE USAGE"))},
        extensions=TEMPLATE0.extensions,
    )
    server = Server(
        version=170004,
        user="postgres",
        roles={"postgres": ADMIN, "d": ActualRole(Attributes()), "r": ActualRole(Attributes())},
        databases={"postgres": _database("postgres"), "d": _database()},
        available={"plpgsql": frozenset(("1.0",)), "pg_trgm": frozenset(("1.5", "1.6"))},
        contents={"d": contents},
    )
    return replace(server, **values)


def _with(contents: Mapping[str, Any], **values: Any) -> Server:
    server = _server(**values)
    return replace(server, contents={"d": replace(server.contents["d"], **contents)})


def _desired(
    database: Mapping[str, Any] | None = None, role: Mapping[str, Any] | None = None, *grants: Mapping[str, Any]
) -> Desired:
    databases = {} if database is None else {"d": {"schemas": ["s"], **database}}
    roles = {} if role is None else {"r": role}
    return parse(databases, roles, [{"role": "r", "database": "d", **grant} for grant in grants])


def _sql(server: Server, desired: Desired) -> list[str]:
    validate(server, desired)
    return [item.sql for item in plan(server, desired, verifier=lambda password: f"verifier of {password}")]


def _table(name: str = "t", owner: str = "d", **acl: str) -> SchemaObject:
    return SchemaObject("tables", "s", name, f"s.{name}", owner, _acl(**acl))


def test_plan_creates_roles_database_and_grants_on_an_empty_server() -> None:
    desired = parse(
        {
            "orders": {
                "schemas": ["orders"],
                "extensions": {"pg_trgm": {"schema": "orders", "version": "1.6"}},
                "connection_limit": 50,
                "encoding": "UTF8",
                "locale": "C.UTF-8",
                "provider": "builtin",
            }
        },
        {
            "app": {"password": "p", "member_of": ["orders"], "connection_limit": 40, "settings": {"role": "orders"}},
            "reporting": {"login": True, "valid_until": "2030-01-01"},
        },
        [
            {
                "role": "reporting",
                "database": "orders",
                "schema": "orders",
                "objects": "tables",
                "privileges": ["SELECT"],
                "default": True,
            }
        ],
    )
    statements = plan(EMPTY_SERVER, desired, verifier=lambda _: "VERIFIER")
    assert [(item.database, item.sql, item.autocommit) for item in statements] == [
        (None, 'CREATE ROLE "orders"', False),
        (None, 'CREATE ROLE "app" WITH LOGIN CONNECTION LIMIT 40', False),
        (None, "ALTER ROLE \"app\" PASSWORD 'VERIFIER'", False),
        (None, 'ALTER ROLE "app" SET "role" TO \'orders\'', False),
        (None, "CREATE ROLE \"reporting\" WITH LOGIN VALID UNTIL '2030-01-01T00:00:00+00:00'", False),
        (None, 'GRANT "orders" TO "app"', False),
        (
            None,
            'CREATE DATABASE "orders" OWNER "orders" TEMPLATE template0 ENCODING \'UTF8\' LOCALE_PROVIDER builtin '
            "BUILTIN_LOCALE 'C.UTF-8' CONNECTION LIMIT 50",
            True,
        ),
        ("orders", 'CREATE SCHEMA "orders" AUTHORIZATION "orders"', False),
        ("orders", 'CREATE EXTENSION "pg_trgm" SCHEMA "orders" VERSION \'1.6\' CASCADE', False),
        ("orders", 'REVOKE CONNECT, TEMPORARY ON DATABASE "orders" FROM PUBLIC', False),
        ("orders", 'GRANT CONNECT ON DATABASE "orders" TO "reporting"', False),
        ("orders", 'GRANT USAGE ON SCHEMA "orders" TO "reporting"', False),
        (
            "orders",
            'ALTER DEFAULT PRIVILEGES FOR ROLE "orders" IN SCHEMA "orders" GRANT SELECT ON TABLES TO "reporting"',
            False,
        ),
    ]
    shown = " ".join(item.shown for item in statements)
    assert "VERIFIER" not in shown
    assert "(verifier, not shown)" in shown


# --- Roles ---------------------------------------------------------------------------------------------------------

PENCIL = str(scram.make("pencil"))


@pytest.mark.parametrize(
    ("actual", "declared", "statements"),
    [
        (ActualRole(Attributes()), {}, []),
        (ActualRole(Attributes(login=True)), {}, ['ALTER ROLE "r" WITH NOLOGIN']),
        (
            ActualRole(Attributes(superuser=True, connection_limit=5)),
            {"login": True, "inherit": False},
            ['ALTER ROLE "r" WITH LOGIN NOSUPERUSER NOINHERIT CONNECTION LIMIT -1'],
        ),
        (ActualRole(Attributes(valid_until=60)), {"valid_until": "1970-01-01T00:01:00Z"}, []),
        (ActualRole(Attributes(valid_until=60)), {}, ["ALTER ROLE \"r\" WITH VALID UNTIL 'infinity'"]),
        (
            ActualRole(Attributes()),
            {"valid_until": "1970-01-01T00:01:00Z"},
            ["ALTER ROLE \"r\" WITH VALID UNTIL '1970-01-01T00:01:00+00:00'"],
        ),
        # Passwords.
        (ActualRole(Attributes(login=True), PENCIL), {"password": "pencil"}, []),
        (ActualRole(Attributes(login=True), PENCIL), {"login": True}, []),
        (ActualRole(Attributes(login=True), PENCIL), {"password": PENCIL}, []),
        (
            ActualRole(Attributes(login=True), PENCIL),
            {"password": "other"},
            ["ALTER ROLE \"r\" PASSWORD 'verifier of other'"],
        ),
        (
            ActualRole(Attributes(login=True), "md5" + "0" * 32),
            {"password": "pencil"},
            ["ALTER ROLE \"r\" PASSWORD 'verifier of pencil'"],
        ),
        (ActualRole(Attributes(login=True)), {"password": PENCIL}, [f"ALTER ROLE \"r\" PASSWORD '{PENCIL}'"]),
        # Settings.
        (
            ActualRole(Attributes(), settings={"work_mem": "4MB", "old": "1"}),
            {"settings": {"work_mem": "4096kB", "jit": False}},
            ['ALTER ROLE "r" SET "jit" TO \'off\'', 'ALTER ROLE "r" RESET "old"'],
        ),
        (
            ActualRole(Attributes(), settings={"search_path": '"$user", public'}),
            {"settings": {"search_path": ["$user", "public"]}},
            [],
        ),
        (
            ActualRole(Attributes(), settings={"search_path": '"$user", public'}),
            {"settings": {"search_path": ["public", "$user"]}},
            ['ALTER ROLE "r" SET "search_path" TO "public", "$user"'],
        ),
        (ActualRole(Attributes(), settings={"search_path": '""'}), {"settings": {"search_path": []}}, []),
        (
            ActualRole(Attributes(), settings={"TimeZone": "UTC"}),
            {"settings": {"timezone": "UTC", "pgaudit.log": "it's"}},
            ['ALTER ROLE "r" SET "pgaudit"."log" TO \'it\'\'s\''],
        ),
        # Memberships.
        (ActualRole(Attributes(), member_of=_granted("postgres")), {"member_of": ["d"]}, []),
        (
            ActualRole(Attributes(), member_of=_granted("a", "postgres")),
            {"member_of": ["d"], "inherit": False},
            [
                'ALTER ROLE "r" WITH NOINHERIT',
                'GRANT "d" TO "r" WITH INHERIT FALSE GRANTED BY "a"',
                'GRANT "d" TO "r" WITH INHERIT FALSE GRANTED BY "postgres"',
            ],
        ),
        (
            ActualRole(Attributes(inherit=False), member_of=_granted("a", options="SET")),
            {"member_of": ["d"], "inherit": False},
            [],
        ),
        (
            ActualRole(Attributes(), member_of=_granted("a", options="ADMIN SET")),
            {"member_of": ["d"]},
            ['GRANT "d" TO "r" WITH INHERIT TRUE GRANTED BY "a"'],
        ),
        (
            ActualRole(Attributes()),
            {"member_of": ["d", "pg_monitor"]},
            ['GRANT "d" TO "r"', 'GRANT "pg_monitor" TO "r"'],
        ),
        (
            ActualRole(Attributes(), member_of=_granted("a", "postgres")),
            {},
            ['REVOKE "d" FROM "r" GRANTED BY "a"', 'REVOKE "d" FROM "r" GRANTED BY "postgres"'],
        ),
    ],
)
def test_plan_reconciles_role_attributes_password_settings_and_groups(
    actual: ActualRole, declared: dict[str, Any], statements: list[str]
) -> None:
    server = _server()
    monitor = ActualRole(Attributes())
    assert _sql(
        replace(server, roles={**server.roles, "r": actual, "pg_monitor": monitor}), _desired(None, declared)
    ) == (statements)


def test_memberships_before_16_have_no_grantor() -> None:
    server = _server(version=150000)
    actual = ActualRole(Attributes(), member_of=_granted("a"))
    assert _sql(replace(server, roles={**server.roles, "r": actual}), _desired(None, {})) == ['REVOKE "d" FROM "r"']


@pytest.mark.parametrize(
    ("declared", "statements"),
    [
        ({"admin_of": ["d"]}, ['GRANT "d" TO "r" WITH ADMIN OPTION']),
        ({"member_of": ["d"]}, ['REVOKE "temporary" FROM "r" GRANTED BY "postgres"']),
    ],
)
def test_an_administrator_of_groups_keeps_the_roles_that_it_created(declared, statements) -> None:
    server = _server()
    groups = {"d": {"postgres": frozenset({"INHERIT", "SET"})}, "temporary": {"postgres": frozenset({"ADMIN"})}}
    actual = ActualRole(Attributes(createrole=True), member_of=groups)
    desired = _desired(None, {"createrole": True, **declared})
    assert _sql(replace(server, roles={**server.roles, "r": actual}), desired) == statements


def test_an_undeclared_role_is_left_alone() -> None:
    server = _server()
    other = ActualRole(Attributes(superuser=True), settings={"x": "1"}, member_of=_granted("postgres"))
    assert _sql(replace(server, roles={**server.roles, "other": other}), _desired({"revoke_public": False})) == []


# --- Databases and schemas -----------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("server", "declared", "statements"),
    [
        (_server(), {}, []),
        (_server(), {"encoding": "utf8", "locale": "C.utf8", "provider": "libc"}, []),
        (
            _server(),
            {"owner": "r", "connection_limit": 5},
            [
                'ALTER DATABASE "d" OWNER TO "r"',
                'ALTER DATABASE "d" CONNECTION LIMIT 5',
                'ALTER SCHEMA "s" OWNER TO "r"',
            ],
        ),
        (_server(), {"schemas": ["s", "t"]}, ['CREATE SCHEMA "t" AUTHORIZATION "d"']),
        (_server(), {"schemas": {"s": {"owner": "r"}}}, ['ALTER SCHEMA "s" OWNER TO "r"']),
        (_server(), {"schemas": []}, []),
        (_server(), {"schemas": {"public": {"owner": "d"}}}, ['ALTER SCHEMA "public" OWNER TO "d"']),
        (_server(), {"extensions": ["plpgsql"]}, []),
        (_server(), {"extensions": ["pg_trgm"]}, ['CREATE EXTENSION "pg_trgm" CASCADE']),
        (
            _with({"extensions": {"pg_trgm": ("public", "1.5")}}),
            {"extensions": {"pg_trgm": {"schema": "s", "version": "1.6"}}},
            ['ALTER EXTENSION "pg_trgm" SET SCHEMA "s"', "ALTER EXTENSION \"pg_trgm\" UPDATE TO '1.6'"],
        ),
        (_with({"extensions": {"pg_trgm": ("public", "1.5")}}), {"extensions": ["pg_trgm"]}, []),
        # PUBLIC.
        (
            _server(databases={"d": _database(acl=_acl(d="CREATE CONNECT TEMPORARY", public="CONNECT TEMPORARY"))}),
            {},
            ['REVOKE CONNECT, TEMPORARY ON DATABASE "d" FROM PUBLIC'],
        ),
        (
            _server(databases={"d": _database(acl=_acl(d="CREATE CONNECT TEMPORARY", public="CONNECT TEMPORARY"))}),
            {"revoke_public": False},
            [],
        ),
        (
            _with({"schemas": {"public": ("pg_database_owner", _acl(public="CREATE USAGE")), "s": ("d", {})}}),
            {},
            ['REVOKE CREATE ON SCHEMA "public" FROM PUBLIC'],
        ),
        (
            _with({"schemas": {"public": ("pg_database_owner", _acl(public="CREATE USAGE")), "s": ("d", {})}}),
            {"revoke_public": False},
            [],
        ),
        (_with({"schemas": {"s": ("d", _acl(public="USAGE"))}}), {}, []),
        (_with({"schemas": {"public": ("x", _acl(public="USAGE", r="CREATE")), "s": ("d", {})}}), {}, []),
        # Grants to other roles are not managed.
        (_server(databases={"d": _database(acl=_acl(d="CREATE CONNECT TEMPORARY", other="CONNECT"))}), {}, []),
    ],
)
def test_plan_reconciles_database_schemas_extensions_and_public_access(
    server: Server, declared: dict[str, Any], statements: list[str]
) -> None:
    assert _sql(server, _desired(declared)) == statements


# --- Grants --------------------------------------------------------------------------------------------------------

SELECT = {"schema": "s", "objects": "tables", "privileges": ["SELECT"]}
ACCESS_GRANTS = ['GRANT CONNECT ON DATABASE "d" TO "r"', 'GRANT USAGE ON SCHEMA "s" TO "r"']


def _server_with_access(*things: SchemaObject, **contents: Any) -> Server:
    """A server on which r already has CONNECT on d and USAGE on s."""
    schemas = {"public": TEMPLATE0.schemas["public"], "s": ("d", _acl(d="CREATE USAGE", r="USAGE"))}
    databases = {"d": _database(acl=_acl(d="CREATE CONNECT TEMPORARY", r="CONNECT"))}
    return _with({"schemas": schemas, "things": things, **contents}, databases=databases)


@pytest.mark.parametrize(
    ("server", "grants", "statements"),
    [
        (_server(), [{"privileges": ["CONNECT"]}], ['GRANT CONNECT ON DATABASE "d" TO "r"']),
        (_server(), [{"privileges": ["ALL"]}], ['GRANT CONNECT, CREATE, TEMPORARY ON DATABASE "d" TO "r"']),
        (_server(), [SELECT], ACCESS_GRANTS),
        (_server_with_access(), [SELECT], []),
        (_server_with_access(), [], ['REVOKE CONNECT ON DATABASE "d" FROM "r"', 'REVOKE USAGE ON SCHEMA "s" FROM "r"']),
        (
            _server_with_access(),
            [{"schema": "s", "privileges": ["CREATE"]}],
            ['REVOKE USAGE ON SCHEMA "s" FROM "r"', 'GRANT CREATE ON SCHEMA "s" TO "r"'],
        ),
        # All tables of a schema.
        (
            _server_with_access(_table("t"), _table("u", r="SELECT")),
            [SELECT],
            ['GRANT SELECT ON ALL TABLES IN SCHEMA "s" TO "r"'],
        ),
        (_server_with_access(_table("t", r="SELECT"), _table("u", r="SELECT")), [SELECT], []),
        (
            _server_with_access(
                _table("t", r="SELECT INSERT"), _table("u", r="SELECT DELETE"), _table("v", r="SELECT INSERT")
            ),
            [SELECT],
            ['REVOKE DELETE ON TABLE s.u FROM "r"', 'REVOKE INSERT ON TABLE s.t, s.v FROM "r"'],
        ),
        (
            _server_with_access(_table("t", r="SELECT")),
            [{**SELECT, "privileges": ["INSERT"]}, {**SELECT, "privileges": ["UPDATE"]}],
            [
                'REVOKE SELECT ON TABLE s.t FROM "r"',
                'GRANT INSERT, UPDATE ON ALL TABLES IN SCHEMA "s" TO "r"',
            ],
        ),
        # A role needs no grant on its own tables, and its privileges on them are not revoked.
        (_server_with_access(_table("t", owner="r", r="SELECT INSERT")), [SELECT], []),
        (_server_with_access(_table("t", r="SELECT", other="DELETE")), [SELECT], []),
        # Named tables.
        (
            _server_with_access(_table("t"), _table("u")),
            [{**SELECT, "names": ["t"]}],
            ['GRANT SELECT ON TABLE s.t TO "r"'],
        ),
        (
            _server_with_access(_table("t"), _table("u", r="SELECT")),
            [{**SELECT, "names": ["t"]}],
            ['REVOKE SELECT ON TABLE s.u FROM "r"', 'GRANT SELECT ON TABLE s.t TO "r"'],
        ),
        (
            _server_with_access(_table("t"), _table("u", r="SELECT")),
            [SELECT, {**SELECT, "privileges": ["INSERT"], "names": ["t", "u"]}],
            [
                'GRANT SELECT ON ALL TABLES IN SCHEMA "s" TO "r"',
                'GRANT INSERT ON TABLE s.t, s.u TO "r"',
            ],
        ),
        # Overloaded functions share one name.
        (
            _server_with_access(
                SchemaObject("functions", "s", "f", "s.f(integer)", "d", {}),
                SchemaObject("functions", "s", "f", "s.f()", "d", {}),
            ),
            [{"schema": "s", "objects": "functions", "privileges": ["EXECUTE"], "names": ["f"]}],
            ['GRANT EXECUTE ON ROUTINE s.f(), s.f(integer) TO "r"'],
        ),
        (
            _server_with_access(SchemaObject("sequences", "s", "q", "s.q", "d", {}), _table("t", r="SELECT")),
            [{"schema": "s", "objects": "sequences", "privileges": ["ALL"]}, SELECT],
            ['GRANT SELECT, UPDATE, USAGE ON ALL SEQUENCES IN SCHEMA "s" TO "r"'],
        ),
        (
            _server_with_access(_table("t")),
            [{**SELECT, "privileges": ["ALL"]}],
            [
                "GRANT DELETE, INSERT, MAINTAIN, REFERENCES, SELECT, TRIGGER, TRUNCATE, UPDATE "
                'ON ALL TABLES IN SCHEMA "s" TO "r"'
            ],
        ),
        # Default privileges for future objects.
        (
            _server_with_access(),
            [{**SELECT, "default": ["d", "r"]}],
            ['ALTER DEFAULT PRIVILEGES FOR ROLE "d" IN SCHEMA "s" GRANT SELECT ON TABLES TO "r"'],
        ),
        (_server_with_access(defaults={("d", "s", "tables"): _acl(r="SELECT")}), [{**SELECT, "default": True}], []),
        (
            _server_with_access(defaults={("d", "s", "tables"): _acl(r="SELECT", other="SELECT")}),
            [SELECT],
            ['ALTER DEFAULT PRIVILEGES FOR ROLE "d" IN SCHEMA "s" REVOKE SELECT ON TABLES FROM "r"'],
        ),
        (_server_with_access(defaults={("d", "elsewhere", "tables"): _acl(r="SELECT")}), [SELECT], []),
        # Undeclared schemas.
        (_server_with_access(replace(_table("t", r="DELETE"), schema="elsewhere")), [SELECT], []),
    ],
)
def test_privileges_of_a_declared_role_are_granted_and_revoked(
    server: Server, grants: list[dict[str, Any]], statements: list[str]
) -> None:
    assert _sql(server, _desired({}, {}, *grants)) == statements


def test_grants_of_an_undeclared_role_are_only_added() -> None:
    server = _server_with_access(_table("t", r="DELETE"))
    assert _sql(server, _desired({}, None, SELECT)) == ['GRANT SELECT ON ALL TABLES IN SCHEMA "s" TO "r"']
    assert _sql(server, _desired({}, None)) == []


def test_grants_to_public_use_the_public_keyword() -> None:
    desired = parse({"d": {"schemas": ["s"]}}, {}, [{"role": "public", "database": "d", **SELECT}])
    assert _sql(_with({"things": (_table("t"),)}), desired) == [
        'GRANT CONNECT ON DATABASE "d" TO PUBLIC',
        'GRANT USAGE ON SCHEMA "s" TO PUBLIC',
        'GRANT SELECT ON ALL TABLES IN SCHEMA "s" TO PUBLIC',
    ]


def test_all_on_tables_before_17_has_no_maintain() -> None:
    server = replace(_server_with_access(_table("t")), version=160000)
    statements = _sql(server, _desired({}, {}, {**SELECT, "privileges": ["ALL"]}))
    assert statements == [
        'GRANT DELETE, INSERT, REFERENCES, SELECT, TRIGGER, TRUNCATE, UPDATE ON ALL TABLES IN SCHEMA "s" TO "r"'
    ]


def test_revoke_on_many_tables_is_split_into_batches() -> None:
    tables = [_table(f"t{number:03}", r="DELETE") for number in range(450)]
    statements = _sql(
        _server_with_access(*tables), _desired({}, {}, {**SELECT, "privileges": ["DELETE"], "names": ["t000"]})
    )
    assert [statement.count("s.t") for statement in statements] == [200, 200, 49]


def test_new_owner_inherits_the_privileges_of_the_old_owner() -> None:
    server = _server(databases={"d": _database("r", acl=_acl(r="CREATE CONNECT TEMPORARY"))})
    assert _sql(server, _desired({}, {})) == ['ALTER DATABASE "d" OWNER TO "d"']


# --- Memberships and privileges granted by another role ------------------------------------------------------------


def _members(**roles: Mapping[str, Any]) -> Server:
    """A server with roles and their memberships."""
    server = _server()
    return replace(
        server, roles={**server.roles, **{name: ActualRole(Attributes(), **fields) for name, fields in roles.items()}}
    )


ADMINS = _granted("postgres", options="ADMIN INHERIT SET")


@pytest.mark.parametrize(
    ("server", "roles", "statements"),
    [
        pytest.param(
            _members(a={"member_of": ADMINS}, b={"member_of": _granted("a", options="SET")}),
            {"a": {"state": "absent"}},
            [
                'GRANT "d" TO "b" WITH ADMIN FALSE, INHERIT FALSE, SET TRUE',
                'REVOKE "d" FROM "b" GRANTED BY "a" CASCADE',
                'DROP ROLE "a"',
            ],
            id="the grantor is dropped",
        ),
        pytest.param(
            _members(a={"member_of": ADMINS}, b={"member_of": _granted("a")}),
            {"a": {}},
            [
                'GRANT "d" TO "b" WITH ADMIN FALSE, INHERIT TRUE, SET TRUE',
                'REVOKE "d" FROM "b" GRANTED BY "a" CASCADE',
                'REVOKE "d" FROM "a" GRANTED BY "postgres"',
            ],
            id="the grantor leaves the group",
        ),
        pytest.param(
            _members(a={"member_of": ADMINS}, b={"member_of": _granted("a", "postgres")}),
            {"a": {"state": "absent"}, "b": {"member_of": ["d"]}},
            ['REVOKE "d" FROM "b" GRANTED BY "a" CASCADE', 'DROP ROLE "a"'],
            id="a second grantor exists",
        ),
        pytest.param(
            _members(a={"member_of": ADMINS}, b={"member_of": _granted("a")}),
            {"a": {"state": "absent"}, "b": {"member_of": ["d"], "inherit": False}},
            [
                'ALTER ROLE "b" WITH NOINHERIT',
                'GRANT "d" TO "b" WITH INHERIT FALSE GRANTED BY "a"',
                'GRANT "d" TO "b" WITH ADMIN FALSE, INHERIT FALSE, SET TRUE',
                'REVOKE "d" FROM "b" GRANTED BY "a" CASCADE',
                'DROP ROLE "a"',
            ],
            id="the grantor is dropped and the grantee becomes NOINHERIT",
        ),
        pytest.param(
            _members(a={"member_of": ADMINS}, b={"member_of": _granted("a")}),
            {"a": {"member_of": ["d"]}, "b": {"member_of": ["d"]}},
            [],
            id="no membership changes",
        ),
    ],
)
def test_memberships_outlive_their_grantor(server: Server, roles: dict[str, Any], statements: list[str]) -> None:
    assert _sql(server, parse({}, roles, [])) == statements
    before_16 = _sql(replace(server, version=150000), parse({}, roles, []))
    assert not [statement for statement in before_16 if "GRANTED BY" in statement or statement.startswith("GRANT")]


DELEGATED_INSERT = Delegated("TABLE s.t", "INSERT", {"x": True, "other": False, "r": False})
REGRANTS = [
    'REVOKE GRANT OPTION FOR INSERT ON TABLE s.t FROM "x" CASCADE',
    'GRANT INSERT ON TABLE s.t TO "x" WITH GRANT OPTION',
    'GRANT INSERT ON TABLE s.t TO "other", "r"',
]


def test_privileges_from_a_third_role_are_regranted_before_a_revoke() -> None:
    server = _server_with_access(
        _table("t", r="SELECT INSERT", x="INSERT", other="INSERT"), delegated=(DELEGATED_INSERT,)
    )
    assert _sql(server, _desired({}, {}, SELECT)) == [*REGRANTS, 'REVOKE INSERT ON TABLE s.t FROM "r"']
    assert _sql(server, _desired({}, {}, {**SELECT, "privileges": ["SELECT", "INSERT"]})) == []
    # Regrant only once, or the first role would get the privilege back.
    both = parse({"d": {"schemas": ["s"]}}, {"r": {}, "x": {}}, [])
    assert [
        item for item in _sql(replace(server, roles={**server.roles, "x": ADMIN}), both) if "ON TABLE s.t" in item
    ] == [
        *REGRANTS,
        'REVOKE INSERT, SELECT ON TABLE s.t FROM "r"',
        'REVOKE INSERT ON TABLE s.t FROM "x"',
    ]


def test_privileges_from_a_third_role_are_regranted_before_drop_role() -> None:
    server = _with({"delegated": (DELEGATED_INSERT,)}, dependencies={"r": {("d", "a"): 1}})
    assert _sql(server, _removal(None, {"r": ABSENT})) == [*REGRANTS, 'DROP OWNED BY "r"', 'DROP ROLE "r"']


# --- Removal -------------------------------------------------------------------------------------------------------


def _removal(databases: Any = None, roles: Any = None) -> Desired:
    return parse(databases or {}, roles or {}, [])


ABSENT = {"state": "absent"}


def test_absent_databases_and_roles_are_dropped() -> None:
    server = _server(dependencies={"r": {("d", "a"): 2, ("", "a"): 1, ("postgres", "a"): 1}})
    assert _sql(server, _removal({"d": ABSENT}, {"r": ABSENT})) == [
        'DROP DATABASE "d" WITH (FORCE)',
        'DROP OWNED BY "r"',
        'DROP ROLE "r"',
    ]
    shared = _server(dependencies={"r": {("", "a"): 1}})
    assert _sql(shared, _removal(None, {"r": ABSENT})) == ['DROP OWNED BY "r"', 'DROP ROLE "r"']
    assert _sql(_server(), _removal(None, {"r": ABSENT})) == ['DROP ROLE "r"']
    assert _sql(server, _removal({"x": ABSENT}, {"y": ABSENT})) == []


def test_dropping_a_database_with_tables_requires_drop_data() -> None:
    server = _with({"user_objects": 7})
    with pytest.raises(DesiredError, match=r"databases\.d: is declared absent, but contains 7 tables.*drop_data: true"):
        _sql(server, _removal({"d": ABSENT}))
    assert _sql(server, _removal({"d": {**ABSENT, "drop_data": True}})) == ['DROP DATABASE "d" WITH (FORCE)']


def test_invalid_database_is_dropped_but_closed_one_needs_drop_data() -> None:
    half_dropped = _server(databases={"d": _database(half_dropped=True, connection_limit=-2)}, contents={})
    assert _sql(half_dropped, _removal({"d": ABSENT})) == ['DROP DATABASE "d" WITH (FORCE)']
    closed = _server(databases={"d": _database(closed=True, template=True)}, contents={})
    with pytest.raises(
        DesiredError, match=r"databases\.d: is declared absent, but does not allow connections.*drop_data: true"
    ):
        _sql(closed, _removal({"d": ABSENT}))
    assert _sql(closed, _removal({"d": {**ABSENT, "drop_data": True}})) == [
        'ALTER DATABASE "d" IS_TEMPLATE false',
        'DROP DATABASE "d" WITH (FORCE)',
    ]


@pytest.mark.parametrize(
    ("declared", "stored", "icu"),
    [
        ("de-DE", "de-DE", {}),
        ("de_DE", "de-DE", {"de_DE": "de-DE"}),
        ("de_DE", "de-DE", {}),
        ("de@collation=phonebook", "de-u-co-phonebk", {"de@collation=phonebook": "de-u-co-phonebk"}),
    ],
)
def test_equivalent_icu_locale_spellings_are_not_a_change(declared: str, stored: str, icu: dict[str, str]) -> None:
    server = _server(databases={"d": _database(provider="icu", locales=(stored,))}, icu=icu)
    assert _sql(server, _desired({"locale": declared, "provider": "icu"})) == []
    with pytest.raises(DesiredError, match=f"the database exists with {stored}, not fr"):
        _sql(server, _desired({"locale": "fr", "provider": "icu"}))


def test_role_used_in_an_invalid_database_is_dropped_only_with_it() -> None:
    broken = {"d": _database(half_dropped=True)}
    server = _server(databases=broken, contents={}, dependencies={"r": {("d", "a"): 1}})
    with pytest.raises(
        DesiredError, match=r"roles\.r: is declared absent, but has dependencies in the inaccessible database d"
    ):
        _sql(server, _removal(None, {"r": ABSENT}))
    assert _sql(server, _removal({"d": ABSENT}, {"r": ABSENT})) == ['DROP DATABASE "d" WITH (FORCE)', 'DROP ROLE "r"']


def test_role_that_owns_objects_is_dropped_only_with_their_database() -> None:
    server = _server(dependencies={"r": {("d", "o"): 3}})
    with pytest.raises(DesiredError, match=r"roles\.r: is declared absent, but owns 3 objects in database d.*REASSIGN"):
        _sql(server, _removal(None, {"r": ABSENT}))
    assert _sql(server, _removal({"d": ABSENT}, {"r": ABSENT}))[0] == 'DROP DATABASE "d" WITH (FORCE)'


# --- Refusals ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("server", "desired", "problem"),
    [
        (
            _server(databases={"d": _database(half_dropped=True)}, contents={}),
            _desired({}),
            "databases.d: an interrupted DROP DATABASE left it permanently unusable. Declare it once",
        ),
        (
            _server(databases={"d": _database(closed=True)}, contents={}),
            _desired({}),
            'databases.d: does not allow connections; enable them with ALTER DATABASE "d" ALLOW_CONNECTIONS true',
        ),
        (
            _server(),
            _desired({"encoding": "LATIN1"}),
            "databases.d.encoding: the database exists with UTF8, not LATIN1",
        ),
        (
            _server(),
            _desired({"locale": "de_DE.UTF-8"}),
            "databases.d.locale: the database exists with C.UTF-8, not de_DE",
        ),
        (
            _server(),
            _desired({"locale": "C", "provider": "icu"}),
            "databases.d.provider: the database exists with libc, not icu",
        ),
        (
            _server(),
            _desired({"extensions": ["postgis"]}),
            "databases.d.extensions.postgis: not available on the server; add its package to postgresql_packages."
            " Available: pg_trgm, plp",
        ),
        (
            _server(),
            _desired({"extensions": {"pg_trgm": {"version": "9"}}}),
            "databases.d.extensions.pg_trgm.version: 9 is not available; available versions: 1.5, 1.6",
        ),
        (
            _server(),
            _desired({"extensions": {"pg_trgm": {"schema": "nowhere"}}}),
            "databases.d.extensions.pg_trgm.schema: nowhere does not exist",
        ),
        (_server(), _desired(None, {"member_of": ["g"]}), "roles.r.member_of: g does not exist"),
        (
            _server(),
            parse({}, {"a": {"member_of": ["b"]}, "b": {"member_of": ["a"]}}, []),
            "roles: a -> b -> a form a membership cycle",
        ),
        (
            _server(),
            parse({}, {"postgres": {}}, []),
            "roles.postgres: is the role that this module itself logs in with",
        ),
        (_server(), parse({}, {"postgres": ABSENT}, []), "roles.postgres: is the role that this module itself"),
        (
            _server(roles={"postgres": ActualRole(Attributes(login=True))}),
            parse({}, {}, []),
            "user: postgres is not a superuser",
        ),
        (
            _server(),
            parse({"d": {}}, {}, [{"role": "x", "database": "d", "privileges": ["CONNECT"]}]),
            "grants[0].role: x does not exist",
        ),
        (
            _server(),
            _desired({}, {}, {**SELECT, "default": ["x"]}),
            "grants[0].default: x does not exist",
        ),
        (_server(), _desired({}, {}, {**SELECT, "names": ["t"]}), "grants[0].names: s.t does not exist in d"),
    ],
)
def test_validate_rejects_a_state_that_the_server_cannot_reach(server: Server, desired: Desired, problem: str) -> None:
    with pytest.raises(DesiredError) as error:
        validate(server, desired)
    assert problem in str(error.value)


TRIGRAMS = {"pg_trgm": frozenset(("1.5", "1.6"))}


@pytest.mark.parametrize(
    ("offers", "declared", "problems"),
    [
        (
            {"m1": Capabilities(TRIGRAMS), "m2": Capabilities(TRIGRAMS)},
            {"locale": "de_DE.UTF-8", "extensions": ["pg_trgm"]},
            [],
        ),
        (
            {"m1": Capabilities(TRIGRAMS), "m2": Capabilities({}, frozenset(["de_DE.UTF-8"])), "m3": Capabilities({})},
            {"locale": "de_DE.UTF-8", "extensions": ["pg_trgm"]},
            [
                "databases.new.locale: de_DE.UTF-8 is unknown to PostgreSQL on m2; add locales-all to "
                "postgresql_packages",
                "databases.new.extensions.pg_trgm: not available on m2, m3; add its package to postgresql_packages",
            ],
        ),
        (
            {"m1": Capabilities(TRIGRAMS), "m2": Capabilities({"pg_trgm": frozenset(["1.5"])})},
            {"extensions": {"pg_trgm": {"version": "1.6"}}},
            ["databases.new.extensions.pg_trgm.version: 1.6 is not available on m2; available versions: 1.5"],
        ),
    ],
)
def test_new_database_needs_its_locale_and_extensions_on_every_member(
    offers: dict[str, Capabilities], declared: dict[str, Any], problems: list[str]
) -> None:
    server, desired = _server(offers=offers), parse({"new": declared}, {}, [])
    if not problems:
        validate(server, desired)
        return
    with pytest.raises(DesiredError) as error:
        validate(server, desired)
    assert list(error.value.problems) == problems


@pytest.mark.parametrize(("text", "quoted"), [("a", '"a"'), ('a"b', '"a""b"'), ("A; DROP", '"A; DROP"')])
def test_ident_quotes_and_escapes_identifiers(text: str, quoted: str) -> None:
    assert ident(text) == quoted


@pytest.mark.parametrize(("text", "quoted"), [("a", "'a'"), ("it's", "'it''s'"), ("a\\'b", " E'a\\\\''b'")])
def test_literal_quotes_and_escapes_strings(text: str, quoted: str) -> None:
    assert literal(text) == quoted
