# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grafana's verification. A fake server returns the documented responses."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.models import elasticsearch, loki, prometheus

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import FailedError
from ansible_collections.holdfast.platform.plugins.module_utils._grafana import health
from tests.unit.plugins.conftest import Serve, Server

TYPES = ("prometheus", "elasticsearch", "loki", "jaeger")
QUERY, JAEGER = "/api/ds/query", "/api/datasources/proxy/uid/jaeger/api/v3/services"
HEALTHY: dict[str, tuple[int, Any]] = {
    "/api/health": (200, {"database": "ok"}),
    "/api/search": (200, [{"uid": "holdfast-site"}]),
    "/api/datasources": (200, [{"uid": name, "name": name.title(), "type": name} for name in (*TYPES, "mysql")]),
    QUERY: (200, {"results": {"A": {"status": 200, "frames": []}}}),
    "/api/datasources/uid/jaeger/health": (200, {"status": "OK", "message": "Data source is working"}),
    "/api/datasources/uid/mysql/health": (200, {"status": "OK", "message": "Database Connection OK"}),
    JAEGER: (200, {"data": ["nginx"], "errors": None}),
}
REFUSED = {"results": {"A": {"error": "dial tcp 10.0.1.11:9090: connection refused", "status": 502}}}


def check(serve: Serve, certificate: Path, changes: dict[str, tuple[int, Any]]) -> tuple[health.Report, Server]:
    server = serve({path: (status, json.dumps(body).encode()) for path, (status, body) in (HEALTHY | changes).items()})
    client = health.Client([server.url], username="admin", password="x", ca_path=str(certificate))
    return health.check(client, TYPES, 1), server


def test_every_data_source_is_queried(serve: Serve, certificate: Path) -> None:
    report, server = check(serve, certificate, {})
    assert report == health.Report()
    queried = [json.loads(call[3])["queries"][0]["datasource"]["uid"] for call in server.asked if call[1] == QUERY]
    assert queried == ["prometheus", "elasticsearch", "loki"]
    assert {call[1].partition("?")[0] for call in server.asked} == HEALTHY.keys()


@pytest.mark.parametrize(
    ("changes", "count", "cause"),
    [
        ({QUERY: (400, REFUSED)}, 3, "HTTP 400: dial tcp 10.0.1.11:9090: connection refused"),
        ({QUERY: (207, REFUSED)}, 3, "Prometheus (prometheus): dial tcp 10.0.1.11:9090: connection refused"),
        ({QUERY: (404, {"message": "Plugin not registered"})}, 3, "HTTP 404: Plugin not registered"),
        ({QUERY: (200, "<html>")}, 3, "unexpected response"),
        ({QUERY: (0, None)}, 3, "closed connection"),
        ({"/api/datasources/uid/jaeger/health": (400, {"message": "bad certificate"})}, 1, "400: bad certificate"),
        ({JAEGER: (500, {"errors": [{"msg": "no Elasticsearch node"}]})}, 1, "no Elasticsearch node"),
        ({"/api/datasources": (200, [])}, 4, "data source prometheus is not provisioned"),
        ({"/api/search": (200, [])}, 1, "only 0 of 1 dashboards"),
    ],
)
def test_problems_name_the_cause(
    serve: Serve, certificate: Path, changes: dict[str, tuple[int, Any]], count: int, cause: str
) -> None:
    problems = check(serve, certificate, changes)[0].problems
    assert len(problems) == count
    assert cause in problems[0]


def test_failure_of_another_data_source_is_a_warning(serve: Serve, certificate: Path) -> None:
    report = check(serve, certificate, {"/api/datasources/uid/mysql/health": (400, {"message": "access denied"})})[0]
    assert report.problems == []
    assert [warning.endswith("HTTP 400: access denied") for warning in report.warnings] == [True]


@pytest.mark.parametrize(
    ("changes", "cause"),
    [
        ({"/api/health": (503, {"database": "failing"})}, '"database": "failing"'),
        ({"/api/search": (401, {"message": "Invalid username or password"})}, "401: Invalid username or password"),
    ],
)
def test_failure_of_grafana_itself_ends_the_check(
    serve: Serve, certificate: Path, changes: dict[str, tuple[int, Any]], cause: str
) -> None:
    with pytest.raises(FailedError, match=cause):
        check(serve, certificate, changes)


@pytest.mark.parametrize(
    ("name", "model"), [("prometheus", prometheus), ("loki", loki), ("elasticsearch", elasticsearch)]
)
def test_queries_match_the_grafana_sdk_models(name: str, model: Any) -> None:
    decoded = json.loads(JSONEncoder().encode(model.Dataquery.from_json(health.QUERIES[name])))
    assert {key: decoded.get(key) for key in health.QUERIES[name]} == health.QUERIES[name]
