# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client impact of configuration changes, backend failures and key rotation."""

from __future__ import annotations

import json
from pathlib import Path

from molecule.kong.conftest import Gateway, assert_deck_file_is_served, rotate_key_under_load
from tests.http_load import continuous_requests
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually


def test_dead_target_is_excluded(gate: Gateway) -> None:
    host, key = gate.hosts[0], gate.key()
    with continuous_requests(gate.hosts, lambda member: gate.office(member, "/", key).status) as statuses:
        gate.lab.run(host, "systemctl kill -s KILL test-8098")
        eventually(
            lambda: target_health(gate, host) == {"127.0.0.1:8098": "UNHEALTHY", "127.0.0.1:8099": "HEALTHY"}, 10, "out"
        )
        assert {gate.office(host, "/", key).echo["port"] for _ in range(10)} == {"8099"}
        gate.lab.run(
            host, "systemctl reset-failed test-8098; systemd-run -q --unit=test-8098 python3 /run/behind.py 8098"
        )
        eventually(lambda: set(target_health(gate, host).values()) == {"HEALTHY"}, 15, "back")
        assert {gate.office(host, "/", key).echo["port"] for _ in range(10)} == {"8098", "8099"}
    assert set(statuses) == {200}, statuses


def target_health(gate: Gateway, host: str) -> dict[str, str]:
    """Return the health of the `office` targets, as one Kong host sees it."""
    return {target["target"]: target["health"] for target in gate.admin(host, "/upstreams/office/health")["data"]}


def test_invalid_configuration_changes_nothing(gate: Gateway) -> None:
    before = gate.config_hashes()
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
    assert gate.config_hashes() == before
    assert [gate.lab.run(host, "md5sum /etc/kong/* /etc/kong/*/*; true") for host in gate.hosts] == files
    assert_unchanged(gate.play("site"))


def test_configuration_change_drops_no_requests(gate: Gateway) -> None:
    key = gate.key()
    with continuous_requests(gate.hosts, lambda member: gate.office(member, "/", key).status) as statuses:
        output = assert_succeeded(
            gate.play("site", "--diff", "-e", '{"kong_plugins": {"correlation-id": {"header_name": "X-Request-ID"}}}')
        )
        assert "correlation-id" in output
        assert key not in output
        assert "x-request-id" in gate.office(gate.hosts[0], "/", key).echo
        assert_succeeded(gate.play("site", "-e", '{"kong_settings": {"log_level": "notice"}}'))  # a reload
        assert_succeeded(gate.play("site"))
    print(f"configuration change and two reloads: {dict(statuses)}")
    assert set(statuses) == {200}, statuses
    assert statuses[200] > 100


def test_manually_loaded_configuration_is_reverted(gate: Gateway) -> None:
    host, before = gate.hosts[0], gate.config_hashes()
    other = {"_format_version": "3.0", "services": [{"name": "other", "url": "http://127.0.0.1:8098"}]}
    gate.admin(host, "/config", {"config": json.dumps(other)})
    assert gate.office(host, "/", gate.key()).status == 404
    assert len(gate.config_hashes()) == 2
    verify = gate.play("verify")
    assert verify.returncode != 0
    assert "Kong's running configuration differs from the declared one" in verify.stdout
    assert_succeeded(gate.play("site"))
    assert gate.config_hashes() == before


def test_key_rotation_drops_no_requests(gate: Gateway) -> None:
    rotate_key_under_load(gate)


def test_member_without_configuration_is_not_ready(gate: Gateway) -> None:
    host = gate.hosts[-1]
    gate.lab.run(host, "systemctl stop kong; rm -rf /usr/local/kong/dbless.lmdb; rm -r /etc/kong/declared")
    verify = gate.play("verify")
    assert verify.returncode != 0
    assert_succeeded(gate.play("site"))
    assert gate.office(host, "/", gate.key()).status == 200


def test_bad_request_does_not_affect_other_requests(gate: Gateway) -> None:
    host, key = gate.hosts[0], gate.key()
    for path, status in (("/busy", 503), ("/crash", 502)) * 5:
        assert gate.office(host, path, key).status == status
        assert gate.office(host, "/", key).status == 200


def test_trusted_proxy_and_remote_admin_api(gate: Gateway) -> None:
    host = gate.hosts[0]
    headers = {"apikey": gate.key(), "X-Real-IP": "192.0.2.7"}
    assert gate.get(host, "office", "/", headers).echo["x-real-ip"] != "192.0.2.7"
    variables = {"kong_trusted_ips": "10.0.0.0/8", "kong_admin_remote": True}
    assert_succeeded(gate.play("site", "--limit", host, "-e", json.dumps(variables)))
    assert gate.get(host, "office", "/", headers).echo["x-real-ip"] == "192.0.2.7"
    assert f"{gate.lab.address(host)}:8444" in gate.lab.run(host, "ss -Hltn")


def test_a_deck_file_is_served(gate: Gateway, tmp_path: Path) -> None:
    assert_deck_file_is_served(gate, tmp_path)


def test_kong_listens_on_a_virtual_ip(gate: Gateway, tmp_path: Path) -> None:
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
        assert_succeeded(gate.lab.play(ROOT / "playbooks/site.yml", *options))
        eventually(lambda: gate.lab.run(host, f": </dev/tcp/{address}/8443 && echo open"), 30, "the proxy listens")
        assert_succeeded(gate.lab.play(ROOT / "playbooks/verify.yml", *options))
    finally:
        gate.lab.run(host, "systemctl disable --now keepalived", check=False)
        assert_succeeded(gate.play("site"))
