# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake pager: a small webhook receiver on the lab's gateways for its Alertmanagers."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from typing import Any

from tests.lab import engine, network
from tests.lab.running import RunningLab

PORT = 9199


class Pager:
    """Received alerts in order, in Alertmanager's webhook format, each with `path` and `at`."""

    def __init__(self, token: str) -> None:
        self.token = token
        self.all: list[Mapping[str, Any]] = []
        self.failing_paths: set[str] = set()
        """Paths that respond with status 503."""

    def notifications(self, alert: str, **labels: str) -> list[Mapping[str, Any]]:
        """Return the notifications for an alert, in order."""
        return [
            received for received in self.all if {"alertname": alert, **labels}.items() <= received["labels"].items()
        ]

    def receive(self, path: str, authorization: str, body: bytes) -> int:
        """Record a notification and return the response status."""
        if authorization != f"Bearer {self.token}":
            return 401
        if path in self.failing_paths:
            return 503
        self.all += [{"path": path, "at": time.time(), **alert} for alert in json.loads(body)["alerts"]]
        return 200


@contextmanager
def listening(lab: RunningLab) -> Iterator[Pager]:
    """Run the pager on each zone's gateway, so that every host can reach it during a network partition."""
    pager = Pager(lab.secret("alertmanager/pager"))

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(pager.receive(self.path, self.headers.get("Authorization", ""), body))
            self.end_headers()

        def log_message(self, *_: object) -> None:
            """Suppress request logging. The tests report the notifications."""

    client = engine.connect()
    assert client is not None
    with ExitStack() as stack:
        for subnets in lab.lab.zones(client).values():
            for subnet in subnets:
                server = stack.enter_context(ThreadingHTTPServer((str(network.gateway(subnet)), PORT), Handler))
                stack.callback(server.shutdown)
                Thread(target=server.serve_forever, daemon=True).start()
        yield pager
