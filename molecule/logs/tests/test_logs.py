# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs from every host are searchable within seconds, labeled with their source, and have passwords masked."""

from __future__ import annotations

import secrets

import yaml

from tests.logs import Logs
from tests.runs import assert_succeeded


def test_logs_of_each_host_have_host_zone_service_and_level(logs: Logs) -> None:
    mark = secrets.token_hex(6)
    for host in logs.hosts:
        logs.write_log(host, f"mark {mark} of {host}", "-p", "user.err", "-t", "shop")
    for host in logs.hosts:
        line = logs.wait_for_record(f"mark {mark} of {host}")
        zone = host[-2]
        assert (line["host"], line["zone"], line["service"], line["level"]) == (host, zone, "shop", "error")


def test_service_logs_are_labeled_with_the_service_name(logs: Logs) -> None:
    names = {"size": 0, "aggs": {"names": {"terms": {"field": "service", "size": 1000}}}}
    response = logs.api(logs.members[0], "/holdfast-logs-*/_search", "POST", names)
    services = {bucket["key"] for bucket in response["aggregations"]["names"]["buckets"]}
    assert {"elasticsearch", "etcd", "collector"} <= services
    assert not services & {"patroni", "pgbouncer", "redis-server", "rabbitmq-server", "ES_ECS"}


def test_passwords_are_masked_before_shipping(logs: Logs) -> None:
    host, mark, password = logs.hosts[0], secrets.token_hex(6), secrets.token_urlsafe(12)
    logs.write_log(host, f"mark {mark} postgres://app:{password}@db/x and token={password}")
    line = logs.wait_for_record(f"mark {mark}")
    assert line["message"] == f"mark {mark} postgres://app:***@db/x and token=***"


def test_the_logs_command_searches_elasticsearch(logs: Logs) -> None:
    host, mark = logs.hosts[-1], secrets.token_hex(6)
    logs.write_log(host, f"mark {mark}", "-p", "user.warning", "-t", "shop")
    logs.wait_for_record(f"mark {mark}")
    output = assert_succeeded(logs.lab.make("logs", f"TEXT=mark {mark}", "SERVICE=shop", "LEVEL=warn", f"HOST={host}"))
    assert f"{host} shop warn  mark {mark}" in output
    assert "no log records" in assert_succeeded(logs.lab.make("logs", f"TEXT=mark {mark}", "LEVEL=error"))


def test_a_failed_query_is_not_reported_as_an_empty_result(logs: Logs) -> None:
    result = logs.run("logs", logs_since="never")
    assert result.returncode == 2, result.stdout
    assert "never" in result.stdout
    assert "no log records" not in result.stdout


def test_the_writer_cannot_read_logs(logs: Logs) -> None:
    host = logs.hosts[0]
    mode, login = logs.lab.run(
        host, "stat -c %a%U /etc/holdfast/collector/secrets.yml; cat /etc/holdfast/collector/secrets.yml"
    ).split("\n", 1)
    assert mode == "600root"
    user = yaml.safe_load(login)["exporters"]["elasticsearch"]
    status, _ = logs.request(host, logs.members[0], (user["user"], user["password"]), "/holdfast-logs-*/_search")
    assert status == 403
