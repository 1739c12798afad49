# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a pair of servers looks like: whom it asks, who gets in, what it knows, and whether alerts get through."""

from __future__ import annotations

import base64
import io
import tarfile

import pytest

from molecule.prometheus.conftest import ALERTMANAGERS, MEMBERS, SERVERS, Watch
from tests.integration.conftest import ROOT
from tests.waiting import eventually


@pytest.mark.parametrize("server", SERVERS)
def test_each_server_asks_everybody(watch: Watch, server: str) -> None:
    asked = {
        (one["metric"]["job"], one["metric"]["host"]): one["value"][1]
        for one in watch.asked(server, 'up{job!="probe"}')
    }
    parts = ("haproxy", "patroni", "pgbouncer", "server")
    jobs = ("etcd", "redis", *(f"postgresql/{part}" for part in parts))
    expected = {(job, host) for job in jobs for host in MEMBERS}
    expected |= {(job, host) for job in ("blackbox_exporter", "prometheus") for host in SERVERS}
    expected |= {("alertmanager", host) for host in ALERTMANAGERS}
    expected |= {("node_exporter", host) for host in (*MEMBERS, *ALERTMANAGERS)}
    assert asked == dict.fromkeys(expected, "1")


@pytest.mark.parametrize("server", SERVERS)
def test_everybody_is_asked_from_another_zone(watch: Watch, server: str) -> None:
    def answers() -> bool:
        found: dict[tuple[str, str], dict[str, str]] = {}
        for one in watch.asked(server, "probe_success"):
            labels = one["metric"]
            found.setdefault((labels["service"], labels["host"]), {})[labels["instance"]] = one["value"][1]
        expected = {(service, host) for service in ("etcd", "postgresql", "redis") for host in MEMBERS}
        expected |= {("prometheus", host) for host in SERVERS} | {("alertmanager", host) for host in ALERTMANAGERS}
        assert found.keys() == expected
        askers = {name[-2]: f"{watch.lab.address(name)}:9115" for name in SERVERS}
        for (_, host), said in found.items():
            assert said == {place: "1" for zone, place in askers.items() if zone != host[-2]}, host
        return True

    assert eventually(answers, 60, "all answer")


def test_the_first_run_started_prometheus_last(watch: Watch) -> None:
    """Otherwise it alerts on services that are not installed yet."""
    later = 'process_start_time_seconds{job!="prometheus"} > scalar(min(process_start_time_seconds{job="prometheus"}))'
    assert watch.asked(SERVERS[0], 'process_start_time_seconds{job="redis"}')
    assert watch.asked(SERVERS[0], later) == []
    assert watch.asked(SERVERS[0], 'last_over_time(ALERTS{alertstate="firing", alertname=~".*Down"}[1h])') == []


def test_rules_fire_when_they_should(watch: Watch) -> None:
    """The cases of tests/alerts, with the host's own program."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for path in [*ROOT.glob("roles/*/meta/alerts.yml"), *ROOT.glob("tests/alerts/*.yml")]:
            archive.add(path, path.relative_to(ROOT))
    command = (
        "d=$(mktemp -d); cd $d; base64 -d | tar xz; promtool test rules tests/alerts/*.yml; s=$?; rm -r $d; exit $s"
    )
    said = watch.lab.run("watch-a1", command, base64.b64encode(packed.getvalue()).decode())
    assert said.count("SUCCESS") == len(list(ROOT.glob("tests/alerts/*.yml")))


def test_alerts_get_through(watch: Watch) -> None:
    """The pager was down until now, and each Alertmanager tries one that was: both may be heard the first time."""
    told = eventually(lambda: watch.heard("Watchdog"), 150, "the alert that always fires")
    assert {one["path"] for one in told} == {"/pulse"}


@pytest.mark.parametrize("port", [9090, 9093])
def test_nobody_gets_in_without_a_password(watch: Watch, port: int) -> None:
    assert watch.got("watch-b1", f"https://{watch.lab.address('watch-a1')}:{port}/metrics").strip() == "401"


@pytest.mark.parametrize("port", [9100, 9121])
def test_a_host_tells_only_who_shows_a_certificate(watch: Watch, port: int) -> None:
    url = f"https://{watch.lab.address('data-a1')}:{port}/metrics"
    own = "/etc/holdfast/pki/prometheus/prometheus"
    assert "certificate required" in watch.got("watch-a1", url)
    assert watch.got("watch-a1", url, f"{own}.crt", f"{own}.key").startswith("200 # HELP")


@pytest.mark.parametrize("host", ["watch-a1", "data-a1"])
def test_what_is_secret_is_its_owners_alone(watch: Watch, host: str) -> None:
    secrets = [watch.lab.secret(f"{name}/{part}") for name, part in (("prometheus", "web"), ("redis", "metrics"))]
    for secret in secrets:
        found = watch.lab.run(host, f"grep -rlF {secret} /etc || true").split()
        modes = [watch.lab.run(host, f"stat -c %a {path}").strip() for path in found]
        assert all(mode.endswith("0") for mode in modes), (found, modes)
    shown = watch.lab.run(
        host, "cat /proc/*/cmdline 2>/dev/null | tr '\\0' ' '; journalctl -q --no-pager -o cat -u 'prom*'"
    )
    assert not any(secret in shown for secret in secrets)


@pytest.mark.parametrize(
    ("port", "database", "may", "may_not"),
    [(5432, "postgres", "SELECT 1", "TABLE pg_authid"), (6432, "pgbouncer", "SHOW VERSION", "KILL postgres")],
)
def test_only_the_exporter_needs_no_password(watch: Watch, port: int, database: str, may: str, may_not: str) -> None:
    """It reads figures and does no more; nobody else gets in under its name, on its host or over the network."""

    def gets(user: str, query: str, host: str = "/var/run/postgresql") -> bool:
        login = f"host={host} port={port} user=prometheus dbname={database}"
        command = f"PGPASSWORD=x runuser -u {user} -- psql -XAt '{login}' -c '{query}' >/dev/null 2>&1; echo $?"
        return watch.lab.run("data-a1", command).strip() == "0"

    assert gets("prometheus", may)
    assert not gets("prometheus", may_not)
    assert not gets("nobody", may)
    assert not gets("prometheus", may, watch.lab.address("data-a1"))
