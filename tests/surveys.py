# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host reports of a fictitious site, for the tests of the status and of rollout plans."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

NOW = 1_800_000_000.0
SERVICES = catalogue.load().services
LEADER, FOLLOWER = Report(role="leader", leader=True), Report(role="follower", leader=False)


def host(zone: str, error: str = "", more: dict[str, Any] | None = None, **members: Report) -> dict[str, Any]:
    return {
        "zone": zone,
        "error": error,
        "expected": list(members),
        "members": {} if error else {service: asdict(report) for service, report in members.items()},
        "backups": [],
        "offsite_synced": {},
        "certificates": {},
        "reboot": "",
        "journal": {},
        **(more or {}),
    }


def hosts_by_service(survey: dict[str, Any]) -> dict[str, list[str]]:
    hosts: dict[str, list[str]] = {}
    for name, report in survey.items():
        for service in report["expected"]:
            hosts.setdefault(service, []).append(name)
    return hosts
