# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of the lab's models, through the edge."""

from __future__ import annotations

import json
import ssl
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPException, HTTPSConnection
from socket import create_connection
from subprocess import CompletedProcess
from threading import Event
from typing import Any

import pytest

from tests.background import background
from tests.lab.ollama import MODEL
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually

MEMBERS = ("app-a1", "app-b1", "app-c1")
NAME = "models.ollama.internal"
QUESTION = [{"role": "user", "content": "What is the capital of France?"}]


class Models:
    def __init__(self, lab: RunningLab) -> None:
        self.lab, self.holdfast = lab, Holdfast(lab)
        self.tls = ssl.create_default_context(cadata=lab.run("app-a1", "cat /etc/holdfast/ca.crt"))

    def key(self) -> str:
        """Return the key in the application's credential file."""
        return json.loads(self.lab.run("app-a1", "cat /etc/shop/ollama.json"))["password"]

    def request(self, path: str, body: object = None, key: str | None = None) -> tuple[int, str]:
        headers = {} if key == "" else {"Authorization": f"Bearer {key or self.key()}"}
        with closing(HTTPSConnection(NAME)) as connection:
            plain = create_connection((self.lab.address("edge-a1"), 443), 120)
            connection.sock = self.tls.wrap_socket(plain, server_hostname=NAME)
            connection.request("POST" if body else "GET", path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            return response.status, response.read().decode()

    def ask(self, model: str = MODEL, tokens: int = 12) -> str:
        body = {"model": model, "messages": QUESTION, "temperature": 0, "max_tokens": tokens}
        status, text = self.request("/v1/chat/completions", body)
        assert status == 200, text
        return json.loads(text)["choices"][0]["message"]["content"]

    def installed(self, host: str) -> dict[str, str]:
        """Return the ID of each model on a host."""
        lines = self.lab.run(host, "HOME=/root /opt/ollama/current/bin/ollama list").splitlines()[1:]
        return dict(line.split()[:2] for line in lines)

    def deploy(self, *options: str, **variables: Any) -> CompletedProcess[str]:
        """Deploy only Ollama, with extra variables."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "ollama", "-e", json.dumps(variables), *options)

    @contextmanager
    def asking(self, title: str, pause: float = 1) -> Iterator[list[float]]:
        """Ask from two threads, and yield the durations of the answers. Then assert that no request has failed."""
        durations, errors = [], []

        def ask(done: Event) -> None:
            while not done.wait(pause):
                started = time.monotonic()
                try:
                    self.ask(tokens=4)
                    durations.append(time.monotonic() - started)
                except (AssertionError, OSError, HTTPException) as error:
                    errors.append(repr(error))

        with background(ask, ask):
            eventually(lambda: len(durations) > 5 or errors, 120, "the first answers")
            yield durations
        print(f"{title}: {len(durations)} answered, {len(errors)} failed, the slowest in {max(durations):.1f} s")
        assert errors == []


@pytest.fixture(scope="session")
def models(lab: RunningLab) -> Models:
    return Models(lab)
