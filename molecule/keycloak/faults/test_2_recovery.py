# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotations, a drill, and a restore to a time before the rotations."""

from __future__ import annotations

import time
from datetime import UTC, datetime

import jwt
import pytest

from molecule.keycloak.conftest import Keycloak, load, runbook
from tests import audit_log
from tests.lab.running import ROOT
from tests.runs import assert_unchanged


@pytest.fixture(scope="module")
def before(keycloak: Keycloak) -> dict:
    """Return a time to restore, and the application's credential of that time."""
    keycloak.add_user("early")
    time.sleep(1)
    moment = datetime.now(UTC).isoformat()
    keycloak.add_user("late")
    keycloak.sql("CREATE TABLE orders AS SELECT 42 AS number", database="shop")
    return {"time": moment, "shop": keycloak.credential(), "keys": published(keycloak)}


def published(keycloak: Keycloak) -> dict[str, jwt.PyJWK]:
    keys = keycloak.request("GET", "/realms/staff/protocol/openid-connect/certs").json()["keys"]
    return {key["kid"]: jwt.PyJWK(key) for key in keys if key["use"] == "sig"}


def assert_retired(keycloak: Keycloak, before: dict) -> None:
    assert published(keycloak).keys().isdisjoint(before["keys"])
    with pytest.raises(AssertionError, match="401"):
        keycloak.tokens(**before["shop"])


def test_no_request_fails_while_secrets_and_signing_keys_are_rotated(keycloak: Keycloak, before: dict) -> None:
    processes, session, cache = keycloak.processes(), keycloak.log_in("early"), {"loaded": 0.0}

    def get_and_verify() -> None:
        """Act as an application that reloads the keys every five seconds, and at no other time."""
        if time.monotonic() - cache["loaded"] > 5:
            cache.update(keys=published(keycloak), loaded=time.monotonic())
        token = keycloak.tokens()["access_token"]
        jwt.decode(token, cache["keys"][jwt.get_unverified_header(token)["kid"]], audience="account", leeway=5)

    with load(get_and_verify) as ledger:
        keycloak.holdfast("rotate", ",".join(command[1] for command in runbook("Rotation")), "--yes")
    assert ledger.errors == []
    assert len(ledger.succeeded) > 30
    assert set(keycloak.processes()).isdisjoint(processes)  # for the database password
    assert_retired(keycloak, before)
    assert keycloak.refresh(session)


def test_a_drill_reads_the_users_from_the_backups(keycloak: Keycloak) -> None:
    keycloak.holdfast(*runbook("Backup and restore")[0])
    record = audit_log.records(keycloak.lab, "drill")[-1]
    assert (record["service"], record["outcome"]) == ("keycloak", "succeeded")
    assert int(record["figures"]["users"]) >= 3
    for host in keycloak.lab.group("postgresql"):
        assert "database-restore" not in keycloak.lab.run(host, "ls /var/lib/postgresql")


def test_a_restore_takes_back_only_keycloak_and_keeps_todays_credentials(keycloak: Keycloak, before: dict) -> None:
    processes, started = keycloak.processes(), keycloak.sql("SELECT pg_postmaster_start_time()")
    assert "2001-01-01" in keycloak.holdfast("restore", "keycloak", "--to", "2001-01-01T00:00:00Z", "--yes", code=2)
    assert keycloak.processes() == processes
    _, restore, verify = runbook("Backup and restore")
    keycloak.holdfast(*restore[:-1], before["time"], "--yes")
    keycloak.holdfast(*verify)
    assert {"early", "late"} & keycloak.users() == {"early"}
    assert keycloak.log_in("early")
    assert_retired(keycloak, before)
    assert keycloak.sql("SELECT number FROM orders", database="shop") == "42"
    assert keycloak.sql("SELECT pg_postmaster_start_time()") == started
    assert keycloak.sql("SELECT datallowconn FROM pg_database WHERE datname LIKE 'keycloak_before_%'") == "f"
    assert_unchanged(keycloak.lab.play(ROOT / "playbooks/site.yml", "--tags", "postgresql,keycloak"))
