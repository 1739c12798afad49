# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Metrics that an application records with an OpenTelemetry SDK reach Prometheus."""

from __future__ import annotations

import json
import secrets
import time
from functools import partial

import pytest

from tests.integration.conftest import RunningLab
from tests.logs import SEND_OTLP
from tests.metrics import instant_query
from tests.waiting import eventually


def test_application_metrics_reach_prometheus(lab: RunningLab) -> None:
    hosts, servers = lab.group("collector"), lab.group("prometheus")
    if not (hosts and servers):
        pytest.skip("this site has no Prometheus or no log backend")
    name, now = f"orders_{secrets.token_hex(4)}", str(time.time_ns())
    point = {"asInt": "7", "startTimeUnixNano": now, "timeUnixNano": now}
    metric = {"name": name, "sum": {"isMonotonic": True, "aggregationTemporality": 2, "dataPoints": [point]}}
    shop = {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]}
    body = {"resourceMetrics": [{"resource": shop, "scopeMetrics": [{"metrics": [metric]}]}]}
    lab.run(hosts[0], f"{SEND_OTLP} metrics", json.dumps(body))
    for server in servers:
        query = f'{name}_total{{exported_job="shop"}}'
        eventually(partial(instant_query, lab, query, server), 40, f"{server} has scraped the metric", pause=2)
        [series] = instant_query(lab, query, server)
        assert (series["metric"]["host"], series["value"][1]) == (hosts[0], "7")
