# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What hosts say, and what Elasticsearch has of it."""

from __future__ import annotations

import json
import shlex
from subprocess import CompletedProcess
from typing import Any

import pytest

from molecule.nginx.conftest import edge  # noqa: F401 - the proxy, as clients see it
from tests.chaos.services.elasticsearch import Elasticsearch
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually


class Logs(Elasticsearch):
    """The lines of a running lab."""

    @property
    def hosts(self) -> list[str]:
        """All hosts of the site."""
        return self.lab.group("collector")

    def run(self, playbook: str, *options: str, **variables: object) -> CompletedProcess[str]:
        """Run one of the collection's playbooks with extra variables."""
        return self.lab.play(ROOT / f"playbooks/{playbook}.yml", *options, "-e", json.dumps(variables))

    def say(self, host: str, text: str, *options: str) -> None:
        """Write a line into a host's journal."""
        self.lab.run(host, f"logger {shlex.join(options)} -- {shlex.quote(text)}")

    def found(self, text: str, size: int = 10) -> list[dict[str, Any]]:
        """The lines with these words, one after the other."""
        query = {"size": size, "query": {"match_phrase": {"message": text}}}
        said = self.api(self.members[0], "/holdfast-logs-*/_search?preference=one", "POST", query)  # one copy each time
        return [hit["_source"] for hit in said["hits"]["hits"]] if said else []

    def line(self, text: str, seconds: float = 60) -> dict[str, Any]:
        """The one line with these words, as soon as it is there."""
        eventually(lambda: bool(self.found(text)), seconds, f"{text!r} is found", pause=0.5)
        [only] = self.found(text)
        return only

    def audited(self, user: str) -> list[dict[str, Any]]:
        """What a user did, by the audit of Kubernetes."""
        query = {"query": {"term": {"user.username": user}}, "_source": ["host", "service", "verb", "tier"]}
        said = self.api(self.members[0], "/holdfast-logs-audit-*/_search", "POST", query)
        return [hit["_source"] for hit in said["hits"]["hits"]] if said else []

    def told(self, text: str) -> tuple[int, int]:
        """How many lines have these words, and how many different ones there are by their field `program`."""
        self.api(self.members[0], "/holdfast-logs-*/_refresh", "POST")
        body = {
            "size": 0,
            "track_total_hits": True,
            "query": {"match_phrase": {"message": text}},
            "aggs": {"kinds": {"cardinality": {"field": "number", "precision_threshold": 40000}}},
        }
        said = self.api(self.members[0], "/holdfast-logs-*/_search", "POST", body)
        return (said["hits"]["total"]["value"], said["aggregations"]["kinds"]["value"]) if said else (0, 0)


@pytest.fixture(scope="session")
def logs(lab: RunningLab) -> Logs:
    """The site's logs."""
    return Logs(lab)
