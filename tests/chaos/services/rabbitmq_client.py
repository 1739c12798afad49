# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pika-based RabbitMQ publisher that waits until a majority has each message (publisher confirms).

Runs on a site host, next to tests/chaos/writer.py. Its settings come from services/rabbitmq.py.
"""

from __future__ import annotations

import json
import math
import random
import ssl
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

import pika
from pika.exceptions import UnroutableError


class Client:
    """A connection to any of the members.

    settings: hosts, port, name (to verify certificates against), ca, timeout, vhost, queue and credentials. The
    credentials are a user and password, or a file with both that is reread for each connection. With lifetime (minimum
    and maximum seconds), the client reconnects after a random time in that range, like a pooled connection.
    """

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.open()

    def open(self) -> None:
        """Connect to the first member that accepts the connection."""
        source = self.settings["credentials"]
        credentials = json.loads(Path(source).read_text(encoding="utf-8")) if isinstance(source, str) else source
        lifetime = self.settings.get("lifetime")
        self.until = time.monotonic() + random.uniform(*lifetime) if lifetime else math.inf  # noqa: S311
        timeout = self.settings["timeout"]
        tls = pika.SSLOptions(ssl.create_default_context(cafile=self.settings["ca"]), self.settings["name"])
        self.connection = pika.BlockingConnection(
            [
                pika.ConnectionParameters(
                    host=host,
                    port=self.settings["port"],
                    virtual_host=self.settings["vhost"],
                    credentials=pika.PlainCredentials(credentials["user"], credentials["password"]),
                    ssl_options=tls,
                    heartbeat=10,
                    socket_timeout=timeout,
                    stack_timeout=timeout * 2,
                    blocked_connection_timeout=timeout * 2,
                )
                for host in random.sample(self.settings["hosts"], len(self.settings["hosts"]))
            ]
        )
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()

    def write(self, number: int) -> None:
        """Publish one number, and return once RabbitMQ has confirmed it."""
        if time.monotonic() > self.until:
            self.close()
            self.open()
        persistent = pika.BasicProperties(delivery_mode=2)
        self.channel.basic_publish("", self.settings["queue"], str(number).encode(), persistent, mandatory=True)

    def refused(self, error: Exception) -> bool:
        """Return whether the error guarantees that the message was not enqueued."""
        return isinstance(error, UnroutableError)

    def close(self) -> None:
        """Close the connection."""
        with suppress(Exception):
            self.connection.close()
