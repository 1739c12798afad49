# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log retention: which daily indices are deleted."""

from __future__ import annotations

from datetime import date

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._logs.keeping import expired, over_limit, parse

KEEP = {"short": 7, "long": 30, "audit": 365, "traces": 3}
TODAY = date(2026, 12, 22)


@pytest.mark.parametrize(
    ("name", "is_expired"),
    [
        ("holdfast-logs-short-2026.12.15", False),  # its last record is seven days old tonight
        ("holdfast-logs-short-2026.12.14", True),
        ("holdfast-logs-long-2026.12.14", False),
        ("holdfast-logs-long-2026.11.21", True),
        ("holdfast-logs-audit-2026.11.21", False),
        ("holdfast-logs-audit-2025.12.21", True),
        ("holdfast-logs-frontend-2026.11.21", True),  # an unknown tier counts as long
        ("holdfast-logs-frontend-2026.12.14", False),
        ("holdfast-logs-web_2-2026.11.21", True),
        ("holdfast-logs-traces-2026.12.14", False),
        ("holdfast-logs-long-2020.13.01", False),
        ("holdfast-logs-long-2020.01.01-kept", False),
        ("orders-long-2020.01.01", False),
        ("holdfast-traces-jaeger-span-2026.12.18", True),
        ("holdfast-traces-jaeger-service-2026.12.19", False),
    ],
)
def test_daily_index_expires_after_the_retention_of_its_tier(name, is_expired):
    assert [index.name for index in expired(parse([{"index": name}]), KEEP, TODAY)] == ([name] if is_expired else [])


@pytest.mark.parametrize(
    ("max_size", "deleted"),
    [
        (1000, []),
        (999, ["long-2026.12.19"]),
        (800, ["long-2026.12.19"]),
        (799, ["long-2026.12.19", "short-2026.12.21"]),
        (0, ["long-2026.12.19", "short-2026.12.21"]),
    ],
)
def test_size_limit_deletes_oldest_indices_except_audit_and_current(max_size, deleted):
    names = ["short-2026.12.21", "long-2026.12.22", "audit-2026.01.01", "long-2026.12.19", "long-2027.01.01"]
    rows = [{"index": f"holdfast-logs-{name}", "rep": "1", "pri.store.size": "100"} for name in names]
    rows.append({"index": "holdfast-logs-long-2026.12.01", "rep": "1", "pri.store.size": None})
    found = over_limit(parse(rows), max_size, TODAY)
    assert [index.name.removeprefix("holdfast-logs-") for index in found] == deleted
