# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that Grafana serves its dashboards and can query its data sources.

Source: grafana.com/docs, "Data source API", "Folder/Dashboard Search API" and "Other API" (health).
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote

from .._cluster import rest

#: Seconds. Longer than Grafana's own 30 for a data source, so that its error arrives.
_QUERY_TIMEOUT = 40
#: A cheap query for each type of data source. An empty result is not an error.
QUERIES: dict[str, dict[str, Any]] = {
    "prometheus": {"expr": "count(up)", "instant": True},
    "loki": {"expr": '{host=~".+"}', "queryType": "range", "maxLines": 1},
    "elasticsearch": {
        "query": "*",
        "metrics": [{"id": "1", "type": "count"}],
        "bucketAggs": [{"id": "2", "type": "date_histogram", "field": "@timestamp", "settings": {"interval": "1m"}}],
    },
}


class Client(rest.Client):
    """A client that reports the cause in Grafana's error responses."""

    def explain(self, status: int, text: str, method: str) -> str:
        """Describe an HTTP error status."""
        return super().explain(status, text and (_cause(text) or text), method)


@dataclass
class Report:
    """Problems with what the role provisions, and warnings about other data sources."""

    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def _cause(response: Any) -> str:
    """Return the error in a response, decoded or not, or an empty string."""
    try:
        body = json.loads(response) if isinstance(response, str) else response
        errors = [str(result["error"]) for result in body.get("results", {}).values() if result.get("error")]
        return "; ".join(errors) or str(body.get("message") or "")
    except (ValueError, AttributeError):
        return f"unexpected response: {str(response)[:200]}"


def check(client: Client, data_sources: Collection[str], dashboards: int) -> Report:
    """Check one member. data_sources: the provisioned UIDs. dashboards: how many have the tag `holdfast`.

    Raises UnreachableError and FailedError if Grafana is down, cannot reach its database, or rejects the login.
    """
    url, report = client.urls[0], Report()
    client.request(url, "/api/health")
    found = len(client.request(url, "/api/search?tag=holdfast"))
    if found < dashboards:
        report.problems.append(f"only {found} of {dashboards} dashboards are provisioned")
    existing = {source["uid"]: source for source in client.request(url, "/api/datasources")}
    report.problems += [f"data source {uid} is not provisioned" for uid in data_sources if uid not in existing]
    for uid, source in existing.items():
        try:
            (_query if uid in data_sources else _test)(client, source)
        except (rest.FailedError, rest.UnreachableError) as error:
            findings = report.problems if uid in data_sources else report.warnings
            findings.append(f"data source {source['name']} ({source['type']}): {error}")
    return report


def _test(client: Client, source: Mapping[str, Any]) -> None:
    """Run the plugin's own connection test, which answers a failure with an error status."""
    client.request(client.urls[0], f"/api/datasources/uid/{quote(source['uid'])}/health", timeout=_QUERY_TIMEOUT)


def _query(client: Client, source: Mapping[str, Any]) -> None:
    """Query through a provisioned data source. Raises FailedError and UnreachableError."""
    url, uid = client.urls[0], source["uid"]
    if source["type"] not in QUERIES:
        _test(client, source)
        if source["type"] == "jaeger":  # read the service list too, so that an error status from Jaeger is seen
            client.request(url, f"/api/datasources/proxy/uid/{quote(uid)}/api/v3/services", timeout=_QUERY_TIMEOUT)
        return
    query = {"refId": "A", "datasource": {"uid": uid}, "intervalMs": 60000, **QUERIES[source["type"]]}
    body = {"from": "now-5m", "to": "now", "queries": [query]}
    # A failed query has the status 400, or 207 with a feature toggle.
    cause = _cause(client.request(url, "/api/ds/query", method="POST", body=body, timeout=_QUERY_TIMEOUT))
    if cause:
        raise rest.FailedError(cause)
