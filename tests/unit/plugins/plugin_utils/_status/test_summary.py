# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a site from what its hosts report, and the screen that shows it."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report, down
from ansible_collections.holdfast.platform.plugins.plugin_utils._status import screen, summary
from tests.surveys import FOLLOWER, LEADER, NOW, SERVICES, host, hosts_by_service

UP, LOST = Report(), "lost"


def summarize(survey, **site):
    site = {
        "name": "north",
        "now": NOW,
        "carriers": hosts_by_service(survey),
        "restore_tests": {},
        "failed": {},
        **site,
    }
    return summary.summarize([SERVICES[name] for name in site["carriers"]], survey, site)


def cluster(service, *reports):
    return {
        f"db{number}": host(zone, "no response" if report == LOST else "", **{service: report})
        for number, (zone, report) in enumerate(zip("abc", reports, strict=False), 1)
    }


@pytest.mark.parametrize(
    ("service", "reports", "state"),
    [
        ("etcd", [LEADER, FOLLOWER, FOLLOWER], "healthy"),
        ("etcd", [LEADER, LOST, FOLLOWER], "degraded"),
        ("etcd", [LEADER, down("inactive"), FOLLOWER], "degraded"),
        ("postgresql", [LOST, FOLLOWER, FOLLOWER], "down"),
        ("postgresql", [LEADER, LOST, LOST], "degraded"),
        ("postgresql", [LEADER, LEADER, FOLLOWER], "degraded"),
        ("postgresql", [LOST, LOST, LOST], "down"),
        ("postgresql", [LEADER, Report(problems=["not streaming"], leader=False)], "degraded"),
        ("redis", [Report(leader=True, sharded=True)] * 3, "healthy"),
        ("redis", [Report(leader=True, sharded=True, outage="slots have no primary"), LOST], "down"),
        ("rabbitmq", [UP, UP, LOST], "degraded"),
        ("rabbitmq", [UP, LOST, LOST], "down"),
        ("rabbitmq", [UP, LOST], "down"),
        ("nginx", [UP, LOST, LOST], "degraded"),
    ],
)
def test_state(service, reports, state):
    status = summarize(cluster(service, *reports))
    assert (status["state"], status["services"][0]["state"]) == (state, state)


def test_a_limit_that_leaves_out_the_leader_is_no_outage():
    assert summarize(cluster("etcd", FOLLOWER), carriers={"etcd": ["db1", "db2", "db3"]})["state"] == "healthy"


def test_an_unreachable_host_without_services_degrades_the_site():
    assert summarize({**cluster("nginx", UP), "spare": host("a", "no response")})["state"] == "degraded"


def test_an_agent_that_the_site_does_not_install_is_not_listed():
    survey = {"db1": host("a", more={"expected": ["node_exporter"]}), "db2": host("b", "no response", node_exporter=UP)}
    assert summarize(survey)["services"] == []


def test_lag_comes_from_the_leader_or_from_positions():
    reports = Report(leader=True, position=50, lags={"db2": 7}), FOLLOWER, Report(leader=False, position=47)
    assert [one["lag"] for one in summarize(cluster("etcd", *reports))["services"][0]["members"]] == [None, 7, 3]


def attempt(age, ok=True):
    when = NOW - age
    return {
        "service": "etcd",
        "repository": "s1",
        "succeeded": when if ok else None,
        "ok": ok,
        "interval": 3600,
        "recorded": when,
    }


@pytest.mark.parametrize(
    ("first", "second", "problems"),
    [
        (attempt(60), attempt(90000), []),
        (attempt(60), attempt(90000, ok=False), []),
        (attempt(60, ok=False), attempt(600), ["the last backup to s1 failed"]),
        (attempt(14400), attempt(90000), ["the last backup is 4h old"]),
    ],
)
def test_the_newest_backup_of_any_member_counts(first, second, problems):
    survey = cluster("etcd", LEADER, FOLLOWER)
    survey["db1"]["backups"], survey["db2"]["backups"] = [first], [second]
    assert summarize(survey)["services"][0]["problems"] == problems


def test_a_backup_is_not_overdue_when_an_unreachable_member_may_have_made_it():
    survey = cluster("etcd", LEADER, LOST, FOLLOWER)
    survey["db1"]["backups"] = [attempt(90000)]
    assert summarize(survey)["services"][0]["problems"] == []


@pytest.mark.parametrize(
    ("expires", "problem"),
    [(NOW + 30 * 86400, ""), (NOW + 3 * 86400, "expires in 3d"), (NOW - 1, "has expired"), (0, "cannot be read")],
)
def test_certificates(expires, problem):
    status = summarize({"web": host("a", more={"certificates": {"nginx": expires}}, nginx=UP)})
    assert status["services"][0]["problems"] == ([f"the certificate on web {problem}"] if problem else [])


@pytest.mark.parametrize(("severity", "state"), [("critical", "degraded"), ("warning", "healthy")])
def test_an_alert_that_both_alertmanagers_have_counts_once(severity, state):
    report = Report(alerts=[{"id": "1", "name": "DiskFull", "severity": severity, "host": "db1"}])
    status = summarize(cluster("alertmanager", report, report))
    assert status["state"] == state
    assert f"Alerts         DiskFull ({severity})" in screen.lines(status)


def test_alerts_are_unknown_and_not_absent_without_an_alertmanager():
    status = summarize(cluster("alertmanager", down("inactive"), LOST))
    assert "Alerts         unknown: no Alertmanager responded" in screen.lines(status)


def test_only_successful_restores_count_as_restore_tests():
    records = [
        {"operation": operation, "service": service, "outcome": outcome, "time": "1970-01-01T00:01:00+00:00"}
        for operation, service, outcome in [
            ("drill", "a", "succeeded"),
            ("drill", "b", "failed"),
            ("backup", "c", "succeeded"),
        ]
    ]
    assert summary.restore_tests(records) == {"a": 60}


def test_the_screen_with_a_zone_down():
    survey = cluster(
        "postgresql", Report(role="leader", leader=True, lags={"db3": 2048}, lag_unit="bytes"), LOST, FOLLOWER
    )
    survey["db3"]["reboot"] = "a new kernel"
    assert screen.lines(summarize(survey, restore_tests={"postgresql": NOW - 3 * 86400})) == [
        "Site north is degraded. Every service is serving; unreachable: zone b.",
        "",
        "SERVICE     STATE     ZONE a      ZONE b  ZONE c",
        "postgresql  degraded  db1 leader  db2 ?   db3 lag 2kB",
        "",
        "Backups        none on the reachable hosts: postgresql",
        "Restore tests  postgresql 3d ago",
        "Reboot needed  db3",
        "",
        "- db2 (?): no response",
    ]


@pytest.mark.parametrize("width", [60, 80, 120])
def test_a_large_site_with_long_names_fits_the_width(width):
    survey = {f"worker-in-the-north-{n}": host("abc"[n % 3], nginx=down(f"error {n}\x1b[2J")) for n in range(200)}
    survey |= {f"database-in-the-north-{zone}": host(zone, etcd=FOLLOWER) for zone in "abc"}
    lines = screen.lines(summarize(survey), width)
    assert max(map(len, lines)) <= width
    assert len(lines) < 35
    assert "\x1b" not in "".join(lines)


@pytest.mark.parametrize(
    ("lost", "skipped"),
    [([], []), (["spare"], []), (["db1"], ["etcd", "postgresql"]), (["store"], ["backup_store", "etcd", "postgresql"])],
)
def test_verify_leaves_out_what_would_wait(lost, skipped):
    placed = {
        "base": ["db1", "spare"],
        "backup_store": ["store"],
        "etcd": ["db1"],
        "postgresql": ["db2"],
        "nginx": ["w"],
    }
    assert summary.unverifiable([SERVICES[name] for name in placed], placed, lost) == skipped


@pytest.mark.parametrize(
    ("synced", "line", "problems"),
    [(20, "postgresql 20s ago", []), (900, "postgresql 15m ago", ["the off-site archive is 15m behind"])],
)
def test_offsite_age_includes_the_wal(synced, line, problems) -> None:
    survey = cluster("postgresql", LEADER, FOLLOWER, FOLLOWER)
    backup = {"service": "postgresql", "repository": "offsite", "ok": True, "interval": 21600, "recorded": NOW}
    survey["db2"]["backups"] = [{**backup, "succeeded": NOW - 3600}]
    survey["db1"]["offsite_synced"] = {"postgresql": NOW - synced}
    status = summarize(survey)
    assert status["services"][0]["problems"] == problems
    assert f"Off-site {line}" in [" ".join(text.split()) for text in screen.lines(status, 120)]
