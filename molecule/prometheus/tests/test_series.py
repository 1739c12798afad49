# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What rules and panels ask for is there, whatever services the site has."""

from __future__ import annotations

import re

import pytest

from molecule.prometheus.conftest import Watch
from tests.waiting import eventually

#: Series that a site has only now and then: of copies that were proven, a rotation under way, secrets with a lifetime,
#: and of traces.
NOT_ALWAYS = {
    "holdfast_copy_proven_seconds",
    "holdfast_rotation_begun_seconds",
    "holdfast_secret_due_seconds",
    "otelcol_exporter_lost_spans",
}
#: Series of features that no lab has: RAID, remote write, Redis Cluster, ILM, shovels and RabbitMQ 4.2.
OPTIONAL = re.compile(
    r"node_md_|prometheus_remote_storage_|redis_cluster_|elasticsearch_(ilm|clustersettings)_|rabbitmq_shovel_"
    r"|rabbitmq_detailed_raft_term$"
)
#: Alerts about the disk and memory that a lab shares with the machine, and about the pager that did not listen yet.
IGNORED = "AlertsUndelivered|Disk.*|ElasticsearchDiskWatermark|HostMemoryLow|OomKill"


def named(expression: str) -> set[str]:
    """The series that an expression names: what is no text, label, function or word of the language."""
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
def test_what_an_expression_names(expression: str, series: set[str]) -> None:
    assert named(expression) == series


def test_every_series_of_rules_and_panels_is_there(watch: Watch) -> None:
    groups = watch.lab.evaluated("lookup('holdfast.platform.alert_rules')")
    dashboards = watch.lab.evaluated("lookup('holdfast.platform.dashboards')")
    expressions = [rule["expr"] for group in groups for rule in group["rules"]]
    expressions += [panel["query"] for one in dashboards for panel in one["panels"]]
    wanted = {name for one in expressions for name in named(one) if not OPTIONAL.match(name)} - NOT_ALWAYS
    if not watch.lab.group("backup_store"):
        wanted = {name for name in wanted if not name.startswith("holdfast_backup_")}
    assert len(wanted) > 15

    def all_there() -> bool:
        query = f'group by (__name__) ({{__name__=~"{"|".join(sorted(wanted))}"}})'
        found = watch.asked(watch.lab.group("prometheus")[0], query)
        missing = wanted - {one["metric"]["__name__"] for one in found}
        assert not missing, sorted(missing)
        return True

    eventually(all_there, 90, "all series")


def test_no_alert_is_firing_or_pending_on_a_healthy_site(watch: Watch) -> None:
    server = watch.lab.group("prometheus")[0]

    def quiet() -> bool:
        assert watch.asked(server, "prometheus_rule_group_last_evaluation_timestamp_seconds == 0") == []
        alerts = watch.asked(server, f'ALERTS{{alertname!~"{IGNORED}"}}')
        assert [one["metric"]["alertname"] for one in alerts] == ["Watchdog"], alerts
        return True

    eventually(quiet, 150, "all rules are evaluated, and only Watchdog fires", pause=5)
