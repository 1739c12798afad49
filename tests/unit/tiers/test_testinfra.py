# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a scenario continues after its pytest step fails."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.scenarios import MOLECULE

pytestmark = pytest.mark.ansible
pytest.importorskip("testinfra", reason="this environment lacks pytest-testinfra")


@pytest.mark.parametrize(
    ("source", "reported", "continues"),
    [
        ("def test_it(): assert False", True, True),
        ("def test_it(): assert False", False, False),
        ("import os\ndef test_it(): os._exit(1)", True, False),
    ],
    ids=["failure in the report", "no report requested", "no report written"],
)
def test_a_scenario_continues_only_if_the_report_has_the_failure(tmp_path, source, reported, continues):
    tests = tmp_path / "molecule/demo/tests"
    tests.mkdir(parents=True)
    (tests / "test_demo.py").write_text(source)
    environment = {
        **os.environ,
        "MOLECULE_PROJECT_DIRECTORY": str(tmp_path),
        "MOLECULE_SCENARIO_NAME": "demo",
        "HOLDFAST_REPORTS": str(tmp_path) if reported else "",
    }
    argv = [Path(sys.executable).with_name("ansible-playbook"), "-i", "localhost,", MOLECULE / "shared/testinfra.yml"]
    result = subprocess.run(
        argv, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert (result.returncode == 0) is continues, result.stdout + result.stderr
    assert ["<failure" in report.read_text() for report in tmp_path.glob("*.xml")] == ([True] if continues else [])
