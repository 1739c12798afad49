# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example shop as its customers and its developers see it."""

from __future__ import annotations

import http.client
import json
import shutil
import socket
import ssl
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from tests.background import background
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast
from tests.runs import assert_succeeded

HOSTS = ["app-a1", "app-b1", "app-c1"]
CLIENTS = 20
CACHES = shutil.ignore_patterns("__pycache__", "node_modules")


@dataclass
class Load:
    """The time and the body of each response, and the time and the cause of each failure."""

    responses: list[tuple[float, dict[str, Any]]] = field(default_factory=list)
    failures: list[tuple[float, str]] = field(default_factory=list)
    started: float = field(default_factory=time.monotonic)
    seconds: float = 0

    def versions(self) -> Counter[str]:
        return Counter(body["version"] for _, body in self.responses)

    def orders(self) -> set[str]:
        """Return the numbers of the acknowledged orders."""
        return {str(body["id"]) for _, body in self.responses if "id" in body}

    def times(self, version: str) -> list[float]:
        """Return when a version responded, in seconds from the start."""
        return sorted(when - self.started for when, body in self.responses if body["version"] == version)

    def __str__(self) -> str:
        total = len(self.responses) + len(self.failures)
        return f"{len(self.failures)} of {total} requests failed in {self.seconds:.0f} s, {total / self.seconds:.0f}/s"


class Shop:
    def __init__(self, lab: RunningLab) -> None:
        self.lab, self.holdfast = lab, Holdfast(lab)
        self.dist = lab.inventory / "files/dist"
        self.name, self.edges = f"shop.{lab.site}.internal", lab.group("nginx")
        self.trust_the_site()

    def trust_the_site(self) -> None:
        """Let new connections trust the site's current roots, and no other."""
        self.tls = ssl.create_default_context(cadata=self.lab.run(self.edges[0], "cat /etc/holdfast/ca.crt"))

    def connect(self) -> ssl.SSLSocket:
        """Connect to the first edge host that responds, as a browser does."""
        *first, last = ((self.lab.address(edge), 443) for edge in self.edges)
        for address in first:
            with suppress(OSError):
                return self.tls.wrap_socket(socket.create_connection(address, 3), server_hostname=self.name)
        return self.tls.wrap_socket(socket.create_connection(last, 15), server_hostname=self.name)

    def send(self, connection: http.client.HTTPConnection, method: str, path: str, **headers: str) -> bytes:
        """Send a request through the edge, without a retry. Raises OSError unless it succeeds."""
        if connection.sock is None:
            connection.sock = self.connect()
            connection.sock.settimeout(15)
        connection.request(method, path, headers={name.replace("_", "-"): one for name, one in headers.items()})
        response = connection.getresponse()
        body = response.read()
        if response.status != 200:
            raise OSError(f"HTTP {response.status}")
        return body

    def request(self, path: str, method: str = "GET", **headers: str) -> bytes:
        with closing(http.client.HTTPConnection(self.name)) as connection:
            return self.send(connection, method, path, **headers)

    def versions(self, **headers: str) -> set[str]:
        """Return the versions that respond to enough requests to reach every host."""
        return {json.loads(self.request("/api/products", **headers))["version"] for _ in range(9)}

    @contextmanager
    def load(self, title: str, rate: int = 200, per_order: int = 100, *, keep_alive: bool = True) -> Iterator[Load]:
        """Send `rate` POST requests a second, which no proxy repeats. One in `per_order` stores an order."""
        load, numbers = Load(), count()

        def client(done: Event) -> None:
            with closing(http.client.HTTPConnection(self.name)) as connection:
                while not done.wait(load.started + (number := next(numbers)) / rate - time.monotonic()):
                    try:
                        kind = "quotes" if number % per_order else "orders"
                        body = self.send(connection, "POST", f"/api/{kind}/Rope")
                        load.responses.append((time.monotonic(), json.loads(body)))
                        if not keep_alive:
                            connection.close()
                    except (OSError, http.client.HTTPException) as error:
                        load.failures.append((time.monotonic(), str(error)))
                        connection.close()

        with background(*[client] * CLIENTS):
            yield load
            load.seconds = time.monotonic() - load.started
        print(f"{title}: {load}")

    def build(self, version: str, part: str = "api", **additions: str) -> str:
        """Build a version of one part of the example, with lines appended to these modules. Return the version."""
        with tempfile.TemporaryDirectory() as directory:
            source = Path(shutil.copytree(ROOT / "examples/shop", Path(directory, "shop"), ignore=CACHES))
            for module, lines in additions.items():
                with next((source / part).rglob(f"{module}.*")).open("a", encoding="utf-8") as file:
                    file.write(lines)
            assert_succeeded(self.lab.command(source / "build.sh", version, self.dist, part))
        return version

    def release(self, version: str, *options: str, code: int = 0) -> str:
        """Release a version of the API, and return the output without line breaks."""
        return " ".join(self.holdfast("release", "shop_api", version, *options, code=code).split())

    def history(self) -> dict[str, Any]:
        return dict(self.holdfast.json("releases", "shop_api"))

    def sql(self, query: str) -> list[str]:
        return self.lab.run("data-c1", "runuser -u postgres -- psql -XAt shop", query).split()

    def processes(self, host: str) -> int:
        """Return how many slots of the API are running on a host."""
        states = self.lab.run(host, "systemctl is-active app-shop_api-blue app-shop_api-green", check=False)
        return states.split().count("active")


@pytest.fixture(scope="session")
def shop(lab: RunningLab) -> Shop:
    return Shop(lab)
