# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lifecycle of rule files, templates, time intervals and virtual IPs, and rolling restarts."""

from __future__ import annotations

import itertools
import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from molecule.prometheus.conftest import ALERTMANAGERS, SERVERS, Monitoring
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: The group has the same name as a built-in group. Prometheus reads an unquoted `yes` as a string.
RULES = """
groups:
  - name: prometheus
    rules:
      - alert: Shop
        expr: vector(1)
        labels: {step: STEP, page: yes}
        annotations: {summary: "{{ $value }} shop"}
"""
OBJECT = """
kind: PrometheusRule
spec: {groups: [{name: prometheus, rules: [{alert: Till, expr: vector(1), labels: {step: STEP}}]}]}
"""
TEMPLATE = '{{ define "shop.text" }}STEP {{ .Status }}{{ end }}'
#: The file name, the alert whose route is active during the time interval, and the alert that is muted.
STEPS = [("created", "Shop", "Till"), ("renamed", "Till", "Shop")]
UNITS = {"prometheus": SERVERS, "prometheus-alertmanager": ALERTMANAGERS}
VIP = "198.51.100.10"


def deploy(watch: Monitoring, tags: str, *options: str, **variables: Any) -> subprocess.CompletedProcess[str]:
    return watch.lab.play(ROOT / "playbooks/site.yml", "--tags", tags, "-e", json.dumps(variables), *options)


def write_config(directory: Path, step: str, active: str, muted: str) -> dict[str, Any]:
    for suffix, text in {"yml": RULES, "yaml": OBJECT, "tmpl": TEMPLATE}.items():
        (directory / f"{step}.{suffix}").write_text(text.replace("STEP", step), encoding="utf-8")
    return {
        "prometheus_rule_files": [f"{directory}/{step}.y*ml"],
        "prometheus_runbook_url": f"https://wiki.example.org/{step}",
        "alertmanager_template_files": [f"{directory}/{step}.tmpl"],
        "alertmanager_time_intervals": [{"name": step, "time_intervals": [{"weekdays": ["sunday:saturday"]}]}],
        "alertmanager_routes": [
            {"matchers": [f"alertname={active}"], "active_time_intervals": [step]},
            {"matchers": [f"alertname={muted}"], "mute_time_intervals": [step]},
        ],
    }


def check(watch: Monitoring, step: str, active: str, muted: str) -> None:
    eventually(lambda: watch.notifications(active, step=step), 90, f"{active} reaches the pager")
    eventually(lambda: watch.query(SERVERS[0], f'ALERTS{{alertname="{muted}", step="{step}"}}'), 30, f"{muted} fires")
    assert watch.notifications(muted, step=step) == []
    assert watch.notifications("Shop", page="yes")[0]["annotations"]["summary"] == "1 shop"
    assert f"https://wiki.example.org/{step}#hostdown" in watch.lab.run(SERVERS[0], "cat /etc/prometheus/rules.yml")
    assert deployed_files(watch) == {f"{step}.yml", f"{step}-2.yml", f"{step}.tmpl"}
    glob = "/etc/holdfast/alertmanager/templates/*"
    render = f"""amtool template render --template.glob='{glob}' --template.text='{{{{ template "shop.text" . }}}}'"""
    assert watch.lab.run(SERVERS[0], render).startswith(f"{step} ")


def deployed_files(watch: Monitoring) -> set[str]:
    return set(
        watch.lab.run(SERVERS[0], "find /etc/holdfast/{prometheus,alertmanager} -mindepth 2 -printf '%f '").split()
    )


def test_files_and_time_intervals_are_created_changed_and_removed(watch: Monitoring, tmp_path: Path) -> None:
    for step in STEPS:
        assert_succeeded(deploy(watch, "alertmanager,prometheus", **write_config(tmp_path, *step)))
        check(watch, *step)
    assert_succeeded(deploy(watch, "alertmanager,prometheus"))
    assert deployed_files(watch) == set()
    custom_rules = 'prometheus_rule_group_rules{rule_group=~"/etc/holdfast/.*"}'
    eventually(lambda: not watch.query(SERVERS[0], custom_rules), 45, "the rules are unloaded")
    assert watch.query(SERVERS[0], '{__name__=~"(prometheus|alertmanager)_config_last_reload_successful"} == 0') == []


@contextmanager
def pending_restart(watch: Monitoring, units: list[str], before_start: str) -> Iterator[None]:
    """Make the next run restart the units, with a command that runs before each start."""
    drop_ins = [(host, unit, f"/run/systemd/system/{unit}.service.d") for unit in units for host in UNITS[unit]]
    for host, unit, directory in drop_ins:
        command = f"mkdir -p {directory}; cat > {directory}/test.conf; echo '# edited' >> /etc/default/{unit}"
        watch.lab.run(host, command, f"[Service]\nExecStartPre={before_start}\n")
    try:
        yield
    finally:
        for host, _, directory in drop_ins:
            watch.lab.run(host, f"rm -r {directory}; systemctl daemon-reload")


def event_time(watch: Monitoring, host: str, unit: str, event: str) -> int:
    """Return the monotonic timestamp of a unit event. The lab's hosts share one clock."""
    return int(watch.lab.run(host, f"systemctl show --value -p {event}TimestampMonotonic {unit}"))


def test_a_failed_restart_leaves_the_other_server_running(watch: Monitoring) -> None:
    started = {event_time(watch, host, "prometheus", "ActiveEnter") for host in SERVERS}
    with pending_restart(watch, ["prometheus"], "/bin/false"):
        result = deploy(watch, "prometheus")
        running = [
            host for host in SERVERS if "=running" in watch.lab.run(host, "systemctl show -p SubState prometheus")
        ]
    assert "cannot be stopped now" in result.stdout, result.stdout
    assert [event_time(watch, host, "prometheus", "ActiveEnter") in started for host in running] == [True]


def test_members_restart_one_at_a_time_and_a_stopped_one_starts_first(watch: Monitoring) -> None:
    before = max(event_time(watch, host, unit, "ActiveEnter") for unit, hosts in UNITS.items() for host in hosts)
    watch.lab.run(ALERTMANAGERS[1], "systemctl stop prometheus-alertmanager")
    with pending_restart(watch, list(UNITS), "/bin/sleep 2"):
        assert_succeeded(deploy(watch, "alertmanager,prometheus"))
    for unit, hosts in UNITS.items():
        down = sorted(
            [event_time(watch, host, unit, event) for event in ("ActiveExit", "ActiveEnter")] for host in hosts
        )
        assert all(start > before for _, start in down), unit
        assert all(first[1] < second[0] for first, second in itertools.pairwise(down)), unit


def test_the_holders_of_a_virtual_ip_are_counted(watch: Monitoring, tmp_path: Path) -> None:
    """The test assigns the address manually, because keepalived cannot produce these states on demand."""
    inventory = tmp_path / "hosts.ini"
    lines = [f"{host} keepalived_address={VIP}/24" for host in SERVERS]
    inventory.write_text("\n".join(["[keepalived]", *lines]), encoding="utf-8")

    def expect(holders: int, *alerts: str) -> None:
        def alerts_match() -> bool:
            assert watch.query(SERVERS[0], f'address:virtual_ip_holders:count{{address="{VIP}"}} == {holders}')
            series = watch.query(SERVERS[0], f'ALERTS{{address="{VIP}"}}')
            return tuple(alert["metric"]["alertname"] for alert in series) == alerts

        eventually(alerts_match, 60, f"{holders} holders", pause=2)

    try:
        assert_succeeded(deploy(watch, "node_exporter,prometheus", "-i", str(inventory)))
        expect(0, "VirtualIpUnassigned")
        watch.lab.run(SERVERS[0], f"ip address add {VIP}/32 dev lo")
        expect(1)
        watch.lab.run(SERVERS[1], f"ip address add {VIP}/32 dev lo")
        expect(2, "VirtualIpDuplicated")
    finally:
        for host in SERVERS:
            watch.lab.run(host, f"ip address del {VIP}/32 dev lo", check=False)
        assert_succeeded(deploy(watch, "node_exporter,prometheus"))


def test_a_silence_for_an_unknown_service_is_refused(watch: Monitoring) -> None:
    result = watch.lab.play(ROOT / "playbooks/silence.yml", "-e", "silence_service=postgres")
    assert result.returncode != 0
    assert "did you mean 'postgresql'" in result.stdout + result.stderr
