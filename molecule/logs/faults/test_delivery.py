# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs still arrive after a CA rotation, and `verify` reports a host whose logs do not."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from contextlib import contextmanager

from molecule.logs.conftest import Logs
from tests.rotations import rotate
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: Resets root's connections to Elasticsearch, which are the collector's.
RESET = """
table inet test_logs {
    chain output {
        type filter hook output priority 0
        meta skuid 0 tcp dport 9200 counter reject with tcp reset
    }
}
"""
PID = "systemctl show --property=MainPID --value holdfast-collector"


@contextmanager
def disconnected(logs: Logs, host: str) -> Iterator[None]:
    """Reset the connections of the host's collector, and block new ones."""
    logs.lab.run(host, "nft -f -", RESET)
    try:
        logs.write_log(host, "a line that makes the collector use its connection")
        rules = "nft list table inet test_logs"
        eventually(lambda: "packets 0 " not in logs.lab.run(host, rules), 40, f"the connection of {host} is reset")
        yield
    finally:
        logs.lab.run(host, "nft delete table inet test_logs")


def test_verify_reports_the_host_whose_delivery_has_stalled(logs: Logs) -> None:
    stalled, other = logs.hosts[:2]
    logs.lab.run(other, "systemd-run -q --wait --unit=test-unrelated false", check=False)
    try:
        assert logs.lab.run(other, "systemctl is-failed test-unrelated").strip() == "failed"
        with disconnected(logs, stalled):
            result = logs.run("verify", "--tags", "collector", collector_verify_timeout="15s")
    finally:
        logs.lab.run(other, "systemctl reset-failed test-unrelated", check=False)
    assert result.returncode
    assert "log delivery has stalled" in result.stdout
    assert f"collector: verification failed on {stalled}\n" in result.stdout
    # The status table also lists the healthy hosts.
    failures = result.stdout.partition("== Summary")[0] + result.stdout.partition("== Failures")[2]
    assert [host for host in logs.hosts if host in failures] == [stalled], result.stdout
    assert "test-unrelated" not in result.stdout


def test_logs_arrive_after_a_ca_rotation(logs: Logs) -> None:
    hosts, mark = logs.hosts, secrets.token_hex(6)
    roots = logs.lab.run(hosts[0], "cat /etc/holdfast/ca.crt")
    collectors = [logs.lab.run(host, PID) for host in hosts]
    assert_succeeded(rotate(logs.lab, "pki/ca"))
    assert roots.strip() not in logs.lab.run(hosts[0], "cat /etc/holdfast/ca.crt")
    for host in hosts:
        with disconnected(logs, host):  # an open connection would outlive the rotation
            logs.write_log(host, f"mark {mark} of {host}", "-t", "shop")
    for host in hosts:
        logs.wait_for_record(f"mark {mark} of {host}", 90)
    assert [logs.lab.run(host, PID) for host in hosts] == collectors
    assert_succeeded(logs.run("verify", "--tags", "logs,collector,jaeger"))
