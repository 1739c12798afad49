# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cluster peering: a prepared query fails over to another site when no local instance is healthy."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from molecule.consul.conftest import Consul
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

HOST = "app-c1"
SOUTH = "CONSUL_HTTP_ADDR=http://127.0.0.1:18500 consul"
#: The peer runs next to this host's own agent, so it needs different ports.
PORTS = (
    "ports {http = 18500, https = -1, grpc = -1, grpc_tls = 18503, "
    "server = 18300, serf_lan = 18301, serf_wan = -1, dns = -1}"
)
TILL = {"Service": {"Service": "till", "OnlyPassing": True, "Failover": {"Targets": [{"Peer": "south"}]}}}


@pytest.fixture
def token(consul: Consul) -> Iterator[str]:
    """Start the peer cluster, and yield the peering token that it generates for this site."""
    lab = consul.lab
    agent = "agent -server -bootstrap-expect 1 -datacenter south -node south -data-dir /var/tmp/south -client 127.0.0.1"
    address = lab.address(HOST)
    bind_options = f"-bind {address} -hcl 'addresses {{grpc_tls = \"{address}\"}}'"
    settings = f"{bind_options} -hcl 'connect {{enabled = true}}' -hcl '{PORTS}'"
    lab.run(HOST, f"systemd-run -q --collect --unit=south consul {agent} {settings}")
    try:
        eventually(
            lambda: "south" in lab.run(HOST, f"{SOUTH} operator raft list-peers", check=False), 30, "south has a leader"
        )
        lab.run(HOST, "nft insert rule inet holdfast declared tcp dport 18503 accept")
        exported = {"Name": "till", "Consumers": [{"Peer": "north"}]}
        entry = {"Kind": "exported-services", "Name": "default", "Services": [exported]}
        lab.run(HOST, f"{SOUTH} config write -", json.dumps(entry))
        lab.run(HOST, f"{SOUTH} services register -name till -port 8080 -address 10.99.0.1")
        yield lab.run(HOST, f"{SOUTH} peering generate-token -name north").strip()
    finally:
        lab.run(HOST, "systemctl stop south; rm -rf /var/tmp/south; systemctl restart nftables")
        for name in ("south", "by-hand"):
            consul.cli(f"peering delete -name {name}", check=False)


def test_a_query_fails_over_to_a_peer_without_a_local_instance(consul: Consul, token: str, tmp_path: Path) -> None:
    def resolves_to(address: str) -> bool:
        answer = consul.lab.run("data-b1", "getent ahostsv4 till.query.consul", check=False)
        return {line.split()[0] for line in answer.splitlines()} == {address}

    declared = tmp_path / "declared.json"
    declared.write_text(json.dumps({"consul_peers": {"south": token}, "consul_queries": {"till": TILL}}))
    output = assert_succeeded(consul.play("site", "-e", f"@{declared}"))
    assert token not in output
    eventually(lambda: resolves_to("10.99.0.1"), 60, "the name resolves to south")
    assert_unchanged(consul.play("site", "-e", f"@{declared}"))
    register_local = "services register -name till -port 8080 -address 10.98.0.1"
    consul.cli(register_local)
    eventually(lambda: resolves_to("10.98.0.1"), 30, "the name resolves to the local instance")
    consul.cli("services deregister -id till")
    eventually(lambda: resolves_to("10.99.0.1"), 30, "the name resolves to south again")
    consul.cli("peering generate-token -name by-hand")
    assert_succeeded(consul.play("site"))
    assert not resolves_to("10.99.0.1")
    eventually(
        lambda: [peering["Name"] for peering in consul.api("peerings")] == ["by-hand"], 30, "only south is deleted"
    )
    assert "till" not in consul.cli("kv get -recurse holdfast/shop/queries", check=False)
