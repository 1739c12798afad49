# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Assertions about playbook runs."""

from __future__ import annotations

import re
import subprocess

#: The guard's refusal says this if it has undone the change that needed the restart.
ROLLED_BACK = "This run's changes to the member's files were rolled back"


def assert_succeeded(done: subprocess.CompletedProcess[str]) -> str:
    """Assert that a run succeeded and return its output."""
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-2000:]
    return done.stdout


def assert_unchanged(done: subprocess.CompletedProcess[str]) -> None:
    """Assert that a run succeeded and changed nothing."""
    assert re.findall(r"^total +\d+ +(\d+)", assert_succeeded(done), re.MULTILINE) == ["0"], done.stdout[-3000:]


def data_loss_name(refused: subprocess.CompletedProcess[str], service: str) -> str:
    """Assert that a run refused to lose a service's data, and return the name that confirms the loss."""
    match = re.search(rf"site_confirm_data_loss=({service}/\S+)", refused.stdout)
    assert refused.returncode == 2, refused.stdout[-3000:]
    assert match, refused.stdout[-3000:]
    return match[1]


def confirm_data_loss(refused: subprocess.CompletedProcess[str], service: str) -> tuple[str, str]:
    """Return the options that confirm the data loss that a run refused."""
    return "-e", f"site_confirm_data_loss={data_loss_name(refused, service)}"
