# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Zone loss, the guard, an upgrade, a reboot, and a lost disk."""

from __future__ import annotations

import time

from molecule.vault.conftest import ERRORS, MEMBERS, WIPE, Vault, runbook
from tests.runs import ROLLED_BACK, assert_succeeded
from tests.waiting import eventually

#: A manual change, which a deployment reverts with a restart.
EDIT = "echo >> /etc/vault.d/holdfast.json"
#: Builds a newer revision of the installed package, in a repository on the host.
NEXT_REVISION = """set -e; mkdir -p /var/tmp/next/root/DEBIAN /var/tmp/next/root/usr/bin; cd /var/tmp/next
cp $(dpkg -L {package} | grep ^/usr/bin/) root/usr/bin/
dpkg-query -Wf 'Version: ${{Version}}-next\\nArchitecture: ${{Architecture}}\\n' {package} > Packages
printf 'Package: {package}\\nMaintainer: lab\\nDescription: next\\n' >> Packages; cp Packages root/DEBIAN/control
dpkg-deb -Znone --build root next.deb; rm -r root
printf 'Filename: ./next.deb\\nSize: %s\\n' $(stat -c %s next.deb) >> Packages
echo "SHA256: $(sha256sum < next.deb | cut -c-64)" >> Packages
echo 'deb [trusted=yes] file:/var/tmp/next ./' > /etc/apt/sources.list.d/next.list"""


def test_bad_input_is_refused_before_anything_changes(vault: Vault) -> None:
    processes = vault.processes()
    refused = vault.deploy(vault_mounts={"secret": {"type": "kv2"}})
    assert "vault_mounts.secret.type: not one of the possible values" in refused.stdout
    transit = {"url": "https://vault.example.org:8200", "key": "north", "token": "token"}
    refused = vault.deploy(vault_unseal="transit", vault_transit=transit)
    assert "Holdfast cannot migrate it to transit" in refused.stdout
    assert vault.processes() == processes


def test_no_acknowledged_write_is_lost_with_the_active_members_zone(vault: Vault) -> None:
    lab, active = vault.lab.lab, vault.active()
    vault.holdfast("switchover", "postgresql", "--to", active, "--yes")
    zone, survivor, token = active[-2], next(name for name in MEMBERS if name != active), vault.shop().token

    def database_user() -> dict[str, str] | None:
        try:
            return vault.client(survivor, token).read("database/creds/shop")["data"]
        except ERRORS as error:
            raise AssertionError(error) from error

    earlier = database_user()
    try:
        with vault.writing() as ledger:
            eventually(lambda: len(ledger.acknowledged) > 20, 60, "secrets are being written")
            lab.zone_kill(zone)
            lost = time.monotonic()
            eventually(lambda: ledger.since(lost + 2) > 10, 60, "writes resume")
        print(ledger)
        assert ledger.longest_gap() < 10
        later = eventually(database_user, 120, "Vault reaches the new PostgreSQL leader")
        print(f"new database users after {time.monotonic() - lost:.0f} s")
        for user in (earlier, later):
            eventually(lambda user=user: vault.sql(user, "SELECT 1", survivor) == "1", 60, "the user can log in")
    finally:
        lab.zone_heal(zone)
    eventually(lambda: vault.lab.run(active, "systemctl is-active vault"), 60, "the member has started")
    if not vault.static:
        assert vault.holdfast.services()["vault"]["state"] == "degraded"
    for command in runbook("Unsealing"):
        vault.holdfast(*command)
    vault.assert_intact(ledger, active)


def test_no_member_restarts_while_another_is_down(vault: Vault) -> None:
    vault.lab.run("data-c1", "systemctl stop vault")
    processes = vault.processes()
    refused = vault.deploy("--limit", "data-a1", vault_settings={"log_level": "warn"})
    assert "data-a1 cannot be stopped now: data-c1 is unreachable" in refused.stdout
    assert ROLLED_BACK in refused.stdout
    assert vault.processes() == processes


def test_a_stopped_member_starts_before_the_others_restart(vault: Vault) -> None:
    processes = vault.processes()
    for member in MEMBERS:
        vault.lab.run(member, EDIT)
    with vault.writing() as ledger:
        assert_succeeded(vault.deploy())
    print(ledger)
    assert set(vault.processes()).isdisjoint(processes)
    assert ledger.longest_gap() < 10
    vault.assert_intact(ledger)


def test_an_upgrade_ends_with_the_active_member(vault: Vault) -> None:
    for member in MEMBERS:
        vault.lab.run(member, NEXT_REVISION.format(package=vault.package), timeout=300)
    active = vault.active()
    with vault.writing() as ledger:
        for command in runbook("Upgrades"):
            vault.holdfast(*command, *["--yes"] * (command[0] == "upgrade"))
    print(ledger)
    assert ledger.longest_gap() < 10
    vault.assert_intact(ledger)
    started = {
        name: int(vault.lab.run(name, "systemctl show -P ExecMainStartTimestampMonotonic vault")) for name in MEMBERS
    }
    assert max(started, key=started.get) == active
    for member in MEMBERS:
        assert vault.lab.run(member, f"dpkg-query -Wf '${{Version}}' {vault.package}").endswith("-next")


def test_the_active_member_is_unsealed_after_a_reboot(vault: Vault) -> None:
    active, processes = vault.active(), vault.processes()
    with vault.writing() as ledger:
        vault.holdfast("reboot", "--host", active, "--yes")
    print(ledger)
    assert [name for name, old, new in zip(MEMBERS, processes, vault.processes(), strict=True) if old != new] == [
        active
    ]
    assert ledger.longest_gap() < 10
    vault.assert_intact(ledger, active)


def test_a_removed_member_returns_with_an_empty_disk_before_the_others_restart(vault: Vault) -> None:
    processes = vault.processes()
    with vault.writing() as ledger:
        remove, deploy, verify = runbook("Replacing a member")
        vault.holdfast("remove", "data-b1", "--yes", "--", "--skip-tags", "etcd,postgresql")
        assert remove == ["remove", "data-b1"]
        assert "data-b1 is unreachable" in " ".join(vault.holdfast(*verify, code=2).split())
        vault.lab.run("data-b1", WIPE)
        for member in MEMBERS:
            vault.lab.run(member, EDIT)
        vault.holdfast(*deploy, "vault")
    assert set(vault.processes()).isdisjoint(processes)
    vault.holdfast(*verify)
    vault.assert_intact(ledger, "data-b1")
