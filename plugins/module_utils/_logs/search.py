# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log and trace queries against Elasticsearch: build queries, format records, and find hosts that send no logs."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from .._elasticsearch.client import Client, read
from .._host.run import Failed
from .keeping import PREFIX, TRACES

LEVELS = ("trace", "debug", "info", "warn", "error", "fatal")
#: Common aliases of the log levels.
_LEVEL_ALIASES = {"warning": "warn", "err": "error", "crit": "fatal", "critical": "fatal", "notice": "info"}
#: Maximum number of log records per response.
MAX_RECORDS = 10_000
#: Fields that start a formatted line. The other fields follow the message.
_LEADING_FIELDS = ("@timestamp", "host", "service", "level", "message")
#: Fields that are not displayed: constant per host, or for internal use.
_HIDDEN_FIELDS = ("zone", "tier")
#: Options that filter a log search.
_FILTERS = ("service", "host", "zone", "level", "request", "text")


def levels_from(level: str) -> list[str]:
    """Return a log level and all higher severities. Raises Failed for an unknown level."""
    name = _LEVEL_ALIASES.get(level.lower(), level.lower())
    if name not in LEVELS:
        raise Failed(f"level: {level!r} is not one of {', '.join(LEVELS)}")
    return list(LEVELS[LEVELS.index(name) :])


def parse_since(since: str) -> str:
    """Convert a relative duration such as 90m, or a timestamp, to an Elasticsearch start time. Raises Failed."""
    if re.fullmatch(r"[1-9][0-9]*[smhdw]", since):
        return f"now-{since}"
    try:
        parsed = datetime.fromisoformat(re.sub("[Zz]$", "+00:00", since.strip()))
    except ValueError as error:
        raise Failed(
            f"since: {since!r} is neither a duration such as 90m nor a timestamp such as 2026-12-20 14:00"
        ) from error
    return (parsed if parsed.tzinfo else parsed.replace(tzinfo=timezone.utc)).isoformat()


def query(params: Mapping[str, Any]) -> dict[str, Any]:
    """Build a log query from `since`, `last` and the non-empty filters.

    The filters are `service`, `host`, `zone`, `level`, `request` and `text`. Raises Failed.
    """
    filters: list[dict[str, Any]] = [{"range": {"@timestamp": {"gte": parse_since(params["since"])}}}]
    filters += [{"term": {key: params[key]}} for key in ("service", "host", "zone") if params[key]]
    if params["level"]:
        filters.append({"terms": {"level": levels_from(params["level"])}})
    if params["request"]:
        filters.append({"multi_match": {"query": params["request"], "fields": ["request_id", "trace_id"]}})
    if params["text"]:
        filters.append({"match_phrase": {"message": params["text"]}})
    return {
        "size": params["last"],
        "sort": [{"@timestamp": {"order": "desc", "unmapped_type": "date_nanos"}}],
        "query": {"bool": {"filter": filters}},
    }


def span_query(params: Mapping[str, Any]) -> dict[str, Any]:
    """Build the query for the spans of a request from `request`, `since` and `last`. Raises Failed."""
    start = {"gte": parse_since(params["since"]), "format": "strict_date_optional_time"}
    trace = {"term": {"traceID": params["request"].replace("-", "").lower()}}
    return {
        "size": params["last"],
        "sort": [{"startTimeMillis": {"order": "desc", "unmapped_type": "date"}}],
        "query": {"bool": {"filter": [{"range": {"startTimeMillis": start}}, trace]}},
    }


def span_to_record(span: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a Jaeger span to a log record that is timestamped with the start of the span."""
    tags = {tag["key"]: tag["value"] for tag in (*(span["process"].get("tags") or ()), *(span.get("tags") or ()))}
    tags.update(span.get("tag") or {})  # Jaeger stores `error` here
    started = datetime.fromtimestamp(span["startTime"] / 1e6, timezone.utc)
    return {
        "@timestamp": started.isoformat(timespec="microseconds"),
        "host": tags.get("host", "-"),
        "service": span["process"]["serviceName"],
        "level": "error" if tags.get("error") else "info",
        "message": f"{span['operationName']} took {span['duration'] / 1000:g} ms",
        "span_id": span["spanID"],
    }


def format_record(line: Mapping[str, Any]) -> str:
    """Format a log record for display, with the time in UTC and control characters replaced by spaces."""
    time, host, service, level, message = (str(line.get(key, "-")) for key in _LEADING_FIELDS)
    rest = {key: value for key, value in sorted(line.items()) if key not in (*_LEADING_FIELDS, *_HIDDEN_FIELDS)}
    extra = " ".join(f"{key}={value if isinstance(value, str) else json.dumps(value)}" for key, value in rest.items())
    text = f"{time[:23].replace('T', ' ')} {host} {service} {level:<5} {message} {extra}".rstrip()
    return "".join(char if char.isprintable() else " " for char in text)


def _search(client: Client, body: Mapping[str, Any], prefix: str = PREFIX) -> Any:
    """Search all daily indices with a prefix (logs by default) on any member that responds. Raises Failed."""
    path = f"/{prefix}*/_search?ignore_unavailable=true&allow_no_indices=true"
    return read(client, path, body=body, method="POST", retry_for=10)


def search(client: Client, params: Mapping[str, Any]) -> list[str]:
    """Return the latest matching records, oldest first, plus spans if `request` is the only filter. Raises Failed."""
    records = [hit["_source"] for hit in _search(client, query(params))["hits"]["hits"]]
    if [key for key in _FILTERS if params[key]] == ["request"]:
        hits = _search(client, span_query(params), f"{TRACES}span-")["hits"]["hits"]
        # Jaeger stores a span again if a collector has resent it.
        records += {hit["_source"]["spanID"]: span_to_record(hit["_source"]) for hit in hits}.values()
    records.sort(key=lambda line: str(line["@timestamp"]))
    return [format_record(line) for line in records[-params["last"] :]]


def silent_hosts(client: Client, hosts: Sequence[str], minutes: int, text: str = "") -> list[str]:
    """Return the hosts that sent no log record, or none with this text, in the last minutes. Raises Failed."""
    filters: list[dict[str, Any]] = [{"range": {"@timestamp": {"gte": f"now-{minutes}m"}}}]
    filters += [{"match_phrase": {"message": text}}] if text else []
    body = {
        "size": 0,
        "query": {"bool": {"filter": filters}},
        "aggs": {"hosts": {"terms": {"field": "host", "size": MAX_RECORDS}}},
    }
    response = _search(client, body)
    buckets: Iterable[Mapping[str, Any]] = response.get("aggregations", {}).get("hosts", {}).get("buckets", ())
    return sorted(set(hosts) - {str(bucket["key"]) for bucket in buckets})
