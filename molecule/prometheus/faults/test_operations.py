# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a site with a host, an exporter or a server down."""

from __future__ import annotations

from molecule.prometheus.conftest import SERVERS, Watch
from tests.integration.conftest import ROOT
from tests.runs import good
from tests.waiting import eventually

HOST = "data-c1"


def test_verify_leaves_a_stopped_server_to_its_own_service(watch: Watch) -> None:
    """The server's exporter still responds."""
    watch.lab.run(HOST, "systemctl stop redis-server")
    try:
        good(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus"))
    finally:
        watch.lab.run(HOST, "systemctl start redis-server")


def test_verify_names_who_gives_no_metrics(watch: Watch) -> None:
    watch.lab.run(HOST, "systemctl stop prometheus-node-exporter")
    try:
        eventually(lambda: watch.asked("watch-a1", "up == 0"), 30, "the target is down")
        verified = watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus")
    finally:
        watch.lab.run(HOST, "systemctl start prometheus-node-exporter")
    assert verified.returncode != 0
    assert f"node_exporter on {HOST} gives no metrics" in verified.stdout


def test_a_refused_configuration_changes_nothing(watch: Watch) -> None:
    invalid = '{"prometheus_extra_rules": [{"name": "own", "rules": [{"alert": "X", "expr": "up =="}]}]}'
    result = watch.lab.play(ROOT / "playbooks/site.yml", "--tags", "prometheus", "-e", invalid)
    assert result.returncode != 0
    assert "unexpected end of input" in result.stdout
    assert all(watch.asked(server, "up") for server in SERVERS)
    good(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus"))


def test_a_verb_silences_its_service_by_whichever_host_answers(watch: Watch) -> None:
    watch.lab.stop(SERVERS[0])
    try:
        output = good(watch.lab.play(ROOT / "playbooks/upgrade.yml", "--tags", "redis"))
    finally:
        watch.lab.start(SERVERS[0])
    assert "nobody is told of service redis until" in output
    assert "people are told of service redis again" in output
