# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A result cached as unchanged stays valid until anything that it depends on changes."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import result_cache

KEY = "of this run"
HOUR = 3600 * 10**9


@pytest.fixture(autouse=True)
def _late_module_start(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the module start long after the files were created."""
    monkeypatch.setattr(result_cache, "_began", time.time_ns() + HOUR)


@pytest.fixture
def host(tmp_path: Path) -> Path:
    """A host directory with the kinds of paths that a cached result can depend on."""
    (tmp_path / "etc/conf.d").mkdir(parents=True)
    for name in ("main.conf", "other.conf", "conf.d/a.conf"):
        (tmp_path / "etc" / name).write_text("one\n")
    (tmp_path / "etc/link.conf").symlink_to("main.conf")
    return tmp_path


def cache_result(host: Path) -> bool:
    etc = host / "etc"
    paths = [etc / "main.conf", etc, f"{etc}/conf.d/", etc / "link.conf", etc / "journal.json"]
    return result_cache.save("bundle_x 5eed", {"generation": 3}, map(str, paths), [f"{etc}/*.conf"], host / "settled")


def rewrite_keeping_timestamps(path: Path) -> None:
    """Write different content of the same length and restore the file's timestamps, as `touch -r` does."""
    before = path.stat()
    path.write_text("two\n")
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))


def retarget_symlink(link: Path) -> None:
    link.unlink()
    link.symlink_to("other.conf")


def replace_directory_with_file(directory: Path) -> None:
    directory.rename(directory.with_name("aside"))
    directory.touch()


def replace(path: Path) -> None:
    path.with_name("new").write_text("one\n")
    path.with_name("new").replace(path)


CHANGES: dict[str, Callable[[Path], object]] = {
    "content": lambda etc: (etc / "main.conf").write_text("two\n"),
    "content, with the old time": lambda etc: rewrite_keeping_timestamps(etc / "main.conf"),
    "the same content in another file": lambda etc: replace(etc / "main.conf"),
    "mode": lambda etc: (etc / "main.conf").chmod(0o600),
    "a file is gone": lambda etc: (etc / "main.conf").unlink(),
    "symlink target": lambda etc: retarget_symlink(etc / "link.conf"),
    "a directory's mode": lambda etc: etc.chmod(0o700),
    "a file instead of a directory": lambda etc: replace_directory_with_file(etc / "conf.d"),
    "an absent path is created": lambda etc: (etc / "journal.json").write_text("{}"),
    "a new file matches a pattern": lambda etc: (etc / "new.conf").touch(),
    "a new file in a watched directory": lambda etc: (etc / "conf.d/b.conf").touch(),
}  # fmt: skip


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_cached_result_is_invalidated_when_a_dependency_changes(host: Path, change: Callable[[Path], object]) -> None:
    assert cache_result(host)
    assert result_cache.valid_entries(KEY, host / "settled")["bundle_x"]["answer"] == {"generation": 3}
    time.sleep(0.01)  # the kernel's file timestamp clock ticks at least every 4 ms
    change(host / "etc")
    assert result_cache.valid_entries(KEY, host / "settled") == {}


def test_unrelated_file_does_not_invalidate_the_cache(host: Path) -> None:
    assert cache_result(host)
    (host / "etc/data").write_text("more")
    assert result_cache.valid_entries(KEY, host / "settled")


def test_cache_is_owner_only_and_its_tag_depends_on_the_run_key(host: Path) -> None:
    assert cache_result(host)
    (file,) = (host / "settled").iterdir()
    assert (file.stat().st_mode & 0o777, file.parent.stat().st_mode & 0o777) == (0o600, 0o700)
    tags = [
        result_cache.valid_entries(key, host / "settled")["bundle_x"]["tag"] for key in (KEY, KEY, "of the next run")
    ]
    assert tags[0] == tags[1] != tags[2]
    assert "5eed" not in json.dumps(result_cache.valid_entries(KEY, host / "settled"))


def test_result_is_not_cached_when_files_changed_too_recently(host: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(result_cache, "_began", time.time_ns())
    assert not cache_result(host)
    assert not (host / "settled").exists()


def test_new_host_has_no_cached_results(tmp_path: Path) -> None:
    assert result_cache.valid_entries(KEY, tmp_path / "holdfast/settled") == {}


def test_result_is_not_cached_without_a_mark_or_parent_directory(host: Path) -> None:
    assert not result_cache.save("", {}, [], root=host / "settled")
    assert not result_cache.save("name digest", {}, [], root=host / "missing/settled")


@pytest.mark.parametrize(
    "damage",
    [
        lambda text: text[:40],
        lambda _: "[]",
        lambda text: text.replace('"paths"', '"files"'),
        lambda text: json.dumps(json.loads(text) | {"made": time.time_ns() + HOUR}),
    ],
    ids=["truncated", "different format", "missing field", "clock moved backward"],
)
def test_corrupt_or_future_dated_cache_record_is_ignored(host: Path, damage: Callable[[str], str]) -> None:
    assert cache_result(host)
    (file,) = (host / "settled").iterdir()
    file.write_text(damage(file.read_text()))
    assert result_cache.valid_entries(KEY, host / "settled") == {}
