# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sliced jobs, which each get a subset of the site's hosts, produce the same configuration as a full run."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.awx_inventory import write_awx_inventory
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged

pytestmark = [pytest.mark.contract, pytest.mark.long, pytest.mark.full]


def test_one_job_per_host_changes_nothing(lab: RunningLab, tmp_path: Path) -> None:
    assert_succeeded(lab.play(ROOT / "playbooks/site.yml"))
    listed = assert_succeeded(lab.command("ansible-inventory", "-i", lab.inventory, "--list", "--export"))
    for host in lab.containers:
        job = write_awx_inventory(listed, [host], tmp_path / host)
        assert_unchanged(lab.command("ansible-playbook", "-i", job, "playbooks/site.yml", "--diff"))
