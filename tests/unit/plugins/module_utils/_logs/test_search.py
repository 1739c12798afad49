# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log and trace search queries, and the formatting of their results."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._logs.search import (
    format_record,
    levels_from,
    parse_since,
    query,
    span_query,
    span_to_record,
)

NO_FILTERS = dict.fromkeys(("service", "host", "zone", "level", "request", "text"), "")


@pytest.mark.parametrize("name", ["error", "ERROR", "err"])
def test_level_filter_includes_more_severe_levels(name):
    assert levels_from(name) == ["error", "fatal"]


def test_an_unknown_level_is_refused():
    with pytest.raises(Failed, match="level: 'loud' is not one of trace, debug"):
        levels_from("loud")


@pytest.mark.parametrize(
    ("since", "expected"),
    [
        ("90m", "now-90m"),
        ("2026-12-20 14:00", "2026-12-20T14:00:00+00:00"),
        ("2026-12-20T14:00:00Z", "2026-12-20T14:00:00+00:00"),
        ("2026-12-20 14:00:00+01:00", "2026-12-20T14:00:00+01:00"),
    ],
)
def test_since_accepts_a_duration_or_a_timestamp(since, expected):
    assert parse_since(since) == expected


@pytest.mark.parametrize("since", ["yesterday", "0h", "-1h", "1h ago"])
def test_invalid_since_value_is_rejected(since):
    with pytest.raises(Failed, match="neither a duration such as 90m nor a time"):
        parse_since(since)


def test_only_non_empty_filters_narrow_the_search():
    search = query({**NO_FILTERS, "since": "1h", "last": 5, "service": "redis", "level": "fatal"})
    assert search["query"]["bool"]["filter"] == [
        {"range": {"@timestamp": {"gte": "now-1h"}}},
        {"term": {"service": "redis"}},
        {"terms": {"level": ["fatal"]}},
    ]


def test_log_line_shows_application_fields_without_control_characters():
    line = {
        "@timestamp": "2026-12-20T14:00:00.123456789Z",
        "host": "data-a1",
        "zone": "a",
        "service": "nginx",
        "level": "info",
        "message": "GET /\x1b[31m\nforged",
        "status": 200,
    }
    assert format_record(line) == "2026-12-20 14:00:00.123 data-a1 nginx info  GET / [31m forged status=200"


def test_request_id_is_normalized_to_a_trace_id():
    search = span_query({"request": "4BF92F35-77b3-4da6-a3ce-929d0e0e4736", "since": "1h", "last": 5})
    assert {"term": {"traceID": "4bf92f3577b34da6a3ce929d0e0e4736"}} in search["query"]["bool"]["filter"]


@pytest.mark.parametrize(
    ("tags", "level"), [([{"key": "error", "type": "bool", "value": True}], "error"), (None, "info ")]
)
def test_span_is_formatted_as_a_log_line(tags, level):
    span = {
        "spanID": "0102030405060708",
        "operationName": "GET /orders",
        "startTime": 1766325600123456,
        "duration": 1500,
        "tags": tags,
        "process": {"serviceName": "shop", "tags": [{"key": "host", "type": "string", "value": "app-c1"}]},
    }
    expected = f"2025-12-21 14:00:00.123 app-c1 shop {level} GET /orders took 1.5 ms span_id=0102030405060708"
    assert format_record(span_to_record(span)) == expected
