# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sliced jobs, which each get a subset of the site's hosts, produce the same configuration as a full run."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.handed_out import handed_out
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import good, unchanged

pytestmark = [pytest.mark.contract, pytest.mark.long, pytest.mark.full]


def test_a_job_for_each_host_finds_nothing_to_change(lab: RunningLab, tmp_path: Path) -> None:
    good(lab.play(ROOT / "playbooks/site.yml"))
    listed = good(lab.command("ansible-inventory", "-i", lab.inventory, "--list", "--export"))
    for host in lab.containers:
        job = handed_out(listed, [host], tmp_path / host)
        unchanged(lab.command("ansible-playbook", "-i", job, "playbooks/site.yml", "--diff"))
