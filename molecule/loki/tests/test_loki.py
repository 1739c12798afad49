# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs from every host are searchable on every member within seconds, labeled with their source."""

from __future__ import annotations

import secrets
import time
from functools import partial
from urllib.parse import urlencode

import pytest

from molecule.loki.conftest import LokiLogs
from tests.lab.machine import LabError
from tests.runs import assert_succeeded
from tests.waiting import eventually


def has_all_records(loki: LokiLogs, mark: str, member: str) -> bool:
    """Return whether a member finds the record of every host."""
    return len(loki.search(mark, member)) == len(loki.hosts)


def test_logs_of_each_host_are_searchable_on_each_member(loki: LokiLogs) -> None:
    mark = secrets.token_hex(6)
    for host in loki.hosts:
        loki.write_log(host, f"mark {mark} token=abc", "-p", "user.err", "-t", "shop")
    for member in loki.members:
        eventually(partial(has_all_records, loki, mark, member), 30, f"{member} has all records")
    for text, labels in loki.search(mark):
        assert text == f"mark {mark} token=***"
        assert (labels["service"], labels["level"], labels["zone"]) == ("shop", "error", labels["host"][-2])


def test_the_logs_command_searches_loki(loki: LokiLogs) -> None:
    host, mark = loki.hosts[-1], secrets.token_hex(6)
    loki.write_log(
        host, f'{{"message": "mark {mark} (a+b)", "request_id": "{mark}"}}', "-p", "user.warning", "-t", "shop"
    )
    eventually(lambda: bool(loki.search(mark)), 30, "the record has arrived")
    output = assert_succeeded(
        loki.lab.make("logs", f"TEXT=mark {mark} (a+b)", "SERVICE=shop", "LEVEL=warn", f"HOST={host}")
    )
    assert f"{host} shop warn  mark {mark} (a+b)" in output
    assert f"mark {mark} (a+b)" in assert_succeeded(loki.lab.make("logs", f"REQUEST={mark}"))
    assert "no log records" in assert_succeeded(loki.lab.make("logs", f"TEXT={mark}", "LEVEL=error"))


def test_reading_requires_a_client_certificate(loki: LokiLogs) -> None:
    address = f"{loki.lab.address(loki.members[0])}:3100"
    command = f"(echo 'GET /ready HTTP/1.0'; echo; sleep 1) | openssl s_client -quiet -connect {address} 2>&1"
    assert "certificate required" in loki.lab.run(loki.members[0], command, check=False)


def test_no_host_can_delete_logs(loki: LokiLogs) -> None:
    with pytest.raises(LabError, match="403"):
        loki.write(loki.members[0], "/loki/api/v1/delete?" + urlencode({"query": '{host="none"}', "start": 1700000000}))


def test_a_late_record_keeps_its_time(loki: LokiLogs) -> None:
    mark, now = secrets.token_hex(6), time.time_ns()
    resource = {"attributes": [{"key": "service", "value": {"stringValue": "shop"}}]}
    for minutes in (0, 90):
        record = {"timeUnixNano": str(now - minutes * 60 * 10**9), "body": {"stringValue": f"{mark} {minutes}"}}
        body = {"resourceLogs": [{"resource": resource, "scopeLogs": [{"logRecords": [record]}]}]}
        loki.write(loki.members[0], "/otlp/v1/logs", body)
    eventually(lambda: len(loki.search(mark, since="2h")) == 2, 30, "both records are stored")
    assert [text for text, _ in loki.search(mark, since="1h")] == [f"{mark} 0"]
