# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host with Consul data keeps its installed version, whichever storage backend holds the data."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul.installation import pinned_version


@pytest.mark.parametrize(
    ("file", "server", "pinned"),
    [
        ("raft/raft.db", True, "1.20.1"),
        ("raft/wal/wal-meta.db", True, "1.20.1"),
        ("node-id", False, "1.20.1"),
        ("node-id", True, ""),  # an agent's host becomes a server
    ],
)
def test_existing_data_pins_the_installed_version(tmp_path: Path, file: str, server: bool, pinned: str) -> None:
    (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / file).touch()
    assert pinned_version(tmp_path / "current", tmp_path, server=server) == ""
    (tmp_path / "current").symlink_to("1.20.1-0123456789ab")
    assert pinned_version(tmp_path / "current", tmp_path, server=server) == pinned
