# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpacking an upstream archive."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import tree
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


@pytest.mark.parametrize("top", ["", "demo-1.0"])
def test_a_single_top_directory_is_left_out(top: str, tmp_path: Path) -> None:
    for name in ("bin", "lib"):
        (tmp_path / "source" / top / name).mkdir(parents=True)
    archive = Path(shutil.make_archive(str(tmp_path / "version/demo"), "gztar", tmp_path / "source"))
    tree.unpack(archive)
    found = sorted(str(path.relative_to(archive.parent)) for path in archive.parent.rglob("*"))
    assert found == ["current", "current/bin", "current/lib", "demo.tar.gz"]


def test_a_corrupt_archive_leaves_no_tree(tmp_path: Path) -> None:
    (tmp_path / "demo.tar.gz").write_bytes(b"\x1f\x8b truncated")
    with pytest.raises(Failed, match="tar"):
        tree.unpack(tmp_path / "demo.tar.gz")
    assert not (tmp_path / "current").exists()
