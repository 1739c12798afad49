# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`reboot` loses no acknowledged write and never stops a member that a service needs."""

from __future__ import annotations

import json

import pytest

from molecule.operations.faults.test_maintenance import DATA, report
from tests.chaos import services
from tests.lab.running import ROOT
from tests.operating import Holdfast, assert_no_lost_writes

CLIENT = "--http.config.file=/etc/holdfast/alertmanager/client.yml --alertmanager.url=https://$(hostname -f):9093"
SILENCES = f"amtool {CLIENT} silence query -o simple"
ALLOCATION = "/_cluster/settings?flat_settings=true"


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


def test_an_interrupted_rolling_reboot_resumes_and_loses_no_write(
    holdfast: Holdfast, capsys: pytest.CaptureFixture[str]
) -> None:
    lab, before = holdfast.lab, holdfast.boots()
    hosts = sorted(before.keys() - {"app-c1"})  # the writers run there
    selection = ("--extra-vars", json.dumps({"reboot_host": hosts}))
    with assert_no_lost_writes(lab, ["postgresql", "redis", "rabbitmq", "consul", "elasticsearch"]) as lines:
        lab.play_and_kill(
            ROOT / "playbooks/reboot.yml",
            *selection,
            when=lambda _: any(count > before[host] for host, count in holdfast.boots().items() if host in DATA),
        )
        (interrupted,) = [host for host in DATA if holdfast.boots()[host] > before[host]]
        lab.start(interrupted)
        assert interrupted in holdfast.lab.run("backup-a1", SILENCES)
        resumed = holdfast("reboot", *(f"--host={host}" for host in hosts), "--yes")
    report(capsys, lines)
    assert "Resuming the operation" in resumed
    assert holdfast.boots() == {host: count + (host in hosts) for host, count in before.items()}
    assert "allocation.enable" not in str(services.load("elasticsearch", lab).api("data-a1", ALLOCATION))
    assert "reboot" not in holdfast.lab.run("backup-a1", SILENCES)


def test_only_the_hosts_that_need_it_are_rebooted(holdfast: Holdfast) -> None:
    before = holdfast.boots()
    holdfast.lab.run("app-c1", "touch /run/reboot-required")
    assert holdfast.json("status", "--query", "hosts[?reboot_needed].name") == ["app-c1"]
    assert "Downtime: app-c1 is the only member of consul_agent" in holdfast("reboot", "--needed", "--yes")
    assert holdfast.boots() == {**before, "app-c1": before["app-c1"] + 1}
    holdfast.await_healthy()
