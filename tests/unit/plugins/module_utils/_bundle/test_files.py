# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applying a bundle's steps to a host's file system."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import files

STATE = {"type": "dir", "mode": 0o750, "uid": None, "gid": None}


def test_mkdir_accepts_an_existing_directory_and_sets_its_mode(tmp_path: Path) -> None:
    """Another host may have created it first on a shared file system."""
    directory = tmp_path / "made"
    directory.mkdir(mode=0o700)
    files.swap([{"path": str(directory), "action": "mkdir", "after": STATE}])
    assert directory.stat().st_mode & 0o777 == 0o750


def test_mkdir_refuses_a_symlink_to_a_directory(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir(mode=0o700)
    (tmp_path / "made").symlink_to("other")
    with pytest.raises(OSError, match="made"):
        files.swap([{"path": str(tmp_path / "made"), "action": "mkdir", "after": STATE}])
    assert (tmp_path / "other").stat().st_mode & 0o777 == 0o700
