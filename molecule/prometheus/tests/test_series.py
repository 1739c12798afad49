# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every series that rules and panels use exists, for any set of services."""

from __future__ import annotations

import re

import pytest

from molecule.prometheus.conftest import Monitoring
from tests.waiting import eventually

#: Series that exist only at times: for restore-tested backups, a rotation in progress, secrets with a lifetime, and
#: rejected logs or traces.
INTERMITTENT = {
    "holdfast_restore_tested_timestamp_seconds",
    "holdfast_rotation_started_timestamp_seconds",
    "holdfast_secret_due_seconds",
    "otelcol_exporter_enqueue_failed_log_records",
    "otelcol_exporter_enqueue_failed_spans",
    "otelcol_exporter_send_failed_log_records",
    "otelcol_exporter_send_failed_spans",
}
#: Series of features that no lab with Prometheus has: RAID, remote write, Redis Cluster, ILM, shovels, RabbitMQ 4.2, an
#: off-site bucket and a standby site.
OPTIONAL = re.compile(
    r"node_md_|prometheus_remote_storage_|redis_cluster_(?!enabled)|elasticsearch_(ilm|clustersettings)_|rabbitmq_shovel_"
    r"|rabbitmq_detailed_raft_term$|holdfast_offsite_|holdfast_standby"
)
#: Alerts about the disk and memory that a lab shares with the machine, and about the pager before it was listening.
IGNORED = "AlertsUndelivered|Disk.*|ElasticsearchDiskWatermark|HostMemoryLow|OomKill"


def metric_names(expression: str) -> set[str]:
    """Return the metric names in an expression: every word that is not a string, label, function or keyword."""
    labels = r"{[^}]*}|\"[^\"]*\"|\b(by|on|without|ignoring|group_left|group_right)\s*\([^)]*\)"
    bare = re.sub(labels, " ", expression)
    words = re.findall(r"(?<![\w:.])[a-zA-Z_][\w:]*(?!\s*\(|[\w:])", bare)
    return set(words) - {"and", "or", "unless", "by", "on", "bool", "offset", "inf"}


@pytest.mark.parametrize(
    ("expression", "series"),
    [
        ('sum by (host) (rate(a_total{x="b"}[5m])) > 0.8', {"a_total"}),
        ('max by (a) (label_replace(b, "c", "$1", "d", "(.+)"))', {"b"}),
        ("max_over_time(sum(a + b:c)[1d:1m]) > 1e3 and on (d) e == 1", {"a", "b:c", "e"}),
    ],
)
def test_metric_names_are_extracted_from_an_expression(expression: str, series: set[str]) -> None:
    assert metric_names(expression) == series


def test_every_series_of_rules_and_panels_exists(watch: Monitoring) -> None:
    groups = watch.lab.evaluate("lookup('holdfast.platform.catalog', 'alert_rules')")
    dashboards = watch.lab.evaluate("lookup('holdfast.platform.catalog', 'dashboards')")
    expressions = [rule["expr"] for group in groups for rule in group["rules"]]
    expressions += [panel["query"] for item in dashboards for panel in item["panels"]]
    expected = {name for item in expressions for name in metric_names(item) if not OPTIONAL.match(name)} - INTERMITTENT
    if not watch.lab.group("backup_store"):
        expected = {name for name in expected if not name.startswith("holdfast_backup_")}
    assert len(expected) > 15

    def all_exist() -> bool:
        query = f'group by (__name__) ({{__name__=~"{"|".join(sorted(expected))}"}})'
        result = watch.query(watch.lab.group("prometheus")[0], query)
        missing = expected - {item["metric"]["__name__"] for item in result}
        assert not missing, sorted(missing)
        return True

    eventually(all_exist, 90, "all series exist")


def test_the_certificate_of_every_database_has_an_expiry_metric(watch: Monitoring) -> None:
    groups = watch.lab.evaluate("groups")
    services = ("consul", "elasticsearch", "etcd", "postgresql", "rabbitmq", "redis")
    expected = {(service, host) for service in services for host in groups.get(service, ())}
    assert expected
    for host in {host for _, host in expected}:
        watch.lab.run(host, "systemctl start holdfast-certificate-ends.service")  # its timer is hourly

    def all_exist() -> bool:
        result = watch.query(groups["prometheus"][0], "holdfast_certificate_expiry_timestamp_seconds > time()")
        missing = expected - {(item["metric"]["service"], item["metric"]["host"]) for item in result}
        assert not missing, sorted(missing)
        return True

    eventually(all_exist, 90, "all certificates have a metric")


def test_no_alert_is_firing_or_pending_on_a_healthy_site(watch: Monitoring) -> None:
    server = watch.lab.group("prometheus")[0]

    def quiet() -> bool:
        assert watch.query(server, "prometheus_rule_group_last_evaluation_timestamp_seconds == 0") == []
        alerts = watch.query(server, f'ALERTS{{alertname!~"{IGNORED}"}}')
        assert [item["metric"]["alertname"] for item in alerts] == ["Watchdog"], alerts
        return True

    eventually(quiet, 150, "all rules are evaluated, and only Watchdog fires", pause=5)
