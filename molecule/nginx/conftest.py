# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An external client for the nginx hosts."""

from __future__ import annotations

import http.client
import json
import socket
import ssl
import subprocess
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from tests.integration.conftest import ROOT, RunningLab

#: Echoes the request on ports 8098 and 8099. Some paths misbehave; /run/echo.log has a line for each request.
ECHO = """
import http.server, json, ssl, sys, threading, time
class Echo(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with open("/run/echo.log", "a") as log:
            print(self.path, file=log)
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path == "/crash":
            return
        if self.path == "/late":
            time.sleep(3)
        address, port = self.connection.getsockname()
        body = json.dumps({"path": self.path, "address": address, "port": port, **self.headers}).encode()
        self.send_response(503 if self.path == "/busy" else 200)
        for number in range({"/login": 3, "/huge": 20}.get(self.path, 0)):
            self.send_header("Set-Cookie", f"part{number}={'x' * 2000}")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
    do_POST = do_GET
for listener in sys.argv[1:] or ["127.0.0.1:8098", "127.0.0.1:8099"]:
    address, port, *pem = listener.split(":")
    server = http.server.ThreadingHTTPServer((address, int(port)), Echo)
    if pem:
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*pem)
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever).start()
"""


@dataclass(frozen=True)
class Response:
    """An HTTP response."""

    status: int
    headers: dict[str, str]
    body: str

    @property
    def echo(self) -> dict[str, str]:
        """The request as the backend received it."""
        return {name.lower(): value for name, value in json.loads(self.body).items()}


@dataclass(frozen=True)
class Edge:
    """A client for the nginx hosts that runs on the test machine."""

    lab: RunningLab
    hosts: list[str]
    domain: str
    trust: ssl.SSLContext = field(repr=False)

    def get(
        self, host: str, name: str, path: str, login: tuple[str, str] | None = None, body: bytes = b"", **more: str
    ) -> Response:
        """Request a path of a site from one host, with POST if there is a body. Keyword arguments are headers."""
        server = f"{name}.{self.domain}"
        headers = {"Host": server, **more}
        if login:
            headers["Authorization"] = f"Basic {b64encode(':'.join(login).encode()).decode()}"
        plain = socket.create_connection((self.lab.address(host), 443), timeout=10)
        connection = http.client.HTTPConnection(server)
        connection.sock = self.trust.wrap_socket(plain, server_hostname=server)
        try:
            connection.request("POST" if body else "GET", path, body or None, headers)
            response = connection.getresponse()
            return Response(response.status, {k.lower(): v for k, v in response.getheaders()}, response.read().decode())
        finally:
            connection.close()

    def deploy(self, **variables: Any) -> subprocess.CompletedProcess[str]:
        """Run the role on the first host, with these variables."""
        options = ("--tags", "nginx", "--limit", self.hosts[0], "-e", json.dumps(variables))
        return self.lab.play(ROOT / "playbooks/site.yml", *options)


@pytest.fixture(scope="session")
def edge(lab: RunningLab) -> Edge:
    """The nginx hosts."""
    hosts = lab.group("nginx")
    trust = ssl.create_default_context(cadata=lab.run(hosts[0], "cat /etc/holdfast/ca.crt"))
    return Edge(lab, hosts, str(lab.evaluate("site_domain")), trust)


@pytest.fixture(scope="session")
def office(edge: Edge) -> Iterator[Edge]:
    """The nginx hosts, with files and backends for the `office` site."""
    for host in edge.hosts:
        edge.lab.run(host, "mkdir -p /srv/office && cd /srv/office && echo start >index.html && echo 'x = 1' >a.js")
        edge.lab.run(host, "cat >/run/echo.py && systemd-run -q --unit=test-echo python3 /run/echo.py", ECHO)
    try:
        yield edge
    finally:
        for host in edge.hosts:
            edge.lab.run(host, "systemctl stop test-echo; rm -rf /run/echo.py /srv/office")
