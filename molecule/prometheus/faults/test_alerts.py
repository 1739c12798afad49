# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Something breaks: a person is told, is told again when it is healed, and `make verify` names it."""

from __future__ import annotations

import json
import time

import pytest

from molecule.prometheus.conftest import SERVERS, Watch
from tests.integration.conftest import ROOT
from tests.runs import good
from tests.waiting import eventually

HOST = "data-c1"
#: Seconds: the rule waits for 120, and all that comes before and after may take 45.
DUE = 165


def test_a_member_that_is_down(watch: Watch, capsys: pytest.CaptureFixture[str]) -> None:
    watch.lab.run(HOST, "systemctl stop redis-server")
    begun = time.monotonic()
    try:
        verified = watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus")
        told = eventually(lambda: watch.heard("MemberDown", host=HOST), DUE, "the pager is told")
        seconds = time.monotonic() - begun
    finally:
        watch.lab.run(HOST, "systemctl start redis-server")
    assert [one["status"] for one in told] == ["firing"]
    assert told[0]["path"] == "/pager"
    assert told[0]["annotations"]["summary"] == f"redis on {HOST} has not answered for 2 minutes"
    assert verified.returncode == 0  # the exporter answers; `verify` of Redis names the member
    eventually(lambda: watch.heard("MemberDown", host=HOST)[-1]["status"] == "resolved", 90, "the all-clear")
    assert len(watch.heard("MemberDown", host=HOST)) == 2, "told once each"
    with capsys.disabled():
        print(f"\na member stopped, and the pager heard of it after {seconds:.0f} s")


def test_a_lost_zone_is_told_once(watch: Watch) -> None:
    """One of two Prometheus and two of three Alertmanagers are left; then all have to agree again."""
    lost = [host for host in watch.lab.containers if host.endswith("-b1")]
    for host in lost:
        watch.lab.stop(host)
    try:
        eventually(lambda: watch.heard("ZoneDown", zone="b"), DUE, "the pager is told")
    finally:
        for host in lost:
            watch.lab.start(host)
    eventually(lambda: watch.heard("ZoneDown", zone="b")[-1]["status"] == "resolved", 120, "the all-clear")
    assert [one["status"] for one in watch.heard("ZoneDown", zone="b")] == ["firing", "resolved"]
    good(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus,alertmanager"))


def test_nobody_is_told_of_planned_work(watch: Watch) -> None:
    good(watch.lab.make("silence", f"HOST={HOST},data-b1", "FOR=10m", "WHY=a test"))
    before = len(watch.heard("MemberDown", host=HOST))
    client = "--http.config.file=/etc/holdfast/alertmanager/client.yml --alertmanager.url=https://$(hostname -f):9093"
    query = f"amtool {client} -o json alert query --silenced alertname=MemberDown host={HOST}"
    watch.lab.run(HOST, "systemctl stop redis-server")
    try:
        eventually(lambda: json.loads(watch.lab.run("watch-a1", query)), DUE, "the alert is there, and silent")
    finally:
        watch.lab.run(HOST, "systemctl start redis-server")
        good(watch.lab.make("unsilence", f"HOST={HOST},data-b1"))
    assert len(watch.heard("MemberDown", host=HOST)) == before


def test_a_verb_silences_its_service_by_whichever_host_answers(watch: Watch) -> None:
    watch.lab.stop(SERVERS[0])
    try:
        said = good(watch.lab.play(ROOT / "playbooks/upgrade.yml", "--tags", "redis"))
    finally:
        watch.lab.start(SERVERS[0])
    assert "nobody is told of service redis until" in said
    assert "people are told of service redis again" in said


def test_verify_names_who_gives_no_metrics(watch: Watch) -> None:
    watch.lab.run(HOST, "systemctl stop prometheus-node-exporter")
    try:
        eventually(lambda: watch.asked("watch-a1", "up == 0"), 30, "it is missed")
        verified = watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus")
    finally:
        watch.lab.run(HOST, "systemctl start prometheus-node-exporter")
    assert verified.returncode != 0
    assert f"node_exporter on {HOST} gives no metrics" in verified.stdout


def test_a_refused_configuration_changes_nothing(watch: Watch) -> None:
    wrong = '{"prometheus_extra_rules": [{"name": "own", "rules": [{"alert": "X", "expr": "up =="}]}]}'
    refused = watch.lab.play(ROOT / "playbooks/site.yml", "--tags", "prometheus", "-e", wrong)
    assert refused.returncode != 0
    assert "unexpected end of input" in refused.stdout
    assert all(watch.asked(server, "up") for server in SERVERS)
    good(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus"))
