# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dashboard panels that services define."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import panels
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

PANEL = {"title": "Orders", "description": "What is sold.", "unit": "rate", "query": "rate(orders[5m])"}


def services(root: Path, **documents: Any) -> catalogue.Catalogue:
    """Return a catalog of services with these dashboards; None means that the service has no dashboard."""
    for name, document in documents.items():
        meta = root / name / "meta"
        meta.mkdir(parents=True)
        scrapes = ", scrapes: true" if name == "watch" else ""
        (meta / "service.yml").write_text(
            f"{{tier: app, kind: stateless, operations: [main]{scrapes}}}", encoding="utf-8"
        )
        if document:
            (meta / "dashboard.yml").write_text(yaml.safe_dump(document), encoding="utf-8")
    return catalogue.load([root])


def test_site_dashboard_collects_panels_marked_for_the_site(tmp_path: Path) -> None:
    shop = {"title": "The shop", "panels": [PANEL, PANEL | {"title": "Carts", "site": True}]}
    watch = {"title": "Watch", "panels": [PANEL | {"title": "Alerts", "site": True}]}
    catalog = services(tmp_path, shop=shop, cellar=None, watch=watch)
    dashboards = panels.dashboards(catalog.site_services(["shop", "cellar", "watch"]))
    assert [
        (dashboard["name"], dashboard["title"], [panel["title"] for panel in dashboard["panels"]])
        for dashboard in dashboards
    ] == [
        ("site", "Site", ["Alerts", "The shop: Carts"]),
        ("shop", "The shop", ["Orders", "Carts"]),
        ("watch", "Watch", ["Alerts"]),
    ]
    assert dashboards[1]["panels"][0] == PANEL
    assert panels.dashboards(catalog.site_services(["cellar"])) == []


@pytest.mark.parametrize(
    ("panel", "message"),
    [
        (
            PANEL | {"unit": "second"},
            "panels[0].unit (\"second\"): not one of the possible values; did you mean 'seconds'",
        ),
        (PANEL | {"expr": "up"}, 'panels[0].expr ("up"): unknown key'),
        ({"title": "x"}, "panels[0].query: missing; specify a PromQL expression"),
    ],
)
def test_invalid_panel_is_reported_with_file_and_key(tmp_path: Path, panel: dict[str, Any], message: str) -> None:
    catalog = services(tmp_path, shop={"title": "Shop", "panels": [panel]})
    with pytest.raises(InvalidError) as error:
        panels.dashboards(catalog.site_services(["shop"]))
    assert f"{tmp_path}/shop/meta/dashboard.yml: {message}" in str(error.value)


def test_panels_filter_by_zone_except_backup_age() -> None:
    """Backup metrics are the exception: backups belong to a service, whichever zone stores them."""
    shown = [
        panel for dashboard in panels.dashboards(catalogue.load().services.values()) for panel in dashboard["panels"]
    ]
    unfiltered = {panel["title"] for panel in shown if 'zone=~"$zone"' not in panel["query"]}
    assert unfiltered == {"Age of the latest backup", "Backups: Age of the latest backup"}
