# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Prometheus stack brings to the shared operations.

The guard treats Prometheus and Alertmanager as replicas whose readiness endpoint requires authentication. The status
is that of this host's Prometheus or Alertmanager, with the alerts that are firing.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._cluster import rest
from .._cluster.hooks import Hooks
from .._cluster.member import Ready, probe
from .._cluster.replicas import Adapter
from .._status.report import Report, down


def create_adapter(options: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the `guard` option."""
    return Adapter({name: Ready(url, **options["access"]) for name, url in options["members"].items()})


def report(guard: Mapping[str, Any], service: str) -> Report:
    """Check readiness and, for Alertmanager, list unsilenced alerts. Raises UnreachableError or FailedError."""
    access, url = guard["access"], guard["members"][guard["name"]]
    if reason := probe(Ready(url, **access)):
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


HOOKS = Hooks(guards={"prometheus": create_adapter}, statuses={"prometheus": report})
