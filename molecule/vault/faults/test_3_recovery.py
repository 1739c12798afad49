# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotations, drills and restores. A backup from before a rotation needs the key shares and logins of its time."""

from __future__ import annotations

import time

import hvac
import pytest

from molecule.vault.conftest import Vault, read, runbook
from tests.drills import Drills


@pytest.fixture(scope="module")
def drills(vault: Vault) -> Drills:
    return Drills(vault.lab, "vault", "vault")


@pytest.fixture(scope="module")
def before(vault: Vault, drills: Drills) -> dict:
    """Take a backup, and return the credentials of that time. In the backup, a database user's lease has expired."""
    shop, admin = vault.shop(), vault.admin()
    shop.secrets.kv.v2.create_or_update_secret("shop/restored", {"state": "before"})
    admin.write("database/roles/shop", default_ttl="45s")
    lease, issued = shop.read("database/creds/shop"), time.monotonic()
    admin.write("database/roles/shop", default_ttl="1h")
    drills.back_up()
    shop.sys.renew_lease(lease["lease_id"], increment=3000)
    shop.secrets.kv.v2.create_or_update_secret("shop/restored", {"state": "after"})
    assert time.monotonic() - issued < 45
    return {"shop": vault.credential(), "admin": vault.lab.secret("vault/admin"), "user": lease["data"]}


def assert_rejected(vault: Vault, before: dict) -> None:
    for login in (before["shop"], ("holdfast-admin", before["admin"], "holdfast")):
        with pytest.raises(hvac.exceptions.InvalidRequest):
            vault.log_in(*login)


def test_no_request_fails_while_secret_ids_and_key_shares_are_rotated(vault: Vault, before: dict) -> None:
    processes, key_sets = vault.processes(), vault.key_sets()
    secrets = ",".join(command[1] for command in runbook("Rotation"))
    with vault.writing(logins=True) as ledger:
        vault.holdfast("rotate", secrets, "--yes")
    print(ledger)
    assert ledger.errors == []
    assert len(ledger.acknowledged) > 30
    assert vault.processes() == processes
    assert_rejected(vault, before)
    assert vault.key_sets()[1:] == key_sets
    assert vault.sql(vault.shop().read("database/creds/shop")["data"], "SELECT current_user") == "shop"


def test_a_drill_opens_the_earlier_backup_and_revokes_no_live_lease(vault: Vault, drills: Drills, before: dict) -> None:
    assert drills.passes()["policies"] == len(vault.admin().sys.list_acl_policies()["data"]["keys"])
    assert vault.sql(before["user"], "SELECT 1") == "1"
    assert read(vault.shop(), "shop/restored") == {"state": "after"}


def test_a_restore_after_the_loss_of_all_members_keeps_todays_credentials(vault: Vault, before: dict) -> None:
    vault.wipe()
    assert "the backup stores have backups of a previous vault cluster" in vault.deploy().stdout
    # A bootstrap whose response was lost has left data for which nobody has the key shares.
    vault.lab.run("data-a1", "echo {} > /var/lib/holdfast/vault/initialization.json")
    prefix = "recovery" if vault.static else "secret"
    vault.client("data-a1").adapter.put("/v1/sys/init", json={f"{prefix}_shares": 1, f"{prefix}_threshold": 1})
    restore, verify = runbook("Backup and restore")[-2:]
    vault.holdfast(*restore, "--yes")
    vault.holdfast(*verify)
    assert read(vault.shop(), "shop/restored") == {"state": "before"}
    assert "vault.db" in vault.lab.run("data-a1", "ls /var/lib/vault/abandoned-*")
    assert_rejected(vault, before)
    assert vault.sql(vault.shop().read("database/creds/shop")["data"], "SELECT current_user") == "shop"


@pytest.mark.full
def test_a_truncated_snapshot_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="truncate -s -200 vault.snap"):
        assert "failed the drill: vault.snap is incomplete" in drills.fails()
