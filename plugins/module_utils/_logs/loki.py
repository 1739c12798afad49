# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log queries against Loki (https://grafana.com/docs/loki/latest/reference/loki-http-api/)."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any
from urllib.parse import urlencode

from .._cluster import rest
from .._host.run import Failed
from .search import format_record, levels_from, parse_since

_SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}


class Client(rest.Client):
    """A client that queries the members as one tenant. The tenant is empty in single-tenant mode."""

    def __init__(self, given: Mapping[str, Any]) -> None:
        """Initialize the client from the module's options."""
        urls = list(given["members"].values())
        super().__init__(urls, ca_path=given["ca"], client_cert=given["certificate"], client_key=given["key"])
        if given["tenant"]:
            self._headers["X-Scope-OrgID"] = given["tenant"]


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def query(params: Mapping[str, Any]) -> str:
    """Build a LogQL query from the non-empty filters.

    The filters are `service`, `host`, `zone`, `level`, `request` and `text`. Raises Failed.
    """
    labels = [f"{key}={_quoted(params[key])}" for key in ("service", "host", "zone") if params[key]]
    if params["level"]:
        labels.append(f'level=~"{"|".join(levels_from(params["level"]))}"')
    logql = "{" + ", ".join(labels or ['host=~".+"']) + "}"
    if params["text"]:
        logql += f" |~ {_quoted('(?i)' + re.escape(params['text']))}"
    if params["request"]:
        request_id = _quoted(params["request"])
        logql += f" | request_id={request_id} or trace_id={request_id}"
    return logql


def start_time(since: str, now: float) -> int:
    """Return the start time in nanoseconds. now: the current time in seconds. Raises Failed."""
    parsed = parse_since(since)
    if parsed.startswith("now-"):
        return int((now - int(parsed[4:-1]) * _SECONDS[parsed[-1]]) * 1e9)
    return int(datetime.fromisoformat(parsed).timestamp() * 1e9)


def format_streams(streams: Iterable[Mapping[str, Any]], last: int) -> list[str]:
    """Format the latest log records of a response, oldest first."""
    records = [(int(value[0]), value[1], stream["stream"]) for stream in streams for value in stream["values"]]
    records.sort(key=lambda line: line[0])
    lines = []
    for at, text, labels in records[-last:]:
        timestamp = datetime.fromtimestamp(at / 1e9, timezone.utc).isoformat(timespec="microseconds")
        lines.append(format_record({**labels, "@timestamp": timestamp, "message": text}))
    return lines


def _request(client: rest.Client, endpoint: str, **options: object) -> Any:
    """Query the members in turn until one responds. Raises Failed."""
    try:
        response = client.first(f"/loki/api/v1/{endpoint}?{urlencode(options)}", retry_for=10, timeout=60)[1]
    except rest.UnavailableError as error:
        raise Failed(str(error)) from error
    return response["data"]["result"]


def search(client: rest.Client, params: Mapping[str, Any]) -> list[str]:
    """Return the latest matching log records, oldest first. Raises Failed."""
    start_ns, limit = start_time(params["since"], time.time()), params["last"]
    return format_streams(_request(client, "query_range", query=query(params), start=start_ns, limit=limit), limit)


def silent_hosts(client: rest.Client, hosts: Sequence[str], minutes: int, text: str = "") -> list[str]:
    """Return the hosts that sent no log record, or none with this text, in the last minutes. Raises Failed."""
    contains = f" |= {_quoted(text)} " if text else ""
    series = _request(client, "query", query=f'sum by (host) (count_over_time({{host=~".+"}}{contains}[{minutes}m]))')
    return sorted(set(hosts) - {sample["metric"].get("host") for sample in series})
