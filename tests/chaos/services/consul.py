# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consul adapter for the chaos tests: the client, the leader, the in-sync check, and the keys on each server."""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any, ClassVar

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError

#: The limits that Holdfast guarantees for a zone loss.
ZONE = Limits(gap=5.0)
#: Queries the local server. Standard input: the API path and the token.
QUERY_SCRIPT = """
import json, ssl, sys, urllib.request
path, token = json.load(sys.stdin)
request = urllib.request.Request(f"https://127.0.0.1:8501/v1/{path}", headers={"X-Consul-Token": token})
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
print(urllib.request.urlopen(request, timeout=5, context=tls).read().decode())
"""


class Consul(Service):
    """One cluster, with a server in each zone."""

    name = "consul"
    client = Path(__file__).with_name("consul_client.py")

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("consul")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [*self.lab.group("tier_app"), *self.members]

    @cached_property
    def _token(self) -> str:
        return self.lab.secret("consul/management")

    def api(self, host: str, path: str) -> Any:
        """Query a server with the management token. Return None if it is unreachable or the object does not exist."""
        command = f"python3 -c {shlex.quote(QUERY_SCRIPT)} 2>/dev/null"
        return json.loads(self.lab.run(host, command, json.dumps([path, self._token]), check=False) or "null")

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - the client needs only Python
        return {
            "hosts": [self.lab.address(member) for member in self.members],
            "port": 8501,
            "ca": "/etc/holdfast/ca.crt",
            "timeout": 2,
            "token": self._token,
            "run": run,
        }

    def leader(self) -> str:
        for host in self.members:
            address = str(self.api(host, "status/leader") or "").partition(":")[0]
            if matching := [member for member in self.members if self.lab.address(member) == address]:
                return matching[0]
        raise LabError("no server reports a leader")

    def sync_problem(self) -> str:
        for host in self.members:
            if not self.api(host, "status/leader"):
                return f"{host} has no leader"
        servers = (self.api(self.members[0], "operator/autopilot/health") or {}).get("Servers") or ()
        healthy = {server["Name"] for server in servers if server["Healthy"] and server["Voter"]}
        unhealthy = [host for host in self.members if host not in healthy]
        return f"{', '.join(unhealthy)} is not a voter, or lags behind the leader" if unhealthy else ""

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the numbers that each server stores locally. Stale reads bypass the leader."""
        keys = {host: self.api(host, f"kv/chaos/{run}/?keys&stale") or () for host in self.members}
        return {host: [int(key.rpartition("/")[2]) for key in names] for host, names in keys.items()}


class ControllerRestart(faults.ControllerRestart):
    limits = Limits(gap=5.0, in_sync=None)
    unit = "consul"
    setting: ClassVar[Mapping[str, Any]] = {"consul_settings": {"log_level": "INFO"}}


class FullDisk(faults.FullDisk):
    limits = Limits(gap=10.0)
    unit = "consul"


SERVICE = Consul
Consul.faults = {
    **faults.zone_faults(ZONE),
    **faults.server_faults("consul", ZONE),
    "power-loss": faults.PowerLoss,
    "full-disk": FullDisk,
    "controller-restart": ControllerRestart,
}
