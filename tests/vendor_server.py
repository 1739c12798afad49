# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A vendor on loopback with real TLS: release downloads, and an image registry with anonymous tokens."""

from __future__ import annotations

import hashlib
import io
import json
import ssl
import struct
import tarfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

INDEX = "application/vnd.oci.image.index.v1+json"
MACHINES = {"amd64": 62, "arm64": 183}
LOCK = """\
---
# Reviewed by the platform team.
go: 1.26.8

artifacts:
  demo:
    version: {version}    # see the release notes first
    variable: demo_version
    install: [demo]
    release:
      url: https://{address}/v{{version}}/{{architecture}}/demo.tgz
      checksum: https://{address}/v{{version}}/{{architecture}}/sums
      member: "bin/{{program}}"
    build: {{binaries: {{demo: ./programs/pause}}}}
    images:
      demo: {{reference: "{address}/team/demo:v{{version}}"}}
  homemade:
    version: 1.0.0
    install: [homemade]
    build: {{binaries: {{homemade: ./programs/pause}}}}
"""


def binary(architecture: str, content: str) -> bytes:
    """Return an ELF header followed by the content."""
    return b"\x7fELF\x02\x01" + bytes(12) + struct.pack("<H", MACHINES[architecture]) + content.encode()


@dataclass
class Vendor:
    """files: the body for each path. challenge: replaces the registry's WWW-Authenticate header."""

    address: str = ""
    files: dict[str, bytes] = field(default_factory=dict)
    challenge: str = ""

    def lock(self, version: str = "1.0.0") -> str:
        """Return a lock file with this vendor's artifact `demo`, and `homemade`, which has no release."""
        return LOCK.format(address=self.address, version=version)

    def publish(self, version: str, content: str = "original") -> dict[str, str]:
        """Publish or replace a version, and return its pins."""
        pins = {}
        for architecture in MACHINES:
            packed, program = io.BytesIO(), binary(architecture, f"{content} {version}")
            with tarfile.open(fileobj=packed, mode="w:gz") as archive:
                entry = tarfile.TarInfo("bin/demo")
                entry.size = len(program)
                archive.addfile(entry, io.BytesIO(program))
            directory, checksum = f"/v{version}/{architecture}", hashlib.sha256(packed.getvalue()).hexdigest()
            self.files[f"{directory}/demo.tgz"] = packed.getvalue()
            self.files[f"{directory}/sums"] = f"{checksum} *demo.tgz\n".encode()
            pins[f"https://{self.address}{directory}/demo.tgz"] = f"sha256:{checksum}"
        index = json.dumps({"schemaVersion": 2, "mediaType": INDEX, "annotations": {content: version}}).encode()
        self.files[f"/v2/backend/team/demo/manifests/v{version}"] = index
        return pins | {f"{self.address}/team/demo:v{version}": f"sha256:{hashlib.sha256(index).hexdigest()}"}

    def respond(self, path: str, accept: str, authorization: str) -> tuple[int, dict[str, str], bytes]:
        """Return status, headers and body. The registry redirects to a backend, which requires a token."""
        if path == "/token?service=vendor&scope=repository%3Ateam%2Fdemo%3Apull":
            return 200, {}, b'{"token": "anonymous"}'
        if path.startswith("/v2/team/"):
            return 307, {"Location": path.replace("/v2/", "/v2/backend/")}, b""
        if path.startswith("/v2/") and authorization != "Bearer anonymous":
            bearer = f'Bearer realm="https://{self.address}/token",service="vendor",scope="repository:team/demo:pull"'
            return 401, {"WWW-Authenticate": self.challenge or bearer}, b""
        if path not in self.files or (path.startswith("/v2/") and INDEX not in accept):
            return 404, {}, b""
        return 200, {}, self.files[path]


@contextmanager
def running(certificate: Path) -> Iterator[Vendor]:
    """Serve a vendor. `certificate` has the certificate for 127.0.0.1 and its key."""
    vendor = Vendor()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:  # noqa: N802 - the library's name
            request = (self.headers.get(name, "") for name in ("Accept", "Authorization"))
            status, headers, body = vendor.respond(self.path, *request)
            self.send_response(status)
            for name, value in {**headers, "Content-Length": str(len(body))}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:
            pass

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        vendor.address = f"127.0.0.1:{server.server_address[1]}"
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield vendor
        finally:
            server.shutdown()
