# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Formatting of validation errors, and reading of YAML files."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import (
    InvalidError,
    Problem,
    format_path,
    format_value,
    nearest,
    read,
)


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ([], ""),
        (["pools"], "pools"),
        (["pools", "data", "hosts", 2, "address"], "pools.data.hosts[2].address"),
        ([0, "a"], "[0].a"),
    ],
)
def test_key_path_is_joined_with_dots_and_indexes(path: list[str | int], text: str) -> None:
    assert format_path(path) == text


@pytest.mark.parametrize(
    ("word", "known", "advice"),
    [
        ("etdc", ["etcd", "base"], "did you mean 'etcd'? known: base, etcd"),
        ("x", ["etcd", "base"], "known: base, etcd"),
        ("ETCD", ["etcd", "base"], "did you mean 'etcd'? known: base, etcd"),
        ("x", [], "known: none"),
        (7, ["a"], "known: a"),
    ],
)
def test_nearest_suggests_a_close_match_and_lists_known_names(word: Any, known: list[str], advice: str) -> None:
    assert nearest(word, known) == advice


@pytest.mark.parametrize(
    ("value", "text"),
    [("a", '"a"'), (["é"], '["é"]'), (True, "true"), (Path("x"), '"x"'), ("y" * 100, '"' + "y" * 56 + "...")],
)
def test_value_is_shown_as_json_and_truncated(value: Any, text: str) -> None:
    assert format_value(value) == text


@pytest.mark.parametrize(
    ("problem", "text"),
    [
        (Problem("f.yml", "a.b", 1, "wrong", "do better"), "f.yml: a.b (1): wrong; do better"),
        (Problem("f.yml", "a", None, "missing", "give it"), "f.yml: a: missing; give it"),
        (Problem("f.yml", "", None, "unreadable", "look"), "f.yml: the file: unreadable; look"),
    ],
)
def test_problem_message_has_file_key_value_reason_and_fix(problem: Problem, text: str) -> None:
    assert str(problem) == text
    assert str(InvalidError([problem, problem])) == f"{text}\n{text}"


def test_missing_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(InvalidError, match="cannot be read: No such file or directory"):
        read(tmp_path / "site.yml")


@pytest.mark.parametrize(
    ("text", "line", "reason"),
    [
        ("a: 1\nb: [\n", "line 3", "not valid YAML"),
        ("a: {b: 1, b: 2}\n", "line 1", "duplicate key 'b'"),
        ("a: &x {b: 1}\nc:\n  <<: *x\n  d: 1\n  d: 2\n", "line 5", "duplicate key 'd'"),
        ("a: !vault |\n  x\n", "line 1", "not valid YAML"),
        ("a:\n\tb: 1\n", "line 2", "starts with a tab"),
        ("a:\n  b:\N{NO-BREAK SPACE}1\n  c: 2\n", "line 3", "the previous one contains a non-breaking space"),
    ],
)
def test_invalid_yaml_is_reported_with_its_line_number(tmp_path: Path, text: str, line: str, reason: str) -> None:
    (tmp_path / "site.yml").write_text(text, encoding="utf-8")
    with pytest.raises(InvalidError) as caught:
        read(tmp_path / "site.yml", "site.yml")
    [problem] = caught.value.problems
    assert reason in problem.reason
    assert problem.key == line


def test_anchors_and_merges_are_read(tmp_path: Path) -> None:
    (tmp_path / "site.yml").write_text("a: &x {b: 1, c: 2}\nd: {<<: *x, b: 3}\n", encoding="utf-8")
    assert read(tmp_path / "site.yml") == {"a": {"b": 1, "c": 2}, "d": {"b": 3, "c": 2}}


@pytest.mark.parametrize(
    ("encoding", "reason"),
    [("utf-8", ""), ("utf-8-sig", ""), ("utf-16", ""), ("cp1252", "line 2: is not UTF-8; save the file as UTF-8")],
)
def test_utf8_and_utf16_files_are_read_and_cp1252_is_rejected(tmp_path: Path, encoding: str, reason: str) -> None:
    text = "a: 1\r\nb: Geb\N{LATIN SMALL LETTER A WITH DIAERESIS}ude\r\n"
    (tmp_path / "site.yml").write_bytes(text.encode(encoding))
    if reason:
        with pytest.raises(InvalidError, match=reason):
            read(tmp_path / "site.yml", "site.yml")
    else:
        assert read(tmp_path / "site.yml") == {"a": 1, "b": text.rsplit(maxsplit=1)[-1]}
