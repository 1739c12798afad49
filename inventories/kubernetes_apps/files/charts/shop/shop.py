# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""GET / returns the pod's name, and GET /metrics counts the orders.

POST / stores an order in PostgreSQL. POST /checkout also adds it to Redis and RabbitMQ.
"""

from __future__ import annotations

import os
import socket
import ssl
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pika
import psycopg2
import redis

CA = "/database/ca.crt"


def execute(statement: str) -> object:
    """Run a statement on a new connection, which libpq configures from the environment, and return its first value."""
    with closing(psycopg2.connect("")) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchone()[0]


def settings(prefix: str) -> dict[str, str]:
    """Return the keys of a Secret that is in the environment."""
    return {name.removeprefix(prefix): value for name, value in os.environ.items() if name.startswith(prefix)}


def count(number: str) -> None:
    """Add an order to a set on the Redis primary."""
    cache = settings("CACHE_")
    login = {"username": cache["username"], "password": cache["password"], "ssl": True, "ssl_ca_certs": CA}
    login["socket_connect_timeout"] = 2
    addresses = [(address, int(cache["sentinel_port"])) for address in cache["addresses"].split(",")]
    sentinel = redis.Sentinel(addresses, sentinel_kwargs=login, **login)
    sentinel.master_for(cache["sentinel_master"]).sadd(f"{cache['prefix']}orders", number)


def publish(number: str) -> None:
    """Put an order into a queue, and wait for the confirmation."""
    queue = settings("QUEUE_")
    login = pika.PlainCredentials(queue["username"], queue["password"])
    tls = pika.SSLOptions(ssl.create_default_context(cafile=CA), queue["host"])
    server = pika.ConnectionParameters(queue["host"], int(queue["port"]), queue["vhost"], login, ssl_options=tls)
    with closing(pika.BlockingConnection(server)) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.queue_declare("orders", durable=True)
        channel.basic_publish("", "orders", number)


class Shop(BaseHTTPRequestHandler):
    """The application's requests."""

    orders = 0

    def do_GET(self) -> None:
        """Return the metrics, or the pod's name."""
        self._respond(f"shop_orders_total {Shop.orders}" if self.path == "/metrics" else socket.gethostname())

    def do_POST(self) -> None:
        """Store an order."""
        number = str(execute("INSERT INTO orders DEFAULT VALUES RETURNING id"))
        if self.path == "/checkout":
            count(number)
            publish(number)
        Shop.orders += 1
        print(f"stored order {number}", flush=True)  # noqa: T201 - a container's log
        self._respond(number)

    def _respond(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())


if __name__ == "__main__":
    execute("SELECT pg_advisory_xact_lock(1); CREATE TABLE IF NOT EXISTS orders (id serial); SELECT 1")
    ThreadingHTTPServer(("", 8080), Shop).serve_forever()
