# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example application as its customers see it, and the cluster as the Kubernetes client sees it."""

from __future__ import annotations

import http.client
import json
import socket
import ssl
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from typing import Any

import pytest
import yaml
from kubernetes import client, config

from tests.lab.running import ROOT, RunningLab

NAME = "shop.apps.internal"


@dataclass
class Load:
    """The responses to a series of requests, and the start time and error of each that failed."""

    responses: list[str] = field(default_factory=list)
    failures: list[tuple[float, str]] = field(default_factory=list)

    def __str__(self) -> str:
        return f"{len(self.failures)} of {len(self.responses) + len(self.failures)} requests failed"


class Shop:
    def __init__(self, lab: RunningLab) -> None:
        self.lab, self.tls = lab, ssl.create_default_context(cadata=lab.run("edge-c1", "cat /etc/holdfast/ca.crt"))
        settings = yaml.safe_load(lab.run("control-c1", "cat /etc/kubernetes/admin.conf"))
        settings["clusters"][0]["cluster"]["server"] = f"https://{lab.address('control-c1')}:6443"
        configuration = client.Configuration()
        config.load_kube_config_from_dict(settings, client_configuration=configuration)
        configuration.proxy = None
        self.core = client.CoreV1Api(client.ApiClient(configuration))

    def connect(self, host: str, port: int, name: str) -> ssl.SSLSocket:
        return self.tls.wrap_socket(socket.create_connection((self.lab.address(host), port), 8), server_hostname=name)

    def request(self, method: str = "GET") -> str:
        """Send a request through the edge. Raises OSError unless it succeeds."""
        with closing(http.client.HTTPConnection(NAME)) as connection:
            connection.sock = self.connect("edge-c1", 443, NAME)
            connection.request(method, "/")
            response = connection.getresponse()
            if response.status != 200:
                raise OSError(f"HTTP {response.status}")
            return response.read().decode().strip()

    @contextmanager
    def load(self, method: str) -> Iterator[Load]:
        """Start four requests a second, however long each takes."""
        load, done = Load(), threading.Event()

        def send() -> None:
            started = time.monotonic()
            try:
                load.responses.append(self.request(method))
            except (OSError, http.client.HTTPException) as error:
                load.failures.append((started, str(error)))

        def schedule() -> None:
            with ThreadPoolExecutor(40) as senders:
                while not done.wait(0.25):
                    senders.submit(send)

        scheduler = threading.Thread(target=schedule)
        scheduler.start()
        try:
            yield load
        finally:
            done.set()
            scheduler.join()

    def orders(self) -> set[str]:
        """Return the order numbers in a PostgreSQL member of zone c."""
        return set(self.lab.run("data-c1", "runuser -u postgres -- psql -XAt shop -c 'SELECT id FROM orders'").split())

    def pods(self, namespace: str = "shop") -> list[Any]:
        return [pod for pod in self.core.list_namespaced_pod(namespace).items if not pod.metadata.deletion_timestamp]

    def deploy(self, tags: str, *options: str, **variables: object) -> Any:
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", tags, "-e", json.dumps(variables), *options)


@pytest.fixture(scope="session")
def shop(lab: RunningLab) -> Shop:
    return Shop(lab)
