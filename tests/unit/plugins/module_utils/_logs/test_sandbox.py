# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files a glob pattern matches. The `logs` scenario tests what a real collector sees."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._logs.sandbox import directory, inodes, matches


@pytest.mark.parametrize(
    "pattern", ["/srv/shop/a.log", "/srv/shop/*.log", "/srv/shop/v?/log/a.log", "/srv/shop/{a,b}/c", "/srv/shop/**/c"]
)
def test_base_directory_ends_before_the_first_wildcard(pattern):
    assert directory(pattern) == "/srv/shop"


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [("*.log", ["a.log"]), ("**/*.log", ["a.log", "d.log/c.log"]), ("{a,b}.{log,txt}", ["a.log", "b.txt"])],
)
def test_patterns_match_files_only(tmp_path, pattern, expected):
    (tmp_path / "d.log").mkdir()
    for name in ("a.log", "b.txt", "d.log/c.log"):
        (tmp_path / name).touch()
    assert matches(f"{tmp_path}/{pattern}") == [f"{tmp_path}/{name}" for name in expected]


def test_links_are_followed_and_missing_paths_left_out(tmp_path):
    file, link = tmp_path / "a b.log", tmp_path / "link"
    file.touch()
    link.symlink_to(file)
    inode = f"{file.stat().st_dev}:{file.stat().st_ino}"
    assert inodes([str(file), str(tmp_path / "gone"), str(link)]) == {str(file): inode, str(link): inode}
    assert inodes([]) == {}
