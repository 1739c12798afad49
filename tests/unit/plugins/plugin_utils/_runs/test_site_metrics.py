# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus metrics for secrets, rotations and backups."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import site_metrics
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Journal, Policy, Secret

DAY = 86400
STARTED = "1970-01-04T00:00:00+00:00"
PLAIN = Secret("sesame", "1970-01-02T00:00:00+00:00")
EXPIRING = Secret("sesame", "1970-01-02T00:00:00+00:00", policy=Policy(lifetime="10d"))
JOURNAL = Journal("x", "added", STARTED, PLAIN.created, "alice@laptop, process 1", STARTED, 1)
ROTATING = Secret("sesame", "1970-01-02T00:00:00+00:00", next="other", journal=JOURNAL)


def values(text: str) -> dict[str, float]:
    """Return the metric values in days, keyed by name and labels."""
    lines = (line.rpartition(" ") for line in text.splitlines() if not line.startswith("#"))
    return {name.removeprefix("holdfast_"): float(value) / DAY for name, _, value in lines}


@pytest.mark.parametrize(
    ("secret", "extra_metrics"),
    [
        (PLAIN, {}),
        (EXPIRING, {'secret_due_seconds{secret="a/b"}': 11}),
        (ROTATING, {'rotation_started_timestamp_seconds{secret="a/b"}': 3, 'rotation_begun_seconds{secret="a/b"}': 3}),
    ],
)
def test_secret_metrics_report_timestamps_but_not_the_value(secret: Secret, extra_metrics: dict[str, float]) -> None:
    text = site_metrics.metrics({"a/b": secret}, [], [])
    assert values(text) == {'secret_created_seconds{secret="a/b"}': 1, **extra_metrics}
    assert "sesame" not in text


@pytest.mark.parametrize(
    ("operation", "outcome", "expected_day"),
    [("drill", "succeeded", 3), ("restore", "succeeded", 3), ("drill", "failed", 1), ("backup", "succeeded", 1)],
)
def test_only_a_successful_drill_or_restore_marks_a_backup_as_tested(
    operation: str, outcome: str, expected_day: float
) -> None:
    record = {"operation": operation, "service": "redis", "outcome": outcome, "time": STARTED}
    others = [{**record, "service": "etcd"}, {**record, "operation": "rotate", "service": ""}]
    found = values(site_metrics.metrics({"redis/backup": PLAIN}, [record, *others], ["redis", "kubernetes"]))
    assert {name: value for name, value in found.items() if not name.startswith("secret_")} == {
        'restore_tested_timestamp_seconds{service="redis"}': expected_day,
        'copy_proven_seconds{service="redis"}': expected_day,
    }


def test_service_without_a_backup_secret_is_covered_from_its_first_drill() -> None:
    record = {"operation": "drill", "service": "search", "outcome": "succeeded", "time": STARTED}
    assert values(site_metrics.metrics({}, [record], ["search"]))[
        'restore_tested_timestamp_seconds{service="search"}'
    ] == pytest.approx(3)
