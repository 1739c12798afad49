# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert dashboards to Grafana's JSON model.

Source: grafana.com/docs, "Dashboard JSON model". The grafana-foundation-sdk package defines the same model as classes.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

#: Grafana's unit IDs for our units.
UNITS = {"count": "short", "rate": "cps", "share": "percentunit", "bytes": "bytes", "bytes/s": "binBps", "seconds": "s"}
#: The data source that the user selected. Each Prometheus server has a full set of metrics.
SOURCE = {"type": "prometheus", "uid": "${source}"}
TAG = "holdfast"
#: Panel size in grid units. A dashboard is 24 columns wide.
WIDTH, HEIGHT = 8, 8


def dashboard(definition: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a dashboard from `panels.dashboards` to Grafana's JSON model."""
    return {
        "uid": f"{TAG}-{definition['name']}",
        "title": definition["title"],
        "tags": [TAG],
        "editable": False,
        "graphTooltip": 1,  # shared crosshair
        "time": {"from": "now-6h", "to": "now"},
        "refresh": "1m",
        "schemaVersion": 39,
        "links": [{"type": "dashboards", "tags": [TAG], "asDropdown": False, "includeVars": True, "keepTime": True}],
        "templating": {"list": [_source(), _zone()]},
        "panels": [_panel(panel, number) for number, panel in enumerate(definition["panels"])],
    }


def _source() -> dict[str, Any]:
    return {"type": "datasource", "name": "source", "label": "Prometheus", "query": "prometheus"}


def _zone() -> dict[str, Any]:
    return {
        "type": "query",
        "name": "zone",
        "label": "Zone",
        "datasource": SOURCE,
        "query": {"query": "label_values(up, zone)", "refId": "zone"},
        "refresh": 1,  # on dashboard load
        "sort": 1,
        "multi": True,
        "includeAll": True,
        "allValue": ".*",
        "current": {"text": "All", "value": "$__all"},
    }


def _panel(panel: Mapping[str, Any], number: int) -> dict[str, Any]:
    row, column = divmod(number, 24 // WIDTH)
    return {
        "id": number + 1,
        "type": "timeseries",
        "title": panel["title"],
        "description": panel["description"],
        "gridPos": {"x": column * WIDTH, "y": row * HEIGHT, "w": WIDTH, "h": HEIGHT},
        "datasource": SOURCE,
        "targets": [{"refId": "A", "datasource": SOURCE, "expr": panel["query"], "legendFormat": "__auto"}],
        "fieldConfig": {
            "defaults": {"unit": UNITS[panel["unit"]], "min": 0, "custom": {"spanNulls": False}},
            "overrides": [],
        },
        "options": {
            "legend": {"showLegend": True, "displayMode": "list", "placement": "bottom", "calcs": ["lastNotNull"]},
            "tooltip": {"mode": "multi", "sort": "desc"},
        },
    }
