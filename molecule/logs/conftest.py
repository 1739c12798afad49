# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers that write logs on hosts and query them in Elasticsearch."""

from __future__ import annotations

import json
import shlex
from subprocess import CompletedProcess
from typing import Any

import pytest

from molecule.nginx.conftest import edge  # noqa: F401 - fixture: a client of the proxy
from tests.chaos.services.elasticsearch import Elasticsearch
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually


class Logs(Elasticsearch):
    """The logs of a running lab."""

    @property
    def hosts(self) -> list[str]:
        """All hosts of the site."""
        return self.lab.group("collector")

    def run(self, playbook: str, *options: str, **variables: object) -> CompletedProcess[str]:
        """Run one of the collection's playbooks with extra variables."""
        return self.lab.play(ROOT / f"playbooks/{playbook}.yml", *options, "-e", json.dumps(variables))

    def write_log(self, host: str, text: str, *options: str) -> None:
        """Write a record to a host's journal."""
        self.lab.run(host, f"logger {shlex.join(options)} -- {shlex.quote(text)}")

    def search(self, text: str, size: int = 10) -> list[dict[str, Any]]:
        """Return the log records that contain this phrase."""
        query = {"size": size, "query": {"match_phrase": {"message": text}}}
        # The preference routes every search to the same shard copies.
        response = self.api(self.members[0], "/holdfast-logs-*/_search?preference=one", "POST", query)
        return [hit["_source"] for hit in response["hits"]["hits"]] if response else []

    def wait_for_record(self, text: str, seconds: float = 60) -> dict[str, Any]:
        """Wait for the only log record that contains this phrase, and return it."""
        eventually(lambda: bool(self.search(text)), seconds, f"{text!r} is searchable", pause=0.5)
        [only] = self.search(text)
        return only

    def audit_events(self, user: str) -> list[dict[str, Any]]:
        """Return a user's events from the Kubernetes audit log."""
        query = {"query": {"term": {"user.username": user}}, "_source": ["host", "service", "verb", "tier"]}
        response = self.api(self.members[0], "/holdfast-logs-audit-*/_search", "POST", query)
        return [hit["_source"] for hit in response["hits"]["hits"]] if response else []

    def count_records(self, text: str) -> tuple[int, int]:
        """Return the number of records with this phrase, and the number of distinct values of their field `number`."""
        self.api(self.members[0], "/holdfast-logs-*/_refresh", "POST")
        body = {
            "size": 0,
            "track_total_hits": True,
            "query": {"match_phrase": {"message": text}},
            "aggs": {"kinds": {"cardinality": {"field": "number", "precision_threshold": 40000}}},
        }
        response = self.api(self.members[0], "/holdfast-logs-*/_search", "POST", body)
        return (response["hits"]["total"]["value"], response["aggregations"]["kinds"]["value"]) if response else (0, 0)


@pytest.fixture(scope="session")
def logs(lab: RunningLab) -> Logs:
    """The site's logs."""
    return Logs(lab)
