# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields that the collector extracts from a line, and the secrets that it masks."""

from __future__ import annotations

import json
import secrets
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest

from tests.logs import Logs

#: Sends each line of its input to the journal.
WRITE = "systemd-cat -t shop"
#: Lines, and fields of their records. None is a field that must be absent. MARK becomes a unique phrase.
LINES: dict[str, dict[str, Any]] = {
    "MARK 10:00:00 UTC [7] LOG:  ready": {"level": "info", "service": "shop", "program": None},
    'MARK 10:00:00 UTC [7] ERROR:  relation "x" does not exist': {"level": "error"},
    "MARK [lua] [warn] 4448#0: slow": {"level": "warn"},
    'MARK level=debug msg="x"': {"level": "debug"},
    "MARK no error at all": {"level": "info"},
    "<2>MARK ERROR: x": {"level": "fatal"},
    "MARK " + "é" * 5000 + " ERROR": {"level": "info", "message": "MARK " + "é" * 5000 + " ERROR"},
    "MARK \x1b[1m${env:HOME}": {"message": "MARK \x1b[1m${env:HOME}"},
    '{"msg":"MARK","level":"Warning","ts":"2026-02-03T10:00:00.5Z"}': {"level": "warn", "message": "MARK", "ts": None},
    '{"msg":"MARK","level":50}': {"level": "error"},
    '{"msg":"MARK","log":{"level":"ERROR"}}': {"level": "error"},
    '{"msg":"MARK","level":"Metadata"}': {"level": "info", "line.level": "Metadata"},
    '{"msg":"MARK","bytes":1234567,"serial":9007199254740993}': {"bytes": 1234567, "serial": 9007199254740993},
    '{"msg":"MARK","bytes":"many"}': {"bytes": "many"},
    '{"msg":"MARK","bytes":{"in":[1,2]},"_id":1,"":2}': {"bytes": {"in": [1, 2]}, "_id": None},
    '{"message":{"a":"- MARK"}}': {"message": '{"a":"- MARK"}'},
    '{"msg":"MARK","host":"www","service":"x","tier":"audit"}': {"line.host": "www", "service": "shop", "tier": None},
    '{"broken MARK': {"message": '{"broken MARK'},
    '{"a":1} {"b":"- MARK"}': {"message": '{"a":1} {"b":"- MARK"}'},
    "MARK postgres://app:p%40ss@db/x redis://:abc@r": {"message": "MARK postgres://app:***@db/x redis://:***@r"},
    'MARK /?token=abc&b=1 password: "x y" z': {"message": 'MARK /?token=***&b=1 password: "***" z'},
    "MARK Authorization: Bearer abc.def": {"message": "MARK Authorization: Bearer ***"},
    'MARK password authentication failed for "app"': {"message": 'MARK password authentication failed for "app"'},
    '{"msg":"MARK","path":"/?token=a","status":200}': {"path": "/?token=***", "status": 200},
    '{"msg":"MARK","Password":"a\\"b","serial":9007199254740993}': {"Password": "***", "serial": "9007199254740993"},
    '{"msg":"MARK","req":{"api_key":"a","url":"/?token=a<b&c","cmd":["secret=\\"a b\\""]}}': {
        "req": {"api_key": "***", "url": "/?token=***&c", "cmd": ['secret="***"']}
    },
}


@pytest.fixture(scope="module")
def marks(logs: Logs) -> dict[str, str]:
    """Write all lines, and return the unique phrase of each."""
    phrases = {line: f"mark {secrets.token_hex(6)}" for line in LINES}
    logs.lab.run(logs.hosts[0], WRITE, "".join(f"{line.replace('MARK', mark)}\n" for line, mark in phrases.items()))
    return phrases


@pytest.mark.parametrize("line", LINES, ids=lambda line: line[:50])
def test_fields_of_a_line(logs: Logs, marks: dict[str, str], line: str) -> None:
    record = logs.wait_for_record(marks[line], 30)
    # Compared as JSON, in which 200.0 is not 200.
    found = json.dumps({name: record.get(name) for name in LINES[line]}, sort_keys=True)
    assert found.replace(marks[line], "MARK") == json.dumps(LINES[line], sort_keys=True)


def test_lines_of_a_file_keep_their_time_and_their_repetitions(logs: Logs) -> None:
    host, mark, path = logs.members[0], secrets.token_hex(6), "/var/log/elasticsearch/records_server.json"
    at = datetime.now(UTC).replace(microsecond=500000) - timedelta(minutes=5)
    times = {"utc": f"{at:%FT%T.5Z}", "local": at.astimezone(timezone(timedelta(hours=2))).isoformat()}
    lines = [f"{mark} twice"] * 2 + [json.dumps({"time": time, "msg": f"{mark} {key}"}) for key, time in times.items()]
    logs.lab.run(host, rf"(cat; printf '{mark} latin \351\n') > {path}", "\n".join(lines) + "\n")
    try:
        assert logs.wait_for_record(f"{mark} latin")["message"] == f"{mark} latin \ufffd"
        assert {logs.wait_for_record(f"{mark} {key}")["@timestamp"] for key in times} == {f"{at:%FT%T.%f}000Z"}
        assert len(logs.search(f"{mark} twice")) == 2
    finally:
        logs.lab.run(host, f"rm {path}")


def test_an_otlp_record_cannot_choose_its_host_or_index(logs: Logs) -> None:
    host, mark, trace = logs.hosts[0], secrets.token_hex(6), secrets.token_hex(16)
    given = {"service.name": "shop", "host": "other", "tier": "../x", "elasticsearch.index": "other"}
    resource = {"attributes": [{"key": key, "value": {"stringValue": value}} for key, value in given.items()]}
    record = {"body": {"stringValue": json.dumps({"msg": mark})}, "severityNumber": 18, "traceId": trace}
    logs.send_otlp(host, "logs", {"resourceLogs": [{"resource": resource, "scopeLogs": [{"logRecords": [record]}]}]})
    expected = {"host": host, "service": "shop", "level": "error", "trace_id": trace, "message": mark}
    assert expected.items() <= logs.wait_for_record(mark).items()
