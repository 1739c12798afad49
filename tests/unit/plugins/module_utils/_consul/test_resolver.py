# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS forwarder's nameserver line in resolv.conf, tested on real files."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import resolver

ADDRESS = "127.0.0.55"
LINE = f"nameserver {ADDRESS}\n"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (None, LINE),
        ("search a\nnameserver 10.0.0.1", f"{LINE}search a\nnameserver 10.0.0.1\n"),
        (f"nameserver 10.0.0.1\n{LINE}", f"{LINE}nameserver 10.0.0.1\n"),
        (f"# {LINE}", f"{LINE}# {LINE}"),
    ],
)
def test_forwarder_becomes_the_first_nameserver(tmp_path: Path, before: str | None, after: str) -> None:
    file = tmp_path / "resolv.conf"
    if before:
        file.write_text(before)
    assert resolver.put_first(ADDRESS, file, check=True)
    assert "does not begin with" in resolver.problems(ADDRESS, file)[0]
    assert resolver.put_first(ADDRESS, file)
    assert file.read_text() == after
    assert not resolver.put_first(ADDRESS, file)
    assert resolver.problems(ADDRESS, file) == []


@pytest.mark.parametrize(
    ("target", "upstreams", "problem"),
    [
        ("run/resolvconf/resolv.conf", "", "is a symlink to"),
        ("run/systemd/resolve/stub-resolv.conf", f"nameserver 10.0.0.1\n{LINE}", "not the first global name server"),
        ("run/systemd/resolve/stub-resolv.conf", LINE, ""),
    ],
)
def test_symlinked_resolv_conf_is_checked_but_not_modified(
    tmp_path: Path, target: str, upstreams: str, problem: str
) -> None:
    file = tmp_path / "resolv.conf"
    file.symlink_to(target)
    (tmp_path / "upstreams").write_text(upstreams)
    assert not resolver.put_first(ADDRESS, file)
    problems = resolver.problems(ADDRESS, file, tmp_path / "upstreams")
    assert [problem in message for message in problems] == ([True] if problem else [])
