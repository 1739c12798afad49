# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render the dashboards as a self-contained HTML page that includes the chart library and the data.

Strings from services and users are embedded as data, and the page's script displays them as plain text.
"""

from __future__ import annotations

import base64
import hashlib
import html
import json
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

PARTS = Path(__file__).parent / "parts"
#: Labels other than `host` that identify where a series comes from.
LOCATION_LABELS = ("instance", "zone")


def page(
    site: str,
    dashboards: Iterable[Mapping[str, Any]],
    answered: Mapping[str, Any],
    zones: Mapping[str, str],
) -> str:
    """Render the page. answered: the result of the `prometheus_query` module; zones: the zone of each host."""
    data = {
        "site": site,
        **{key: answered[key] for key in ("start", "step", "count")},
        "zones": sorted(set(zones.values())),
        "dashboards": [
            {
                **dashboard,
                "panels": [
                    _panel_data(panel, answered["answers"][panel["query"]], zones) for panel in dashboard["panels"]
                ],
            }
            for dashboard in dashboards
        ],
    }
    # Escape `<` so that the JSON cannot close the script element or open a comment.
    text = json.dumps(data, separators=(",", ":")).replace("<", "\\u003c")
    license_text = _part("uPlot.LICENSE").strip()
    script = f"/*\n{license_text}\n*/\n{_part('uPlot.iife.min.js')}\n{_part('page.js')}"
    digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
    placeholders = {
        "title": html.escape(f"{site}: dashboards"),
        "policy": f"default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-{digest}'",
        "style": f"{_part('uPlot.min.css')}\n{_part('page.css')}",
        "data": text,
        "script": script,
    }
    document = _part("page.html")
    for name, value in placeholders.items():
        before, _, after = document.partition(f"<!--{name}-->")
        document = before + value + after
    return document


def _part(name: str) -> str:
    return (PARTS / name).read_text(encoding="utf-8")


def _panel_data(panel: Mapping[str, Any], result: Mapping[str, Any], zones: Mapping[str, str]) -> dict[str, Any]:
    """Return a panel with its chart lines, each {name, zone, values}."""
    series = result["series"]
    names = legend_names([item["labels"] for item in series])
    lines = [
        {
            "name": name,
            "zone": item["labels"].get("zone") or zones.get(item["labels"].get("host", ""), ""),
            "values": item["values"],
        }
        for name, item in zip(names, series, strict=True)
    ]
    lines.sort(key=lambda line: str(line["name"]))
    return {**panel, "lines": lines, "more": result["more"], "problem": result["problem"]}


def legend_names(labels: Sequence[Mapping[str, str]]) -> list[str]:
    """Name each line by the labels that distinguish it. `host`, if present, replaces the other location labels."""
    keys = list(dict.fromkeys(key for label_set in labels for key in label_set))
    if "host" in keys:
        keys = ["host", *(key for key in keys if key not in ("host", *LOCATION_LABELS))]
    distinguishing = [key for key in keys if len({label_set.get(key) for label_set in labels}) > 1] or keys
    return [" ".join(filter(None, (label_set.get(key, "") for key in distinguishing))) for label_set in labels]
