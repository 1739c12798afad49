# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What clients feel when the database fails over or is away, and when its password or what it holds changes."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest

from molecule.kong.conftest import deck_file_is_served
from molecule.kong_database.conftest import Database, Gate, run
from tests.asking import asked
from tests.integration import newer_packages
from tests.runs import good, unchanged
from tests.waiting import eventually

#: Takes back what the last versions of Kong brought to its schema. Kong takes these steps again without harm.
OLDER = "".join(
    f"UPDATE schema_meta SET executed = array_remove(executed, '{last}'), last_executed = '{before}'"
    f" WHERE subsystem = '{subsystem}';"
    for subsystem, before, last in (
        ("core", "023_360_to_370", "024_380_to_390"),
        ("rate-limiting", "005_320_to_330", "006_350_to_360"),
    )
)
#: A plugin that a request shows.
MORE = '{"kong_plugins": {"correlation-id": {"header_name": "X-Request-ID"}}}'
EMPTY = "DROP SCHEMA public CASCADE; CREATE SCHEMA public AUTHORIZATION pg_database_owner;"


def all_serve(gate: Gate) -> None:
    """Wait until each member answers, also one that has just begun to start."""

    def answers() -> bool:
        try:
            return {gate.office(host).status for host in gate.hosts} == {401}
        except OSError:
            return False

    eventually(answers, 60, "all members answer")


def test_a_leader_that_dies_costs_no_request(gate: Gate, database: Database) -> None:
    key, old = gate.key(), database.leader()
    with asked(gate.hosts, lambda where: gate.office(where, "/", key).status) as found:
        gate.lab.stop(old)
        try:
            others = Database(gate.lab, [host for host in database.hosts if host != old])
            eventually(lambda: others.leader() != old, 60, "another member leads")
            good(run(gate, "site", "--limit", "kong", "-e", MORE))
            for host in gate.hosts:
                assert "x-request-id" in gate.office(host, "/", key).asked
        finally:
            gate.lab.start(old)
        good(run(gate, "site"))
    assert set(found) == {200}, found
    eventually(database.leader, 60, "the old leader is back")


def test_members_go_on_while_the_database_is_away(gate: Gate, database: Database) -> None:
    keys = [gate.key(), gate.key("phone")]
    for host in gate.hosts:  # who starts anew knows who may ask before anybody does
        gate.lab.run(host, "systemctl restart kong")
    all_serve(gate)
    with asked(gate.hosts, lambda where: gate.office(where, "/", keys[0]).status) as found:
        for host in database.hosts:
            gate.lab.run(host, "systemctl stop haproxy")
        try:
            time.sleep(10)
            for host in gate.hosts:
                assert gate.office(host, "/", keys[1]).status == 200
                assert serves(gate, host) == "200"
            refused = run(gate, "verify")
            assert refused.returncode != 0
        finally:
            for host in database.hosts:
                gate.lab.run(host, "systemctl start haproxy")
        time.sleep(5)
    assert set(found) == {200}, found
    good(run(gate, "verify"))


#: Asks for an address, and prints the status of the answer.
STATUS = """
import ssl, sys, urllib.error, urllib.request
try:
    tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
    print(urllib.request.urlopen(sys.argv[1], context=tls, timeout=5).status)
except urllib.error.HTTPError as error:
    print(error.code)
"""


def serves(gate: Gate, host: str) -> str:
    """What a shared address goes by."""
    url = f"https://{gate.lab.address(host)}:8100/status/serves"
    return gate.lab.run(host, f"python3 - {url}", STATUS).strip()


def test_a_member_that_is_about_to_stop_says_so(gate: Gate) -> None:
    host = gate.hosts[0]
    gate.lab.run(host, "kong drain")
    assert serves(gate, host) == "503"
    gate.lab.run(host, "systemctl restart kong")
    all_serve(gate)
    assert serves(gate, host) == "200"


def test_the_password_of_the_database_is_replaced_and_no_request_fails(gate: Gate, database: Database) -> None:
    key, old = gate.key(), gate.lab.secret("kong_database/password")
    with asked(gate.hosts * 3, lambda where: gate.office(where, "/", key).status) as found:
        good(gate.lab.make("rotate", "SECRET=kong_database/password"))
    assert set(found) == {200}, found
    assert found[200] > 1000
    assert gate.lab.secret("kong_database/password") != old
    users = "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname LIKE 'kong%'"
    assert database.ask(users) in ("kong_app_a", "kong_app_b")
    for host in gate.hosts:
        assert old not in gate.lab.run(host, "cat /etc/kong/kong.conf /usr/local/kong/.kong_env")
    unchanged(run(gate, "site"))


def test_what_people_made_stays_and_what_they_changed_is_put_right(gate: Gate) -> None:
    host, key = gate.hosts[-1], gate.key()
    gate.admin(host, "/services", {"name": "mine", "url": "http://127.0.0.1:8098"})
    gate.admin(host, "/services/mine/routes", {"name": "mine", "hosts": ["office.gate.internal"], "paths": ["/mine"]})
    gate.admin(host, "/services/office/plugins", {"name": "request-termination", "config": {"status_code": 410}})
    gate.admin(host, "/services/office", {"retries": 0}, "PATCH")
    verify = run(gate, "verify")
    assert verify.returncode != 0
    assert "Kong serves another configuration than the declared one: service office" in verify.stdout
    said = run(gate, "site", "--check")
    assert "service mine" in good(said) + said.stderr
    said = run(gate, "site")
    assert "plugin request-termination of service office" in good(said) + said.stderr
    assert gate.admin(host, "/services/office")["retries"] == 5
    assert gate.office(host, "/mine").status == 200
    for path in ("/routes/mine", "/services/mine"):
        gate.admin(host, path, method="DELETE")
    [plugin] = [one for one in gate.admin(host, "/plugins")["data"] if one["name"] == "request-termination"]
    gate.admin(host, f"/plugins/{plugin['id']}", method="DELETE")
    eventually(lambda: gate.office(host, "/", key).status == 200, 10, "the office answers")
    unchanged(run(gate, "site"))


def test_a_new_route_is_never_served_without_its_plugin(gate: Gate, tmp_path: Path) -> None:
    deck_file_is_served(gate, tmp_path)


def test_a_removed_consumer_keeps_the_keys_that_others_made(gate: Gate) -> None:
    host = gate.hosts[0]
    gate.admin(host, "/consumers/phone/key-auth", {"key": "made-by-a-program"})
    done = run(gate, "site", "-e", json.dumps({"kong_consumers": {"office": {"key": "kong/office"}}}))
    assert "need them: consumer phone" in good(done) + done.stderr
    assert gate.office(host, "/", "made-by-a-program").status == 200
    assert gate.office(host, "/", gate.key("phone")).status == 401
    gate.admin(host, "/consumers/phone/key-auth/made-by-a-program", method="DELETE")
    good(run(gate, "site"))


def test_what_kong_refuses_is_not_used(gate: Gate) -> None:
    before = gate.admin(gate.hosts[0], "/plugins")
    done = run(gate, "site", "-e", json.dumps({"kong_plugins": {"rate-limitting": {"minute": 5}}}))
    assert done.returncode != 0
    assert "rate-limitting" in done.stdout
    assert gate.admin(gate.hosts[0], "/plugins") == before
    unchanged(run(gate, "site"))


def test_a_newer_version_brings_the_schema_up_to_date_and_no_request_fails(gate: Gate, database: Database) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "1")
    try:
        key = gate.key()
        database.ask(OLDER)
        assert {"new_migrations"} <= database.schema(gate.hosts[0]).keys()
        with asked(gate.hosts, lambda _: gate.anywhere(key)) as found:
            good(run(gate, "upgrade"))
        assert set(found) == {200}, found
        assert not {"new_migrations", "pending_migrations"} & database.schema(gate.hosts[0]).keys()
        unchanged(run(gate, "site"))
    finally:
        newer_packages.withdraw(gate.lab, gate.hosts)


def test_a_site_that_did_without_gets_a_database(gate: Gate, database: Database) -> None:
    good(run(gate, "site", "-e", '{"__kong_stored": false}'))
    assert "configuration_hash" in gate.admin(gate.hosts[0], "/status")
    database.ask(EMPTY)
    good(run(gate, "site"))
    assert "database" in gate.admin(gate.hosts[0], "/status")
    all_serve(gate)
    unchanged(run(gate, "site"))


@pytest.mark.parametrize("after", [0.5, 1.5])
def test_a_schema_whose_making_was_killed_is_gone_on_with(gate: Gate, database: Database, after: float) -> None:
    for host in gate.hosts:
        gate.lab.run(host, "systemctl stop kong")
    database.ask(EMPTY)
    host = gate.hosts[0]
    gate.lab.run(host, f"timeout -s KILL {after} kong migrations bootstrap -c /etc/kong/kong.conf; true")
    good(run(gate, "site"))
    assert not {"new_migrations", "pending_migrations"} & database.schema(host).keys()
    all_serve(gate)
    unchanged(run(gate, "site"))
