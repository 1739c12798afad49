# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible warns on every run about a key that overrides a merged one (`<<`), which the linters accept."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.utils.display import Display

ROOT = Path(__file__).parents[3]
MERGING = [
    path for top in ("playbooks", "roles") for path in (ROOT / top).rglob("*.yml") if b"<<:" in path.read_bytes()
]


@pytest.mark.parametrize("path", sorted(MERGING), ids=lambda path: str(path.relative_to(ROOT)))
def test_ansible_loads_merged_mappings_without_a_warning(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    warnings = []
    monkeypatch.setattr(Display(), "warning", lambda msg, **_: warnings.append(msg))
    DataLoader().load_from_file(str(path))
    assert warnings == []
