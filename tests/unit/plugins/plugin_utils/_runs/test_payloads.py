# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Ansible made of a module serves the next run, until a file changes."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import payloads

RUN = """
import runpy, sys
from pathlib import Path
from ansible.cli.adhoc import main
runpy.run_path(sys.argv[1])["carry"](Path(sys.argv[2]))
command = "ansible localhost, -i localhost, -c local -m holdfast.platform.host_health".split()
main(command)
"""


def run(collection: Path, home: Path) -> bool:
    """Run a module. Tells whether Ansible packed it anew."""
    home.mkdir(exist_ok=True)
    said = subprocess.run(
        [sys.executable, "-c", RUN, payloads.__file__, collection],
        env=os.environ | {"ANSIBLE_DEBUG": "1", "ANSIBLE_HOME": str(home)},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert "ANSIBALLZ: " in said.stdout, said.stdout[-3000:] + said.stderr[-3000:]
    return "ANSIBALLZ: Creating module" in said.stdout


@pytest.mark.ansible
def test_the_next_run_uses_it_until_a_file_changes(tmp_path: Path) -> None:
    module = tmp_path / "plugins/modules/host_health.py"
    module.parent.mkdir(parents=True)
    module.write_text("# one\n")
    assert [run(tmp_path, tmp_path / "home") for _ in range(2)] == [True, False]
    (kept,) = (tmp_path / ".cache/payloads").iterdir()
    module.write_text("# another\n")
    assert run(tmp_path, tmp_path / "home")
    assert not kept.exists()


def test_only_whole_packages_of_this_collection_are_carried(tmp_path: Path) -> None:
    made, kept = tmp_path / "made", tmp_path / "kept"
    made.mkdir()
    ours = "ansible_collections.holdfast.platform.plugins.modules.bundle-ZIP_DEFLATED-none"
    for name in (ours, f"{ours}-part", f"{ours}.lock", "ansible.modules.ping-ZIP_DEFLATED-none", f"{ours[:-4]}debugpy"):
        (made / name).write_text(name)
    assert payloads.copy(made, kept) == 1
    assert [file.name for file in kept.iterdir()] == [ours]
    assert payloads.copy(made, kept) == 0
    assert payloads.copy(tmp_path / "nowhere", kept) == 0
