# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problem messages derived from Prometheus targets, rules and alerts."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import health as prometheus


def target(job: str, health: str = "up", error: str = "", **labels: str) -> dict[str, Any]:
    return {"labels": {"job": job, "instance": "10.0.0.1:1", **labels}, "health": health, "lastError": error}


@pytest.mark.parametrize(
    ("wanted", "active", "problems"),
    [
        ({}, [], []),
        ({"etcd": ["a", "b"]}, [target("etcd", host="a"), target("etcd", host="b")], []),
        ({"etcd": ["a", "b"]}, [target("etcd", host="a")], ["etcd on b is not a scrape target"]),
        (
            {"etcd": ["a"]},
            [target("etcd", "down", "connection refused", host="a")],
            ["etcd on a is not returning metrics: connection refused"],
        ),
        (
            {"etcd": ["a"]},
            [target("etcd", "unknown", host="a")],
            ["etcd on a is not returning metrics: not scraped yet"],
        ),
        ({}, [target("own", "down", "EOF")], ["own on 10.0.0.1:1 is not returning metrics: EOF"]),
    ],
)
def test_missing_or_failing_scrape_targets_are_reported(
    wanted: dict[str, list[str]], active: list[dict[str, Any]], problems: list[str]
) -> None:
    assert prometheus.targets(wanted, active) == problems


def test_rule_evaluation_errors_are_reported() -> None:
    rules = [{"name": "A", "health": "ok"}, {"name": "B", "health": "err", "lastError": "many-to-many"}]
    assert prometheus.rules([{"rules": rules}]) == ["rule B failed to evaluate: many-to-many"]


def test_missing_watchdog_alert_is_reported() -> None:
    assert prometheus.check_watchdog("https://a", [{"labels": {"alertname": "Watchdog"}}]) == []
    [problem] = prometheus.check_watchdog("https://a", [{"labels": {"alertname": "HostDown"}}])
    assert problem.startswith("https://a does not have the always-firing Watchdog alert")
