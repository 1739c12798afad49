# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replacing a directory with a backup. tests/integration/test_first_site.py covers this with the real restic."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import directory, restic

BACKUP = restic.StoredBackup("a", "aaaaaaaa11", 1000.0)
SETTINGS = restic.Settings("demo", "demo", ["true"], {"a": "sftp:a:/data"}, "/p", "/s", 3600, {})


@pytest.fixture(autouse=True)
def _fake_fetch(monkeypatch: pytest.MonkeyPatch) -> None:
    def fetch(_: restic.Settings, __: restic.StoredBackup, target: Path) -> None:
        target.mkdir()
        (target / "orders").write_text("old\n", encoding="utf-8")
        (target / restic.MANIFEST).write_text(json.dumps({}), encoding="utf-8")

    monkeypatch.setattr(directory, "fetch", fetch)


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root: the directories must be owned by root")
def test_restore_keeps_the_previous_directory_and_its_mode(tmp_path: Path) -> None:
    data = tmp_path / "data"
    assert directory.restore_directory(SETTINGS, BACKUP, data) == ""
    (data / "orders").write_text("new\n", encoding="utf-8")
    data.chmod(0o750)
    kept = Path(directory.restore_directory(SETTINGS, BACKUP, data))
    assert [(kept / "orders").read_text(), (data / "orders").read_text()] == ["new\n", "old\n"]
    assert data.stat().st_mode & 0o777 == 0o750
    assert [path.name for path in data.iterdir()] == ["orders"]


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root: the directories must be owned by root")
def test_restore_refuses_a_symlink_and_a_parent_not_owned_by_root(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to("/etc")
    with pytest.raises(restic.BackupError, match="is a symlink"):
        directory.restore_directory(SETTINGS, BACKUP, tmp_path / "link")
    os.chown(tmp_path, 1000, 1000)
    with pytest.raises(restic.BackupError, match=r"is writable by users other than root"):
        directory.restore_directory(SETTINGS, BACKUP, tmp_path / "data")
