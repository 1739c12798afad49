# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A result cached as unchanged is reused. In any doubt, the host is queried again."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible import constants as C

from ansible_collections.holdfast.platform.plugins.module_utils._host import result_cache as host_side
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import result_cache

REQUEST = {"names": ["etcd"], "password": "hunter2"}
RESULT = {"installed": [], "data": True}
NAME = "packages_etcd"


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A host that has a cached result for the request."""
    monkeypatch.setattr(C, "DEFAULT_LOCAL_TMP", str(tmp_path / "run"))
    (tmp_path / "run").mkdir()
    assert host_side.save(result_cache.cache_key(NAME, REQUEST), RESULT, [], root=tmp_path / "settled")
    return tmp_path / "settled"


def fetch_cache(host: Path, name: str = "data-a1") -> None:
    key = result_cache.new_key()
    result_cache.store_results(name, key, host_side.valid_entries(key, host))


def test_identical_request_returns_the_cached_result(host: Path) -> None:
    result_cache.enable()
    fetch_cache(host)
    assert result_cache.cached_result(
        "data-a1", result_cache.cache_key(NAME, dict(reversed(REQUEST.items())))
    ) == RESULT | {"changed": False}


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
    result_cache.enable()
    fetch_cache(host)
    assert result_cache.cached_result(host_name, result_cache.cache_key(name, request_)) is None


def test_run_that_does_not_watch_for_changes_bypasses_the_cache(host: Path) -> None:
    fetch_cache(host)
    assert result_cache.cached_result("data-a1", result_cache.cache_key(NAME, REQUEST)) is None


def test_different_release_misses_the_cache(host: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    result_cache.enable()
    fetch_cache(host)
    monkeypatch.setattr(result_cache, "code_digest", lambda: "another")
    assert result_cache.cached_result("data-a1", result_cache.cache_key(NAME, REQUEST)) is None


def test_change_invalidates_the_cache_of_one_host_or_of_all_hosts(host: Path) -> None:
    result_cache.enable()
    for name in ("data-a1", "data-b1", "data-c1"):
        fetch_cache(host, name)
    mark = result_cache.cache_key(NAME, REQUEST)
    result_cache.invalidate("data-a1")
    assert [result_cache.cached_result(name, mark) is None for name in ("data-a1", "data-b1")] == [True, False]
    result_cache.invalidate()
    fetch_cache(host, "data-c1")
    assert result_cache.cached_result("data-b1", mark) is result_cache.cached_result("data-c1", mark) is None


def test_cache_file_is_private_and_contains_no_request_digest(host: Path, tmp_path: Path) -> None:
    result_cache.enable()
    fetch_cache(host)
    (file,) = (tmp_path / "run/holdfast-settled").iterdir()
    assert (file.stat().st_mode & 0o777, file.parent.stat().st_mode & 0o777) == (0o600, 0o700)
    assert result_cache.cache_key(NAME, REQUEST).split()[1] not in file.read_text()


def test_cache_key_name_is_sanitized_for_use_as_a_file_name() -> None:
    assert result_cache.cache_key("certificate_../my shop", {}).split()[0] == "certificate_.._my_shop"
