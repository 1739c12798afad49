# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a site with a host, an exporter or a server down."""

from __future__ import annotations

from molecule.prometheus.conftest import SERVERS, Monitoring
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually

HOST = "data-c1"


def test_prometheus_verify_ignores_a_stopped_redis_server(watch: Monitoring) -> None:
    """The server's exporter still responds."""
    watch.lab.run(HOST, "systemctl stop redis-server")
    try:
        assert_succeeded(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus"))
    finally:
        watch.lab.run(HOST, "systemctl start redis-server")


def test_verify_reports_a_target_that_is_down(watch: Monitoring) -> None:
    watch.lab.run(HOST, "systemctl stop prometheus-node-exporter")
    try:
        eventually(lambda: watch.query("watch-a1", "up == 0"), 30, "the target is down")
        verified = watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus")
    finally:
        watch.lab.run(HOST, "systemctl start prometheus-node-exporter")
    assert verified.returncode != 0
    assert f"node_exporter on {HOST} is not returning metrics" in verified.stdout


def test_an_invalid_configuration_changes_nothing(watch: Monitoring) -> None:
    invalid = '{"prometheus_extra_rules": [{"name": "own", "rules": [{"alert": "X", "expr": "up =="}]}]}'
    result = watch.lab.play(ROOT / "playbooks/site.yml", "--tags", "prometheus", "-e", invalid)
    assert result.returncode != 0
    assert "unexpected end of input" in result.stdout
    assert all(watch.query(server, "up") for server in SERVERS)
    assert_succeeded(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus"))


def test_an_operation_silences_its_service_from_any_reachable_host(watch: Monitoring) -> None:
    watch.lab.stop(SERVERS[0])
    try:
        output = assert_succeeded(watch.lab.play(ROOT / "playbooks/upgrade.yml", "--tags", "redis"))
    finally:
        watch.lab.start(SERVERS[0])
    assert "silenced alerts for service redis until" in output
    assert "expired the silence for service redis" in output
