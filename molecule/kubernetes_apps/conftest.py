# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example application as its customers see it, and the cluster as the Kubernetes client sees it."""

from __future__ import annotations

import http.client
import socket
import ssl
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from threading import Event
from typing import Any

import pytest

from tests.background import background
from tests.kubernetes_site import Cluster
from tests.lab.running import RunningLab

NAME = "shop.apps.internal"


@dataclass
class Load:
    """The responses to a series of requests, and the start time and error of each that failed."""

    responses: list[str] = field(default_factory=list)
    failures: list[tuple[float, str]] = field(default_factory=list)

    def __str__(self) -> str:
        return f"{len(self.failures)} of {len(self.responses) + len(self.failures)} requests failed"


class Shop(Cluster):
    def __init__(self, lab: RunningLab) -> None:
        super().__init__(lab, "control-c1", "edge-c1")
        self.tls = ssl.create_default_context(cadata=lab.run("edge-c1", "cat /etc/holdfast/ca.crt"))

    def connect(self, host: str, port: int, name: str) -> ssl.SSLSocket:
        return self.tls.wrap_socket(socket.create_connection((self.lab.address(host), port), 8), server_hostname=name)

    def request(self, method: str = "GET", name: str = NAME, path: str = "/") -> str:
        """Send a request through the edge. Raises OSError unless it succeeds."""
        with closing(http.client.HTTPConnection(name)) as connection:
            connection.sock = self.connect("edge-c1", 443, name)
            connection.request(method, path)
            response = connection.getresponse()
            if response.status != 200:
                raise OSError(f"HTTP {response.status}")
            return response.read().decode().strip()

    @contextmanager
    def load(self, method: str, path: str = "/", interval: float = 0.25) -> Iterator[Load]:
        """Start a request every `interval` seconds, however long each takes."""
        load = Load()

        def send() -> None:
            started = time.monotonic()
            try:
                load.responses.append(self.request(method, path=path))
            except (OSError, http.client.HTTPException) as error:
                load.failures.append((started, str(error)))

        def schedule(done: Event) -> None:
            with ThreadPoolExecutor(40) as senders:
                while not done.wait(interval):
                    senders.submit(send)

        with background(schedule):
            yield load

    def orders(self) -> set[str]:
        """Return the order numbers in a PostgreSQL member of zone c."""
        return set(self.lab.run("data-c1", "runuser -u postgres -- psql -XAt shop -c 'SELECT id FROM orders'").split())

    def cached(self) -> set[str]:
        """Return the order numbers in Redis."""
        client = f"redis-cli --tls --cacert /etc/holdfast/ca.crt -h {self.lab.address('data-c1')} --user shop_app"
        command = f"read -r REDISCLI_AUTH; export REDISCLI_AUTH; {client} smembers shop:orders"
        return set(self.lab.run("data-c1", command, f"{self.lab.secret('redis/shop_app')}\n").split())

    def pods(self, namespace: str = "shop") -> list[Any]:
        return super().pods(namespace)


@pytest.fixture(scope="session")
def shop(lab: RunningLab) -> Shop:
    return Shop(lab)
