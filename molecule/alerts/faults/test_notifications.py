# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An alert and its resolution each send one notification, unless the alert is silenced."""

from __future__ import annotations

import json

from molecule.prometheus.conftest import Monitoring
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually

HOST, SILENCED = "data-c1", "data-b1"
#: In seconds: the rule's `for` is 120, plus up to 45 for scraping and delivery.
FIRING_TIMEOUT = 165
CLIENT = "--http.config.file=/etc/holdfast/alertmanager/client.yml --alertmanager.url=https://$(hostname -f):9093"


def test_a_member_that_is_down_is_reported_unless_it_is_silenced(watch: Monitoring) -> None:
    silenced = f"amtool {CLIENT} -o json alert query --silenced alertname=MemberDown host={SILENCED}"
    assert_succeeded(watch.lab.make("silence", f"HOST=data-a1,{SILENCED}", "FOR=10m", "WHY=a test"))
    watch.lab.run(SILENCED, "systemctl stop prometheus-redis-exporter")
    watch.lab.run(HOST, "systemctl stop redis-server")
    try:
        fired = eventually(
            lambda: watch.notifications("MemberDown", host=HOST), FIRING_TIMEOUT, "the pager is notified"
        )
        eventually(lambda: json.loads(watch.lab.run("watch-a1", silenced)), 45, "the other alert is silenced")
    finally:
        watch.lab.run(SILENCED, "systemctl start prometheus-redis-exporter")
        watch.lab.run(HOST, "systemctl start redis-server")
    assert [alert["status"] for alert in fired] == ["firing"]
    assert fired[0]["path"] == "/pager"
    assert fired[0]["annotations"]["summary"] == f"redis on {HOST} has not responded for 2 minutes"
    eventually(
        lambda: watch.notifications("MemberDown", host=HOST)[-1]["status"] == "resolved", 90, "the alert is resolved"
    )
    assert_succeeded(watch.lab.make("unsilence", f"HOST=data-a1,{SILENCED}"))
    assert len(watch.notifications("MemberDown", host=HOST)) == 2, "one notification each"
    assert watch.notifications("MemberDown", host=SILENCED) == []


def test_a_lost_zone_is_reported_once(watch: Monitoring) -> None:
    """One of two Prometheus servers and two of three Alertmanagers remain. Afterward, all must agree again."""
    lost = [host for host in watch.lab.containers if host.endswith("-b1")]
    for host in lost:
        watch.lab.stop(host)
    try:
        eventually(lambda: watch.notifications("ZoneDown", zone="b"), FIRING_TIMEOUT, "the pager is notified")
    finally:
        for host in lost:
            watch.lab.start(host)
    eventually(
        lambda: watch.notifications("ZoneDown", zone="b")[-1]["status"] == "resolved", 120, "the alert is resolved"
    )
    assert [alert["status"] for alert in watch.notifications("ZoneDown", zone="b")] == ["firing", "resolved"]
    assert_succeeded(watch.lab.play(ROOT / "playbooks/verify.yml", "--tags", "prometheus,alertmanager"))
