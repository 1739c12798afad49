# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the report judges backups, restores, certificates and secrets."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._report import findings
from ansible_collections.holdfast.platform.plugins.plugin_utils._report.targets import Target
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs.human import timestamp

NOW, DAY = 1800000000, 86400


def record(outcome: str = "succeeded", age: float = 60, **more: Any) -> dict[str, Any]:
    fields = {"operation": "drill", "service": "db", "seconds": 20, "figures": {"rpo_seconds": 30}}
    return {**fields, "outcome": outcome, "time": timestamp(NOW - age), **more}


def repository(age: float | None, error: str | None = None) -> dict[str, Any]:
    return {"error": error, "backups": [] if age is None else [{"time": timestamp(NOW - age)}]}


@pytest.mark.parametrize(
    ("records", "expected"),
    [
        ([], "unknown unknown unknown"),
        ([record(service="other"), record(operation="backup")], "unknown unknown unknown"),
        ([record("started"), record()], "met met met"),
        ([record(seconds=900, figures={"rpo": "300.0"})], "met met met"),
        ([record(seconds=901, figures={"rpo": 301})], "met missed missed"),
        ([record(operation="restore", figures={})], "met met unknown"),
        ([record(figures={"rto_seconds": 1000, "rpo_seconds": 0})], "met missed met"),
        ([record("failed")], "missed unknown unknown"),
        ([record(), record("failed")], "missed met met"),
        ([record("failed"), record()], "met met met"),
        ([record(), record("started")], "unknown met met"),
        ([record("failed"), record("started")], "missed unknown unknown"),
        ([record(age=36 * DAY)], "unknown unknown unknown"),
        ([record(seconds=901), record()], "met met met"),
    ],
)
def test_restore_rto_and_rpo(records: list[dict[str, Any]], expected: str) -> None:
    for trusted in (True, False):
        found = findings.recovery("db", records, Target(900, 300), NOW, trusted=trusted)
        levels = f"{found.restore.level} {found.rto.level} {found.rpo.level}"
        assert levels == (expected if trusted else expected.replace("met", "unknown"))


@pytest.mark.parametrize(
    ("repositories", "level", "text"),
    [
        ([], "missed", "no backup"),
        ([repository(None)], "missed", "no backup"),
        ([repository(None, "timed out")], "unknown", "cannot be read"),
        ([repository(60), repository(5400)], "met", "1 min ago"),
        ([repository(60), repository(5401)], "missed", "1 min ago"),
        ([repository(60), repository(None, "timed out")], "unknown", "1 min ago"),
    ],
)
def test_last_backup_is_as_good_as_the_worst_repository(repositories: list[Any], level: str, text: str) -> None:
    found = findings.last_backup(repositories, 3600, NOW)
    assert (found.level, found.text) == (level, text)


@pytest.mark.parametrize(
    ("count", "faults", "witnesses", "level"),
    [(5, [], 1, "met"), (5, [], 0, "unknown"), (0, [], 0, "unknown"), (5, ["line 2: modified"], 3, "missed")],
)
def test_audit_log_needs_a_witness(count: int, faults: list[str], witnesses: int, level: str) -> None:
    assert findings.audit_log(count, faults, witnesses).level == level


@pytest.mark.parametrize(
    ("expires", "level", "text"),
    [
        (0, "missed", "cannot be read"),
        (NOW, "missed", "expired"),
        (NOW + 6 * DAY, "missed", "in 6 d"),
        (NOW + 7 * DAY, "met", "in 7 d"),
    ],
)
def test_certificate(expires: int, level: str, text: str) -> None:
    found = findings.certificate(expires, NOW)
    assert (found.level, found.text) == (level, text)


@pytest.mark.parametrize(
    ("fields", "level"),
    [
        ({}, "none"),
        ({"created": ""}, "unknown"),
        ({"due": timestamp(NOW + 1)}, "met"),
        ({"due": timestamp(NOW)}, "missed"),
        ({"phase": "added", "began": timestamp(NOW)}, "unknown"),
    ],
)
def test_secret(fields: dict[str, str], level: str) -> None:
    assert findings.secret({"created": timestamp(NOW - DAY), "due": "", **fields}, NOW).level == level


@pytest.mark.parametrize(
    ("seconds", "text"), [(-3, "0 s"), (59.6, "1 min"), (61, "1 min 1 s"), (3601, "1 h"), (DAY + 3660, "1 d 1 h")]
)
def test_span(seconds: float, text: str) -> None:
    assert findings.span(seconds) == text
