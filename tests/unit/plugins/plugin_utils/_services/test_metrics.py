# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scrape jobs and alert rules derived from descriptors and hosts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import metrics as services_metrics

HOSTS = [{"name": "db1", "address": "10.0.1.11", "zone": "a", "fqdn": "db1.example.org"}]
PORTS = {"web": {"number": 80}, "stats": {"number": 81}}
LOGIN = {"user": "reader", "secret": "stats"}
DEFAULT_JOB = {
    "job": "shop", "service": "shop", "port": 81, "path": "/metrics", "params": {}, "scheme": "https",
    "server_name": "", "user": "", "secret": "", "ca": "", "hosts": HOSTS,
}  # fmt: skip


@pytest.mark.parametrize(
    ("metrics", "overrides", "jobs"),
    [
        (None, {}, []),
        ({"port": "stats"}, {}, [DEFAULT_JOB]),
        ({"port": "stats"}, {"shop": {"stats": 8081}}, [DEFAULT_JOB | {"port": 8081}]),
        (
            {"port": "stats", "path": "/m", "scheme": "http", "server_name": "x.example.org", "login": LOGIN},
            {},
            [
                DEFAULT_JOB
                | {"path": "/m", "scheme": "http", "server_name": "x.example.org"}
                | {"user": "reader", "secret": "shop/stats"}
            ],
        ),
        (
            {"port": "stats", "path": "/m?of=a&of=b", "login": {"secret": "stats"}},
            {},
            [DEFAULT_JOB | {"path": "/m", "params": {"of": ["a", "b"]}, "secret": "shop/stats"}],
        ),
        (
            {"till": {"port": "web"}, "cellar": {"port": "stats"}},
            {},
            [DEFAULT_JOB | {"job": "shop/cellar"}, DEFAULT_JOB | {"job": "shop/till", "port": 80}],
        ),
    ],
)
def test_scrape_jobs_are_built_for_metrics_endpoints_with_hosts(
    tmp_path: Path, metrics: Any, overrides: dict[str, dict[str, int]], jobs: list[dict[str, Any]]
) -> None:
    descriptor = {
        "tier": "data",
        "kind": "stateless",
        "ports": PORTS,
        "secrets": {"stats": {}},
        "operations": ["main"],
    }
    file = tmp_path / "shop/meta/service.yml"
    file.parent.mkdir(parents=True)
    file.write_text(yaml.safe_dump(descriptor | ({"metrics": metrics} if metrics else {})), encoding="utf-8")
    catalogue = services_catalogue.load([tmp_path])
    placed = catalogue.site_services(["shop"])
    assert services_metrics.jobs(catalogue, placed, {"shop": HOSTS}.__getitem__, overrides) == jobs
    assert services_metrics.jobs(catalogue, placed, lambda _: [], overrides) == []


def test_alert_rules_come_only_from_placed_services(tmp_path: Path) -> None:
    for name in ("shop", "till"):
        file = tmp_path / name / "meta/service.yml"
        file.parent.mkdir(parents=True)
        file.write_text("{tier: app, kind: stateless, operations: [main]}", encoding="utf-8")
    (tmp_path / "shop/meta/alerts.yml").write_text("groups: [{name: shop, rules: []}]", encoding="utf-8")
    catalogue = services_catalogue.load([tmp_path])
    assert services_metrics.rules(catalogue.site_services(["shop", "till"])) == [{"name": "shop", "rules": []}]
    assert services_metrics.rules(catalogue.site_services(["till"])) == []


@pytest.mark.parametrize(
    ("name", "text", "groups"),
    [
        ("alerts.yaml", "groups: [{name: shop}]", [{"name": "shop"}]),
        ("alerts.yml", "{kind: PrometheusRule, spec: {groups: [{name: shop}]}}", [{"name": "shop"}]),
        ("alerts.yml", "groups:\n# - name: shop", []),
        ("alerts.yml", "# groups:", []),
    ],
)
def test_supported_rule_file_formats_are_loaded(tmp_path: Path, name: str, text: str, groups: list[Any]) -> None:
    (tmp_path / "shop/meta").mkdir(parents=True)
    (tmp_path / "shop/meta/service.yml").write_text(
        "{tier: app, kind: stateless, operations: [main]}", encoding="utf-8"
    )
    (tmp_path / "shop/meta" / name).write_text(text, encoding="utf-8")
    assert services_metrics.rules(services_catalogue.load([tmp_path]).site_services(["shop"])) == groups


def test_prometheus_is_deployed_last() -> None:
    assert services_catalogue.load().plays("main")[-1].name == "prometheus"
