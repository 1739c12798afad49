# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos adapter for Elasticsearch: its client, master discovery, health, and the documents on each member."""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping, Sequence
from functools import cached_property
from http import HTTPStatus
from pathlib import Path
from typing import Any, ClassVar

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError
from tests.waiting import eventually

#: The guaranteed limits for a zone failure.
ZONE = Limits(gap=15.0)
#: Sends a request to a member, and prints the status and response. Standard input: URL, user, password, method, body.
REQUEST_SCRIPT = """
import base64, json, ssl, sys, urllib.error, urllib.request
url, user, password, method, body = json.load(sys.stdin)
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
login = base64.b64encode(f"{user}:{password}".encode()).decode()
headers = {"Authorization": "Basic " + login, "Content-Type": "application/json"}
data = None if body is None else json.dumps(body).encode()
request = urllib.request.Request(url, data, headers, method=method)
try:
    response = urllib.request.urlopen(request, context=tls, timeout=20)
except urllib.error.HTTPError as refused:
    response = refused
print(json.dumps([response.status, json.loads(response.read() or b"null")]))
"""
#: Maximum number of results of a search.
PAGE = 10_000


class Elasticsearch(Service):
    """One cluster, a member in each zone."""

    name = "elasticsearch"
    client = Path(__file__).with_name("elasticsearch_client.py")
    rate = 40.0

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("elasticsearch")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [*self.lab.group("tier_app"), *self.members]

    @cached_property
    def admin(self) -> tuple[str, str]:
        """The administrator's user and password, cached on first use."""
        user = self.lab.evaluate("lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast')")
        return str(user), self.lab.secret("elasticsearch/admin")

    def request(self, source: str, host: str, login: tuple[str, str], path: str, **given: object) -> tuple[int, Any]:
        """Send a request from the host `source` to a member, and return the status and the response.

        given: method (default GET) and body. Raises LabError if there is no response.
        """
        arguments = [given.get("method", "GET"), given.get("body")]
        stdin = json.dumps([f"https://{self.lab.address(host)}:9200{path}", *login, *arguments])
        status, response = json.loads(self.lab.run(source, f"python3 -c {shlex.quote(REQUEST_SCRIPT)}", stdin))
        return status, response

    def api(self, host: str, path: str, method: str = "GET", body: object = None) -> Any:
        """Send a request as the administrator, and return the response, or None if it fails."""
        for _ in range(2):
            try:
                status, response = self.request(host, host, self.admin, path, method=method, body=body)
            except LabError:
                return None
            if status != HTTPStatus.UNAUTHORIZED:
                return response if status in (HTTPStatus.OK, HTTPStatus.CREATED) else None
            del self.admin  # a rotation has replaced it
        return None

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - the client needs only Python
        """Create an index with a shard copy in each zone, so that two survive a zone failure."""
        settings = {"number_of_shards": 1, "number_of_replicas": len(self.members) - 1}
        mappings = {"properties": {"number": {"type": "long"}}}
        self.api(self.members[0], f"/orders-chaos-{run}", "PUT", {"settings": settings, "mappings": mappings})
        user, password = self.lab.credential("elasticsearch/shop")
        return {
            "hosts": [self.lab.address(member) for member in self.members],
            "port": 9200,
            "ca": "/etc/holdfast/ca.crt",
            "timeout": 3,
            "index": f"orders-chaos-{run}",
            "credentials": {"user": user, "password": password},
        }

    def leader(self) -> str:
        for host in self.members:
            if rows := self.api(host, "/_cat/master?format=json"):
                return str(rows[0]["node"])
        raise LabError("no member reports a master")

    def sync_problem(self) -> str:
        for host in self.members:
            health = self.api(host, "/_cluster/health?timeout=5s")
            if health is None:
                return f"{host} has no master"
            if health["number_of_nodes"] != len(self.members):
                return f"{host} sees {health['number_of_nodes']} members"
            if health["status"] != "green":
                return f"shards are not active: {health['status']}"
        block = "index.blocks.read_only_allow_delete"
        indices = self.api(self.members[0], f"/_all/_settings/{block}?flat_settings=true") or {}
        read_only = sorted(name for name, index in indices.items() if block in index["settings"])
        return f"a disk is full, and {', '.join(read_only)} is read-only" if read_only else ""

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the documents in each member's shard copy."""
        index = f"/orders-chaos-{run}"
        self.api(self.members[0], f"{index}/_refresh", "POST")
        return {host: self._numbers(host, index) for host in self.members}

    def _numbers(self, host: str, index: str) -> list[int]:
        numbers: list[int] = []
        while True:
            after = {"search_after": [numbers[-1]]} if numbers else {}
            query = {"size": PAGE, "_source": False, "sort": [{"number": "asc"}], **after}
            response = self.api(host, f"{index}/_search?preference=_only_local", "POST", query)
            hits = [int(hit["_id"]) for hit in response["hits"]["hits"]]
            numbers += hits
            if len(hits) < PAGE:
                return numbers


class ControllerRestart(faults.ControllerRestart):
    unit = "elasticsearch"
    setting: ClassVar[Mapping[str, Any]] = {
        "elasticsearch_settings": {"node.store.allow_mmap": False, "http.max_header_size": "17kb"}
    }


class FloodStage(faults.FullDisk):
    """Elasticsearch checks disk usage every 30 s, and makes indices read-only on a disk that is 95% full."""

    what = "the master's disk exceeds the flood-stage watermark"
    limits = Limits(gap=None)
    hold_most = 0.0
    unit = "elasticsearch"
    room = 512
    sync_timeout = 600.0

    def inject(self) -> None:
        fill = "size=$(df -BK --output=size $data | tail -n 1); free=$(df -BK --output=avail $data | tail -n 1)"
        self.lab.run(
            self.victims[0],
            f"data={self.data}; {fill}; fallocate -l $((${{free%K}} - ${{size%K}} * 3 / 100))K $data/filler",
        )
        eventually(lambda: "full" in self.service.sync_problem(), 120, "indices are read-only")


SERVICE = Elasticsearch
Elasticsearch.faults = {
    **faults.zone_faults(ZONE),
    **faults.server_faults("elasticsearch", ZONE),
    "flood-stage": FloodStage,
    "controller-restart": ControllerRestart,
}
