# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._host import witness

ONE, TWO = "1" * 64, "2" * 64


def test_audit_log_heads_are_appended_once_and_never_replaced(tmp_path: Path) -> None:
    root = tmp_path / "evidence"
    assert witness.read(root) == {}
    assert witness.record_head("abc", 1, ONE, root)
    assert not witness.record_head("abc", 1, ONE, root)
    assert witness.record_head("abc", 1, TWO, root), (
        "a second hash for a sequence number indicates forgery and must be kept"
    )
    assert witness.record_head("def", 7, TWO, root)
    assert witness.read(root) == {"abc": [[1, ONE], [1, TWO]], "def": [[7, TWO]]}
    assert (root / "abc").stat().st_mode & 0o777 == 0o600


def test_truncated_line_does_not_affect_other_heads(tmp_path: Path) -> None:
    witness.record_head("abc", 1, ONE, tmp_path)
    with (tmp_path / "abc").open("a", encoding="ascii") as file:
        file.write("2 22")
    assert witness.record_head("abc", 2, TWO, tmp_path)
    assert witness.read(tmp_path) == {"abc": [[1, ONE], [2, TWO]]}
