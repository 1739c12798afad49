# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing of user-supplied files, and the limits that apply to all files."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import documents, limits
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, Problem, read

ALIASES = "l0: &l0 [x, x]\n" + "".join(f"l{n + 1}: &l{n + 1} [{f'*l{n}, ' * 9}]\n" for n in range(9))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("a.yaml", "---\n# empty\n---\ntext: '{{ $zürich }}'\nitems:\n- =\n- 2026-01-01\n"),
        ("a.JSON", '{\n\t"text": "{{ $zürich }}", "items": ["=", "2026-01-01"]}\n'),
    ],
)
def test_content_is_parsed_verbatim_in_each_encoding(tmp_path, name, text, encoding):
    (tmp_path / name).write_bytes(text.replace("\n", "\r\n").encode(encoding))
    assert documents.parse(tmp_path / name) == [{"text": "{{ $zürich }}", "items": ["=", "2026-01-01"]}]


@pytest.mark.parametrize(
    ("name", "text", "reason"),
    [
        pytest.param("a.yml", ALIASES, "line 7: more than 500000 values", id="aliases"),
        pytest.param("a.yml", "a: &a [*a]", "line 1: an alias refers to the value that contains it", id="cycle"),
        pytest.param("a.yml", "[" * 101 + "]" * 101, "line 1: nested deeper than 100 levels", id="deep YAML"),
        pytest.param("a.json", "[" * 101 + "]" * 101, "the file: nested deeper than 100 levels", id="deep JSON"),
        pytest.param("a.json", "[" * 200_000, "the file: nested deeper than 100 levels", id="very deep JSON"),
        pytest.param("a.json", "{\n,}", "line 2: not valid JSON", id="not JSON"),
        pytest.param("a.yml", "#" * (limits.FILE_BYTES + 1), "the file: larger than 8 MiB", id="large"),
    ],
)
def test_invalid_or_oversized_file_is_rejected_with_name_and_cause(tmp_path, name, text, reason):
    (tmp_path / name).write_text(text)
    with pytest.raises(InvalidError, match=f"{name}: {reason}"):
        documents.parse(tmp_path / name)


def test_every_file_pattern_must_match_a_file(tmp_path):
    for name in ("b.yml", "a.yml", "c[1].json"):
        (tmp_path / name).write_text("{}")
    found = documents.find(["*.yml", str(tmp_path / "a.*"), "c[1].json"], tmp_path, "shop_files")
    assert [path.name for path in found] == ["a.yml", "b.yml", "c[1].json"]
    with pytest.raises(InvalidError, match=r"shop_files .*yaml.*: matches no file"):
        documents.find(["*.yml", "*.yaml"], tmp_path, "shop_files")


def test_empty_file_from_a_failed_export_is_rejected(tmp_path):
    (tmp_path / "kv.json").write_text("\n")
    with pytest.raises(InvalidError, match=r"kv\.json: the file: is empty; export it again, or remove it from x_files"):
        documents.find(["kv.json"], tmp_path, "x_files")


def test_nested_yaml_merge_may_override_a_merged_key(tmp_path):
    (tmp_path / "site.yml").write_text("x: {b: &b {k: 1, m: 1}, a: &a {<<: *b, k: 2}}\nc: {<<: *a}\n")
    assert read(tmp_path / "site.yml")["c"] == {"k": 2, "m": 1}


def test_error_message_is_truncated_and_counts_the_omitted_problems():
    lines = str(InvalidError([Problem("site.yml", "k" * 10_000, None, "unknown key", "remove it")] * 1000)).splitlines()
    assert (len(lines), lines[-1]) == (51, "and 950 more")
    assert len(lines[0]) < 2100
    assert lines[0].endswith("unknown key; remove it")
