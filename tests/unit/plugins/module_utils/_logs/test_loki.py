# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Translation of log searches to LogQL, and formatting of Loki's responses."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._logs.loki import format_streams, query, start_time

NO_FILTERS = dict.fromkeys(("service", "host", "zone", "level", "request", "text"), "")


@pytest.mark.parametrize(
    ("filters", "expected"),
    [
        ({}, '{host=~".+"}'),
        ({"service": "redis", "level": "error"}, '{service="redis", level=~"error|fatal"}'),
        ({"text": 'a "b" (c)'}, r'{host=~".+"} |~ "(?i)a\\ \"b\"\\ \\(c\\)"'),
        ({"request": 'x" or "'}, r'{host=~".+"} | request_id="x\" or \"" or trace_id="x\" or \""'),
    ],
)
def test_logql_query_is_built_with_user_input_escaped(filters, expected):
    assert query({**NO_FILTERS, **filters}) == expected


@pytest.mark.parametrize(("since", "expected"), [("90m", 4600), ("1970-01-01T00:00:05Z", 5)])
def test_start_time_is_converted_to_nanoseconds(since, expected):
    assert start_time(since, 10000.0) == expected * 10**9


def test_newest_records_are_returned_in_chronological_order():
    labels = {"host": "data-a1", "service": "redis", "level": "warn", "zone": "a"}
    streams = [
        {"stream": labels, "values": [["3000000000", "third"], ["1000000000", "first"]]},
        {"stream": {**labels, "request_id": "x"}, "values": [["2000000000", "second"]]},
    ]
    assert format_streams(streams, 2) == [
        "1970-01-01 00:00:02.000 data-a1 redis warn  second request_id=x",
        "1970-01-01 00:00:03.000 data-a1 redis warn  third",
    ]
