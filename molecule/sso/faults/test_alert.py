# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Vault's critical alert reaches the pager. This is the scenario that has both Vault and monitoring."""

from __future__ import annotations

from tests.alerts import rules
from tests.alerts.__main__ import check_alert
from tests.alerts.faults import VAULT_OUTAGE
from tests.alerts.pager import listening
from tests.lab.running import RunningLab


def test_an_outage_of_vault_is_reported_and_resolved(lab: RunningLab) -> None:
    critical = rules.critical(lab.evaluate("lookup('holdfast.platform.catalog', 'alert_rules')"))
    (rule,) = (rule for rule in critical if rule["alert"] == VAULT_OUTAGE.alert)
    with listening(lab) as pager:
        assert "no active member" in check_alert(lab, pager, VAULT_OUTAGE, rule)
