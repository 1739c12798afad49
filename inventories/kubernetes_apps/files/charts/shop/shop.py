# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""GET / returns the pod's name, POST / stores an order and returns its number, and GET /metrics counts the orders."""

from __future__ import annotations

import socket
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2


def execute(statement: str) -> object:
    """Run a statement on a new connection, which libpq configures from the environment, and return its first value."""
    with closing(psycopg2.connect("")) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchone()[0]


class Shop(BaseHTTPRequestHandler):
    """The application's requests."""

    orders = 0

    def do_GET(self) -> None:
        """Return the metrics, or the pod's name."""
        self._respond(f"shop_orders_total {Shop.orders}" if self.path == "/metrics" else socket.gethostname())

    def do_POST(self) -> None:
        """Store an order."""
        number = execute("INSERT INTO orders DEFAULT VALUES RETURNING id")
        Shop.orders += 1
        self._respond(str(number))

    def _respond(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())


if __name__ == "__main__":
    execute("SELECT pg_advisory_xact_lock(1); CREATE TABLE IF NOT EXISTS orders (id serial); SELECT 1")
    ThreadingHTTPServer(("", 8080), Shop).serve_forever()
