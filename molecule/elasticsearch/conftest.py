# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster, as this scenario's tests use it."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client
from tests.chaos.services.elasticsearch import Elasticsearch
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually

MEMBERS = ("data-a1", "data-b1", "data-c1")
APP = "app-c1"
#: Leaves what a host has that never had the service, packages aside.
EMPTY = (
    "systemctl disable -q --now elasticsearch holdfast-backup-elasticsearch.timer;"
    " rm -rf /var/lib/elasticsearch/* /var/lib/holdfast/{elasticsearch,backup/elasticsearch}"
)


class Search(Elasticsearch):
    """The cluster of a running lab, with what tests do to it."""

    @property
    def shop(self) -> tuple[str, str]:
        """What the program on the application host finds in its file."""
        found = json.loads(self.lab.run(APP, "cat /etc/shop/elasticsearch.json"))
        return found["user"], found["password"]

    def ask(
        self, path: str, method: str = "GET", body: Any = None, *, host: str = MEMBERS[0], login: tuple[str, str]
    ) -> tuple[int, Any]:
        """Status and answer that a member gives to a program on the application host."""
        return self.request(APP, host, login, path, method=method, body=body)

    def known(self, path: str, host: str = MEMBERS[0]) -> Any:
        """What a member tells the administrator."""
        status, answer = self.ask(path, host=host, login=self.admin)
        assert status == 200, answer
        return answer

    def index(self, name: str, *items: str) -> None:
        """Let the program store documents."""
        for item in items:
            where = f"/{name}/_doc/{item}?refresh=true&wait_for_active_shards=2&timeout=30s"
            status, answer = self.ask(where, "PUT", {"item": item}, login=self.shop)
            assert status in (200, 201), answer

    def items(self, name: str, host: str = MEMBERS[0]) -> set[str]:
        """What the program finds."""
        status, answer = self.ask(f"/{name}/_search?size=1000", host=host, login=self.shop)
        assert status == 200, answer
        return {hit["_source"]["item"] for hit in answer["hits"]["hits"]}

    def drop(self, name: str) -> None:
        """Delete an index, as the administrator."""
        assert self.ask(f"/{name}?ignore_unavailable=true", "DELETE", login=self.admin)[0] == 200

    def whole(self) -> None:
        """Wait until all members are there, with all copies."""
        eventually(lambda: not self.trouble(), 240, "the cluster is whole")

    def began(self, host: str) -> str:
        """When a member's server began."""
        return self.lab.run(host, "systemctl show -P ExecMainStartTimestampMonotonic elasticsearch").strip()

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run one of the site's playbooks, for Elasticsearch alone."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", "elasticsearch", *options)


@pytest.fixture(scope="module")
def search(lab: RunningLab) -> Search:
    return Search(lab)


@pytest.fixture
def client(search: Search, tmp_path: Path) -> Client:
    """The modules' own client, as the administrator. It saves tests the time of a playbook run."""
    ca = tmp_path / "ca.crt"
    ca.write_text(search.lab.run(MEMBERS[0], "cat /etc/elasticsearch/pki/ca.crt"), encoding="utf-8")
    return Client({host: f"https://{search.lab.address(host)}:9200" for host in MEMBERS}, str(ca), *search.admin)
