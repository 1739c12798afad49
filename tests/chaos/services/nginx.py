# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos tests for nginx: a client requests a backend by host name, and the access logs show the served requests."""

from __future__ import annotations

import http.client
import socket
import ssl
from base64 import b64encode
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any, ClassVar

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import Service

#: The limits that Holdfast guarantees during a zone failure.
ZONE = Limits(gap=5.0)
#: Prometheus accepts any label name.
PATH = "/api/v1/label/chaos_RUN_NUMBER/values"


def probe_error(address: str, port: int, name: str) -> str:
    """Return why an address does not respond with Prometheus' login challenge, or an empty string if it does."""
    tls = ssl.create_default_context()
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE  # the clients verify the certificate
    try:
        with socket.create_connection((address, port), timeout=3) as plain:
            connection = http.client.HTTPConnection(name)
            connection.sock = tls.wrap_socket(plain, server_hostname=name)
            connection.request("GET", "/-/ready")
            status = connection.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return str(error) or "no response"
    return "" if status == http.client.UNAUTHORIZED else f"status {status}"


class Nginx(Service):
    """Hosts in all zones with the same sites, and Prometheus as the backend."""

    name = "nginx"
    client = Path(__file__).with_name("nginx_client.py")
    rate = 40.0
    port: ClassVar[int] = 443
    log: ClassVar[str] = "/var/log/nginx/access.log"

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group(self.name)

    @cached_property
    def servers(self) -> Sequence[str]:
        """The backend hosts."""
        return self.lab.group("prometheus")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [host for host in (*self.servers, *self.members) if host not in self.members] or self.members

    @cached_property
    def _settings(self) -> Mapping[str, Any]:
        user = self.lab.evaluate("lookup('holdfast.platform.user', 'prometheus/web', 'admin')")
        login = b64encode(f"{user}:{self.lab.secret('prometheus/web')}".encode()).decode()
        return {
            "hosts": [self.lab.address(member) for member in self.members],
            "port": self.port,
            "name": f"prometheus.{self.lab.evaluate('site_domain')}",
            "ca": "/etc/holdfast/ca.crt",
            "authorization": f"Basic {login}",
            "timeout": 1,
        }

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - the client needs only Python
        return {**self._settings, "path": PATH.replace("RUN", run)}

    def leader(self) -> str:
        """Return the first member, because there is no leader."""
        return self.members[0]

    def sync_problem(self) -> str:
        """Describe the first proxy or backend that does not respond correctly, or return an empty string."""
        name = self._settings["name"]
        for host in self.members:
            if reason := probe_error(self.lab.address(host), self.port, name):
                return f"{host}: {reason}"
        for host in self.servers:
            if reason := probe_error(self.lab.address(host), 9090, name):
                return f"Prometheus on {host}: {reason}"
        return ""

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the numbers of the requests that any member logged as successful."""
        prefix = PATH.replace("RUN", run).partition("NUMBER")[0]
        find = (
            rf"""grep -F '"path":"{prefix}' {self.log} | grep -F '"status":200' | grep -oP 'chaos_{run}_\K\d+'; true"""
        )
        return {"all": sorted({int(number) for host in self.members for number in self.lab.run(host, find).split()})}


#: Also kills the workers.
KILL = "systemctl kill -s KILL nginx; systemctl start nginx"

SERVICE = Nginx
Nginx.faults = {**faults.zone_faults(ZONE), **faults.server_faults("nginx", ZONE, kill=KILL)}
