# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import durable


def test_write_replaces_the_file_despite_a_stale_temporary_file(tmp_path: Path) -> None:
    path = tmp_path / "record.json"
    (tmp_path / ".record.json.new").write_text("half of a longer one")
    durable.write(path, "one")
    durable.write(path, "two")
    assert path.read_text() == "two"
    assert [entry.name for entry in tmp_path.iterdir()] == ["record.json"]


def test_write_to_a_missing_directory_fails(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        durable.write(tmp_path / "missing" / "record.json", "one")


def test_failed_write_leaves_no_temporary_file(tmp_path: Path) -> None:
    (tmp_path / "record.json").mkdir()
    with pytest.raises(IsADirectoryError):
        durable.write(tmp_path / "record.json", "secret", 0o600)
    assert [entry.name for entry in tmp_path.iterdir()] == ["record.json"]
