# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Traces survive a Jaeger outage, and reach other OTLP endpoints."""

from __future__ import annotations

import time

from tests.logs import Logs
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: A second Collector as the endpoint. It passes each span on to Jaeger, named after the protocol that brought it.
ENDPOINT = """
receivers:
  otlp/http: {protocols: {http: {endpoint: "127.0.0.1:24318", tls: &tls {cert_file: PKI.crt, key_file: PKI.key}}}}
  otlp/grpc: {protocols: {grpc: {endpoint: "127.0.0.1:24317"}}}
processors:
  transform/http: {trace_statements: ['set(span.name, "http")']}
  transform/grpc: {trace_statements: ['set(span.name, "grpc")']}
exporters:
  otlp_http: {endpoint: "https://JAEGER:14318", tls: {<<: *tls, ca_file: /etc/holdfast/ca.crt}}
service:
  telemetry: {metrics: {level: none}}
  pipelines:
    traces/http: {receivers: [otlp/http], processors: [transform/http], exporters: [otlp_http]}
    traces/grpc: {receivers: [otlp/grpc], processors: [transform/grpc], exporters: [otlp_http]}
""".replace("PKI", "/etc/holdfast/pki/collector/collector")
ENDPOINTS = {
    "one": {"url": "https://localhost:24318", "headers": {"X-Scope-OrgID": "${not a variable}"}},
    "other": {"url": "http://127.0.0.1:24317", "protocol": "grpc"},
}


def test_spans_wait_on_disk_until_any_jaeger_member_is_back(logs: Logs) -> None:
    host, members = logs.members[0], logs.lab.group("jaeger")
    try:
        for member in members:
            logs.lab.run(member, "systemctl stop holdfast-jaeger")
        trace = logs.send_span(host)
        time.sleep(10)  # sampling holds a span in memory for 5 seconds
        logs.lab.run(host, "systemctl restart holdfast-collector")
        logs.lab.run(members[-1], "systemctl start holdfast-jaeger")
        [span] = eventually(lambda: logs.spans(trace), 90, "the span is stored")
    finally:
        for member in members:
            logs.lab.run(member, "systemctl start holdfast-jaeger")
    assert {tag["key"]: tag["value"] for tag in span["tags"]} == {"db.url": "redis://app:***@cache"}


def test_spans_reach_each_declared_endpoint(logs: Logs) -> None:
    host = logs.members[0]
    only = ("--tags", "collector", "--limit", host)
    refused = logs.run("site", *only, collector_trace_endpoints={"tempo": {"url": "tempo:4317"}})
    assert refused.returncode
    assert "collector_trace_endpoints.tempo: needs" in refused.stdout
    try:
        assert_succeeded(logs.run("site", *only, collector_trace_endpoints=ENDPOINTS))
        trace = logs.send_span(host)
        eventually(lambda: logs.spans(trace), 60, "Jaeger has the span while the other endpoints are down")
        start = "cat > /run/otlp.yml; systemd-run -q --collect --unit=test-otlp otelcol-contrib --config=/run/otlp.yml"
        logs.lab.run(host, start, ENDPOINT.replace("JAEGER", logs.lab.address(logs.lab.group("jaeger")[0])))
        expected = {"checkout", "http", "grpc"}
        eventually(lambda: {span["operationName"] for span in logs.spans(trace)} == expected, 90, "all have the span")
    finally:
        logs.lab.run(host, "systemctl stop test-otlp", check=False)
        assert_succeeded(logs.run("site", *only))
