# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the Elasticsearch scenario."""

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
#: Resets a host to its state before the first deployment, except for the packages.
WIPE = (
    "systemctl disable -q --now elasticsearch holdfast-backup-elasticsearch.timer;"
    " rm -rf /var/lib/elasticsearch/* /var/lib/holdfast/{elasticsearch,backup/elasticsearch}"
)


class Search(Elasticsearch):
    """The lab's cluster, with test helpers."""

    @property
    def shop(self) -> tuple[str, str]:
        """The user and password in the application host's credential file."""
        credentials = json.loads(self.lab.run(APP, "cat /etc/shop/elasticsearch.json"))
        return credentials["user"], credentials["password"]

    def app_request(
        self, path: str, method: str = "GET", body: Any = None, *, host: str = MEMBERS[0], login: tuple[str, str]
    ) -> tuple[int, Any]:
        """Send a request from the application host, and return the status and the response."""
        return self.request(APP, host, login, path, method=method, body=body)

    def admin_get(self, path: str, host: str = MEMBERS[0]) -> Any:
        """Send a GET request as the administrator, and return the response."""
        status, response = self.app_request(path, host=host, login=self.admin)
        assert status == 200, response
        return response

    def index(self, name: str, *items: str) -> None:
        """Index documents as the application user."""
        for item in items:
            endpoint = f"/{name}/_doc/{item}?refresh=true&wait_for_active_shards=2&timeout=30s"
            status, response = self.app_request(endpoint, "PUT", {"item": item}, login=self.shop)
            assert status in (200, 201), response

    def items(self, name: str, host: str = MEMBERS[0]) -> set[str]:
        """Return the items that the application user finds in an index."""
        status, response = self.app_request(f"/{name}/_search?size=1000", host=host, login=self.shop)
        assert status == 200, response
        return {hit["_source"]["item"] for hit in response["hits"]["hits"]}

    def drop(self, name: str) -> None:
        """Delete an index, as the administrator."""
        assert self.app_request(f"/{name}?ignore_unavailable=true", "DELETE", login=self.admin)[0] == 200

    def wait_healthy(self) -> None:
        """Wait until all members have joined and the cluster is green."""
        eventually(lambda: not self.sync_problem(), 240, "the cluster is healthy")

    def start_time(self, host: str) -> str:
        """Return the start time of a member's server process."""
        return self.lab.run(host, "systemctl show -P ExecMainStartTimestampMonotonic elasticsearch").strip()

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run a playbook with the elasticsearch tag."""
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
