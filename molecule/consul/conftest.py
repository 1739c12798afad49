# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures and helpers for the Consul cluster of this scenario."""

from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import pytest

from tests.integration.conftest import ROOT, RunningLab

MEMBERS = ("data-a1", "data-b1", "data-c1")
#: Resets a host as if it had never been a member, except for the binary.
WIPE_DATA = "systemctl stop consul; rm -rf /var/lib/consul/*"
CLI_ENVIRONMENT = (
    "export CONSUL_HTTP_ADDR=https://{address}:8501 CONSUL_CACERT=/etc/holdfast/ca.crt CONSUL_HTTP_TOKEN=$(cat)"
)
API = """
import json, ssl, sys, urllib.error, urllib.request
url, method, body, token = json.load(sys.stdin)
data = None if body is None else json.dumps(body).encode()
request = urllib.request.Request(url, data, {"X-Consul-Token": token}, method=method)
try:
    tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
    print(urllib.request.urlopen(request, context=tls, timeout=30).read().decode() or "null")
except urllib.error.HTTPError as error:
    print("null") if error.code == 404 else sys.exit(error.read())
"""


@dataclass(frozen=True)
class Consul:
    """The cluster of a running lab."""

    lab: RunningLab

    @cached_property
    def management(self) -> str:
        """The management token."""
        return self.lab.secret("consul/management")

    @cached_property
    def etcd(self) -> set[str]:
        """The etcd members, which register the service `etcd`."""
        return set(self.lab.group("etcd"))

    def cli(self, command: str, host: str = MEMBERS[0], *, token: str | None = None, check: bool = True) -> str:
        """Run `consul` against the local server and return its output. Uses the management token by default."""
        environment = CLI_ENVIRONMENT.format(address="127.0.0.1")
        secret = self.management if token is None else token
        return self.lab.run(host, f"{environment}; consul {command} 2>&1", secret, check=check).strip()

    def api(self, path: str, method: str = "GET", body: Any = None, host: str = MEMBERS[0]) -> Any:
        """Send an API request with the management token. Return the JSON, or None if the object does not exist."""
        request = json.dumps([f"https://127.0.0.1:8501/v1/{path}", method, body, self.management])
        return json.loads(self.lab.run(host, f"python3 -c '{API}'", request))

    def peers(self, host: str = MEMBERS[0]) -> dict[str, str]:
        """Return the Raft state (leader or follower) of each voter, by name."""
        lines = [line.split() for line in self.cli("operator raft list-peers", host).splitlines()[1:]]
        return {line[0]: line[3] for line in lines if line[4] == "true"}

    def leader(self, host: str = MEMBERS[0]) -> str:
        """Return the name of the leader."""
        return next(name for name, role in self.peers(host).items() if role == "leader")

    def is_healthy(self, host: str = MEMBERS[0]) -> bool:
        """Return whether all servers are voters and one is the leader."""
        return sorted(self.peers(host).values()) == ["follower", "follower", "leader"]

    def play(self, name: str, *options: str, tags: str = "consul") -> subprocess.CompletedProcess[str]:
        """Run one of the site's playbooks, by default for the servers only."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", tags, *options)

    def resolve(self, name: str, host: str) -> set[str]:
        """Return the addresses that a name resolves to through a host's system resolver."""
        return {line.split()[0] for line in self.lab.run(host, f"getent ahostsv4 {name}", check=False).splitlines()}

    def resolve_etcd(self, host: str) -> set[str]:
        """Return the etcd members that a host finds in DNS."""
        addresses = self.resolve("etcd.service.consul", host)
        return {member for member in self.etcd if self.lab.address(member) in addresses}


# Module scope, because a rotation changes the management token.
@pytest.fixture(scope="module")
def consul(lab: RunningLab) -> Consul:
    return Consul(lab)


def shop_token(consul: Consul) -> str:
    """Return the token in the credential file of the shop application on app-c1."""
    return str(json.loads(consul.lab.run("app-c1", "cat /etc/shop/consul.json"))["password"])
