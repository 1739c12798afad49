# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three virtual IPs in one site, with an HTTPS check of nginx, a TCP check and an HTTP check."""

from __future__ import annotations

import http.client
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
import yaml

from molecule.nginx.conftest import Edge
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually

HOSTS = ("edge-a1", "watch-a1", "edge-b1")


def addresses(edge: Edge) -> tuple[str, str, str]:
    """Return two free addresses in zone a and one in zone b. A lab may move the site's networks."""
    a, b = (edge.lab.address(host).rpartition(".")[0] for host in ("edge-a1", "edge-b1"))
    return f"{a}.200", f"{a}.201", f"{b}.200"


@pytest.fixture
def options(edge: Edge, tmp_path: Path) -> Iterator[tuple[str, ...]]:
    """The ansible-playbook options that add the keepalived service to the hosts."""
    inventory = tmp_path / "keepalived.yml"
    web, queue, other = addresses(edge)
    zone_a = {
        "keepalived_address": f"{web}/24",
        "keepalived_port": 443,  # watch-a1 has no nginx, so this check fails there
        "keepalived_ca": "/etc/holdfast/ca.crt",
        "keepalived_instances": {"queue": {"address": f"{queue}/24", "router_id": 65, "check": "tcp", "port": 8200}},
        "base_firewall_flows": [{"port": 8200, "protocol": "tcp", "sources": [*map(edge.lab.address, HOSTS)]}],
        "nginx_names": [web],
    }
    zone_b = {
        "keepalived_address": f"{other}/24",
        "keepalived_router_id": 66,
        "keepalived_check": "http",
        "keepalived_port": 80,
    }
    group = {"hosts": dict(zip(HOSTS, (zone_a, zone_a, zone_b), strict=True)), "vars": {"keepalived_path": "/-/ready"}}
    inventory.write_text(yaml.safe_dump({"keepalived": group}), encoding="utf-8")
    for host in HOSTS:
        edge.lab.run(host, "systemd-run -q --unit=test-queue -p WorkingDirectory=/mnt python3 -m http.server 8200")
    yield ("-i", str(inventory), "--limit", ",".join(HOSTS))
    for host in HOSTS:
        edge.lab.run(host, "systemctl stop test-queue; systemctl disable --now keepalived", check=False)


def holders(edge: Edge, address: str) -> list[str]:
    """Return the hosts that hold an address."""
    return [host for host in HOSTS if edge.lab.run(host, f"ip -4 -o address show to {address}")]


def test_each_virtual_ip_has_its_own_election(edge: Edge, options: tuple[str, ...]) -> None:
    web, queue, other = addresses(edge)
    assert_succeeded(edge.lab.play(ROOT / "playbooks/site.yml", *options, "--tags", "base,nginx,keepalived"))
    eventually(lambda: [len(holders(edge, vip)) for vip in (web, queue, other)] == [1, 1, 1], 30, "one holder each")
    with closing(http.client.HTTPSConnection(web, context=edge.trust, timeout=5)) as connection:
        connection.request("GET", "/-/ready")
        assert connection.getresponse().read() == b"ready\n"
    assert_succeeded(edge.lab.play(ROOT / "playbooks/verify.yml", *options, "--tags", "keepalived"))

    (first,) = holders(edge, queue)
    (second,) = {"edge-a1", "watch-a1"} - {first}
    edge.lab.run(first, "systemctl stop test-queue")
    eventually(lambda: holders(edge, queue) == [second], 30, "the address has failed over")
    assert (holders(edge, web), holders(edge, other)) == (["edge-a1"], ["edge-b1"])
