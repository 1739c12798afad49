# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client with a key gets answers through the edge, and nothing else."""

from __future__ import annotations

import json

import pytest

from molecule.ollama.conftest import MEMBERS, QUESTION, Models
from tests.lab.ollama import MODEL


def test_the_model_answers_through_the_edge(models: Models) -> None:
    assert all("Paris" in models.ask() for _ in MEMBERS)
    for member in MEMBERS:
        assert "user=shop POST /v1/chat/completions status=200" in models.lab.run(
            member, "journalctl -u holdfast-ollama-proxy"
        )


def test_an_answer_is_streamed(models: Models) -> None:
    status, text = models.request("/api/chat", {"model": MODEL, "messages": QUESTION, "options": {"num_predict": 4}})
    parts = [json.loads(line)["done"] for line in text.splitlines()]
    assert (status, parts[0], parts[-1]) == (200, False, True)


@pytest.mark.parametrize("key", ["", "wrong"])
def test_a_request_needs_a_valid_key(models: Models, key: str) -> None:
    assert models.request("/api/tags", key=key) == (401, '{"error":"invalid API key"}')


@pytest.mark.parametrize("path", ["/api/copy", "/api/create", "/api/delete"])
def test_a_key_cannot_change_models(models: Models, path: str) -> None:
    assert models.request(path, {"model": MODEL})[0] == 403


def test_only_the_proxy_is_reachable(models: Models) -> None:
    command = f"timeout 2 bash -c '</dev/tcp/{models.lab.address('app-b1')}/{{}}' && echo open"
    assert [models.lab.run("app-a1", command.format(port), check=False) for port in (11443, 11434)] == ["open\n", ""]


def test_status_shows_all_members(models: Models) -> None:
    service = models.holdfast.services()["ollama"]
    assert (service["state"], len(service["members"])) == ("healthy", 3)
