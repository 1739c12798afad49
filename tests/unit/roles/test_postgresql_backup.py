# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The logic of the PostgreSQL backup script: scheduling, retention, backup store selection and WAL archiving."""

from __future__ import annotations

import importlib.util
import json
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

ROOT = Path(__file__).parents[3]
SCRIPT = ROOT / "roles/postgresql/files/usr/local/lib/holdfast/pgbackrest_postgresql.py"
NOW = datetime(2026, 11, 21, 12, 0, tzinfo=UTC)  # a Saturday


@pytest.fixture(scope="module")
def script() -> ModuleType:
    """The script as a module."""
    spec = importlib.util.spec_from_file_location("postgresql_backup", SCRIPT)
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def backups_aged(*ages: timedelta, kind: str = "full") -> list[dict[str, Any]]:
    """Return backups that finished the given times ago, oldest first, labeled with their stop time."""
    stop_times = sorted(NOW - age for age in ages)
    return [{"label": f"{at:%m-%d %H}", "type": kind, "timestamp": {"stop": at.timestamp()}} for at in stop_times]


def days(*numbers: float) -> list[timedelta]:
    return [timedelta(days=number) for number in numbers]


@pytest.mark.parametrize(
    ("backups", "expired", "wal_retention"),
    [
        pytest.param([], [], 1, id="no backups"),
        pytest.param(backups_aged(*days(0)), [], 1, id="first backup"),
        pytest.param(backups_aged(*days(0, 1, 6.9)), [], 3, id="all within the recovery window"),
        # The backup that a restore to seven days ago starts from is kept, with its WAL.
        pytest.param(backups_aged(*days(0, 6.9, 7.1)), [], 3, id="one before the recovery window"),
        # Monday, November 9 to Saturday, November 14: the first is the weekly backup, the last starts the window.
        pytest.param(
            backups_aged(*days(0, 7.1, 8, 9, 10, 11, 12)),
            ["11-10 12", "11-11 12", "11-12 12", "11-13 12"],
            2,
            id="a week",
        ),
        # Sunday, November 8 belongs to the previous week.
        pytest.param(backups_aged(*days(0, 7.1, 12, 13)), [], 2, id="two weeks"),
        pytest.param(backups_aged(*days(0, 7.1, 8, 8.1), kind="incr"), [], 1, id="only full backups count"),
    ],
)
def test_retention_keeps_the_recovery_window_and_weekly_backups(
    script: ModuleType, backups: list[dict[str, Any]], expired: list[str], wal_retention: int
) -> None:
    assert script.plan_retention(backups, NOW.timestamp(), 7) == (expired, wal_retention)


def test_90_days_of_six_hourly_backups_leave_one_week_plus_weeklies(
    script: ModuleType,
) -> None:
    stored: list[dict[str, Any]] = []
    now = NOW - timedelta(days=90)
    while now <= NOW:
        stored.append({"label": f"{now:%m-%d %H}", "type": "full", "timestamp": {"stop": now.timestamp()}})
        expired, wal_retention = script.plan_retention(stored, now.timestamp(), 7)
        stored = [backup for backup in stored if backup["label"] not in expired]
        now += timedelta(hours=6)
    recent = [backup for backup in stored if backup["timestamp"]["stop"] >= (NOW - timedelta(days=7)).timestamp()]
    weeks = [datetime.fromtimestamp(backup["timestamp"]["stop"], UTC).isocalendar()[:2] for backup in stored]
    assert len(recent) == 29
    assert wal_retention == 30
    # The first backup of each week, and the last backup before the recovery window.
    assert len(set(weeks)) == 14
    assert len(stored) - len(recent) == 13 + 1


@pytest.mark.parametrize(
    ("backups", "missed", "due"),
    [
        ([], False, True),
        (backups_aged(timedelta(hours=5, minutes=49)), False, False),
        (backups_aged(timedelta(hours=5, minutes=50)), False, True),
        (backups_aged(timedelta(hours=30), timedelta(hours=1)), False, False),
        (backups_aged(timedelta(hours=1)), True, True),
        (backups_aged(timedelta(hours=1), kind="diff"), False, True),
    ],
)
def test_full_backup_is_due_after_the_interval_or_missed_wal(
    script: ModuleType, backups: list[dict[str, Any]], missed: bool, due: bool
) -> None:
    assert script.due(backups, NOW.timestamp(), 6 * 3600, missed=missed) is due


def test_recently_failed_backup_store_is_skipped(script: ModuleType) -> None:
    assert script.skipped_stores({"a": {"tried": 1000}, "b": {"tried": 400}, "c": {"tried": 0}}, 1599) == {"a"}


HISTORY = "1\t0/5000000\tno recovery target specified\n\n2\t0/A1000028\tno recovery target specified\n"


def test_history_file_gives_the_parent_timeline_and_switch_segment(script: ModuleType) -> None:
    assert script.parse_history(HISTORY) == (2, 0xA1)
    assert script.parse_history("1\t3/12345678\twhy\n") == (1, 0x312)
    with pytest.raises(ValueError, match="no entries"):
        script.parse_history("# nothing\n")


def test_new_leader_archives_complete_segments_of_the_old_timeline(script: ModuleType) -> None:
    names = [
        "00000002000000000000009F",
        "0000000200000000000000A0",
        "0000000200000000000000A1",  # the timeline ended in this segment, so it is archived as .partial
        "0000000200000000000000A2",  # preallocated
        "0000000300000000000000A1",
        "00000001000000000000009E",
        "00000003.history",
        "archive_status",
    ]
    assert script.unarchived(names, 2, 0xA1) == ["00000002000000000000009F", "0000000200000000000000A0"]
    assert script.segment_number("000000020000000300000012") == 0x312


class Stores:
    """A fake pgBackRest with two backup stores, some of them down. It records the target of each push."""

    def __init__(self, script: ModuleType, *down: str) -> None:
        self.failed = script.Failed
        self.down = set(down)
        self.calls: list[str] = []

    def __call__(self, config: str, *_: str) -> str:
        targets = {"a", "b"} if "stores/" not in config else {Path(config).stem}
        self.calls.append("all" if len(targets) == 2 else min(targets))
        if targets & self.down:
            raise self.failed("unable to connect")
        return ""


@pytest.fixture
def settings(script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """Two backup stores; a failing store may delay four WAL files, and at most eight may queue."""
    monkeypatch.setattr(script, "STATE", tmp_path)
    (tmp_path / "pg_wal/archive_status").mkdir(parents=True)
    return {"stanza": "x", "stores": ["a", "b"], "data": str(tmp_path), "hold": 4 << 24, "limit": 8 << 24}


def queue_wal_files(settings: dict[str, Any], number: int) -> None:
    """Mark `number` WAL files as ready for archiving."""
    for index in range(number):
        Path(settings["data"], f"pg_wal/archive_status/{index}.ready").touch()


@pytest.mark.parametrize(
    ("down", "files", "status", "calls", "missed"),
    [
        pytest.param([], 1, 0, ["all"], [], id="all stores up"),
        pytest.param(["b"], 3, 1, ["all"], [], id="one store down, short queue waits"),
        pytest.param(["b"], 4, 0, ["all", "a", "b"], ["b"], id="one store down, archiving continues to the other"),
        pytest.param(["a", "b"], 7, 1, ["all", "a", "b"], [], id="all stores down, WAL queues"),
        pytest.param(["a", "b"], 8, 0, ["all", "a", "b"], ["a", "b"], id="all stores down, WAL dropped at the limit"),
    ],
)
def test_wal_archiving_skips_failed_stores_once_the_queue_is_full(
    script: ModuleType,
    monkeypatch: pytest.MonkeyPatch,
    settings: dict[str, Any],
    *,
    down: list[str],
    files: int,
    status: int,
    calls: list[str],
    missed: list[str],
) -> None:
    stores = Stores(script, *down)
    monkeypatch.setattr(script, "pgbackrest", stores)
    queue_wal_files(settings, files)
    assert script.archive(settings, "pg_wal/000000010000000000000001") == status
    assert stores.calls == calls
    assert sorted(script.read("missed.json")) == missed


def test_recovered_store_receives_wal_again_but_stays_marked_as_missed(
    script: ModuleType, monkeypatch: pytest.MonkeyPatch, settings: dict[str, Any]
) -> None:
    stores = Stores(script, "b")
    monkeypatch.setattr(script, "pgbackrest", stores)
    queue_wal_files(settings, 4)
    for _ in range(2):
        assert script.archive(settings, "pg_wal/000000010000000000000001") == 0
    assert stores.calls == ["all", "a", "b", "a"]  # b is skipped for a while
    stores.down.clear()
    stored = script.read("missed.json")
    stored["b"]["tried"] = 0
    script.write("missed.json", json.dumps(stored))
    assert script.archive(settings, "pg_wal/000000010000000000000002") == 0
    assert stores.calls[4:] == ["all"]
    assert "until" in script.read("missed.json")["b"]


def test_metrics_report_backup_status_per_store(script: ModuleType) -> None:
    backup_info = {"label": "x", "stop": 1800000000, "seconds": 6.1, "bytes": 31, "stored_bytes": 4}
    text = script.metrics("lab", {"a": backup_info, "b": {"error": "down"}}, 86400)
    labels = 'service="postgresql",stanza="lab",store='
    assert f'holdfast_backup_success{{{labels}"a"}} 1\nholdfast_backup_success{{{labels}"b"}} 0\n' in text
    assert text.count("_duration_seconds{") == 1
    assert f'holdfast_backup_interval_seconds{{{labels}"a"}} 86400\n' in text
    assert text.endswith("\n")


@pytest.mark.parametrize(
    ("hours", "only_due", "status"),
    [
        pytest.param({"a": 1, "b": 1}, True, 0, id="no backup is due"),
        pytest.param({"a": 1, "b": 7}, True, 0, id="one store has a recent backup"),
        pytest.param({"a": 7, "b": 7}, True, 1, id="every backup is overdue"),
        pytest.param({}, True, 1, id="no backup is known"),
        pytest.param({"a": 1, "b": 1}, False, 1, id="a backup was requested"),
    ],
)
def test_unreachable_stores_fail_the_run_only_if_each_needs_a_backup(
    script: ModuleType,
    monkeypatch: pytest.MonkeyPatch,
    settings: dict[str, Any],
    *,
    hours: dict[str, int],
    only_due: bool,
    status: int,
) -> None:
    stores = Stores(script, "a", "b")
    monkeypatch.setattr(script, "pgbackrest", lambda config, *_, **__: stores(config))
    monkeypatch.setattr(script, "is_leader", lambda _: True)
    stops = {store: int(datetime.now(UTC).timestamp()) - age * 3600 for store, age in hours.items()}
    script.write("latest.json", json.dumps({store: {"stop": stop} for store, stop in stops.items()}))
    assert script.run({**settings, "every": 6 * 3600}, only_due=only_due) == status
    assert script.read("run.json")["stores"] == {store: {"error": "unable to connect"} for store in "ab"}
    text = (script.STATE / "metrics/backup.prom").read_text()
    for store, stop in stops.items():
        assert f'_finished_timestamp_seconds{{service="postgresql",stanza="x",store="{store}"}} {stop}\n' in text


@pytest.mark.parametrize(
    ("previous", "current", "wal_retention"),
    [
        pytest.param((3, 2, 1), (0,), 4, id="both within the recovery window"),
        pytest.param((15, 8, 6, 5), (2, 1, 0), 6, id="the window starts in the previous cluster"),
        pytest.param((30, 22), (15, 8, 1, 0), 3, id="the window has left the previous cluster"),
    ],
)
def test_wal_retention_covers_the_recovery_window_across_clusters(
    script: ModuleType, previous: tuple[int, ...], current: tuple[int, ...], wal_retention: int
) -> None:
    """pgBackRest keeps the WAL of that many of the store's latest full backups, whichever cluster they belong to."""
    stored = [
        backup_info | {"database": {"id": number}}
        for number, ages in ((1, previous), (2, current))
        for backup_info in backups_aged(*days(*ages))
    ]
    known = {"db": [{"id": 1, "system-id": 71}, {"id": 2, "system-id": 72}], "backup": stored, "archive": []}
    assert script.plan_store_retention(known, NOW.timestamp(), 7) == ([], wal_retention)


def test_damaged_backup_is_not_retained_in_place_of_a_valid_one(script: ModuleType) -> None:
    stored = backups_aged(*days(0, 7.1, 8, 11))
    for position in (0, 2):  # the first of its week, and the last before the recovery window
        stored[position]["error"] = True
    assert script.plan_retention(stored, NOW.timestamp(), 7) == ([stored[0]["label"], stored[2]["label"]], 2)


def segment_names(timeline: int, *positions: int) -> set[str]:
    return {f"{timeline:08X}{position >> 8:08X}{position & 255:08X}" for position in positions}


@pytest.mark.parametrize(
    ("names", "missing"),
    [
        pytest.param(segment_names(1, 254, 255, 256, 257), set(), id="no gap"),
        pytest.param(
            segment_names(1, 250, 254, 255, 256), set(), id="gap before the oldest backup with full WAL retention"
        ),
        pytest.param(segment_names(1, 254, 256), segment_names(1, 255), id="gap"),
        pytest.param(segment_names(1, 255, 256), segment_names(1, 254), id="first segment missing"),
        pytest.param(segment_names(1, 254, 255) | segment_names(2, 256, 257), set(), id="failover"),
        pytest.param(
            segment_names(1, 254) | segment_names(2, 256, 257),
            segment_names(2, 255),
            id="segment that the failed leader did not archive",
        ),
        pytest.param(
            segment_names(1, *range(254, 270)) | segment_names(2, 256, 257), set(), id="point-in-time restore"
        ),
        pytest.param(
            segment_names(1, *range(254, 270)) | segment_names(2, 256, 258),
            segment_names(2, 257),
            id="gap after a restore",
        ),
    ],
)
def test_gap_returns_the_first_missing_wal_segment(script: ModuleType, names: set[str], missing: set[str]) -> None:
    assert script.gap(names, *segment_names(1, 254)) == "".join(missing)


def test_standby_fetches_wal_from_stores_when_the_leader_cannot_send_it(script: ModuleType) -> None:
    """Each step: request time, segment number, whether the stores are queried, and whether a store has the segment."""
    steps = [
        *((now, 7, False, False) for now in range(0, 60, 5)),  # streaming has stopped, usually because of a failover
        (61, 7, True, True),  # no member streams the segment
        (100, 8, True, True),  # replaying a segment can take a long time
        *((now, 9, True, False) for now in range(101, 120, 5)),  # the end of the archive: the leader has the rest
        *((now, 9, False, False) for now in range(120, 180, 5)),
        (180, 9, True, False),
        (300, 9, False, False),  # much later
    ]
    state: dict[str, Any] = {}
    for now, position, should_query, available in steps:
        queries_stores, state = script.should_fetch(state, position, now)
        assert (queries_stores, now) == (should_query, now)
        if available:
            state["got"] = True


@pytest.mark.parametrize(
    "times",
    [
        pytest.param([0, 2, 4, 62, 63, 64], id="a switchover, then a failover"),
        pytest.param([0, 35, 67, 68], id="two reconnects, then a failover"),
        pytest.param([0, *range(50, 70)], id="a reconnect, then a slow failover"),
    ],
)
def test_standby_that_resumed_streaming_does_not_query_the_stores(script: ModuleType, times: list[int]) -> None:
    state: dict[str, Any] = {}
    for now in times:
        queries_stores, state = script.should_fetch(state, 7, now)
        assert (queries_stores, now) == (False, now)


OLD, OURS = {"id": 1, "system-id": 77}, {"id": 2, "system-id": 88}


@pytest.mark.parametrize(
    ("known", "loss_confirmed", "other"),
    [
        pytest.param([], {}, "", id="empty store"),
        pytest.param([OURS], {}, "", id="own cluster"),
        pytest.param([OLD], {}, "77", id="another cluster"),
        pytest.param([OLD], {"77": 1}, "", id="another cluster, data loss confirmed"),
        pytest.param([OURS, OLD], {}, "", id="own cluster, restored"),
    ],
)
def test_store_with_backups_of_another_cluster_is_detected(
    script: ModuleType, known: list[dict[str, int]], loss_confirmed: dict[str, int], other: str
) -> None:
    stored = {
        "db": known,
        "backup": [{"database": {"id": database["id"]}, "timestamp": {"stop": 5}} for database in known],
    }
    assert script.foreign_cluster(stored, "88", loss_confirmed) == other
    assert script.foreign_cluster({"db": known, "backup": []}, "88", {}) == "", (
        "a store without backups has nothing to lose"
    )


def test_backups_are_filtered_by_system_identifier(script: ModuleType) -> None:
    stored = {"db": [OLD, OURS], "backup": [{"database": {"id": 1}}, {"database": {"id": 2}}], "archive": []}
    assert script.filter_by_cluster(stored, "88") == {"backup": [{"database": {"id": 2}}], "archive": []}


def test_archiver_never_pushes_to_the_bucket_beside_stores(script, monkeypatch, settings) -> None:
    stores = Stores(script, "b", "offsite")
    monkeypatch.setattr(script, "pgbackrest", stores)
    settings |= {"stores": ["a", "b", "offsite"], "uploader": True}
    queue_wal_files(settings, 4)
    assert script.archive(settings, "pg_wal/000000010000000000000001") == 0
    assert (stores.calls, list(script.read("missed.json"))) == (["all", "a", "b"], ["b"])


@pytest.mark.parametrize(("files", "calls", "missed"), [(7, ["all"], []), (8, [], ["offsite"])])
def test_slow_bucket_without_stores_cannot_fill_the_disk(script, monkeypatch, settings, *, files, calls, missed):
    stores = Stores(script)
    monkeypatch.setattr(script, "pgbackrest", stores)
    queue_wal_files(settings, files)
    assert script.archive(settings | {"stores": ["offsite"]}, "pg_wal/000000010000000000000001") == 0
    assert (stores.calls, list(script.read("missed.json"))) == (calls, missed)
    assert script.skipped_stores(script.read("missed.json"), NOW.timestamp()) == set()
