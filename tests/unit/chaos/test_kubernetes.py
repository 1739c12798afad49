# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from typing import Any

import pytest

from tests.chaos.services.kubernetes import not_ready, served_zones


def endpoint(*zones: str, ready: bool = True) -> dict[str, Any]:
    return {"conditions": {"ready": ready}, "hints": {"forZones": [{"name": zone} for zone in zones]}}


@pytest.mark.parametrize(
    ("slices", "zones"),
    [
        ([], ""),
        ([{"endpoints": None}], ""),
        ([{"endpoints": [endpoint("a"), endpoint("b")]}, {"endpoints": [endpoint("c")]}], "abc"),
        ([{"endpoints": [endpoint("a"), endpoint("b", ready=False)]}], "a"),
        ([{"endpoints": [{"conditions": {"ready": True}}]}], ""),  # requests go to any zone
    ],
)
def test_served_lists_zones_with_a_ready_hinted_endpoint(slices: list[dict[str, Any]], zones: str) -> None:
    assert served_zones(slices) == set(zones)


def test_not_ready_lists_nodes_with_status_false_or_unknown() -> None:
    nodes = [
        {"metadata": {"name": name}, "status": {"conditions": [{"type": "Ready", "status": status}]}}
        for name, status in (("b", "Unknown"), ("a", "False"), ("c", "True"))
    ]
    assert not_ready(nodes) == ["a", "b"]
