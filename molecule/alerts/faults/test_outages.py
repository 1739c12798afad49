# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Outages in which the metrics disappear still send firing and resolved notifications."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from molecule.prometheus.conftest import SERVERS, Monitoring
from tests.alerts import rules
from tests.alerts.__main__ import attempt
from tests.alerts.faults import OUTAGES


def test_outages_are_reported_and_resolved(watch: Monitoring) -> None:
    critical_rules = {
        rule["alert"]: rule
        for rule in rules.critical(watch.lab.evaluate("lookup('holdfast.platform.catalog', 'alert_rules')"))
    }
    watch.lab.run("data-b1", "systemd-run --unit=broken /bin/false")
    try:
        with ThreadPoolExecutor() as pool:
            results = list(pool.map(lambda fault: attempt(watch.lab, watch.pager, fault, critical_rules), OUTAGES))
        assert [line for passed, line in results if not passed] == []
        assert watch.query(SERVERS[0], 'ALERTS{alertname="UnitFailed", host="data-b1", name="broken.service"}')
    finally:
        watch.lab.run("data-b1", "systemctl reset-failed broken")
