# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`reboot` never stops a member that a service needs, and can select only the hosts that need it."""

from __future__ import annotations

from tests.operating import Holdfast


def test_a_reboot_is_refused_while_a_service_has_no_redundancy(holdfast: Holdfast) -> None:
    boots = holdfast.boots()
    holdfast("reboot", "--all", code=77)
    assert "No host needs a reboot" in holdfast("reboot", "--needed", "--yes")
    holdfast.lab.run("backup-a1", "systemctl stop holdfast-backup-store")
    try:
        assert "backup_store is not serving on backup-a1" in holdfast("reboot", "--host", "backup-b1", "--yes", code=2)
        # The plan cannot see a host outside the limit, but the check before each reboot does.
        refused = holdfast("reboot", "--all", "--limit", "backup-b1", "--yes", code=2)
        assert "backup_store is not serving on backup-a1" in refused
    finally:
        holdfast.lab.run("backup-a1", "systemctl start holdfast-backup-store")
    # Every member is serving; only the PostgreSQL guard detects that failover is disabled.
    holdfast.lab.run("data-a1", "patronictl -c /etc/patroni/config.yml pause --wait", timeout=120)
    try:
        assert "postgresql: Patroni is paused" in holdfast("reboot", "--host", "data-c1", "--yes", code=2)
    finally:
        holdfast.lab.run("data-a1", "patronictl -c /etc/patroni/config.yml resume --wait", timeout=120)
    assert holdfast.boots() == boots


def test_only_the_hosts_that_need_it_are_rebooted(holdfast: Holdfast) -> None:
    before = holdfast.boots()
    holdfast.lab.run("app-c1", "touch /run/reboot-required")
    assert holdfast.json("status", "--query", "hosts[?reboot_needed].name") == ["app-c1"]
    assert "Downtime: app-c1 is the only member of consul_agent" in holdfast("reboot", "--needed", "--yes")
    assert holdfast.boots() == {**before, "app-c1": before["app-c1"] + 1}
    holdfast.await_healthy()
