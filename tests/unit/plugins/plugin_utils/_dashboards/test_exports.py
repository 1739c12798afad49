# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dashboards exported from Grafana."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import exports
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

SHOP = {"uid": "shop", "title": "Shop", "panels": [{"datasource": {"uid": "${DS}"}, "title": "${VAR} ${zone}"}]}


def files(*contents: Any) -> dict[str, str]:
    return exports.files(
        [{"file": f"{n}/shop.json", "content": content} for n, content in enumerate(contents)], "/d", "p1"
    )


def test_export_inputs_are_resolved() -> None:
    inputs = [{"name": "DS", "pluginId": "prometheus"}, {"name": "VAR", "value": 'a "b"'}, {"name": "UNUSED"}]
    rendered = files({"meta": {}, "dashboard": SHOP | {"id": 7, "__inputs": inputs}}, {"title": "Till", "rows": []})
    assert list(rendered) == ["/d/shop.json", "/d/shop-2.json"]
    panels = [{"datasource": {"uid": "p1"}, "title": 'a "b" ${zone}'}]
    assert json.loads(rendered["/d/shop.json"]) == SHOP | {"panels": panels}


@pytest.mark.parametrize(
    ("contents", "message"),
    [
        ([[]], "0/shop.json: the file: not a dashboard"),
        ([{"title": "Shop"}], "not a dashboard"),
        ([SHOP, SHOP | {"title": "Till"}], "1/shop.json: uid .* also used in 0/shop.json"),
        ([SHOP, SHOP | {"uid": "till"}], "1/shop.json: title .* also used in 0/shop.json"),
        ([SHOP | {"__inputs": [{"name": "DS", "pluginId": "loki"}]}], r"__inputs\[0\] .* has no value"),
    ],
)
def test_invalid_or_duplicate_exports_are_rejected(contents: list[Any], message: str) -> None:
    with pytest.raises(InvalidError, match=message):
        files(*contents)
