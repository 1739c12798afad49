# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A virtual IP (VIP) shared by two hosts on one network, behind the firewall of the base role."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

HOLDERS = ("data-b1", "spare-b1")
CLIENT = "backup-b1"
SERVER = """
import http.server, ssl
server = http.server.HTTPServer(("", 8443), http.server.SimpleHTTPRequestHandler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/run/shared.pem")
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
"""
REQUEST_SCRIPT = """
import ssl, sys, urllib.request
context = ssl.create_default_context(cafile="/run/shared.pem")
print(urllib.request.urlopen(sys.argv[1], timeout=1, context=context).status)
"""


class VirtualIp:
    """The VIP, and an inventory in which two hosts share it for a test service."""

    def __init__(self, lab: RunningLab, inventory: Path) -> None:
        self.lab, self.inventory = lab, inventory
        self.address = lab.address(HOLDERS[0]).rpartition(".")[0] + ".200"
        sources = [lab.address(host) for host in (*HOLDERS, CLIENT)]
        variables = {
            "keepalived_address": f"{self.address}/24",
            "keepalived_port": 8443,
            "keepalived_path": "/",
            "keepalived_ca": "/run/shared.pem",
            "base_firewall_flows": [{"port": 8443, "protocol": "tcp", "sources": sources}],
        }
        group = {"hosts": dict.fromkeys(HOLDERS), "vars": variables}
        inventory.write_text(yaml.safe_dump({"keepalived": group}), encoding="utf-8")

    def serve(self) -> None:
        """Start the service on both hosts with the same certificate."""
        names = ",".join(f"IP:{address}" for address in (self.address, *map(self.lab.address, HOLDERS)))
        key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout -"
        certificate = self.lab.run(CLIENT, f"openssl req -x509 -subj /CN=x -addext subjectAltName={names} {key}")
        for host in (*HOLDERS, CLIENT):
            self.lab.run(host, "cat > /run/shared.pem", certificate)
        for host in HOLDERS:
            self.lab.run(host, "cat > /run/shared.py", SERVER)
            self.start_service(host)

    def start_service(self, host: str) -> None:
        """Start the service on a host."""
        self.lab.run(host, "systemd-run --quiet --unit=shared python3 /run/shared.py")

    def play(self, playbook: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run a playbook on the hosts that share the VIP."""
        return self.lab.play(ROOT / playbook, "-i", str(self.inventory), "--limit", ",".join(HOLDERS), *options)

    def holder(self, *but: str) -> str:
        """Wait up to a minute until exactly one host, not in `but`, holds the VIP and responds. Return that host."""
        show_address, request = f"ip -4 -o address show to {self.address}", f"python3 - https://{self.address}:8443/"

        def held() -> str:
            holders = [
                host for host in HOLDERS if self.lab.run(host, show_address, check=False)
            ]  # a dead host returns nothing
            assert len(holders) == 1 and holders[0] not in but, f"the VIP is held by {holders}"
            return holders[0] if self.lab.run(CLIENT, request, REQUEST_SCRIPT, check=False) else ""

        return str(eventually(held, 60, f"{self.address} responds", 0.1))

    def ready(self, host: str) -> None:
        """Wait until keepalived makes a host eligible for the VIP after its service has recovered."""
        last = "journalctl --unit keepalived --output cat --grep 'Entering .* STATE' --lines 1"
        eventually(lambda: "BACKUP" in self.lab.run(host, last), 30, f"{host} is eligible for the VIP")


@pytest.fixture
def shared(lab: RunningLab, tmp_path: Path) -> Iterator[VirtualIp]:
    yield VirtualIp(lab, tmp_path / "shared.yml")
    for host in HOLDERS:
        lab.run(host, "apt-get purge -y keepalived; rm -rf /var/lib/holdfast/bundles/keepalived", timeout=120)
        lab.run(host, "systemctl stop shared", check=False)


def test_vip_fails_over_to_a_healthy_host(lab: RunningLab, shared: VirtualIp) -> None:
    shared.serve()
    assert_succeeded(shared.play("molecule/base/converge.yml"))
    site = ("playbooks/site.yml", "--tags", "keepalived")
    assert_succeeded(shared.play(*site, "--check"))
    assert_succeeded(shared.play(*site))
    shared.holder()
    assert_unchanged(shared.play(*site))
    assert_unchanged(shared.play(*site, "--check"))
    assert_succeeded(shared.play("playbooks/verify.yml", "--tags", "keepalived"))

    for _ in HOLDERS:  # each host recovers once; with preemption, the higher-priority host would take the VIP back
        first = shared.holder()
        started = time.monotonic()
        lab.run(first, "systemctl stop shared")
        second = shared.holder(first)
        print(f"service stopped: the VIP responds again after {time.monotonic() - started:.1f} s")
        shared.start_service(first)
        shared.ready(first)
        time.sleep(5)  # preemption would take less than 4 s: three advertisements plus the skew time (RFC 9568, 6.1)
        assert shared.holder() == second, "a recovered host must not preempt a healthy VIP holder"
    started = time.monotonic()
    lab.stop(second)
    try:
        shared.holder(second)
        print(f"host down: the VIP responds again after {time.monotonic() - started:.1f} s")
    finally:
        lab.start(second)
