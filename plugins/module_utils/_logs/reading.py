# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading the logs and traces of all hosts: what is wanted, how it looks, and who sends nothing."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, read
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._logs.keeping import PREFIX, TRACES

LEVELS = ("trace", "debug", "info", "warn", "error", "fatal")
#: What people call them.
_NAMES = {"warning": "warn", "err": "error", "crit": "fatal", "critical": "fatal", "notice": "info"}
#: How many lines one answer may have.
MOST = 10_000
#: What a line begins with; the rest is told behind its message.
_FIRST = ("@timestamp", "host", "service", "level", "message")
#: What is the same for all lines of a host, or for machines alone.
_QUIET = ("zone", "tier")
#: What narrows a search for lines.
_NARROW = ("service", "host", "zone", "level", "request", "text")


def above(level: str) -> list[str]:
    """Return a level and all worse ones. Raises Failed for an unknown one."""
    name = _NAMES.get(level.lower(), level.lower())
    if name not in LEVELS:
        raise Failed(f"level: {level!r} is none of {', '.join(LEVELS)}")
    return list(LEVELS[LEVELS.index(name) :])


def moment(since: str) -> str:
    """Return a beginning as Elasticsearch reads it: a duration before now such as 90m, or a time. Raises Failed."""
    if re.fullmatch(r"[1-9][0-9]*[smhdw]", since):
        return f"now-{since}"
    try:
        found = datetime.fromisoformat(re.sub("[Zz]$", "+00:00", since.strip()))
    except ValueError as error:
        raise Failed(
            f"since: {since!r} is neither a duration such as 90m nor a time such as 2026-12-20 14:00"
        ) from error
    return (found if found.tzinfo else found.replace(tzinfo=timezone.utc)).isoformat()


def query(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the search for lines: `since`, `last`, and where they are not empty `service`, `host`, `zone`, `level`,
    `request` and `text`. Raises Failed."""
    wanted: list[dict[str, Any]] = [{"range": {"@timestamp": {"gte": moment(given["since"])}}}]
    wanted += [{"term": {key: given[key]}} for key in ("service", "host", "zone") if given[key]]
    if given["level"]:
        wanted.append({"terms": {"level": above(given["level"])}})
    if given["request"]:
        wanted.append({"multi_match": {"query": given["request"], "fields": ["request_id", "trace_id"]}})
    if given["text"]:
        wanted.append({"match_phrase": {"message": given["text"]}})
    return {
        "size": given["last"],
        "sort": [{"@timestamp": {"order": "desc", "unmapped_type": "date_nanos"}}],
        "query": {"bool": {"filter": wanted}},
    }


def spans(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the search for what a request became, by `request`, `since` and `last`. Raises Failed."""
    start = {"gte": moment(given["since"]), "format": "strict_date_optional_time"}
    trace = {"term": {"traceID": given["request"].replace("-", "").lower()}}
    return {
        "size": given["last"],
        "sort": [{"startTimeMillis": {"order": "desc", "unmapped_type": "date"}}],
        "query": {"bool": {"filter": [{"range": {"startTimeMillis": start}}, trace]}},
    }


def told(span: Mapping[str, Any]) -> dict[str, Any]:
    """Return a span, as Jaeger has it, as a line that tells of it when it began."""
    tags = {tag["key"]: tag["value"] for tag in (*(span["process"].get("tags") or ()), *(span.get("tags") or ()))}
    began = datetime.fromtimestamp(span["startTime"] / 1e6, timezone.utc)
    return {
        "@timestamp": began.isoformat(timespec="microseconds"),
        "host": tags.get("host", "-"),
        "service": span["process"]["serviceName"],
        "level": "error" if tags.get("error") else "info",
        "message": f"{span['operationName']} took {span['duration'] / 1000:g} ms",
        "span_id": span["spanID"],
    }


def shown(line: Mapping[str, Any]) -> str:
    """Return a line as people read it, its time in UTC, and control characters made harmless."""
    time, host, service, level, message = (str(line.get(key, "-")) for key in _FIRST)
    rest = {key: value for key, value in sorted(line.items()) if key not in (*_FIRST, *_QUIET)}
    more = " ".join(f"{key}={value if isinstance(value, str) else json.dumps(value)}" for key, value in rest.items())
    text = f"{time[:23].replace('T', ' ')} {host} {service} {level:<5} {message} {more}".rstrip()
    return "".join(letter if letter.isprintable() else " " for letter in text)


def _search(client: Client, body: Mapping[str, Any], of: str = PREFIX) -> Any:
    """Search all days of lines, or of something else, whichever member answers. Raises Failed."""
    where = f"/{of}*/_search?ignore_unavailable=true&allow_no_indices=true"
    return read(client, where, body=body, method="POST", patience=10)


def lines(client: Client, given: Mapping[str, Any]) -> list[str]:
    """Return the newest lines that are wanted, the oldest first; of a request alone with its spans. Raises Failed."""
    found = [hit["_source"] for hit in _search(client, query(given))["hits"]["hits"]]
    if [key for key in _NARROW if given[key]] == ["request"]:
        found += [told(hit["_source"]) for hit in _search(client, spans(given), f"{TRACES}span-")["hits"]["hits"]]
    found.sort(key=lambda line: str(line["@timestamp"]))
    return [shown(line) for line in found[-given["last"] :]]


def silent(client: Client, hosts: Sequence[str], minutes: int, text: str = "") -> list[str]:
    """Name the hosts of which no line, or none with this text, has come for some minutes. Raises Failed."""
    wanted: list[dict[str, Any]] = [{"range": {"@timestamp": {"gte": f"now-{minutes}m"}}}]
    wanted += [{"match_phrase": {"message": text}}] if text else []
    body = {
        "size": 0,
        "query": {"bool": {"filter": wanted}},
        "aggs": {"hosts": {"terms": {"field": "host", "size": MOST}}},
    }
    found = _search(client, body)
    heard: Iterable[Mapping[str, Any]] = found.get("aggregations", {}).get("hosts", {}).get("buckets", ())
    return sorted(set(hosts) - {str(one["key"]) for one in heard})
