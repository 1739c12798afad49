# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pair of Prometheus servers: scrape targets, access control, metrics and alert delivery."""

from __future__ import annotations

import base64
import io
import tarfile

import pytest

from molecule.prometheus.conftest import ALERTMANAGERS, MEMBERS, SERVERS, Monitoring
from tests.integration.conftest import ROOT
from tests.waiting import eventually


@pytest.mark.parametrize("server", SERVERS)
def test_each_server_scrapes_every_target(watch: Monitoring, server: str) -> None:
    targets = {
        (series["metric"]["job"], series["metric"]["host"]): series["value"][1]
        for series in watch.query(server, 'up{job!="probe"}')
    }
    parts = ("haproxy", "patroni", "pgbouncer", "server")
    jobs = ("etcd", "redis", *(f"postgresql/{part}" for part in parts))
    expected = {(job, host) for job in jobs for host in MEMBERS}
    expected |= {(job, host) for job in ("blackbox_exporter", "prometheus") for host in SERVERS}
    expected |= {("alertmanager", host) for host in ALERTMANAGERS}
    expected |= {("node_exporter", host) for host in (*MEMBERS, *ALERTMANAGERS)}
    assert targets == dict.fromkeys(expected, "1")


@pytest.mark.parametrize("server", SERVERS)
def test_every_member_is_probed_from_another_zone(watch: Monitoring, server: str) -> None:
    def probes_succeed() -> bool:
        results: dict[tuple[str, str], dict[str, str]] = {}
        for series in watch.query(server, "probe_success"):
            labels = series["metric"]
            results.setdefault((labels["service"], labels["host"]), {})[labels["instance"]] = series["value"][1]
        expected = {(service, host) for service in ("etcd", "postgresql", "redis") for host in MEMBERS}
        expected |= {("prometheus", host) for host in SERVERS} | {("alertmanager", host) for host in ALERTMANAGERS}
        assert results.keys() == expected
        probers = {name[-2]: f"{watch.lab.address(name)}:9115" for name in SERVERS}
        for (_, host), by_prober in results.items():
            assert by_prober == {prober: "1" for zone, prober in probers.items() if zone != host[-2]}, host
        return True

    assert eventually(probes_succeed, 60, "all probes succeed")


def test_the_first_run_started_prometheus_last(watch: Monitoring) -> None:
    """Otherwise it alerts on services that are not installed yet."""
    later = 'process_start_time_seconds{job!="prometheus"} > scalar(min(process_start_time_seconds{job="prometheus"}))'
    assert watch.query(SERVERS[0], 'process_start_time_seconds{job="redis"}')
    assert watch.query(SERVERS[0], later) == []
    assert watch.query(SERVERS[0], 'last_over_time(ALERTS{alertstate="firing", alertname=~".*Down"}[1h])') == []


def test_rules_fire_when_they_should(watch: Monitoring) -> None:
    """Run the rule tests in tests/alerts with the host's promtool."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for path in [*ROOT.glob("roles/*/meta/alerts.yml"), *ROOT.glob("tests/alerts/*.yml")]:
            archive.add(path, path.relative_to(ROOT))
    command = (
        "d=$(mktemp -d); cd $d; base64 -d | tar xz; promtool test rules tests/alerts/*.yml; s=$?; rm -r $d; exit $s"
    )
    output = watch.lab.run("watch-a1", command, base64.b64encode(packed.getvalue()).decode())
    assert output.count("SUCCESS") == len(list(ROOT.glob("tests/alerts/*.yml")))


def test_alerts_are_delivered(watch: Monitoring) -> None:
    """The pager was down until now, and every Alertmanager retries, so the first notification may be duplicated."""
    notifications = eventually(lambda: watch.notifications("Watchdog"), 150, "the Watchdog alert arrives")
    assert {notification["path"] for notification in notifications} == {"/pulse"}


@pytest.mark.parametrize("port", [9090, 9093])
def test_requests_without_a_password_are_rejected(watch: Monitoring, port: int) -> None:
    assert watch.http_get("watch-b1", f"https://{watch.lab.address('watch-a1')}:{port}/metrics").strip() == "401"


@pytest.mark.parametrize("port", [9100, 9121])
def test_exporters_require_a_client_certificate(watch: Monitoring, port: int) -> None:
    url = f"https://{watch.lab.address('data-a1')}:{port}/metrics"
    client_cert = "/etc/holdfast/pki/prometheus/prometheus"
    assert "certificate required" in watch.http_get("watch-a1", url)
    assert watch.http_get("watch-a1", url, f"{client_cert}.crt", f"{client_cert}.key").startswith("200 # HELP")


@pytest.mark.parametrize("host", ["watch-a1", "data-a1"])
def test_secrets_are_not_exposed_to_other_users(watch: Monitoring, host: str) -> None:
    secrets = [watch.lab.secret(f"{name}/{part}") for name, part in (("prometheus", "web"), ("redis", "metrics"))]
    for secret in secrets:
        paths = watch.lab.run(host, f"grep -rlF {secret} /etc || true").split()
        modes = [watch.lab.run(host, f"stat -c %a {path}").strip() for path in paths]
        assert all(mode.endswith("0") for mode in modes), (paths, modes)
    exposed = watch.lab.run(
        host, "cat /proc/*/cmdline 2>/dev/null | tr '\\0' ' '; journalctl -q --no-pager -o cat -u 'prom*'"
    )
    assert not any(secret in exposed for secret in secrets)


@pytest.mark.parametrize(
    ("port", "database", "may", "may_not"),
    [(5432, "postgres", "SELECT 1", "TABLE pg_authid"), (6432, "pgbouncer", "SHOW VERSION", "KILL postgres")],
)
def test_only_the_exporter_needs_no_password(
    watch: Monitoring, port: int, database: str, may: str, may_not: str
) -> None:
    """The exporter can only read metrics. Nobody else can log in as its user, locally or over the network."""

    def succeeds(user: str, query: str, host: str = "/var/run/postgresql") -> bool:
        login = f"host={host} port={port} user=prometheus dbname={database}"
        command = f"PGPASSWORD=x runuser -u {user} -- psql -XAt '{login}' -c '{query}' >/dev/null 2>&1; echo $?"
        return watch.lab.run("data-a1", command).strip() == "0"

    assert succeeds("prometheus", may)
    assert not succeeds("prometheus", may_not)
    assert not succeeds("nobody", may)
    assert not succeeds("prometheus", may, watch.lab.address("data-a1"))
