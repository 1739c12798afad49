# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shop's counters in Redis, its queue in RabbitMQ and its feature flags in Consul."""

from __future__ import annotations

import json
import ssl
from os import environ
from urllib.request import Request, urlopen

import pika
from redis.sentinel import Sentinel

TLS = ssl.create_default_context(cafile=environ["SITE_CA"])
CONNECT_TIMEOUT = 1  # seconds that a server in a failed zone delays a request, before the client tries the next
_REDIS = {
    "username": environ["REDIS_USERNAME"],
    "password": environ["REDIS_PASSWORD"],
    "ssl": True,
    "ssl_ca_certs": environ["SITE_CA"],
    "socket_connect_timeout": CONNECT_TIMEOUT,
    "socket_timeout": 5,
}
_SENTINELS = [(address, int(environ["REDIS_SENTINEL_PORT"])) for address in environ["REDIS_ADDRESSES"].split(",")]
redis = Sentinel(_SENTINELS, sentinel_kwargs=_REDIS, **_REDIS).master_for(environ["REDIS_SENTINEL_MASTER"])
SOLD = f"{environ['REDIS_PREFIX']}sold"


def publish(message: dict[str, object]) -> None:
    """Queue a message for the worker, and wait until RabbitMQ has stored it."""
    parameters = pika.ConnectionParameters(
        environ["RABBITMQ_HOST"],
        int(environ["RABBITMQ_PORT"]),
        environ["RABBITMQ_VHOST"],
        pika.PlainCredentials(environ["RABBITMQ_USERNAME"], environ["RABBITMQ_PASSWORD"]),
        ssl_options=pika.SSLOptions(TLS, environ["RABBITMQ_HOST"]),
        socket_timeout=CONNECT_TIMEOUT,
    )
    with pika.BlockingConnection(parameters) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.queue_declare("orders", durable=True, arguments={"x-queue-type": "quorum"})
        channel.basic_publish("", "orders", json.dumps(message), pika.BasicProperties(delivery_mode=2))


def flag(name: str) -> bool:
    """Return whether a feature is on. It is off if its key is missing, or Consul does not respond."""
    url = (
        f"https://{environ['CONSUL_HOST']}:{environ['CONSUL_PORT']}/v1/kv/{environ['CONSUL_PREFIX']}features/{name}?raw"
    )
    request = Request(url, headers={"X-Consul-Token": environ["CONSUL_PASSWORD"]})  # noqa: S310 - always https
    try:
        with urlopen(request, timeout=2, context=TLS) as response:  # noqa: S310
            return bool(response.read() == b"true")
    except OSError:
        return False
