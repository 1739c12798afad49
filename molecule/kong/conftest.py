# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An external client for the Kong hosts, and test backends on each host."""

from __future__ import annotations

import http.client
import json
import random
import socket
import ssl
import subprocess
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from tests.background import background
from tests.http_load import continuous_requests
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

PORTS = (8098, 8099)
#: Responds with its port and the request's path and headers.
SERVER = """
import http.server, json, sys
class Server(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_GET(self):
        headers = {name.lower(): value for name, value in self.headers.items()}
        body = json.dumps({"port": sys.argv[1], "path": self.path, **headers}).encode()
        if self.path == "/crash":
            self.close_connection = True
            return
        self.send_response(503 if self.path == "/busy" else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
    do_POST = do_GET
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Server).serve_forever()
"""
#: Calls the Admin API with the member's certificate.
ADMIN = """
import json, ssl, sys, urllib.request
method, url, body = json.load(sys.stdin)
pki = "/etc/holdfast/pki/kong/"
tls = ssl.create_default_context(cafile=pki + "ca.crt")
tls.load_cert_chain(pki + "kong.crt", pki + "kong.key")
data = None if body is None else json.dumps(body).encode()
request = urllib.request.Request(url, data, {"Content-Type": "application/json"}, method=method)
print(urllib.request.urlopen(request, context=tls, timeout=30).read().decode() or "null")
"""


@dataclass(frozen=True)
class Response:
    """An HTTP response."""

    status: int
    body: str

    @property
    def echo(self) -> dict[str, str]:
        """The request as the backend received it."""
        request: dict[str, str] = json.loads(self.body)
        return request


@dataclass(frozen=True)
class Gateway:
    """A client for the Kong hosts that runs on the test machine."""

    lab: RunningLab
    hosts: list[str]
    trust: ssl.SSLContext = field(repr=False)
    #: The failed connections of `request_with_failover`, by type of error.
    failed_connections: Counter[str] = field(default_factory=Counter, repr=False)

    def get(self, host: str, name: str, path: str = "/", headers: Mapping[str, str] | None = None) -> Response:
        """Request a path of a virtual host from one Kong host."""
        server = f"{name}.gate.internal"
        plain = socket.create_connection((self.lab.address(host), 8443), timeout=10)
        connection = http.client.HTTPConnection(server)
        connection.sock = self.trust.wrap_socket(plain, server_hostname=server)
        try:
            connection.request("GET", path, headers={"Host": server, **(headers or {})})
            response = connection.getresponse()
            return Response(response.status, response.read().decode())
        finally:
            connection.close()

    def office(self, host: str, path: str = "/", key: str = "") -> Response:
        """Request a path of the `office` service, with an optional API key."""
        return self.get(host, "office", path, {"apikey": key} if key else {})

    def request_with_failover(self, key: str) -> int:
        """Send a request like a browser: try the next address if the connection fails before a response."""
        for host in random.sample(self.hosts, len(self.hosts)):
            try:
                return self.office(host, "/", key).status
            except (ConnectionRefusedError, ConnectionResetError, ssl.SSLEOFError) as error:
                self.failed_connections[type(error).__name__] += 1
        return 0

    def key(self, consumer: str = "office") -> str:
        """Return a consumer's API key, as its application would read it."""
        return self.lab.credential(f"kong/{consumer}")[1]

    def admin(self, host: str, path: str, body: Any = None, method: str = "") -> Any:
        """Call the Admin API of a host as root."""
        request = [method or ("GET" if body is None else "POST"), f"https://127.0.0.1:8444{path}", body]
        return json.loads(self.lab.run(host, f"python3 -c '{ADMIN}'", json.dumps(request)))

    def config_hashes(self) -> set[str]:
        """Return the hashes of the configurations that the members have loaded."""
        return {str(self.admin(host, "/status")["configuration_hash"]) for host in self.hosts}

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run one of the site's playbooks for Kong only."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", "kong", *options)


@pytest.fixture(scope="session")
def gate(lab: RunningLab) -> Iterator[Gateway]:
    """The Kong hosts, each with two backends."""
    hosts = lab.group("kong")
    gateway = Gateway(lab, hosts, ssl.create_default_context(cadata=lab.run(hosts[0], "cat /etc/holdfast/ca.crt")))
    for host in hosts:
        lab.run(host, "cat >/run/behind.py", SERVER)
        for port in PORTS:
            lab.run(host, f"systemd-run -q --unit=test-{port} python3 /run/behind.py {port}")
    key = gateway.key()
    eventually(
        lambda: {gateway.office(host, "/", key).status for host in hosts} == {200}, 30, "the backends are healthy"
    )
    try:
        yield gateway
    finally:
        for host in hosts:
            lab.run(host, "systemctl stop 'test-80*'; rm -f /run/behind.py")


DECK = """
_format_version: "3.0"
services:
  - name: imported
    url: http://127.0.0.1:8098
    routes: [{hosts: [office.gate.internal], paths: [/imported], plugins: [{name: key-auth}]}]
consumers:
  - username: imported
    keyauth_credentials:
      - key: ${{ env "DECK_KEY" }}
"""


def assert_deck_file_is_served(gate: Gateway, directory: Path) -> None:
    """Add a decK file and remove it again. Its route is never served without a key."""
    (directory / "kong.yml").write_text(DECK, encoding="utf-8")
    variables = {"kong_deck_files": [str(directory / "kong.yml")], "kong_deck_env": {"DECK_KEY": "Key-Of-The-File"}}
    with continuous_requests(gate.hosts, lambda member: gate.office(member, "/imported").status) as statuses:
        assert "Key-Of-The-File" not in assert_succeeded(gate.play("site", "--diff", "-e", json.dumps(variables)))
        assert gate.office(gate.hosts[0], "/imported/x", "Key-Of-The-File").echo["path"] == "/x"
        assert_unchanged(gate.play("site", "-e", json.dumps(variables)))
        assert_succeeded(gate.play("site"))
    assert set(statuses) == {401}, statuses
    assert gate.office(gate.hosts[0], "/imported/x", "Key-Of-The-File").status == 401


def rotate_key_under_load(gate: Gateway, *options: str) -> None:
    """Rotate an API key while clients send requests with the key that is current at the time."""
    old_key, keys = gate.key(), [gate.key()]

    def follow_key(done: Event) -> None:
        while not done.wait(1):
            keys.append(gate.key())

    # 200 requests per second on an idle machine.
    with continuous_requests(gate.hosts * 3, lambda member: gate.office(member, "/", keys[-1]).status) as statuses:
        with background(follow_key):
            assert_succeeded(gate.lab.make("rotate", "SECRET=kong/office", *options))
        keys.append(gate.key())
    assert keys[-1] != old_key
    assert set(statuses) == {200}, statuses
    assert {gate.office(host, "/", old_key).status for host in gate.hosts} == {401}
