# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dashboards of a running site with any set of services: every panel has data, and a browser renders it."""

from __future__ import annotations

from pathlib import Path

from tests.browser import inspect_page
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually


def test_every_panel_renders_data(lab: RunningLab, tmp_path: Path) -> None:
    """A rate needs two scrapes, and a newly deployed site has had only one."""
    page = tmp_path / "dashboards.html"
    options = ["-e", f"dashboards_file={page}", "-e", "dashboards_hours=0.25"]

    def all_rendered() -> bool:
        result = lab.play(ROOT / "playbooks/dashboards.yml", *options)
        assert result.returncode == 0, result.stdout + result.stderr
        charts = inspect_page(page)["charts"]
        assert len(charts) > 15
        empty = {f"{chart['section']}: {chart['title']}": chart["text"] for chart in charts if chart["coloured"] < 20}
        assert not empty, empty
        return True

    eventually(all_rendered, 120, "every panel has data")
