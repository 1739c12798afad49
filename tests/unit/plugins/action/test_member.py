# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rolling restart without a guard ends at the first member that fails."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.roles import ROOT, private_state

#: Records restarts, and fails on host b.
SYSTEMCTL = '#!/bin/sh\n[ "$1" = restart ] || exit 0\necho "$MEMBER" >> "${0%/*}/$3"\n[ "$MEMBER" != b ]\n'


@pytest.mark.ansible
def test_only_a_throttled_restart_ends_after_a_failure(tmp_path: Path) -> None:
    (tmp_path / "systemctl").write_text(SYSTEMCTL, encoding="utf-8")
    (tmp_path / "systemctl").chmod(0o755)
    tasks = [
        {
            "holdfast.platform.member": {"service": service, "units": [], "effects": {unit: "restart"}},
            "throttle": throttle,
            "ignore_errors": True,
        }
        for service, unit, throttle in [("shop", "rolling", 1), ("shop", "concurrent", 0), ("cart", "other", 1)]
    ]
    play = {"hosts": "all", "gather_facts": False, "environment": {"MEMBER": "{{ inventory_hostname }}"}}
    (tmp_path / "play.yml").write_text(json.dumps([play | {"tasks": tasks}]), encoding="utf-8")
    environment = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "PATH": f"{tmp_path}:{os.environ['PATH']}",
    }
    playbook = [Path(sys.executable).with_name("ansible-playbook"), "-i", "a,b,c", "-c", "local", "play.yml"]
    result = subprocess.run(
        [*private_state(), *playbook], cwd=tmp_path, env=os.environ | environment,
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert "shop: this member cannot be stopped now: aborted because b failed earlier in this run" in result.stdout
    restarted = {unit: sorted((tmp_path / unit).read_text().split()) for unit in ("rolling", "concurrent", "other")}
    assert restarted == {"rolling": ["a", "b"], "concurrent": ["a", "b", "c"], "other": ["a", "b"]}
