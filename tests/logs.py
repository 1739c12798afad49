# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers that write logs on hosts and query them in Elasticsearch."""

from __future__ import annotations

import json
import secrets
import shlex
import time
from collections.abc import Iterator
from contextlib import contextmanager
from subprocess import CompletedProcess
from typing import Any

from tests.chaos.services.elasticsearch import Elasticsearch
from tests.lab.running import ROOT
from tests.waiting import eventually

#: Resets root's connections to Elasticsearch, which are the collector's.
RESET = """
table inet test_logs {
    chain output {
        type filter hook output priority 0
        meta skuid 0 tcp dport 9200 counter reject with tcp reset
    }
}
"""
#: Sends its standard input over OTLP, as an SDK would. The argument is logs, metrics or traces.
SEND_OTLP = """python3 -c 'if True:
    import sys, urllib.request
    request = ("http://127.0.0.1:4318/v1/" + sys.argv[1], sys.stdin.buffer.read(), {"Content-Type": "application/json"})
    urllib.request.urlopen(urllib.request.Request(*request), timeout=5)
'"""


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

    @contextmanager
    def disconnected(self, host: str) -> Iterator[None]:
        """Reset the connections of the host's collector, and block new ones."""
        self.lab.run(host, "nft -f -", RESET)
        try:
            self.write_log(host, "a line that makes the collector use its connection")
            rules = "nft list table inet test_logs"
            eventually(lambda: "packets 0 " not in self.lab.run(host, rules), 40, f"the connection of {host} is reset")
            yield
        finally:
            self.lab.run(host, "nft delete table inet test_logs")

    def send_otlp(self, host: str, signal: str, body: object) -> None:
        """Send logs or traces to a host's collector, once it listens."""
        eventually(lambda: self.lab.run(host, "ss -Hltn sport = :4318"), 30, "the collector listens")
        self.lab.run(host, f"{SEND_OTLP} {signal}", json.dumps(body))

    def send_span(self, host: str) -> str:
        """Send a span with two secrets, and return its trace ID."""
        trace, now = secrets.token_hex(16), time.time_ns()
        given = {"db.url": "redis://app:abc@cache", "db.password": "abc"}
        span = {
            "traceId": trace,
            "spanId": trace[:16],
            "name": "checkout",
            "startTimeUnixNano": str(now - 10**6),
            "endTimeUnixNano": str(now),
            "attributes": [{"key": key, "value": {"stringValue": value}} for key, value in given.items()],
        }
        self.send_otlp(host, "traces", {"resourceSpans": [{"scopeSpans": [{"spans": [span]}]}]})
        return trace

    def spans(self, trace: str) -> list[dict[str, Any]]:
        """Return the stored spans of a trace."""
        response = self.api(self.members[0], f"/holdfast-traces-jaeger-span-*/_search?q=traceID:{trace}")
        return [hit["_source"] for hit in response["hits"]["hits"]] if response else []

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
