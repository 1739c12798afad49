# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client impact of configuration changes, backend failures and key rotation."""

from __future__ import annotations

import json
from pathlib import Path

from molecule.kong.conftest import Gate, deck_file_is_served, rotated
from tests.asking import asked
from tests.integration.conftest import ROOT
from tests.runs import good, unchanged
from tests.waiting import eventually


def test_a_server_that_dies_is_taken_out(gate: Gate) -> None:
    host, key = gate.hosts[0], gate.key()
    with asked(gate.hosts, lambda member: gate.office(member, "/", key).status) as statuses:
        gate.lab.run(host, "systemctl kill -s KILL test-8098")
        eventually(
            lambda: states(gate, host) == {"127.0.0.1:8098": "UNHEALTHY", "127.0.0.1:8099": "HEALTHY"}, 10, "out"
        )
        assert {gate.office(host, "/", key).asked["port"] for _ in range(10)} == {"8099"}
        gate.lab.run(
            host, "systemctl reset-failed test-8098; systemd-run -q --unit=test-8098 python3 /run/behind.py 8098"
        )
        eventually(lambda: set(states(gate, host).values()) == {"HEALTHY"}, 15, "back")
        assert {gate.office(host, "/", key).asked["port"] for _ in range(10)} == {"8098", "8099"}
    assert set(statuses) == {200}, statuses


def states(gate: Gate, host: str) -> dict[str, str]:
    """Return the health of the `office` targets, as one Kong host sees it."""
    return {target["target"]: target["health"] for target in gate.admin(host, "/upstreams/office/health")["data"]}


def test_what_kong_refuses_is_not_used_and_nothing_changes(gate: Gate) -> None:
    before = gate.loaded()
    files = [gate.lab.run(host, "md5sum /etc/kong/* /etc/kong/*/*; true") for host in gate.hosts]
    for variables, message in (
        ({"kong_plugins": {"rate-limitting": {"minute": 5}}}, "rate-limitting"),
        ({"kong_plugins": {"rate-limiting": {"minute": "often"}}}, "in 'minute': expected a number"),
        ({"kong_settings": {"nginx_http_client_body_tiemout": "5s"}}, 'unknown directive "client_body_tiemout"'),
    ):
        result = gate.play("site", "-e", json.dumps(variables))
        assert result.returncode != 0
        assert message in result.stdout, result.stdout[-3000:]
        assert gate.key() not in result.stdout
    assert gate.loaded() == before
    assert [gate.lab.run(host, "md5sum /etc/kong/* /etc/kong/*/*; true") for host in gate.hosts] == files
    unchanged(gate.play("site"))


def test_new_settings_cost_no_request(gate: Gate) -> None:
    key = gate.key()
    with asked(gate.hosts, lambda member: gate.office(member, "/", key).status) as statuses:
        output = good(
            gate.play("site", "--diff", "-e", '{"kong_plugins": {"correlation-id": {"header_name": "X-Request-ID"}}}')
        )
        assert "correlation-id" in output
        assert key not in output
        assert "x-request-id" in gate.office(gate.hosts[0], "/", key).asked
        good(gate.play("site", "-e", '{"kong_settings": {"log_level": "notice"}}'))  # a reload
        good(gate.play("site"))
    assert set(statuses) == {200}, statuses
    assert statuses[200] > 100


def test_what_somebody_else_loaded_is_put_right(gate: Gate) -> None:
    host, before = gate.hosts[0], gate.loaded()
    other = {"_format_version": "3.0", "services": [{"name": "other", "url": "http://127.0.0.1:8098"}]}
    gate.admin(host, "/config", {"config": json.dumps(other)})
    assert gate.office(host, "/", gate.key()).status == 404
    assert len(gate.loaded()) == 2
    verify = gate.play("verify")
    assert verify.returncode != 0
    assert "Kong serves another configuration than the declared one" in verify.stdout
    good(gate.play("site"))
    assert gate.loaded() == before


def test_a_key_is_replaced_and_no_request_fails(gate: Gate) -> None:
    rotated(gate)


def test_a_member_that_has_nothing_loaded_does_not_count_as_ready(gate: Gate) -> None:
    host = gate.hosts[-1]
    gate.lab.run(host, "systemctl stop kong; rm -rf /usr/local/kong/dbless.lmdb; rm -r /etc/kong/declared")
    verify = gate.play("verify")
    assert verify.returncode != 0
    good(gate.play("site"))
    assert gate.office(host, "/", gate.key()).status == 200


def test_a_bad_request_fails_alone(gate: Gate) -> None:
    host, key = gate.hosts[0], gate.key()
    for path, status in (("/busy", 503), ("/crash", 502)) * 5:
        assert gate.office(host, path, key).status == status
        assert gate.office(host, "/", key).status == 200


def test_a_trusted_proxy_names_the_client_and_the_admin_api_can_be_remote(gate: Gate) -> None:
    host = gate.hosts[0]
    headers = {"apikey": gate.key(), "X-Real-IP": "192.0.2.7"}
    assert gate.get(host, "office", "/", headers).asked["x-real-ip"] != "192.0.2.7"
    variables = {"kong_trusted_ips": "10.0.0.0/8", "kong_admin_remote": True}
    good(gate.play("site", "--limit", host, "-e", json.dumps(variables)))
    eventually(lambda: gate.get(host, "office", "/", headers).asked["x-real-ip"] == "192.0.2.7", 20, "proxy is trusted")
    assert f"{gate.lab.address(host)}:8444" in gate.lab.run(host, "ss -Hltn")


def test_a_deck_file_is_served(gate: Gate, tmp_path: Path) -> None:
    deck_file_is_served(gate, tmp_path)


def test_kong_answers_at_a_virtual_ip(gate: Gate, tmp_path: Path) -> None:
    """The verify playbook probes the status port at the virtual IP, and checks that the certificate includes the IP."""
    host = gate.hosts[0]
    address = gate.lab.address(host).rpartition(".")[0] + ".200"
    variables = {
        "kong_names": [address],
        "keepalived_address": f"{address}/24",
        "keepalived_port": 8100,
        "keepalived_path": "/status/ready",
        "keepalived_ca": "/etc/holdfast/ca.crt",
    }
    (tmp_path / "vip.json").write_text(json.dumps({"keepalived": {"hosts": {host: variables}}}), encoding="utf-8")
    options = ("-i", str(tmp_path / "vip.json"), "--limit", host, "--tags", "kong,keepalived")
    try:
        good(gate.lab.play(ROOT / "playbooks/site.yml", *options))
        eventually(lambda: gate.lab.run(host, f": </dev/tcp/{address}/8443 && echo open"), 30, "the proxy listens")
        good(gate.lab.play(ROOT / "playbooks/verify.yml", *options))
    finally:
        gate.lab.run(host, "systemctl disable --now keepalived", check=False)
        good(gate.play("site"))
