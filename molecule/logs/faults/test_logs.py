# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exactly-once log delivery during a backend outage, collector crashes and a password rotation, and log retention."""

from __future__ import annotations

import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from tests.integration.conftest import ROOT
from tests.logs import Logs
from tests.runs import assert_succeeded
from tests.waiting import eventually

RATE = 500
#: Writes numbered JSON records to the journal at a fixed rate per second.
GENERATOR = """
import json, socket, sys, time
mark, rate, seconds = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
journal = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
journal.connect("/dev/log")
begin = time.monotonic()
for number in range(rate * seconds):
    time.sleep(max(0, begin + number / rate - time.monotonic()))
    text = json.dumps({"message": "mark " + mark, "number": str(number)})
    journal.send(f"<14>shop: {text}".encode())
"""


@contextmanager
def generating_logs(logs: Logs, host: str, seconds: int) -> Iterator[None]:
    """Generate logs during the context, then check that each record was delivered exactly once."""
    mark = secrets.token_hex(6)
    logs.lab.run(host, "cat > /run/generate.py", GENERATOR)
    unit = f"test-generate-{mark}"
    logs.lab.run(host, f"systemd-run -q --unit={unit} python3 /run/generate.py {mark} {RATE} {seconds}")
    yield
    running = f"systemctl is-active {unit}; true"
    eventually(
        lambda: "active" not in logs.lab.run(host, running).split(), seconds + 60, "the log generator has exited"
    )
    expected = RATE * seconds
    eventually(
        lambda: logs.count_records(f"mark {mark}")[0] >= expected, 240, f"all {expected} records have arrived", pause=3
    )
    time.sleep(5)  # allow duplicates to arrive
    total, distinct = logs.count_records(f"mark {mark}")
    assert total == expected
    assert abs(distinct - expected) <= expected * 0.01  # the cardinality is approximate


def test_no_record_is_lost_or_duplicated_during_a_backend_outage(logs: Logs) -> None:
    with generating_logs(logs, logs.hosts[0], 40):
        time.sleep(3)
        for host in logs.members:
            logs.lab.run(host, "systemctl stop elasticsearch", timeout=120)
        traces = [logs.send_span(host) for host in logs.hosts]
        time.sleep(35)  # longer than any timeout of the collector
        for host in logs.members:
            logs.lab.run(host, "systemctl start elasticsearch", timeout=300)
    eventually(lambda: not logs.sync_problem(), 240, "the cluster is healthy")
    eventually(lambda: all(map(logs.spans, traces)), 90, "the spans from the outage are stored")


def test_logs_arrive_while_a_member_does_not_respond(logs: Logs) -> None:
    host = next(host for host in logs.hosts if host not in logs.members)
    rule = f"type filter hook output priority 0; ip daddr {logs.lab.address(logs.members[0])} tcp dport 9200 drop;"
    logs.lab.run(host, "nft -f -", f"table inet test_logs {{ chain output {{ {rule} }}; }}\n")
    try:
        with generating_logs(logs, host, 10):
            pass
    finally:
        logs.lab.run(host, "nft delete table inet test_logs")


def test_a_killed_collector_resumes_at_its_last_position(logs: Logs) -> None:
    host = logs.hosts[0]
    with generating_logs(logs, host, 30):
        for _ in range(3):
            time.sleep(8)  # of which systemd waits five before a restart
            logs.lab.run(host, "systemctl kill -s KILL holdfast-collector")


@pytest.mark.full
def test_a_password_rotation_loses_no_record(logs: Logs) -> None:
    before = logs.lab.secret("logs/writer")
    with generating_logs(logs, logs.hosts[0], 60):
        assert_succeeded(logs.lab.make("rotate", "SECRET=logs/writer"))
    assert logs.lab.secret("logs/writer") != before
    for host in logs.hosts:
        logs.write_log(host, f"mark {before[:6]} of {host}")
    for host in logs.hosts:
        logs.wait_for_record(f"mark {before[:6]} of {host}")
    assert_succeeded(logs.lab.play(ROOT / "playbooks/verify.yml", "--tags", "logs,collector"))


@pytest.mark.contract
@pytest.mark.long
def test_expired_indices_are_deleted(logs: Logs) -> None:
    names = {f"holdfast-logs-{tier}-2020.01.01" for tier in ("short", "long", "audit")}
    for name in names:
        logs.api(logs.members[0], f"/{name}", "PUT", {})
    today = {row["index"] for row in logs.api(logs.members[0], "/_cat/indices/holdfast-logs-*?format=json")} - names
    assert today
    logs.lab.run(logs.members[0], "systemctl start holdfast-logs")
    remaining = {row["index"] for row in logs.api(logs.members[0], "/_cat/indices/holdfast-logs-*?format=json")}
    assert remaining == today


@pytest.mark.full
def test_a_symlinked_log_file_does_not_leak_its_target(logs: Logs) -> None:
    host, mark = logs.members[0], secrets.token_hex(6)
    link = "/var/log/elasticsearch/test_server.json"
    logs.lab.run(
        host, f"echo 'mark {mark}' > /etc/test-secret; chmod 600 /etc/test-secret; ln -s /etc/test-secret {link}"
    )
    try:
        logs.write_log(host, f"after {mark}")
        logs.wait_for_record(f"after {mark}")
        time.sleep(5)
        assert logs.search(f"mark {mark}") == []
    finally:
        logs.lab.run(host, f"rm -f {link} /etc/test-secret")
