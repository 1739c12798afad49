# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Authentication on database-backed Kong hosts, and access to the database."""

from __future__ import annotations

from molecule.kong_database.conftest import Database, Gateway, run
from tests.runs import assert_succeeded


def test_key_authentication_and_acls(gate: Gateway) -> None:
    key = gate.key()
    for host in gate.hosts:
        assert gate.office(host).status == 401
        echo = gate.office(host, "/a?b=c", key).echo
        assert (echo["path"], echo["x-consumer-username"]) == ("/a?b=c", "office")
        assert gate.office(host, "/staff", key).status == 200
        assert gate.office(host, "/staff", gate.key("phone")).status == 403


def test_the_schema_is_complete_and_belongs_to_the_role(gate: Gateway, database: Database) -> None:
    status = database.migration_status(gate.hosts[0])
    assert status["executed_migrations"]
    assert not {"new_migrations", "pending_migrations"} & status.keys()
    assert database.query("SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'") == "kong"


def test_credentials_are_not_exposed(gate: Gateway) -> None:
    host = gate.hosts[0]
    listening = gate.lab.run(host, "ss -Hltn | awk '{print $4}'").split()
    assert {address for address in listening if address.endswith((":8432", ":8444"))} == {
        "127.0.0.1:8432",
        "127.0.0.1:8444",
    }
    password = gate.lab.secret("kong_database/password")
    files = gate.lab.run(
        host, "grep -rlF -f /dev/stdin /etc /usr/local/kong /var/log /var/lib/holdfast; true", password
    )
    assert files
    find_readable = f"stat -L -c '%a %G %n' {' '.join(files.split())} | grep -Ev '^.(00|40 root) '; true"
    assert gate.lab.run(host, find_readable) == "", "the password is readable by other users"


def test_verify_passes(gate: Gateway) -> None:
    assert_succeeded(run(gate, "verify"))
