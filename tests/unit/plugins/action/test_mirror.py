# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mirror playbook, when the source cannot provide an artifact."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
RELEASE = {"url": "https://127.0.0.1/demo", "checksum": "https://127.0.0.1/sums"}
BUILD = {"binaries": {"demo": "./programs/pause"}}


def mirror(directory: Path, source: dict[str, object], *options: str) -> tuple[int, str]:
    """Run the playbook on a lock file with the artifact `demo`. Return the exit code and the output."""
    lock = directory / "own.yml"
    artifacts = {"demo": {"version": "1.0.0", "install": ["demo"], **source}}
    lock.write_text(json.dumps({"go": "1.26.8", "artifacts": artifacts}), encoding="utf-8")
    argv = [Path(sys.executable).parent / "ansible-playbook", "-i", "localhost,", "holdfast.platform.mirror"]
    result = subprocess.run(
        [*argv, "-e", f"mirror_lock={lock} mirror_directory={directory}/mirror", *options],
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        capture_output=True,
        text=True,
        check=False,
    )
    return result.returncode, " ".join((result.stdout + result.stderr).split())


@pytest.mark.parametrize(
    ("source", "options", "message"),
    [
        ({"build": BUILD}, [], "has no release to download; set artifacts.demo.release"),
        ({"build": BUILD}, ["--check"], "has no release to download"),
        ({"release": RELEASE}, ["-e", "mirror_source=build"], "has no build recipe; download it"),
    ],
)
def test_named_artifact_that_the_source_lacks_is_an_error(
    tmp_path: Path, source: dict[str, object], options: list[str], message: str
) -> None:
    code, output = mirror(tmp_path, source, "-e", "mirror_names=demo", *options)
    assert code == 2, output
    assert f"own.yml: artifacts.demo: {message}" in output
    assert not (tmp_path / "mirror").exists()


def test_artifact_without_a_release_is_skipped_with_a_warning_unless_named(tmp_path: Path) -> None:
    code, output = mirror(tmp_path, {"build": BUILD})
    assert code == 0, output
    assert "skipped demo: " in output
    assert "--from build" not in output
