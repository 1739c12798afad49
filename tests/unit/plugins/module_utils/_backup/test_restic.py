# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Selecting a backup, detecting overdue backups, and the result of a backup run when a command fails."""

from __future__ import annotations

import json
import os
import shutil
import stat
import threading
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import (
    BackupError,
    Settings,
    StoredBackup,
)

OLD = StoredBackup("a", "aaaaaaaa11", 1000.0)
NEW = StoredBackup("a", "bbbbbbbb22", 5000.0)
NEWEST = StoredBackup("b", "cccccccc33", 5002.0)
BACKUPS = [NEW, NEWEST, OLD]


@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        ("", NEWEST),
        ("bbbbbbbb", NEW),
        ("bbbbbbbb22", NEW),
        ("1970-01-01T01:00:00Z", OLD),
        ("1970-01-01 01:23:21", NEW),
        ("1970-01-01T03:23:22+02:00", NEWEST),
    ],
)
def test_choose_selects_the_latest_backup_or_by_id_or_time(selector: str, expected: StoredBackup) -> None:
    assert restic.choose(BACKUPS, selector) == expected


@pytest.mark.parametrize(("fraction", "seconds"), [("", 0), (".5", 0.5), (".03125", 0.03125), (".250000999", 0.25)])
def test_time_may_have_any_number_of_fractional_digits(fraction: str, seconds: float) -> None:
    assert restic.parse_time(f"1970-01-01T00:00:01{fraction}Z") == 1 + seconds


@pytest.mark.parametrize(
    ("available", "selector", "reason"),
    [
        ([], "", "no reachable repository has a backup"),
        (BACKUPS, "dddddddd", r"has backup dddddddd; the latest is cccccccc of 1970-01-01T01:23:22Z in b"),
        (BACKUPS, "1970-01-01", r"no backup is older than 1970-01-01; the oldest is aaaaaaaa"),
        (BACKUPS, "yesterday", r"'yesterday' is not a valid time; use a format such as"),
    ],
)
def test_choose_explains_why_no_backup_matches(available: list[StoredBackup], selector: str, reason: str) -> None:
    with pytest.raises(BackupError, match=reason):
        restic.choose(available, selector)


def settings(tmp_path: Path, **more: Any) -> Settings:
    """Return the settings of a service with two repositories and an hourly backup."""
    repositories = {"a": "sftp:a:/data", "b": "sftp:b:/data"}
    keep = {"hourly": 24, "daily": 7}
    config = {"produce": ["true"], "password_file": "/p", "ssh_config": "/s", "every": 3600, "keep": keep, **more}
    return Settings(service="demo", cluster="north-demo", repositories=repositories, state=str(tmp_path), **config)


@pytest.mark.parametrize(
    ("available", "since", "problems"),
    [
        ({"a": [StoredBackup("a", "1", 9000.0)], "b": [StoredBackup("b", "1", 9000.0)]}, 0, []),
        pytest.param({"a": [], "b": []}, 9000, [], id="configured a moment ago"),
        (
            {"a": [], "b": [StoredBackup("b", "1", 9000.0)]},
            0,
            ["repository a: there is no backup, but one is due every 1 h"],
        ),
        (
            {"a": [StoredBackup("a", "1", 2800.0), StoredBackup("a", "0", 100.0)], "b": "no route to host"},
            0,
            [
                "repository a: the latest backup is 2.0 h old, but one is due every 1 h",
                "repository b: no route to host",
            ],
        ),
    ],
)
def test_judge_reports_missing_and_overdue_backups_and_repository_errors(
    tmp_path: Path, available: dict[str, list[StoredBackup] | str], since: float, problems: list[str]
) -> None:
    assert restic.find_problems(settings(tmp_path), available, since=since, now=10000.0) == problems


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze is not installed")
@pytest.mark.parametrize("zone", ["UTC", "JST-9"])
@pytest.mark.parametrize(
    ("calendar", "hours"),
    [("hourly", 1), ("*:0/5", 1), ("*-*-* 02:00 UTC", 24), ("Mon..Fri 02:00 UTC", 72), ("now and then", 1)],
)
def test_backup_is_overdue_according_to_the_calendar_of_its_timer(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, zone: str, calendar: str, hours: int
) -> None:
    monkeypatch.setenv("TZ", zone)
    monkeypatch.setattr(restic, "TIMERS", tmp_path)
    (tmp_path / "holdfast-backup-demo.timer").write_text(f"[Timer]\nOnCalendar={calendar}\n", encoding="utf-8")
    friday = restic.parse_time("2026-11-20T02:00:00Z")
    config, backups = settings(tmp_path), {name: [StoredBackup(name, "1", friday)] for name in "ab"}
    assert restic.find_problems(config, backups, since=0, now=friday + hours * 3600 + 1700) == []
    assert len(restic.find_problems(config, backups, since=0, now=friday + hours * 3600 + 1900)) == 2
    text = restic.metrics(config, {"a": {"error": "", "time": friday, "seconds": 1}}, 1)
    assert f'holdfast_backup_interval_seconds{{service="demo",repository="a"}} {hours * 3600}\n' in text


@pytest.fixture
def bin_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A directory on PATH with a fake restic that logs its arguments and fails for repository b."""
    directory = tmp_path / "bin"
    directory.mkdir()
    script = directory / "restic"
    script.write_text(
        "#!/bin/sh\n"
        f'echo "$@" >> {tmp_path}/calls\n'
        'case "$*" in\n'
        '*sftp:b:*) echo \'{"message_type": "exit_error", "message": "Fatal: connection refused"}\' >&2; exit 1 ;;\n'
        f"*'cat config') test -e {tmp_path}/repository || exit 10 ;;\n"
        f"*' init') touch {tmp_path}/repository ;;\n"
        '*snapshots*) echo \'[{"id": "1234567890", "time": "2026-11-21T10:00:00.123456789Z"}]\' ;;\n'
        '*backup*) echo \'{"snapshot_id": "1234567890"}\' ;;\n'
        "esac\n",
        encoding="utf-8",
    )
    script.chmod(script.stat().st_mode | stat.S_IXUSR)
    monkeypatch.setenv("PATH", f"{directory}:{os.environ['PATH']}")
    return directory


def test_backup_succeeds_in_one_repository_while_the_other_is_down(tmp_path: Path, bin_dir: Path) -> None:
    producer = bin_dir / "produce"
    producer.write_text('#!/bin/sh\necho data > "$1/file"; echo \'{"keys": 3}\'\n', encoding="utf-8")
    producer.chmod(0o755)
    config = settings(tmp_path / "state", produce=[str(producer)])
    outcome = restic.backup(config)
    assert outcome is not None
    assert restic.repository_errors(outcome) == [
        "repository b: the backup failed with status 1: Fatal: connection refused"
    ]
    assert outcome["repositories"]["a"]["id"] == "1234567890"
    assert outcome["manifest"]["figures"] == {"keys": 3}
    assert outcome["manifest"]["files"]["file"]["bytes"] == 5
    assert json.loads((config.home / "last.json").read_text(encoding="utf-8"))["manifest"] == outcome["manifest"]
    assert not (config.home / "copy").exists(), "the unencrypted staging directory is removed"
    metrics = (tmp_path / "state/metrics/demo.prom").read_text(encoding="utf-8")
    assert 'holdfast_backup_success{service="demo",repository="a"} 1' in metrics
    assert 'holdfast_backup_success{service="demo",repository="b"} 0' in metrics
    calls = (tmp_path / "calls").read_text(encoding="utf-8")
    assert " init\n" in calls, "a missing repository is initialized"
    assert " forget " not in calls, "a new repository has nothing to expire"
    restic.backup(config)
    calls = (tmp_path / "calls").read_text(encoding="utf-8")
    assert "--tag demo --group-by host,tags --keep-tag on-demand --keep-hourly 24 --keep-daily 7\n" in calls


def test_on_demand_backup_has_its_own_tag_and_expires_by_age(tmp_path: Path, bin_dir: Path) -> None:
    producer = ["sh", "-c", "echo '{}'"]
    (tmp_path / "repository").touch()
    for on_demand in (False, True):
        (tmp_path / "calls").unlink(missing_ok=True)
        restic.backup(settings(tmp_path / "state", produce=producer), demanded=on_demand)
        calls = (tmp_path / "calls").read_text(encoding="utf-8").splitlines()
        backup_call = next(call for call in calls if " backup " in call)
        assert ("--tag demo,on-demand " in backup_call) == on_demand
        assert "forget --prune 1234567890" in "\n".join(calls), "on-demand backups expire by age"


def test_hanging_repository_does_not_delay_the_other_upload(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    barrier = threading.Barrier(2, timeout=60)

    def put(_settings: object, name: str, **_: bool) -> str:
        barrier.wait()
        return name

    monkeypatch.setattr(restic, "upload_backup", put)
    outcome = restic.backup(settings(tmp_path, produce=["true"]))
    assert {name: result["id"] for name, result in outcome["repositories"].items()} == {"a": "a", "b": "b"}


def test_backup_lock_times_out_while_another_backup_is_running(tmp_path: Path) -> None:
    config = settings(tmp_path, produce=["true"])
    with (
        restic.backup_lock(config),
        pytest.raises(BackupError, match=r"another backup of demo has been running"),
        restic.backup_lock(config, seconds=0),
    ):
        pass


def test_backup_is_skipped_when_the_producer_defers_to_another_member(tmp_path: Path) -> None:
    assert restic.backup(settings(tmp_path, produce=["sh", "-c", "exit 75"])) is None


def test_backup_fails_with_the_status_and_stderr_of_the_producer(tmp_path: Path) -> None:
    with pytest.raises(BackupError, match=r"^sh exited with status 3: no such luck$"):
        restic.backup(settings(tmp_path, produce=["sh", "-c", "echo no such luck >&2; exit 3"]))


def test_listing_returns_backups_or_an_error_for_each_repository(tmp_path: Path, bin_dir: Path) -> None:
    listings = restic.list_all_backups(settings(tmp_path))
    assert listings["a"] == [StoredBackup("a", "1234567890", 1795255200.123456)]
    assert listings["b"] == "listing the backups failed with status 1: Fatal: connection refused"


def test_fetch_detects_a_corrupt_backup(tmp_path: Path) -> None:
    directory = tmp_path / "restore"
    directory.mkdir()
    (directory / "file").write_text("data\n", encoding="utf-8")
    files = {"file": {"bytes": 5, "sha256": restic.digest(directory / "file")}}
    (directory / "manifest.json").write_text(json.dumps({"files": files}), encoding="utf-8")
    assert restic.fetch(settings(tmp_path), NEW, directory)["files"] == files
    (directory / "file").write_text("date\n", encoding="utf-8")
    with pytest.raises(BackupError, match=r"file is corrupt: it does not match the manifest"):
        restic.fetch(settings(tmp_path), NEW, directory)


def test_load_rejects_incomplete_settings(tmp_path: Path) -> None:
    path = tmp_path / "settings.json"
    path.write_text('{"service": "demo"}', encoding="utf-8")
    with pytest.raises(BackupError, match=r"settings\.json: .*missing"):
        restic.load(str(path))
