# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What writes to RabbitMQ: sends a message, and waits until a majority has it (publisher confirms). With pika.

Runs on a host of the site, beside tests/chaos/writer.py; what it is told comes from services/rabbitmq.py.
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

    settings: hosts, port, name (that certificates prove), ca, timeout, vhost, queue, and credentials: a file with user
    and password, read anew for each connection, or the two themselves. With lifetime, the least and the most seconds,
    it connects anew after some time between them, as the connections of a pool do.
    """

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.open()

    def open(self) -> None:
        """Connect to the first member that lets one in."""
        given = self.settings["credentials"]
        said = json.loads(Path(given).read_text(encoding="utf-8")) if isinstance(given, str) else given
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
                    credentials=pika.PlainCredentials(said["user"], said["password"]),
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
        """Send one number; returns when RabbitMQ has confirmed it."""
        if time.monotonic() > self.until:
            self.close()
            self.open()
        kept = pika.BasicProperties(delivery_mode=2)
        self.channel.basic_publish("", self.settings["queue"], str(number).encode(), kept, mandatory=True)

    def refused(self, error: Exception) -> bool:
        """Whether the message is certainly in no queue."""
        return isinstance(error, UnroutableError)

    def close(self) -> None:
        """End the connection."""
        with suppress(Exception):
            self.connection.close()
