# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`reboot` loses no acknowledged write, even if it is interrupted."""

from __future__ import annotations

import json

import pytest

from molecule.operations_maintenance.faults.test_maintenance import DATA, report
from tests.chaos import services
from tests.lab.running import ROOT
from tests.operating import Holdfast, assert_no_lost_writes

CLIENT = "--http.config.file=/etc/holdfast/alertmanager/client.yml --alertmanager.url=https://$(hostname -f):9093"
SILENCES = f"amtool {CLIENT} silence query -o simple"
ALLOCATION = "/_cluster/settings?flat_settings=true"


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
