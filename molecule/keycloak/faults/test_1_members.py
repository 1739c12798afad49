# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bad input, zone loss, the guard, and a lost disk."""

from __future__ import annotations

import time

import requests

from molecule.keycloak.conftest import MEMBERS, Keycloak, load
from tests.runs import ROLLED_BACK, assert_succeeded
from tests.waiting import eventually


def test_bad_input_is_refused_before_anything_changes(keycloak: Keycloak) -> None:
    processes = keycloak.processes()
    refused = keycloak.deploy(keycloak_realms={"staff": {"clients": {"shop": {"redirectUri": []}}}})
    assert "keycloak_realms.staff.clients.shop.redirectUri: unknown key" in refused.stdout
    refused = keycloak.deploy(keycloak_settings={"db": "mysql"})
    assert "keycloak_settings.db: reserved" in refused.stdout
    refused = keycloak.deploy("--limit", "app-a1", keycloak_settings={"log-levle": "debug"})
    assert "keycloak_settings.log-levle: Keycloak 26" in refused.stdout
    assert keycloak.processes() == processes


def test_sessions_survive_the_loss_of_the_zone_with_postgresqls_leader(keycloak: Keycloak) -> None:
    if keycloak.leader() == "data-c1":  # that zone has the only nginx
        keycloak.holdfast("switchover", "postgresql", "--to", "data-a1", "--yes")
    zone, credential = keycloak.leader()[-2], keycloak.credential()
    survivors = [f"data-{other}1" for other in "abc" if other != zone]
    keycloak.add_user("lee")
    session = keycloak.log_in("lee", f"app-{zone}1")

    def refresh() -> dict:
        try:  # a refresh writes to the database
            return keycloak.tokens(
                timeout=5, **credential, grant_type="refresh_token", refresh_token=session["refresh_token"]
            )
        except requests.RequestException as error:
            raise AssertionError(error) from error

    try:
        keycloak.lab.lab.zone_kill(zone)
        lost = time.monotonic()
        eventually(
            lambda: any(keycloak.sql("SELECT pg_is_in_recovery()", host) == "f" for host in survivors),
            120,
            "a failover",
            0.2,
        )
        recovered = time.monotonic()
        eventually(refresh, 60, "the session is refreshed", 0.2)
        print(f"PostgreSQL after {recovered - lost:.1f} s, tokens {time.monotonic() - recovered:.1f} s later")
        eventually(
            lambda: all(keycloak.log_in("lee", host.replace("data", "app")) for host in survivors), 60, "logins work"
        )
        assert keycloak.holdfast.services()["keycloak"]["state"] == "degraded"
        refused = keycloak.deploy("--limit", "app-c1", keycloak_heap="400MiB")
        assert "app-c1 cannot be stopped now" in refused.stdout, refused.stdout
        assert f"app-{zone}1 is not ready" in " ".join(refused.stdout.split())
        assert ROLLED_BACK in refused.stdout
    finally:
        keycloak.lab.lab.zone_heal(zone)
    keycloak.holdfast.await_healthy()
    assert keycloak.refresh(session, f"app-{zone}1")


def test_a_member_returns_with_an_empty_disk_at_the_clusters_version(keycloak: Keycloak) -> None:
    keycloak.lab.run("app-b1", "systemctl stop keycloak; rm -r /etc/keycloak /opt/keycloak /var/lib/keycloak")
    assert "app-b1 is not ready" in " ".join(keycloak.holdfast("verify", "keycloak", code=2).split())
    processes = keycloak.processes()
    with load(keycloak.tokens) as ledger:
        assert_succeeded(keycloak.deploy("--limit", "app-b1", keycloak_version="26.99.0"))
    assert ledger.errors == []
    keycloak.holdfast("verify", "keycloak")
    assert [name for name, old, new in zip(MEMBERS, processes, keycloak.processes(), strict=True) if old != new] == [
        "app-b1"
    ]
