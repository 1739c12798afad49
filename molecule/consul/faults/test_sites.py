# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Another site, with a Consul of its own: a name leads there when nobody serves here."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from molecule.consul.conftest import Consul
from tests.runs import good, unchanged
from tests.waiting import eventually

HOST = "app-c1"
SOUTH = "CONSUL_HTTP_ADDR=http://127.0.0.1:18500 consul"
#: Beside the site's own agent of this host, with ports of its own.
PORTS = (
    "ports {http = 18500, https = -1, grpc = -1, grpc_tls = 18503, "
    "server = 18300, serf_lan = 18301, serf_wan = -1, dns = -1}"
)
TILL = {"Service": {"Service": "till", "OnlyPassing": True, "Failover": {"Targets": [{"Peer": "south"}]}}}


@pytest.fixture
def token(consul: Consul) -> Iterator[str]:
    """What the other site gives to this one."""
    lab = consul.lab
    agent = "agent -server -bootstrap-expect 1 -datacenter south -node south -data-dir /var/tmp/south -client 127.0.0.1"
    address = lab.address(HOST)
    open_to_others = f"-bind {address} -hcl 'addresses {{grpc_tls = \"{address}\"}}'"
    settings = f"{open_to_others} -hcl 'connect {{enabled = true}}' -hcl '{PORTS}'"
    lab.run(HOST, f"systemd-run -q --collect --unit=south consul {agent} {settings}")
    try:
        eventually(lambda: "south" in lab.run(HOST, f"{SOUTH} operator raft list-peers", check=False), 30, "it leads")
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


def test_a_name_leads_to_another_site_when_nobody_serves_here(consul: Consul, token: str, tmp_path: Path) -> None:
    def leads_to(address: str) -> bool:
        found = consul.lab.run("data-b1", "getent ahostsv4 till.query.consul", check=False)
        return {line.split()[0] for line in found.splitlines()} == {address}

    declared = tmp_path / "declared.json"
    declared.write_text(json.dumps({"consul_peers": {"south": token}, "consul_queries": {"till": TILL}}))
    done = good(consul.play("site", "-e", f"@{declared}"))
    assert token not in done
    eventually(lambda: leads_to("10.99.0.1"), 60, "the name leads to the south")
    unchanged(consul.play("site", "-e", f"@{declared}"))
    here = "services register -name till -port 8080 -address 10.98.0.1"
    consul.cli(here)
    eventually(lambda: leads_to("10.98.0.1"), 30, "the name leads to who serves here")
    consul.cli("services deregister -id till")
    eventually(lambda: leads_to("10.99.0.1"), 30, "the name leads to the south again")
    consul.cli("peering generate-token -name by-hand")
    good(consul.play("site"))
    assert not leads_to("10.99.0.1")
    eventually(lambda: [one["Name"] for one in consul.api("peerings")] == ["by-hand"], 30, "only south is deleted")
    assert "till" not in consul.cli("kv get -recurse holdfast/shop/queries", check=False)
