# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CI job of docs/operations/ci.md, on localhost; tests/integration/test_runner.py runs it against hosts."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


def test_ci_job_passes_options_to_the_playbook_unchanged(tmp_path: Path) -> None:
    pytest.importorskip("ansible_runner")
    page = (ROOT / "docs/operations/ci.md").read_text(encoding="utf-8")
    (tmp_path / "job.py").write_text(page.partition("```python\n")[2].partition("```")[0], encoding="utf-8")
    (tmp_path / "hosts.yml").write_text("all: {hosts: {localhost: {ansible_connection: local}}}\n", encoding="utf-8")
    tasks = [{"ansible.builtin.assert": {"that": "word == 'two words; more'"}}]
    play = [{"hosts": "all", "gather_facts": False, "tasks": tasks}]
    (tmp_path / "play.yml").write_text(json.dumps(play), encoding="utf-8")
    files = [tmp_path / name for name in ("job.py", "play.yml", "hosts.yml", "out")]
    result = subprocess.run(
        [sys.executable, *files, "-e", json.dumps({"word": "two words; more"})],
        cwd=ROOT,
        env={"PATH": "/usr/bin:/bin", "HOME": str(tmp_path)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr
