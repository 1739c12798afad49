# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A result cached as unchanged is reused. In any doubt, the host is queried again."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible import constants as C

from ansible_collections.holdfast.platform.plugins.module_utils._host import settled as host_side
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import settled

REQUEST = {"names": ["etcd"], "password": "hunter2"}
RESULT = {"installed": [], "data": True}
NAME = "packages_etcd"


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A host that has a cached result for the request."""
    monkeypatch.setattr(C, "DEFAULT_LOCAL_TMP", str(tmp_path / "run"))
    (tmp_path / "run").mkdir()
    assert host_side.leave(settled.mark(NAME, REQUEST), RESULT, [], root=tmp_path / "settled")
    return tmp_path / "settled"


def fetch_cache(host: Path, name: str = "data-a1") -> None:
    key = settled.new_key()
    settled.keep(name, key, host_side.standing(key, host))


def test_identical_request_returns_the_cached_result(host: Path) -> None:
    settled.watch()
    fetch_cache(host)
    assert settled.answer("data-a1", settled.mark(NAME, dict(reversed(REQUEST.items())))) == RESULT | {"changed": False}


@pytest.mark.parametrize(
    ("host_name", "name", "request_"),
    [
        ("data-b1", NAME, REQUEST),
        ("data-a1", "packages_redis", REQUEST),
        ("data-a1", NAME, REQUEST | {"password": "hunter3"}),
    ],
    ids=["another host", "another name", "another request"],
)
def test_cache_misses_when_the_host_or_name_or_request_differs(
    host: Path, host_name: str, name: str, request_: object
) -> None:
    settled.watch()
    fetch_cache(host)
    assert settled.answer(host_name, settled.mark(name, request_)) is None


def test_run_that_does_not_watch_for_changes_bypasses_the_cache(host: Path) -> None:
    fetch_cache(host)
    assert settled.answer("data-a1", settled.mark(NAME, REQUEST)) is None


def test_different_release_misses_the_cache(host: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    settled.watch()
    fetch_cache(host)
    monkeypatch.setattr(settled, "code", lambda: "another")
    assert settled.answer("data-a1", settled.mark(NAME, REQUEST)) is None


def test_change_invalidates_the_cache_of_one_host_or_of_all_hosts(host: Path) -> None:
    settled.watch()
    for name in ("data-a1", "data-b1", "data-c1"):
        fetch_cache(host, name)
    mark = settled.mark(NAME, REQUEST)
    settled.forget("data-a1")
    assert [settled.answer(name, mark) is None for name in ("data-a1", "data-b1")] == [True, False]
    settled.forget()
    fetch_cache(host, "data-c1")
    assert settled.answer("data-b1", mark) is settled.answer("data-c1", mark) is None


def test_cache_file_is_private_and_contains_no_request_digest(host: Path, tmp_path: Path) -> None:
    settled.watch()
    fetch_cache(host)
    (file,) = (tmp_path / "run/holdfast-settled").iterdir()
    assert (file.stat().st_mode & 0o777, file.parent.stat().st_mode & 0o777) == (0o600, 0o700)
    assert settled.mark(NAME, REQUEST).split()[1] not in file.read_text()


def test_cache_key_name_is_sanitized_for_use_as_a_file_name() -> None:
    assert settled.mark("certificate_../my shop", {}).split()[0] == "certificate_.._my_shop"
