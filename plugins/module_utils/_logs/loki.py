# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading the logs of all hosts from Loki (https://grafana.com/docs/loki/latest/reference/loki-http-api/)."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any
from urllib.parse import urlencode

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._logs.reading import above, moment, shown

_SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}


class Client(rest.Client):
    """Asks the members as one of their tenants, who is empty where they know one alone."""

    def __init__(self, given: Mapping[str, Any]) -> None:
        """Take what the module's options describe."""
        urls = list(given["members"].values())
        super().__init__(urls, ca_path=given["ca"], client_cert=given["certificate"], client_key=given["key"])
        if given["tenant"]:
            self._headers["X-Scope-OrgID"] = given["tenant"]


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def query(given: Mapping[str, Any]) -> str:
    """Return the search for lines in LogQL, by what is not empty of `service`, `host`, `zone`, `level`, `request` and
    `text`. Raises Failed."""
    labels = [f"{key}={_quoted(given[key])}" for key in ("service", "host", "zone") if given[key]]
    if given["level"]:
        labels.append(f'level=~"{"|".join(above(given["level"]))}"')
    found = "{" + ", ".join(labels or ['host=~".+"']) + "}"
    if given["text"]:
        found += f" |~ {_quoted('(?i)' + re.escape(given['text']))}"
    if given["request"]:
        wanted = _quoted(given["request"])
        found += f" | request_id={wanted} or trace_id={wanted}"
    return found


def start(since: str, now: float) -> int:
    """Return a beginning in nanoseconds; now: the time in seconds. Raises Failed."""
    found = moment(since)
    if found.startswith("now-"):
        return int((now - int(found[4:-1]) * _SECONDS[found[-1]]) * 1e9)
    return int(datetime.fromisoformat(found).timestamp() * 1e9)


def read(streams: Iterable[Mapping[str, Any]], last: int) -> list[str]:
    """Return the newest lines of an answer, the oldest first."""
    found = [(int(value[0]), value[1], stream["stream"]) for stream in streams for value in stream["values"]]
    found.sort(key=lambda line: line[0])
    return [
        shown(
            {
                **labels,
                "@timestamp": datetime.fromtimestamp(at / 1e9, timezone.utc).isoformat(timespec="microseconds"),
                "message": text,
            }
        )
        for at, text, labels in found[-last:]
    ]


def _ask(asked: rest.Client, where: str, **options: object) -> Any:
    """Ask the members in turn. Raises Failed."""
    try:
        return asked.first(f"/loki/api/v1/{where}?{urlencode(options)}", patience=10, timeout=60)[1]["data"]["result"]
    except rest.UnavailableError as error:
        raise Failed(str(error)) from error


def lines(asked: rest.Client, given: Mapping[str, Any]) -> list[str]:
    """Return the newest lines that are wanted, the oldest first. Raises Failed."""
    begin, limit = start(given["since"], time.time()), given["last"]
    return read(_ask(asked, "query_range", query=query(given), start=begin, limit=limit), limit)


def silent(asked: rest.Client, hosts: Sequence[str], minutes: int, text: str = "") -> list[str]:
    """Name the hosts of which no line, or none with this text, has come for some minutes. Raises Failed."""
    contains = f" |= {_quoted(text)} " if text else ""
    found = _ask(asked, "query", query=f'sum by (host) (count_over_time({{host=~".+"}}{contains}[{minutes}m]))')
    return sorted(set(hosts) - {one["metric"].get("host") for one in found})
