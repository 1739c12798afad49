# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One request ID correlates the proxy's log, the upstream application's log and the trace."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest

from molecule.nginx.conftest import Edge
from tests.logs import Logs
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: A typical application: it logs the request ID that it receives, and sends a span over OTLP.
SHOP = """
import http.server, json, secrets, time, urllib.request

class Shop(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        start = time.time_ns()
        request = self.headers["X-Request-ID"]
        _, trace, parent, _ = self.headers["traceparent"].split("-")
        failed = self.path == "/broken"
        level = "error" if failed else "info"
        print(json.dumps({"message": "served " + self.path, "request_id": request, "level": level}), flush=True)
        span = {"traceId": trace, "spanId": secrets.token_hex(8), "parentSpanId": parent, "name": "GET " + self.path,
                "kind": 2, "startTimeUnixNano": str(start), "endTimeUnixNano": str(time.time_ns()),
                "status": {"code": 2 if failed else 0}}
        resource = {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]}
        body = {"resourceSpans": [{"resource": resource, "scopeSpans": [{"spans": [span]}]}]}
        collector, headers = "http://127.0.0.1:4318/v1/traces", {"Content-Type": "application/json"}
        urllib.request.urlopen(urllib.request.Request(collector, json.dumps(body).encode(), headers), timeout=5)
        self.send_response(500 if failed else 200)
        self.end_headers()
        self.wfile.write(request.encode())

    def log_message(self, *_):
        pass

http.server.HTTPServer(("127.0.0.1", 8080), Shop).serve_forever()
"""


@pytest.fixture(scope="module")
def shop(logs: Logs, edge: Edge) -> Iterator[str]:
    """Start the application, and yield its host."""
    if not logs.lab.group("jaeger"):
        pytest.skip("this site has no Jaeger")
    [host] = edge.hosts
    logs.lab.run(host, "cat > /run/shop.py", SHOP)
    logs.lab.run(host, "systemd-run -q --unit=shop python3 /run/shop.py")
    eventually(lambda: edge.get(host, "shop", "/").status == 200, 20, "the application responds")
    yield host
    logs.lab.run(host, "systemctl stop shop; rm -f /run/shop.py", check=False)


@pytest.mark.parametrize(("path", "level"), [("/orders", "info"), ("/broken", "error")])
def test_a_request_id_correlates_proxy_log_application_log_and_trace(
    logs: Logs, edge: Edge, shop: str, path: str, level: str
) -> None:
    request = edge.get(shop, "shop", path).body
    assert len(request) == 32

    def request_lines() -> list[str]:
        lines = assert_succeeded(logs.lab.make("logs", f"REQUEST={request}")).splitlines()
        return lines if sum(request in line or "GET /" in line for line in lines) >= 3 else []

    lines = [
        line
        for line in eventually(request_lines, 40, "both records and the span arrive", pause=2)
        if f"{shop} " in line
    ]
    assert any(f"{shop} nginx" in line and f"path={path}" in line for line in lines)
    assert any(f"{shop} shop {level}" in line and f"served {path}" in line for line in lines)
    assert any(f"{shop} shop {level}" in line and f"GET {path} took" in line for line in lines)


def test_jaeger_serves_traces_only_through_the_proxy(logs: Logs, edge: Edge, shop: str) -> None:
    request = edge.get(shop, "shop", "/broken").body

    def jaeger(path: str) -> Any:
        return json.loads(edge.get(shop, "traces", f"/api/{path}").body).get("data")

    def trace_ids() -> set[str]:
        return {item["traceID"] for item in jaeger("traces?service=shop&tag=error:true&limit=5&lookback=1h") or ()}

    # A primary and its replica refresh independently, so consecutive responses may differ.
    [trace] = eventually(lambda: jaeger(f"traces/{request}"), 40, "Jaeger has the trace")
    [span] = trace["spans"]
    assert (span["operationName"], span["traceID"]) == ("GET /broken", request)
    eventually(lambda: "shop" in (jaeger("services") or ()), 10, "Jaeger lists the service")
    eventually(lambda: request in trace_ids(), 10, "a search finds the trace")
    address = logs.lab.run(shop, "ss -Hltn sport = :16686").split()[3]
    command = f"(echo 'GET / HTTP/1.0'; echo; sleep 1) | openssl s_client -quiet -connect {address} 2>&1"
    assert "certificate required" in logs.lab.run(shop, command, check=False)
