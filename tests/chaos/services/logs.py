# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs: every record written to a host's journal must reach Elasticsearch exactly once."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import elasticsearch
from tests.waiting import eventually

INDICES = "/holdfast-logs-*"


class Logs(elasticsearch.Elasticsearch):
    """The logs of all hosts, stored in one cluster."""

    name = "logs"
    client = Path(__file__).with_name("logs_client.py")
    rate = 500.0

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - each host has a journal
        return {"run": run}

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the stored numbers once no more records arrive."""
        numbers: list[int] = []

        def is_stable() -> bool:
            nonlocal numbers
            before, numbers = numbers, self._stored_numbers(run)
            return len(numbers) == len(before) > 0

        eventually(is_stable, 600, "all log records have arrived", pause=10)
        return {"the log backend": numbers}

    def _stored_numbers(self, run: str) -> list[int]:
        """Return the number of every stored record, including duplicates."""
        self.api(self.members[0], f"{INDICES}/_refresh", "POST")
        numbers: list[int] = []
        after: dict[str, Any] = {}
        while True:
            pages = {"size": elasticsearch.PAGE, "sources": [{"number": {"terms": {"field": "number"}}}], **after}
            query = {
                "size": 0,
                "query": {"match_phrase": {"message": f"chaos {run}"}},
                "aggs": {"numbers": {"composite": pages}},
            }
            aggregation = self.api(self.members[0], f"{INDICES}/_search", "POST", query)["aggregations"]["numbers"]
            for bucket in aggregation["buckets"]:
                numbers += [int(bucket["key"]["number"])] * bucket["doc_count"]
            if "after_key" not in aggregation:
                return numbers
            after = {"after": aggregation["after_key"]}


class StoreDown(faults.Fault):
    what = "all members of Elasticsearch are stopped for ten minutes"
    limits = Limits(in_sync=None)
    hold = 600.0
    hold_most = 600.0

    def select_victims(self) -> None:
        self.victims = list(self.service.members)

    def inject(self) -> None:
        for host in self.victims:
            self.lab.run(host, "systemctl stop elasticsearch", timeout=120)

    def heal(self) -> None:
        for host in self.victims:
            self.lab.run(host, "systemctl start --no-block elasticsearch")
        time.sleep(5)


#: The journal accepts records regardless of failures elsewhere.
JOURNAL_LIMITS = Limits(gap=5.0)

SERVICE = Logs
Logs.faults = {**faults.zone_faults(JOURNAL_LIMITS), "store-down": StoreDown, "flood-stage": elasticsearch.FloodStage}
