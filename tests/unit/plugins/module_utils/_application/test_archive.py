# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpacking artifacts."""

from __future__ import annotations

import io
import stat
import tarfile
import zipfile

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._application import archive
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

FILE, LINK, HARD = tarfile.REGTYPE, tarfile.SYMTYPE, tarfile.LNKTYPE


def unpack(directory, entries, name="app.tar.gz"):
    """entries: name, type, and the contents or the link's target."""
    with tarfile.open(directory / "app.tar.gz", "w:gz") as tar, zipfile.ZipFile(directory / "app.zip", "w") as zipped:
        for path, kind, text in entries:
            info = tarfile.TarInfo(path)
            info.type, info.mode, info.linkname = kind, 0o4777, "" if kind == FILE else text
            info.size = len(text) if kind == FILE else 0
            tar.addfile(info, io.BytesIO(text.encode()))
            entry = zipfile.ZipInfo(path)
            entry.external_attr = ((stat.S_IFLNK if kind == LINK else stat.S_IFREG) | 0o4777) << 16
            zipped.writestr(entry, text)
    archive.unpack(directory / name, name, directory / "releases/one")
    return directory / "releases/one"


@pytest.mark.parametrize("name", ["app.tar.gz", "app.zip"])
def test_programs_and_links_survive_but_nothing_is_writable_or_setuid(tmp_path, name) -> None:
    target = unpack(tmp_path, [("bin/run", LINK, "../lib/run"), ("./lib/run", FILE, "text")], name)
    assert (target / "bin/run").is_symlink()
    assert (target / "bin/run").read_text() == "text"
    assert stat.S_IMODE((target / "lib/run").stat().st_mode) == 0o755


def test_a_hard_link_becomes_a_file(tmp_path) -> None:
    assert (unpack(tmp_path, [("a", FILE, "text"), ("b", HARD, "a")]) / "b").read_text() == "text"


@pytest.mark.parametrize("name", ["app.tar.gz", "app.zip"])
@pytest.mark.parametrize(
    "entries",
    [
        [("../outside", FILE, "x")],
        [("{tmp}/outside", FILE, "x")],
        [("up", LINK, ".."), ("up/outside", FILE, "x")],
        [("up", LINK, ".."), ("up/outside", LINK, "x")],
        [("here", LINK, "."), ("up", LINK, "here/..")],
        [("file", LINK, "{tmp}/outside"), ("file", FILE, "x")],
    ],
)
def test_nothing_is_written_or_linked_outside(tmp_path, entries, name) -> None:
    entries = [(path.format(tmp=tmp_path), kind, text.format(tmp=tmp_path)) for path, kind, text in entries]
    with pytest.raises(Failed, match=name):
        unpack(tmp_path, entries, name)
    assert [path for path in tmp_path.rglob("outside") if "one" not in path.relative_to(tmp_path).parts] == []


@pytest.mark.parametrize("entry", [("a", HARD, "../app.zip"), ("a", tarfile.FIFOTYPE, "")])
def test_special_entries_are_refused(tmp_path, entry) -> None:
    with pytest.raises(Failed, match="not a file"):
        unpack(tmp_path, [entry])


def test_an_archive_past_the_limit_is_refused(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(archive, "MAX_BYTES", 5)
    with pytest.raises(Failed, match="has more than"):
        unpack(tmp_path, [("a", FILE, "text"), ("b", HARD, "a")])


@pytest.mark.parametrize("name", ["app.tar.gz", "app.zip"])
def test_a_truncated_file_is_explained(tmp_path, name) -> None:
    unpack(tmp_path, [("a", FILE, "text")])
    (tmp_path / name).write_bytes((tmp_path / name).read_bytes()[:40])
    with pytest.raises(Failed, match="cannot be unpacked"):
        archive.unpack(tmp_path / name, name, tmp_path / "two")
