# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTML dashboard page, including rendering in a real browser."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.filter.monitoring import dashboard_page
from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import page, panels
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from tests.browser import inspect_page

HOSTS = [{"name": f"db-{zone}1", "zone": zone} for zone in "abc"]
EVIL = "</script></title><script>document.body.remove()</script><img src=x onerror=alert(1)><!--"


@pytest.mark.parametrize(
    ("labels", "names"),
    [
        ([{"host": "a1", "zone": "a", "instance": "x"}, {"host": "b1", "zone": "b", "instance": "y"}], ["a1", "b1"]),
        ([{"host": "a1", "slot": "s"}, {"host": "a1", "slot": "t"}, {"host": "a1"}], ["s", "t", ""]),
        ([{"zone": "a"}, {"zone": "b"}], ["a", "b"]),
        ([{"host": "a1", "job": "x"}], ["a1 x"]),
        ([{}], [""]),
        ([], []),
    ],
)
def test_series_are_named_by_their_distinguishing_labels(labels: list[dict[str, str]], names: list[str]) -> None:
    assert page.legend_names(labels) == names


def query_results(queries: list[str], height: float) -> dict[str, Any]:
    """Return fake Prometheus results: for each query, one sine wave per host."""
    waves = [[height * (2 + math.sin(at / 20 + host)) for at in range(200)] for host in range(3)]
    series = [{"labels": {"host": item["name"]}, "values": wave} for item, wave in zip(HOSTS, waves, strict=True)]
    return {
        "start": 1797811200, "step": 60, "count": 200,
        "answers": {query: {"series": series, "more": 0, "problem": ""} for query in queries},
    }  # fmt: skip


def test_browser_draws_every_panel_and_escapes_markup(tmp_path: Path) -> None:
    dashboards = panels.dashboards(catalogue.load().services.values())
    dashboards[-1]["panels"].append({"title": EVIL, "description": EVIL, "unit": "count", "query": "evil"})
    queries = [panel["query"] for item in dashboards for panel in item["panels"]]
    results = query_results(queries, 0.3)
    results["answers"]["evil"]["series"][0]["labels"]["host"] = EVIL
    empty_results = {**results, "answers": {query: {"series": [], "more": 0, "problem": ""} for query in queries}}
    file = tmp_path / "page.html"
    file.write_text(
        dashboard_page([{"unreachable": True}, empty_results, results], dashboards, HOSTS, EVIL), encoding="utf-8"
    )
    rendered = inspect_page(file)
    assert rendered["heading"] == EVIL
    assert rendered["loaded"] == []
    assert "img" not in rendered["elements"]
    assert [chart["title"] for chart in rendered["charts"]] == [
        item["title"] for d in dashboards for item in d["panels"]
    ]
    assert [chart["title"] for chart in rendered["charts"] if chart["coloured"] < 300] == []


def test_page_fails_when_no_prometheus_responds() -> None:
    with pytest.raises(Exception, match="no Prometheus server returned metrics: timed out; no reason given"):
        dashboard_page([{"msg": "timed out"}, {}], [], HOSTS, "north")


def test_the_server_with_the_longest_history_is_shown() -> None:
    """A new server has more points, at a shorter step."""
    dashboards = [{"name": "x", "title": "X", "panels": [{"query": "up"}]}]
    young, old = query_results(["up"], 1) | {"step": 15}, query_results(["up"], 1)
    old["answers"]["up"]["series"][0]["values"][0] = None
    assert '"step":60' in dashboard_page([young, old], dashboards, HOSTS, "north")
