# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Agent settings, disabling anonymous registration, and agent removal."""

from __future__ import annotations

import json

from molecule.consul.conftest import Consul, shop_token
from tests.runs import ROLLED_BACK, assert_succeeded
from tests.waiting import eventually

HOST = "app-c1"
REGISTER = "consul services register -port 22 -name {} 2>&1"


def services(consul: Consul) -> set[str]:
    return set((consul.api(f"catalog/node/{HOST}") or {}).get("Services", ()))


def test_anonymously_registered_services_are_preserved(consul: Consul) -> None:
    """The first run configures the agent's tokens as earlier releases did, and adds a setting that needs a restart."""
    lab = consul.lab
    legacy_settings = {
        "consul_agent_anonymous_registration": True,
        "consul_agent_settings": {"node_meta": {"rack": "r7"}},
    }
    assert_succeeded(consul.play("site", "-e", json.dumps(legacy_settings), tags="consul_agent"))
    eventually(lambda: consul.api(f"catalog/node/{HOST}")["Node"]["Meta"].get("rack") == "r7", 30, "node_meta is set")
    assert consul.resolve("shop.service.consul", HOST) == {lab.address(HOST)}
    lab.run(HOST, REGISTER.format("shop -id legacy"))

    result = consul.play("site", tags="consul_agent")
    assert "registered that way: shop." in " ".join((assert_succeeded(result) + result.stderr).split())
    eventually(lambda: services(consul) == {"shop", "legacy"}, 30, "both services are in the catalog")
    lab.run(HOST, REGISTER.format("shop -id legacy"))

    lab.run(HOST, f"CONSUL_HTTP_TOKEN=$(cat) {REGISTER.format('shop -id legacy')}", shop_token(consul))
    assert_succeeded(consul.play("site", tags="consul_agent"))
    register_command = REGISTER.format("postgresql")
    eventually(lambda: "Permission denied" in lab.run(HOST, register_command, check=False), 10, "a token is required")
    assert services(consul) == {"shop", "legacy"}
    lab.run(HOST, "CONSUL_HTTP_TOKEN=$(cat) consul services deregister -id legacy", shop_token(consul))


def test_a_setting_that_prevents_startup_stops_only_one_agent(consul: Consul) -> None:
    """`consul validate` accepts a listen address that the host does not have."""
    lab, address = consul.lab, "192.0.2.1"
    agents, pid = lab.group("consul_agent"), "systemctl show -P MainPID consul"
    before = {host: lab.run(host, pid) for host in agents}
    setting = json.dumps({"consul_agent_settings": {"addresses": {"dns": address}}})
    try:
        result = consul.play("site", "-e", setting, tags="consul_agent")
        assert result.returncode == 2
        (failed,) = [host for host in agents if lab.run(host, pid) != before[host]]
        assert f"aborted because {failed} failed earlier in this run" in result.stdout, result.stdout[-3000:]
        assert ROLLED_BACK in result.stdout
        assert [host for host in agents if address in lab.run(host, "cat /etc/consul.d/agent.json")] == [failed]
    finally:
        assert_succeeded(consul.play("site", tags="consul_agent"))


def test_removing_an_agent_deregisters_its_services(consul: Consul) -> None:
    try:
        assert_succeeded(consul.play("remove", "-e", f"remove_host={HOST}", tags="consul_agent"))
        assert consul.lab.run(HOST, "systemctl is-enabled consul", check=False) == "disabled\n"
        assert HOST not in consul.cli("members")
        assert services(consul) == set()
        assert consul.is_healthy()
    finally:
        assert_succeeded(consul.play("site", tags="consul_agent"))
    # Only the token in the service's definition allows this.
    eventually(lambda: services(consul) == {"shop"}, 90, "the agent registers its service again")
