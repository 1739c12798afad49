# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run against a deployed site finds some or all secrets missing, as in a pipeline with a clean checkout."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path

from tests.lab.running import ROOT, RunningLab


def test_deployed_site_gets_no_new_secrets(lab: RunningLab, tmp_path: Path) -> None:
    original, lost = lab.lab.home / "secrets", tmp_path / "secrets"
    host = min(lab.containers)

    def run(*options: str, **variables: str) -> tuple[int, str]:
        """Run only the tasks that start every deployment."""
        extra_vars = json.dumps({"secrets_dir": str(lost), **variables})
        result = lab.play(ROOT / "playbooks/site.yml", "--tags", "none", "--extra-vars", extra_vars, *options)
        return result.returncode, " ".join((result.stdout + result.stderr).split())

    for options in ([], ["--check"], ["--limit", host]):
        status, output = run(*options)
        assert status == 2, output
        assert "so this site is already deployed" in output
        assert not lost.exists()
    match = re.search(r"site_confirm_data_loss=(secrets/[0-9a-f]{12}) ", output)
    assert match, output
    assert run("--check", site_confirm_data_loss=match[1])[0] == 0
    assert run("--check", site_confirm_data_loss="secrets/000000000000")[0] == 2
    # Only one file is missing: the others identify the site.
    shutil.copytree(original, lost)
    (lost / "base.yml").unlink()
    status, output = run()
    assert status == 2, output
    assert f"site_confirm_data_loss={match[1]}/base " in output
    assert not (lost / "base.yml").exists()
    shutil.copy(original / "base.yml", lost)
    assert run()[0] == 0
