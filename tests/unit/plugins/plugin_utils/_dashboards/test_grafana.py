# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generated dashboards, checked against the model in the Grafana Foundation SDK."""

from __future__ import annotations

import json
from typing import Any

import pytest
from grafana_foundation_sdk.cog import encoder, plugins
from grafana_foundation_sdk.models import dashboard, units

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import grafana, panels
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

ALL = panels.dashboards(catalogue.load().services.values())


def differences(written: Any, parsed: Any, where: str = "") -> list[str]:
    """Return the fields that the SDK model drops or changes."""
    if isinstance(written, dict) and isinstance(parsed, dict):
        return [
            item for key, value in written.items() for item in differences(value, parsed.get(key), f"{where}.{key}")
        ]
    if isinstance(written, list) and isinstance(parsed, list) and len(written) == len(parsed):
        pairs = zip(written, parsed, strict=True)
        return [item for number, pair in enumerate(pairs) for item in differences(*pair, f"{where}[{number}]")]
    return [] if written == parsed else [f"{where}: {written!r}, the model has {parsed!r}"]


@pytest.mark.parametrize("item", ALL, ids=lambda item: item["name"])
def test_dashboard_round_trips_through_the_sdk_model(item: dict[str, Any]) -> None:
    plugins.register_default_plugins()
    written = grafana.dashboard(item)
    parsed = json.loads(json.dumps(dashboard.Dashboard.from_json(written), cls=encoder.JSONEncoder))
    assert differences(written, parsed) == []
    assert len(written["uid"]) <= 40


def test_all_units_are_valid_grafana_units() -> None:
    assert set(grafana.UNITS.values()) <= {value for value in vars(units).values() if isinstance(value, str)}


def test_comparison_detects_fields_the_sdk_model_drops() -> None:
    assert differences({"a": [{"b": 1, "c": 2}]}, {"a": [{"b": 1}]}) == [".a[0].c: 2, the model has None"]
