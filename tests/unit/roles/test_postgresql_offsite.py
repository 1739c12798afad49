# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which WAL the off-site uploader sends, and from where. The scenario total_loss runs it against real repositories."""

from __future__ import annotations

import importlib
import sys
from pathlib import Path

import pytest

SCRIPTS = Path(__file__).parents[3] / "roles/postgresql/files/usr/local/lib/holdfast"


def segment(number: int, timeline: int = 1) -> str:
    return f"{timeline:08X}{number:016X}"


@pytest.fixture
def script(monkeypatch, tmp_path):
    monkeypatch.syspath_prepend(SCRIPTS)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)  # the role would install __pycache__ on hosts
    module = importlib.import_module("pgbackrest_offsite")
    monkeypatch.setattr(module.backups, "STATE", tmp_path)
    (tmp_path / "pg_wal/archive_status").mkdir(parents=True)
    return module


def archive(data: Path, *names: str) -> None:
    for name in names:
        (data / "pg_wal" / name).touch()
        (data / "pg_wal/archive_status" / f"{name}.done").touch()


def test_only_complete_segments_and_history_files_are_uploaded(script, tmp_path) -> None:
    archive(tmp_path, segment(1), f"{segment(2)}.partial", "00000002.history")
    (tmp_path / "pg_wal" / segment(2, 2)).touch()
    (tmp_path / "pg_wal/archive_status" / f"{segment(2)}.done").touch()
    assert script.completed(tmp_path / "pg_wal") == {segment(1), "00000002.history"}


def test_partial_segment_in_a_store_is_not_a_segment(script) -> None:
    files = [f"{segment(1)}-ab12.zst", f"{segment(1)}.00000028.backup", f"{segment(2)}.partial-cd34.zst"]
    listing = "\n".join(f"0000000100000000/{file}" for file in files)
    assert script.backups.ARCHIVED_SEGMENT.findall(listing) == [segment(1)]


def test_lost_segment_is_reported_and_holds_up_no_other(script, tmp_path, monkeypatch) -> None:
    archive(tmp_path, segment(4))
    uploader, pushed = script.Uploader({"data": str(tmp_path), "stores": ["a", "offsite"], "uploader": True}), []

    def transfer(_store, command, name, *_):
        if command == "archive-push":
            pushed.append(Path(name).name)
        elif name == segment(2):
            raise script.backups.Failed("not found")

    monkeypatch.setattr(uploader, "transfer", transfer)
    monkeypatch.setattr(uploader, "compare", lambda: ({segment(1)}, set(map(segment, (1, 2, 3)))))
    with pytest.raises(script.backups.Failed, match=f"{segment(2)} is neither"):
        uploader.sync()
    assert pushed == [segment(3), segment(4)]
    assert script.backups.upload_lag() is None
