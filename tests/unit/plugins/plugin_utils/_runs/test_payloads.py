# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's module payloads are cached between runs until a file changes."""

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
    """Run a module and return whether Ansible rebuilt its payload."""
    home.mkdir(exist_ok=True)
    result = subprocess.run(
        [sys.executable, "-c", RUN, payloads.__file__, collection],
        env=os.environ | {"ANSIBLE_DEBUG": "1", "ANSIBLE_HOME": str(home)},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert "ANSIBALLZ: " in result.stdout, result.stdout[-3000:] + result.stderr[-3000:]
    return "ANSIBALLZ: Creating module" in result.stdout


@pytest.mark.ansible
def test_cached_payload_is_reused_until_a_file_changes(tmp_path: Path) -> None:
    module = tmp_path / "plugins/modules/host_health.py"
    module.parent.mkdir(parents=True)
    module.write_text("# one\n")
    assert [run(tmp_path, tmp_path / "home") for _ in range(2)] == [True, False]
    (cached,) = (tmp_path / ".cache/payloads").iterdir()
    module.write_text("# another\n")
    assert run(tmp_path, tmp_path / "home")
    assert not cached.exists()


def test_only_complete_payloads_of_this_collection_are_cached(tmp_path: Path) -> None:
    built, cached = tmp_path / "made", tmp_path / "kept"
    built.mkdir()
    payload_name = "ansible_collections.holdfast.platform.plugins.modules.bundle-ZIP_DEFLATED-none"
    for name in (
        payload_name,
        f"{payload_name}-part",
        f"{payload_name}.lock",
        "ansible.modules.ping-ZIP_DEFLATED-none",
        f"{payload_name[:-4]}debugpy",
    ):
        (built / name).write_text(name)
    assert payloads.copy(built, cached) == 1
    assert [file.name for file in cached.iterdir()] == [payload_name]
    assert payloads.copy(built, cached) == 0
    assert payloads.copy(tmp_path / "nowhere", cached) == 0
