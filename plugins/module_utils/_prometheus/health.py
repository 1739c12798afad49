# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks for Prometheus: scrape targets, rule evaluation and alert delivery."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any


def targets(wanted: Mapping[str, Sequence[str]], active: Iterable[Mapping[str, Any]]) -> list[str]:
    """Report scrape targets that are missing or down.

    wanted: the expected hosts by job. active: `activeTargets` of /api/v1/targets; other jobs are checked too,
    except those of pods, which come and go.
    """
    by_job_and_host = {}
    for target in active:
        labels = target["labels"]
        by_job_and_host[labels["job"], labels.get("host", labels.get("instance", ""))] = target
    problems = [
        f"{job} on {host} is not a scrape target"
        for job, hosts in sorted(wanted.items())
        for host in sorted(hosts)
        if (job, host) not in by_job_and_host
    ]
    for (job, host), target in sorted(by_job_and_host.items()):
        if target["health"] != "up" and not job.endswith("/pods"):
            reason = target.get("lastError") or "not scraped yet"
            problems.append(f"{job} on {host} is not returning metrics: {reason}")
    return problems


def rules(groups: Iterable[Mapping[str, Any]]) -> list[str]:
    """Report rules that fail to evaluate. groups: the rule groups from /api/v1/rules."""
    return [
        f"rule {rule['name']} failed to evaluate: {rule.get('lastError') or 'no reason given'}"
        for group in groups
        for rule in group["rules"]
        if rule["health"] == "err"
    ]


def check_watchdog(url: str, alerts: Iterable[Mapping[str, Any]]) -> list[str]:
    """Report an Alertmanager that lacks the always-firing Watchdog alert. alerts: the result of /api/v2/alerts."""
    if any(alert["labels"].get("alertname") == "Watchdog" for alert in alerts):
        return []
    return [f"{url} does not have the always-firing Watchdog alert: alerts are not reaching this Alertmanager"]
