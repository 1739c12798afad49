# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup health checks, and the metrics of a backup run."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import backup as rules

NOW = 1_800_000_000.0
HOUR = 3600
POLICY = rules.Policy(every=6 * HOUR, rpo=300)


def full_backup(hours: float, **changes: Any) -> dict[str, Any]:
    """A full backup that finished the given number of hours ago."""
    stop = NOW - hours * HOUR
    return {
        "label": "20270115-080000F",
        "type": "full",
        "timestamp": {"start": stop - 60, "stop": stop},
        "archive": {"start": "000000010000000000000004"},
        **changes,
    }


def report(stores: dict[str, Any], **changes: Any) -> dict[str, Any]:
    return {"now": NOW, "stores": stores, "missed": {}, "waiting": 0, "waiting_seconds": 0, **changes}


GOOD = {"backups": [full_backup(9), full_backup(3)]}


@pytest.mark.parametrize(
    ("backup_report", "problems"),
    [
        pytest.param(report({"a": GOOD, "b": GOOD}), [], id="healthy"),
        pytest.param(report({"a": {"backups": [full_backup(7.9)]}}), [], id="late, within the grace period"),
        pytest.param(
            report({"a": {"backups": [full_backup(8.5)]}, "b": GOOD}),
            ["the latest backup in store a is 8.5 h old; one is due every 6 h"],
            id="backup overdue",
        ),
        pytest.param(report({"a": {"backups": []}}), ["store a has no backup"], id="no backup"),
        pytest.param(
            report({"a": {"backups": [full_backup(1, type="incr")]}}),
            ["store a has no backup"],
            id="only an incremental backup",
        ),
        pytest.param(
            report({"a": {"error": "unable to connect"}, "b": GOOD}),
            ["store a: unable to connect"],
            id="one store down",
        ),
        pytest.param(
            report({"a": {"backups": [full_backup(1, error=True)]}}),
            ["the latest backup in store a, 20270115-080000F, has damaged pages"],
            id="corrupt pages",
        ),
        pytest.param(
            report({"a": GOOD}, missed={"a": {"since": 0, "file": "000000010000000000000005"}}),
            [
                "store a is missing WAL starting at 000000010000000000000005 (1970-01-01 00:00:00 UTC); "
                "its next backup makes it healthy again"
            ],
            id="WAL gap in one store",
        ),
        pytest.param(
            report({"a": GOOD}, gap="000000010000000000000005"),
            [
                "no store has WAL segment 000000010000000000000005: an earlier backup cannot be recovered past this "
                "gap; this is reported until a backup is taken after the gap"
            ],
            id="WAL gap in all stores",
        ),
        pytest.param(
            report({"a": GOOD, "b": {"error": "down"}}, gap="000000070000000000000003"),
            ["store b: down"],
            id="WAL gap followed by a full backup",
        ),
        pytest.param(report({"a": GOOD}, waiting=3, waiting_seconds=299), [], id="archive backlog within the RPO"),
        pytest.param(
            report({"a": GOOD}, waiting=9, waiting_seconds=301),
            ["9 WAL files are queued for archiving, the oldest for 301 s"],
            id="archive backlog exceeds the RPO",
        ),
    ],
)
def test_judge_reports_backup_and_wal_archive_problems(backup_report: dict[str, Any], problems: list[str]) -> None:
    assert rules.find_problems(POLICY, backup_report) == problems


@pytest.mark.parametrize(
    ("stores", "reason"),
    [
        pytest.param({"a": GOOD}, "", id="recent backup"),
        pytest.param({"a": {"error": "down"}, "b": GOOD}, "", id="one store down"),
        pytest.param({"a": {"backups": [full_backup(30)]}, "b": GOOD}, "", id="one store outdated"),
        pytest.param({}, "no store has an intact backup", id="no store"),
        pytest.param({"a": {"error": "down"}}, "no store has an intact backup", id="all stores down"),
        pytest.param(
            {"a": {"backups": [full_backup(1, error=True)]}}, "no store has an intact backup", id="corrupt backup"
        ),
        pytest.param(
            {
                "a": {"backups": [full_backup(30), full_backup(9)]},
                "b": {"backups": [full_backup(1, error=True), full_backup(2, type="incr")]},
            },
            "the latest backup in any store is 9.0 h old; one is due every 6 h",
            id="latest valid backup too old",
        ),
    ],
)
def test_rollback_needs_a_recent_valid_backup_in_any_store(stores: dict[str, Any], reason: str) -> None:
    assert rules.rollback_blocker(POLICY, report(stores)) == reason


@pytest.mark.parametrize(
    ("stores", "awaited"),
    [
        ({"a": GOOD}, False),
        ({"a": GOOD, "b": {"backups": []}}, True),
        ({"a": GOOD, "b": {"error": "down"}}, False),
        ({}, False),
    ],
)
def test_first_backup_is_awaited_while_a_reachable_store_is_empty(stores: dict[str, Any], awaited: bool) -> None:
    assert rules.awaits_initial_backup(report(stores)) is awaited


def test_run_metrics_list_successful_and_failed_stores() -> None:
    backup_result = {"label": "20270115-080000F", "seconds": 4.25, "bytes": 1000, "stored_bytes": 100}
    assert rules.summarize_run({"stores": {"a": backup_result, "b": {"error": "down"}}}) == {
        "label": "20270115-080000F",
        "seconds": 4.2,
        "bytes": 1000,
        "stored_bytes": 100,
        "repositories": "a",
        "failed": "b",
    }


def pgbackrest_info(*stores: tuple[int, list[tuple[int, int]]]) -> list[dict[str, Any]]:
    """Output of `pgbackrest info` for stores given as (status code, backups); a backup is (system ID, stop time)."""
    systems = sorted({system for _, backups in stores for system, _ in backups})
    numbered = list(enumerate(stores, 1))
    return [
        {
            "repo": [{"key": key, "status": {"code": code, "message": f"code {code}"}} for key, (code, _) in numbered],
            "db": [
                {"id": number, "repo-key": key, "system-id": system}
                for key, _ in numbered
                for number, system in enumerate(systems, 1)
            ],
            "backup": [
                {"database": {"id": systems.index(system) + 1, "repo-key": key}, "timestamp": {"stop": stop}}
                for key, (_, backups) in numbered
                for system, stop in backups
            ],
        }
    ]


@pytest.mark.parametrize(
    ("info", "names", "message"),
    [
        pytest.param([], [], "", id="no stanza"),
        pytest.param(pgbackrest_info((1, []), (2, [])), [], "", id="new stores"),
        pytest.param(pgbackrest_info((1, []), (99, [])), [], "", id="one reachable store is enough"),
        pytest.param(
            pgbackrest_info((99, []), (99, [])),
            ["postgresql/unseen"],
            "no backup store responds (code 99",
            id="all stores down",
        ),
        pytest.param(
            pgbackrest_info((0, [(77, 0), (77, 86400)]), (99, [])),
            ["postgresql/77"],
            "1970-01-02 00:00",
            id="previous cluster",
        ),
        pytest.param(
            pgbackrest_info((0, [(77, 0), (88, 9)]), (0, [(88, 7)])),
            ["postgresql/88"],
            "1970-01-01 00:00",
            id="only the latest cluster",
        ),
    ],
)
def test_bootstrap_check_reports_backups_of_a_previous_cluster(
    info: list[dict[str, Any]], names: list[str], message: str
) -> None:
    losses = rules.abandoned_clusters(info)
    assert [loss.name for loss in losses] == names
    assert message in "".join(loss.what for loss in losses) if message else not losses


def test_new_empty_stores_do_not_excuse_an_unreadable_bucket() -> None:
    repositories = [{"key": 1, "status": {"code": 1}}, {"key": 2, "status": {"code": 99, "message": "403 Forbidden"}}]
    assert rules.abandoned_clusters([{"repo": repositories}]) == []
    (loss,) = rules.abandoned_clusters([{"repo": repositories}], offsite=2)
    assert (loss.name, "403 Forbidden" in loss.what) == ("postgresql/offsite", True)


@pytest.mark.parametrize(
    ("upload", "problem"),
    [
        ({"lag": 20, "gap": ""}, ""),
        ({"lag": 400, "gap": ""}, "is 400 s behind"),
        ({"lag": None, "gap": ""}, "not being uploaded"),
        ({"lag": 20, "gap": "000000010000000000000007"}, "missing WAL segment 000000010000000000000007"),
    ],
)
def test_offsite_wal_must_be_complete_and_recent(upload, problem) -> None:
    store = {"backups": [{"type": "full", "timestamp": {"stop": 900}}], **upload}
    report = {"now": 1000, "stores": {"offsite": store}, "missed": {}, "waiting_seconds": 0}
    problems = rules.find_problems(rules.Policy(21600, 300), report)
    assert [problem in one for one in problems] == [True] * bool(problem)
