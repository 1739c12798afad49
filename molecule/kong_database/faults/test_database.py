# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client impact of a database failover or outage, a password rotation, and changes to the database's contents."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest

from molecule.kong.conftest import assert_deck_file_is_served
from molecule.kong_database.conftest import Database, Gateway, run
from tests.http_load import continuous_requests
from tests.integration import newer_packages
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

#: Marks Kong's latest migrations as not executed. Kong can safely run them again.
REVERT_MIGRATIONS = "".join(
    f"UPDATE schema_meta SET executed = array_remove(executed, '{last}'), last_executed = '{before}'"
    f" WHERE subsystem = '{subsystem}';"
    for subsystem, before, last in (
        ("core", "023_360_to_370", "024_380_to_390"),
        ("rate-limiting", "005_320_to_330", "006_350_to_360"),
    )
)
#: A plugin whose effect is visible in a request.
EXTRA_PLUGIN = '{"kong_plugins": {"correlation-id": {"header_name": "X-Request-ID"}}}'
RESET_SCHEMA = "DROP SCHEMA public CASCADE; CREATE SCHEMA public AUTHORIZATION pg_database_owner;"


def wait_for_all_members(gate: Gateway) -> None:
    """Wait until every member responds, including any that is still starting."""

    def all_respond() -> bool:
        try:
            return {gate.office(host).status for host in gate.hosts} == {401}
        except OSError:
            return False

    eventually(all_respond, 60, "all members respond")


def test_database_failover_drops_no_requests(gate: Gateway, database: Database) -> None:
    key, old = gate.key(), database.leader()
    with continuous_requests(gate.hosts, lambda member: gate.office(member, "/", key).status) as statuses:
        gate.lab.stop(old)
        try:
            others = Database(gate.lab, [host for host in database.hosts if host != old])
            eventually(lambda: others.leader() != old, 60, "another member is the leader")
            assert_succeeded(run(gate, "site", "--limit", "kong", "-e", EXTRA_PLUGIN))
            for host in gate.hosts:
                assert "x-request-id" in gate.office(host, "/", key).echo
        finally:
            gate.lab.start(old)
        assert_succeeded(run(gate, "site"))
    assert set(statuses) == {200}, statuses
    eventually(database.leader, 60, "the old leader is back")


def test_members_keep_serving_during_a_database_outage(gate: Gateway, database: Database) -> None:
    keys = [gate.key(), gate.key("phone")]
    for host in gate.hosts:  # a restarted member caches the credentials before the first request
        gate.lab.run(host, "systemctl restart kong")
    wait_for_all_members(gate)
    with continuous_requests(gate.hosts, lambda member: gate.office(member, "/", keys[0]).status) as statuses:
        for host in database.hosts:
            gate.lab.run(host, "systemctl stop haproxy")
        try:
            time.sleep(10)
            for host in gate.hosts:
                assert gate.office(host, "/", keys[1]).status == 200
                assert health_status(gate, host) == "200"
            result = run(gate, "verify")
            assert result.returncode != 0
        finally:
            for host in database.hosts:
                gate.lab.run(host, "systemctl start haproxy")
        time.sleep(5)
    assert set(statuses) == {200}, statuses
    assert_succeeded(run(gate, "verify"))


#: Requests a URL and prints the response status.
STATUS = """
import ssl, sys, urllib.error, urllib.request
try:
    tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
    print(urllib.request.urlopen(sys.argv[1], context=tls, timeout=5).status)
except urllib.error.HTTPError as error:
    print(error.code)
"""


def health_status(gate: Gateway, host: str) -> str:
    """Return the status of the health check that a virtual IP uses."""
    url = f"https://{gate.lab.address(host)}:8100/status/serves"
    return gate.lab.run(host, f"python3 - {url}", STATUS).strip()


def test_draining_member_fails_its_health_check(gate: Gateway) -> None:
    host = gate.hosts[0]
    gate.lab.run(host, "kong drain")
    assert health_status(gate, host) == "503"
    gate.lab.run(host, "systemctl restart kong")
    wait_for_all_members(gate)
    assert health_status(gate, host) == "200"


def test_database_password_rotation_drops_no_requests(gate: Gateway, database: Database) -> None:
    key, old = gate.key(), gate.lab.secret("kong_database/password")
    with continuous_requests(gate.hosts * 3, lambda member: gate.office(member, "/", key).status) as statuses:
        assert_succeeded(gate.lab.make("rotate", "SECRET=kong_database/password"))
    assert set(statuses) == {200}, statuses
    assert statuses[200] > 1000
    assert gate.lab.secret("kong_database/password") != old
    users = "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname LIKE 'kong%'"
    assert database.query(users) in ("kong_app_a", "kong_app_b")
    for host in gate.hosts:
        assert old not in gate.lab.run(host, "cat /etc/kong/kong.conf /usr/local/kong/.kong_env")
    assert_unchanged(run(gate, "site"))


def test_manual_entities_are_kept_and_manual_changes_are_reverted(gate: Gateway) -> None:
    host, key = gate.hosts[-1], gate.key()
    gate.admin(host, "/services", {"name": "mine", "url": "http://127.0.0.1:8098"})
    gate.admin(host, "/services/mine/routes", {"name": "mine", "hosts": ["office.gate.internal"], "paths": ["/mine"]})
    gate.admin(host, "/services/office/plugins", {"name": "request-termination", "config": {"status_code": 410}})
    gate.admin(host, "/services/office", {"retries": 0}, "PATCH")
    verify = run(gate, "verify")
    assert verify.returncode != 0
    assert "Kong's running configuration differs from the declared one: service office" in verify.stdout
    result = run(gate, "site", "--check")
    assert "service mine" in assert_succeeded(result) + result.stderr
    result = run(gate, "site")
    assert "plugin request-termination of service office" in assert_succeeded(result) + result.stderr
    assert gate.admin(host, "/services/office")["retries"] == 5
    assert gate.office(host, "/mine").status == 200
    for path in ("/routes/mine", "/services/mine"):
        gate.admin(host, path, method="DELETE")
    [plugin] = [item for item in gate.admin(host, "/plugins")["data"] if item["name"] == "request-termination"]
    gate.admin(host, f"/plugins/{plugin['id']}", method="DELETE")
    eventually(lambda: gate.office(host, "/", key).status == 200, 10, "the office service responds")
    assert_unchanged(run(gate, "site"))


def test_a_new_route_is_never_served_without_its_plugin(gate: Gateway, tmp_path: Path) -> None:
    assert_deck_file_is_served(gate, tmp_path)


def test_removed_consumer_keeps_its_undeclared_keys(gate: Gateway) -> None:
    host = gate.hosts[0]
    gate.admin(host, "/consumers/phone/key-auth", {"key": "created-by-a-client"})
    result = run(gate, "site", "-e", json.dumps({"kong_consumers": {"office": {"key": "kong/office"}}}))
    assert "need them: consumer phone" in assert_succeeded(result) + result.stderr
    assert gate.office(host, "/", "created-by-a-client").status == 200
    assert gate.office(host, "/", gate.key("phone")).status == 401
    gate.admin(host, "/consumers/phone/key-auth/created-by-a-client", method="DELETE")
    assert_succeeded(run(gate, "site"))


def test_invalid_configuration_is_not_applied(gate: Gateway) -> None:
    before = gate.admin(gate.hosts[0], "/plugins")
    result = run(gate, "site", "-e", json.dumps({"kong_plugins": {"rate-limitting": {"minute": 5}}}))
    assert result.returncode != 0
    assert "rate-limitting" in result.stdout
    assert gate.admin(gate.hosts[0], "/plugins") == before
    assert_unchanged(run(gate, "site"))


def test_upgrade_migrates_the_schema_and_drops_no_requests(gate: Gateway, database: Database) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "1")
    try:
        key = gate.key()
        database.query(REVERT_MIGRATIONS)
        assert {"new_migrations"} <= database.migration_status(gate.hosts[0]).keys()
        with continuous_requests(gate.hosts, lambda _: gate.request_with_failover(key)) as statuses:
            assert_succeeded(run(gate, "upgrade"))
        assert set(statuses) == {200}, statuses
        assert not {"new_migrations", "pending_migrations"} & database.migration_status(gate.hosts[0]).keys()
        assert_unchanged(run(gate, "site"))
    finally:
        newer_packages.withdraw(gate.lab, gate.hosts)


def test_switch_from_dbless_mode_to_a_database(gate: Gateway, database: Database) -> None:
    assert_succeeded(run(gate, "site", "-e", '{"__kong_has_database": false}'))
    assert "configuration_hash" in gate.admin(gate.hosts[0], "/status")
    database.query(RESET_SCHEMA)
    assert_succeeded(run(gate, "site"))
    assert "database" in gate.admin(gate.hosts[0], "/status")
    wait_for_all_members(gate)
    assert_unchanged(run(gate, "site"))


@pytest.mark.parametrize("after", [0.5, 1.5])
def test_killed_schema_bootstrap_is_resumed(gate: Gateway, database: Database, after: float) -> None:
    for host in gate.hosts:
        gate.lab.run(host, "systemctl stop kong")
    database.query(RESET_SCHEMA)
    host = gate.hosts[0]
    gate.lab.run(host, f"timeout -s KILL {after} kong migrations bootstrap -c /etc/kong/kong.conf; true")
    assert_succeeded(run(gate, "site"))
    assert not {"new_migrations", "pending_migrations"} & database.migration_status(host).keys()
    wait_for_all_members(gate)
    assert_unchanged(run(gate, "site"))
