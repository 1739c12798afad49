# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a module of the collection in its own process, as on a host."""

from __future__ import annotations

import json
import os
import subprocess
import sys


def check_module(module, arguments, launcher=("-m",)):
    """Run a module in check mode, and assert that it succeeds. `launcher` is Python's options before its name."""
    done = subprocess.run(
        [sys.executable, *launcher, f"ansible_collections.holdfast.platform.plugins.modules.{module}"],
        input=json.dumps({"ANSIBLE_MODULE_ARGS": {**arguments, "_ansible_check_mode": True}}),
        env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done
