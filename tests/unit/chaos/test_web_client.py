# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from tests.chaos.web_client import Client


class Handler(BaseHTTPRequestHandler):
    """Responds with the status code given in the path, and counts requests."""

    received = 0

    def do_GET(self) -> None:
        type(self).received += 1
        self.send_response(int(self.path[1:]))
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


@pytest.fixture
def server() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Handler) as httpd:
        threading.Thread(target=httpd.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{httpd.server_port}"
        httpd.shutdown()


def test_client_sends_one_request_per_write_and_fails_on_503(server: str) -> None:
    before = Handler.received
    Client({"url": f"{server}/200", "timeout": 5}).write(1)
    with pytest.raises(ConnectionError, match="503 Service Unavailable"):
        Client({"url": f"{server}/503", "timeout": 5}).write(2)
    assert Handler.received - before == 2


def test_client_times_out_on_an_unresponsive_server() -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        client = Client({"url": f"http://127.0.0.1:{silent.getsockname()[1]}/", "timeout": 0.1})
        with pytest.raises(TimeoutError):
            client.write(1)
