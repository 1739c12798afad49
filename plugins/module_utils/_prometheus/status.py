# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's Prometheus or Alertmanager, with the alerts that are firing."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member, rest
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report, down


def report(guard: Mapping[str, Any], service: str) -> Report:
    """Check readiness and, for Alertmanager, list unsilenced alerts. Raises AbsentError or FailedError."""
    access, url = guard["access"], guard["members"][guard["name"]]
    if reason := member.probe(member.Ready(url, **access)):
        return down(reason)
    if service != "alertmanager":
        return Report()
    base = url.removesuffix("/-/ready")
    client = rest.Client([base], ca_path=access["ca"], username=access["user"], password=access["password"])
    alerts = [
        {
            "id": alert["fingerprint"],
            "name": alert["labels"].get("alertname", ""),
            **{label: alert["labels"].get(label, "") for label in ("severity", "service", "host")},
            "summary": alert["annotations"].get("summary", ""),
            "since": alert["startsAt"],
        }
        for alert in client.request(base, "/api/v2/alerts?silenced=false&inhibited=false")
    ]
    return Report(alerts=[alert for alert in alerts if alert["severity"] != "none"])  # the watchdog always fires
