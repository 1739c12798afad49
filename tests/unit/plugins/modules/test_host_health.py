# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificates that `verify` checks on a host."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.unit.plugins.action.test_deprecated_arguments import play

pytestmark = pytest.mark.ansible


def test_symlinks_are_followed_unless_they_dangle(tmp_path: Path) -> None:
    (tmp_path / "pki/shop").mkdir(parents=True)
    (tmp_path / "damaged.crt").write_text("not a certificate", encoding="utf-8")
    for name, target in {"linked": "damaged", "ca": "damaged", "uninstalled": "missing"}.items():
        (tmp_path / f"pki/shop/{name}.crt").symlink_to(tmp_path / f"{target}.crt")
    task = {
        "holdfast.platform.host_health": {"certificates": str(tmp_path / "pki")},
        "register": "health",
        "failed_when": "health.problems | length != 1 or 'linked.crt cannot be read' not in health.problems[0]",
    }
    run = play(tmp_path, json.dumps([task]))
    assert run.returncode == 0, run.stdout + run.stderr
