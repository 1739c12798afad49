# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A newly scaffolded service follows the collection's conventions before it is edited."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.new_service.__main__ import ROOT, main


@pytest.mark.ansible
def test_scaffolded_service_passes_the_convention_tests(tmp_path: Path) -> None:
    """Runs in a copy of the checkout, because the tests scan every file. Tests of other roles and docs are skipped."""
    ls = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(ls, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    for name in filter(None, listed.split("\0")):
        if (ROOT / name).exists():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, tmp_path / name, follow_symlinks=False)
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    assert main("shop", tmp_path) == 0
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "tests/unit/conventions"]
    result = subprocess.run(
        [*command, "-k", "shop or not (md or roles)"], cwd=tmp_path, capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stdout[-6000:] + result.stderr[-2000:]
    assert main("shop", tmp_path) == 2


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("", "name the service"),
        ("my shop", "lowercase letters"),
        ("Shop", "lowercase letters"),
        ("../shop", "lowercase letters"),
        ("shop\n", "lowercase letters"),
        ("redis", "roles/redis already exists"),
        ("default", "molecule/default already exists"),
        ("never", "reserved by Ansible or the site"),
        ("site", "reserved by Ansible or the site"),
        ("secrets", "reserved by Ansible or the site"),
        ("tier_shop", "reserved for the site's host groups"),
        ("no", "YAML reads it as False"),
        ("null", "YAML reads it as None"),
    ],
)
def test_invalid_service_name_is_rejected_with_the_reason(
    name: str, reason: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(name) == 2
    assert reason in capsys.readouterr().err
