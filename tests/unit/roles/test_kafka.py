# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The code that the role installs on hosts."""

from __future__ import annotations

import shutil
import subprocess
import sys

import yaml

from tests.lab.running import ROOT


def test_the_hosts_programs_need_only_the_installed_files(tmp_path) -> None:
    for name in yaml.safe_load((ROOT / "roles/kafka/vars/main.yml").read_text(encoding="utf-8"))["__kafka_sources"]:
        (tmp_path / "installed" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(ROOT / "plugins/module_utils" / name, tmp_path / "installed" / name)
    argv = [sys.executable, "-B", "-S", "-c", "from installed._kafka import backup, metrics, mirror"]
    assert subprocess.run(argv, cwd=tmp_path, capture_output=True, text=True, check=False).stderr == ""
