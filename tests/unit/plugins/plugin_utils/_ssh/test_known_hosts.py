# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._ssh.known_hosts import (
    add_keys,
    missing_entries,
    remove_obsolete_keys,
    without_obsolete_keys,
)

OLD, NEW, RSA, OTHER = "ssh-ed25519 OLD", "ssh-ed25519 NEW", "ssh-rsa RSA", "ssh-ed25519 OTHER"
BOTH = [OLD, NEW, RSA]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param(f"a,10.0.0.1 {OLD} comment\n", f"a,10.0.0.1 {NEW}\n", id="same names, same key type only"),
        pytest.param(
            f"|1|salt=|hash= {OLD}\n[a]:22 {OLD}\n",
            f"|1|salt=|hash= {NEW}\n[a]:22 {NEW}\n",
            id="hashed and bracketed names",
        ),
        pytest.param(f"a {OLD}\na {NEW}\n", "", id="already known"),
        pytest.param(
            f"b {OTHER}\n# a {OLD}\n\n@revoked a {OLD}\n@cert-authority * {OLD}\n",
            "",
            id="other hosts, comments and markers",
        ),
    ],
)
def test_new_key_is_added_for_names_that_have_the_old_key(text: str, expected: str) -> None:
    assert missing_entries(text, BOTH) == expected
    assert missing_entries(text + expected, BOTH) == ""


def test_only_the_superseded_key_is_removed() -> None:
    text = f"# mine\na {OLD}\nb {OTHER}\na {RSA}\nc {OLD}\n@revoked a {OLD}\na {NEW} comment\nz {OTHER}"
    assert without_obsolete_keys(text, [NEW]) == text.replace(f"\na {OLD}", "", 1)
    assert without_obsolete_keys("", [NEW]) == ""


def test_known_hosts_updates_keep_the_mode_and_write_complete_lines(tmp_path: Path) -> None:
    file = tmp_path / "known_hosts"
    file.write_text(f"a {OLD}")
    file.chmod(0o640)
    assert add_keys(file, BOTH, check=True)
    assert file.read_text() == f"a {OLD}"
    assert add_keys(file, BOTH, check=False)
    assert file.read_text() == f"a {OLD}\na {NEW}\n"
    assert not add_keys(file, BOTH, check=False)
    assert remove_obsolete_keys(file, [NEW], check=True)
    assert remove_obsolete_keys(file, [NEW], check=False)
    assert not remove_obsolete_keys(file, [NEW], check=False)
    assert file.read_text() == f"a {NEW}\n"
    assert file.stat().st_mode & 0o777 == 0o640
    assert list(tmp_path.iterdir()) == [file]
