# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs still arrive after a CA rotation, and `verify` reports a host whose logs do not."""

from __future__ import annotations

import secrets

from tests.logs import Logs
from tests.rotations import rotate
from tests.runs import assert_succeeded


def test_verify_reports_the_host_whose_delivery_has_stalled(logs: Logs) -> None:
    stalled, other = logs.hosts[:2]
    logs.lab.run(other, "systemd-run -q --wait --unit=test-unrelated false", check=False)
    try:
        assert logs.lab.run(other, "systemctl is-failed test-unrelated").strip() == "failed"
        with logs.disconnected(stalled):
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
    assert_succeeded(rotate(logs.lab, "pki/ca"))
    assert roots.strip() not in logs.lab.run(hosts[0], "cat /etc/holdfast/ca.crt")
    for host in hosts:
        with logs.disconnected(host):  # an open connection would outlive the rotation
            logs.write_log(host, f"mark {mark} of {host}", "-t", "shop")
    for host in hosts:
        logs.wait_for_record(f"mark {mark} of {host}", 90)
    assert_succeeded(logs.run("verify", "--tags", "logs,collector,jaeger"))
