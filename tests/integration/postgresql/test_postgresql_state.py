# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases, roles and grants on a live three-member cluster. The module finds the leader itself."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from typing import Any

import pytest

from .conftest import HOME, HOST, Cluster

pytestmark = pytest.mark.full  # the scenario `smoke` covers the common path

#: Quotes, a backslash, a dollar, and characters that SASLprep changes.
PASSWORD = 'it\'s a \\ "p\u00e4ss\u00adw\u00f6rd" $x \u2168'
DESIRED: dict[str, Any] = {
    "databases": {
        "orders": {
            "schemas": ["orders"],
            "extensions": {"pg_trgm": {"schema": "orders"}, "btree_gin": None},
            "connection_limit": 50,
            "encoding": "UTF8",
            "locale": "C.UTF-8",
        }
    },
    "roles": {
        "orders_app": {
            "password": PASSWORD,
            "member_of": ["orders"],
            "connection_limit": 40,
            "settings": {"role": "orders", "statement_timeout": "30s", "search_path": ["orders", "public"]},
        },
        "Reporting": {"password": "reporting-secret", "valid_until": "2040-01-01"},
    },
    "grants": [
        {
            "role": "Reporting",
            "database": "orders",
            "schema": "orders",
            "objects": "tables",
            "privileges": ["SELECT"],
            "default": True,
        },
        {"role": "Reporting", "database": "orders", "schema": "orders", "objects": "functions", "privileges": ["ALL"]},
    ],
}


def _desired(**parts: Any) -> dict[str, Any]:
    """Return a copy of DESIRED with some parts replaced; a mapping is merged one level deep."""
    desired = json.loads(json.dumps(DESIRED))
    for key, value in parts.items():
        desired[key] = {**desired[key], **value} if isinstance(value, dict) else value
    return desired


def _statements(result: dict[str, Any]) -> list[str]:
    return [item["sql"] for item in result["statements"]]


@pytest.fixture(scope="module", autouse=True)
def orders(cluster: Cluster) -> Iterator[dict[str, Any]]:
    """The result of the first run, after check mode has predicted its statements without creating the database."""
    predicted = cluster.reconcile("--check", "--diff", **DESIRED)
    assert cluster.sql("SELECT count(*) FROM pg_database WHERE datname = 'orders'") == "0"
    applied = cluster.reconcile("--diff", **DESIRED)
    # The objects that an extension adds to the schema are known only after it is installed.
    assert _statements(applied)[: len(_statements(predicted))] == _statements(predicted)
    assert _statements(applied)[len(_statements(predicted)) :] == [
        'GRANT EXECUTE ON ALL ROUTINES IN SCHEMA "orders" TO "Reporting"'
    ]
    cluster.sql("CREATE TABLE t (i int); INSERT INTO t VALUES (7)", "orders", "orders_app", PASSWORD)
    yield applied


@pytest.fixture
def restore_state(cluster: Cluster) -> Iterator[None]:
    """Restore the desired state after a test that changes it."""
    yield
    cluster.reconcile(**DESIRED)


def test_second_run_changes_nothing(cluster: Cluster) -> None:
    cluster.unchanged(**DESIRED)


def test_roles_have_the_declared_settings_and_privileges(cluster: Cluster) -> None:
    app = ("orders", "orders_app", PASSWORD)
    reporting = ("orders", "Reporting", "reporting-secret")
    assert cluster.sql("SELECT current_user, current_setting('statement_timeout')", *app) == "orders|30s"
    assert cluster.sql("SELECT tableowner FROM pg_tables WHERE tablename = 't'", *app) == "orders"
    assert cluster.sql("SELECT i FROM orders.t", *reporting) == "7", "a table created after the grant is readable"
    assert "permission denied" in cluster.sql("INSERT INTO orders.t VALUES (8)", *reporting)
    assert "permission denied" in cluster.sql("CREATE TABLE public.x (i int)", *reporting)
    assert cluster.sql("SELECT orders.similarity('a', 'a')", *reporting) == "1"
    cluster.sql("CREATE ROLE stranger LOGIN PASSWORD 'x'")
    assert "permission denied for database" in cluster.sql("SELECT 1", "orders", "stranger", "x")
    cluster.sql("DROP ROLE stranger")


@pytest.mark.usefixtures("restore_state")
def test_passwords_are_set_as_scram_verifiers_and_never_logged(cluster: Cluster, orders: dict[str, Any]) -> None:
    verifier_query = "SELECT rolpassword FROM pg_authid WHERE rolname = 'orders_app'"
    verifier = cluster.sql(verifier_query)
    assert verifier.startswith("SCRAM-SHA-256$4096:")
    log = cluster.log()
    assert "pg_authid" in log, "the log contains statements"
    for secret in (PASSWORD, "reporting-secret", verifier.partition("$")[2], "super-secret"):
        assert secret not in log
        assert secret not in json.dumps(orders, ensure_ascii=False)
    # A verifier that libpq computed from the same password is kept.
    script = (
        "import psycopg2, psycopg2.extensions as e, sys; "
        f"c = psycopg2.connect('host={HOME}/m1,{HOME}/m2,{HOME}/m3 port=15432 user=postgres dbname=postgres "
        "target_session_attrs=read-write'); c.autocommit = True; "
        f"v = e.encrypt_password({PASSWORD!r}, 'orders_app', c, 'scram-sha-256'); "
        "c.cursor().execute('ALTER ROLE orders_app PASSWORD ' + chr(39) + v + chr(39))"
    )
    cluster.shell(f"cd / && sudo -u postgres python3 - <<'HOLDFAST'\n{script}\nHOLDFAST")
    made = cluster.sql(verifier_query)
    assert made != verifier
    cluster.unchanged(**DESIRED)
    # A new password invalidates the old one.
    changed = _desired(roles={"orders_app": {**DESIRED["roles"]["orders_app"], "password": "another"}})
    assert _statements(cluster.reconcile(**changed)) == ["ALTER ROLE \"orders_app\" PASSWORD '(verifier, not shown)'"]
    assert cluster.sql("SELECT 1", "orders", "orders_app", "another") == "1"
    assert "password authentication failed" in cluster.sql("SELECT 1", "orders", "orders_app", PASSWORD)
    # A verifier can be passed instead of a password.
    with_verifier = _desired(roles={"orders_app": {**DESIRED["roles"]["orders_app"], "password": made}})
    cluster.reconcile(**with_verifier)
    assert cluster.sql(verifier_query) == made


@pytest.mark.usefixtures("restore_state")
def test_manual_changes_are_reverted(cluster: Cluster) -> None:
    cluster.sql("CREATE ROLE other; CREATE ROLE granter; GRANT other TO granter WITH ADMIN OPTION")
    cluster.sql("ALTER ROLE \"Reporting\" SUPERUSER CONNECTION LIMIT 3 VALID UNTIL 'infinity'")
    cluster.sql("ALTER ROLE \"Reporting\" SET work_mem = '64MB'; ALTER ROLE orders_app SET statement_timeout = 0")
    cluster.sql('SET ROLE granter; GRANT other TO "Reporting"')
    by_hand = 'GRANT INSERT ON orders.t TO "Reporting"; REVOKE SELECT ON orders.t FROM "Reporting"'
    cluster.sql(f'{by_hand}; GRANT CREATE ON SCHEMA orders TO "Reporting"; GRANT SELECT ON orders.t TO other', "orders")
    cluster.sql("ALTER DATABASE orders CONNECTION LIMIT 1; GRANT CONNECT ON DATABASE orders TO PUBLIC")
    cluster.sql("ALTER SCHEMA orders OWNER TO postgres", "orders")
    predicted = cluster.reconcile("--check", **DESIRED)
    applied = cluster.reconcile(**DESIRED)
    assert _statements(predicted) == _statements(applied)
    assert sorted(_statements(applied)) == [
        'ALTER DATABASE "orders" CONNECTION LIMIT 50',
        'ALTER ROLE "Reporting" RESET "work_mem"',
        "ALTER ROLE \"Reporting\" WITH NOSUPERUSER CONNECTION LIMIT -1 VALID UNTIL '2040-01-01T00:00:00+00:00'",
        'ALTER ROLE "orders_app" SET "statement_timeout" TO \'30s\'',
        'ALTER SCHEMA "orders" OWNER TO "orders"',
        'GRANT SELECT ON ALL TABLES IN SCHEMA "orders" TO "Reporting"',
        'REVOKE "other" FROM "Reporting" GRANTED BY "granter"',
        'REVOKE CONNECT ON DATABASE "orders" FROM PUBLIC',
        'REVOKE CREATE ON SCHEMA "orders" FROM "Reporting"',
        'REVOKE INSERT ON TABLE orders.t FROM "Reporting"',
    ]
    assert cluster.sql("SELECT has_table_privilege('other', 'orders.t', 'SELECT')", "orders") == "t", "not declared"
    cluster.sql("DROP OWNED BY other; DROP ROLE other", "orders")
    cluster.sql("DROP ROLE IF EXISTS other; DROP ROLE granter")


@pytest.mark.parametrize(
    ("parts", "fragments"),
    [
        (
            {
                "databases": {
                    "orders": {**DESIRED["databases"]["orders"], "locale": "de_DE.UTF-8"},
                    "more": {"extensions": ["postgis"]},
                },
                "roles": {"more": {"member_of": ["nobody"]}},
            },
            [
                "databases.orders.locale: the database exists with C.UTF-8",
                "dump the data",
                "databases.more.extensions.postgis: not available",
                "pg_trgm",
                "roles.more.member_of: nobody does not exist",
            ],
        ),
        ({"roles": {"more": {"pasword": "x"}}}, ["roles.more.pasword: unknown key; did you mean password?"]),
        (
            {"password": "wrong"},
            ["cannot connect as superuser postgres on the leader among 127.0.0.1", "password authentication failed"],
        ),
        (
            {"ca": f"{HOME}/tls/other.crt"},
            ["cannot connect as superuser postgres on the leader among 127.0.0.1", "certificate verify failed"],
        ),
        ({"port": 1}, ["cannot connect as superuser postgres on the leader among 127.0.0.1", "Connection refused"]),
        ({"user": "orders_app"}, ["cannot connect as superuser orders_app", "permission denied"]),
    ],
)
def test_refusals_change_nothing(cluster: Cluster, parts: dict[str, Any], fragments: list[str]) -> None:
    desired = _desired(**{key: value for key, value in parts.items() if key in DESIRED})
    rest = {key: value for key, value in parts.items() if key not in DESIRED}
    if rest.get("user"):
        rest["password"] = PASSWORD
    message = cluster.reconcile(fails=True, **desired, **rest)["msg"]
    for fragment in fragments:
        assert fragment in message
    assert cluster.sql("SELECT count(*) FROM pg_database WHERE datname = 'more'") == "0"
    assert cluster.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'more'") == "0"


@pytest.mark.usefixtures("restore_state")
def test_failed_statement_is_rolled_back_and_reported(cluster: Cluster) -> None:
    """Related statements are rolled back together, the error gives the reason, and a later run succeeds."""
    wrong = _desired(roles={"more": {"password": "more-secret", "settings": {"work_mem": "lots"}}})
    message = cluster.reconcile(fails=True, **wrong)["msg"]
    assert 'ALTER ROLE "more" SET "work_mem" TO \'lots\'' in message
    assert "invalid value for parameter" in message
    assert cluster.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'more'") == "0"
    cluster.reconcile(**_desired(roles={"more": {"password": "more-secret", "settings": {"work_mem": "5MB"}}}))
    assert cluster.sql("SHOW work_mem", user="more", password="more-secret") == "5MB"
    cluster.reconcile(**_desired(roles={"more": {"state": "absent"}}))


@pytest.mark.usefixtures("restore_state")
def test_database_and_role_are_dropped_only_once_they_hold_no_tables(cluster: Cluster) -> None:
    more = {
        "databases": {"more": {"owner": "more", "schemas": ["more"]}},
        "roles": {"guest": {"password": "guest-secret"}},
        "grants": [
            *DESIRED["grants"],
            {"role": "guest", "database": "more", "privileges": ["CONNECT"]},
            {
                "role": "guest",
                "database": "orders",
                "schema": "orders",
                "objects": "tables",
                "privileges": ["ALL"],
                "default": True,
            },
        ],
    }
    cluster.reconcile(**_desired(**more))
    cluster.sql("CREATE TABLE more.t (i int)", "more")
    absent = {"databases": {"more": {"state": "absent"}}, "roles": {"guest": {"state": "absent"}, "more": None}}
    message = cluster.reconcile(fails=True, **_desired(**absent))["msg"]
    assert "databases.more: is declared absent, but contains 1 tables" in message
    assert cluster.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'guest'") == "1"
    cluster.sql("DROP TABLE more.t", "more")
    cluster.sql("CREATE TABLE kept (i int); ALTER TABLE kept OWNER TO guest", "orders")
    message = cluster.reconcile(fails=True, **_desired(**absent))["msg"]
    assert "roles.guest: is declared absent, but owns 1 objects in database orders" in message
    cluster.sql("DROP TABLE kept", "orders")
    applied = cluster.reconcile(**_desired(**absent))
    assert _statements(applied) == [
        'DROP DATABASE "more" WITH (FORCE)',
        'DROP OWNED BY "guest"',
        'DROP ROLE "guest"',
    ]
    cluster.unchanged(**_desired(**absent))
    cluster.reconcile(**_desired(roles={"more": {"state": "absent"}}))


def test_equivalent_icu_locale_spellings_are_not_a_change(cluster: Cluster) -> None:
    locales = [{"databases": {"icu": {"provider": "icu", "locale": name}}} for name in ("de@collation=phonebook", "fr")]
    cluster.reconcile(**locales[0])
    assert cluster.sql("SELECT datlocale FROM pg_database WHERE datname = 'icu'") == "de-u-co-phonebk"
    cluster.unchanged(**locales[0])
    assert "exists with de-u-co-phonebk, not fr" in cluster.reconcile(fails=True, **locales[1])["msg"]
    cluster.reconcile(databases={"icu": {"state": "absent"}}, roles={"icu": {"state": "absent"}})


@pytest.mark.usefixtures("restore_state")
def test_memberships_and_privileges_outlive_their_grantor(cluster: Cluster) -> None:
    """Drop a role that granted memberships and privileges, then a role that received its own from a third role."""
    cluster.sql("CREATE ROLE passer; CREATE ROLE heir; CREATE ROLE team; GRANT team TO passer WITH ADMIN OPTION")
    cluster.sql("SET ROLE passer; GRANT team TO heir")
    cluster.sql(
        "GRANT USAGE ON SCHEMA orders TO passer; GRANT INSERT ON orders.t TO passer WITH GRANT OPTION", "orders"
    )
    cluster.sql('SET ROLE passer; GRANT INSERT ON orders.t TO heir, "Reporting"', "orders")
    heir_query = "SELECT has_table_privilege('heir', 'orders.t', 'INSERT'), pg_has_role('heir', 'team', 'USAGE')"
    reporting = "SELECT has_table_privilege('Reporting', 'orders.t', 'INSERT')"
    assert (cluster.sql(heir_query, "orders"), cluster.sql(reporting, "orders")) == ("t|t", "t")
    cluster.reconcile(**DESIRED)
    assert (cluster.sql(heir_query, "orders"), cluster.sql(reporting, "orders")) == ("t|t", "f")
    absent = _desired(roles={"passer": {"state": "absent"}})
    cluster.reconcile(**absent)
    cluster.unchanged(**absent)
    assert cluster.sql(heir_query, "orders") == "t|t"
    cluster.reconcile(**_desired(roles={"heir": {"state": "absent"}, "team": {"state": "absent"}}))


def test_an_ordered_set_aggregate_is_granted_like_any_function(cluster: Cluster) -> None:
    made = "(sfunc = ordered_set_transition, stype = internal, finalfunc = percentile_disc_final, finalfunc_extra)"
    cluster.sql(f"CREATE AGGREGATE orders.share(float8 ORDER BY anyelement) {made}", "orders")
    grant = {**DESIRED["grants"][1], "names": ["share"]}
    cluster.reconcile(**_desired(grants=[DESIRED["grants"][0], grant]))
    cluster.sql("DROP AGGREGATE orders.share(float8 ORDER BY anyelement)", "orders")
    cluster.reconcile(**DESIRED)


def test_databases_in_use_or_half_dropped_can_be_dropped(cluster: Cluster) -> None:
    cluster.reconcile(databases={"used": {}, "half": {}})
    cluster.sql(
        "UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'half'"
    )  # the state that an interrupted DROP DATABASE leaves
    assert "an interrupted DROP DATABASE" in cluster.reconcile(fails=True, databases={"half": {}})["msg"]
    client = (
        f"host=127.0.0.1,127.0.0.2,127.0.0.3 port=15432 dbname=used user=postgres sslmode=verify-full "
        f"sslrootcert={HOME}/tls/ca.crt target_session_attrs=read-write application_name=sleeper"
    )
    cluster.shell(f"PGPASSWORD=super-secret setsid psql '{client}' -c 'SELECT pg_sleep(300)' >/dev/null 2>&1 &")
    sleeper_query = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'sleeper' AND state = 'active'"
    deadline = time.monotonic() + 30
    while cluster.sql(sleeper_query) != "1":
        assert time.monotonic() < deadline, "the client did not connect"
    absent = {name: {"state": "absent"} for name in ("half", "used")}
    cluster.reconcile(databases=absent, roles=absent)
    assert cluster.sql("SELECT count(*) FROM pg_database WHERE datname IN ('half', 'used')") == "0"


def test_only_one_of_two_concurrent_runs_makes_changes(cluster: Cluster) -> None:
    desired = _desired(
        databases={f"twice{number}": {"schemas": ["s"], "extensions": ["pg_trgm"]} for number in range(3)},
        roles={f"twice_app{number}": {"password": f"secret-{number}"} for number in range(10)},
    )
    extra = {"test_host": HOST, **{f"test_{name}": value for name, value in desired.items()}}
    runs = [cluster.start(extra=extra) for _ in range(2)]
    results = [cluster.result(run.wait(), *run.communicate()) for run in runs]
    assert sorted(result["changed"] for result in results) == [False, True]
    absent = {"state": "absent"}
    owners = {f"twice{number}": absent for number in range(3)}
    apps = {f"twice_app{number}": absent for number in range(10)}
    cluster.reconcile(**_desired(databases=owners, roles={**apps, **owners}))


@pytest.mark.usefixtures("restore_state")
def test_module_finds_the_new_leader_after_a_failover(cluster: Cluster) -> None:
    leader = cluster.leader()
    cluster.script(f"member {leader[1:]} stop")
    try:
        desired = _desired(roles={"moved": {"password": "moved-secret"}})
        cluster.reconcile(**desired)
        cluster.unchanged(**desired)
    finally:
        cluster.script(f"member {leader[1:]} start")
        assert cluster.leader() != leader
    cluster.reconcile(**_desired(roles={"moved": {"state": "absent"}}))


def test_check_mode_works_before_the_cluster_exists(cluster: Cluster) -> None:
    result = cluster.reconcile("--check", port=1, ca="/nowhere/ca.crt", **DESIRED)
    assert result["changed"]
    assert 'CREATE ROLE "orders"' in _statements(result)
    assert PASSWORD not in json.dumps(result, ensure_ascii=False)
