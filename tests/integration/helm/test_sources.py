# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Charts and manifests from servers, here on loopback with a CA of their own."""

from __future__ import annotations

import base64
import hashlib
import json
import ssl
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from tests.integration.helm.conftest import Site

LOGIN = {"username": "reader", "password": "a password"}


class Files(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        expected = "Basic " + base64.b64encode(":".join(LOGIN.values()).encode()).decode()
        if self.path.startswith("/charts/") and self.headers.get("Authorization") != expected:
            self.send_error(401)
        else:
            super().do_GET()


@dataclass
class Server:
    url: str
    directory: Path
    ca: str


@pytest.fixture
def server(site: Site) -> Iterator[Server]:
    certificates, directory = site.cluster.directory, site.directory / "served"
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificates / "server.crt", certificates / "server.key")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Files, directory=directory)) as web:
        web.socket = context.wrap_socket(web.socket, server_side=True)
        threading.Thread(target=web.serve_forever, daemon=True).start()
        yield Server(f"https://127.0.0.1:{web.server_port}", directory, str(certificates / "ca.crt"))
        web.shutdown()


def test_a_chart_is_pulled_by_version_and_digest_and_only_for_a_change(site: Site, server: Server) -> None:
    site.helm("package", "web", "--destination=served/charts")
    site.helm("repo", "index", "served/charts")
    archive = server.directory / "charts/web-1.0.0.tgz"
    digest = f"sha256:{hashlib.sha256(archive.read_bytes()).hexdigest()}"
    web = site.web(repository=f"{server.url}/charts", version="1.0.0", digest=digest, **LOGIN)
    assert site.actions(web=web, ca=server.ca) == {"web": "installed"}

    for wrong, message in [
        ({"version": "1.0.1"}, "web 1.0.1: .*not found"),
        ({"chart": "wbe"}, "wbe 1.0.0: .*not found"),
        ({"digest": f"sha256:{'0' * 64}"}, f"its digest is {digest}"),
        ({"password": "wrong", "values": {"text": "new"}}, "401"),
    ]:
        with pytest.raises(Failed, match=f"kubernetes_apps_releases.web: cannot download the chart: .*{message}"):
            site.run(web=web | wrong, ca=server.ca)

    archive.rename(site.directory / "web.tgz")
    assert site.actions(web=web, ca=server.ca) == {}
    assert site.history() == ["deployed"]
    assert site.actions(web=site.web(chart="web.tgz")) == {"web": "upgraded"}


def test_a_manifest_is_verified_and_downloaded_once(
    site: Site, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", server.ca)
    text = json.dumps(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}, "data": {"text": "remote"}}
    )
    site.write("served/web.yaml", text)

    def declared(checksum: str) -> dict[str, object]:
        return {"namespace": site.namespace, "manifests": [{"url": f"{server.url}/web.yaml", "sha256": checksum}]}

    checksum = hashlib.sha256(text.encode()).hexdigest()
    with pytest.raises(InvalidError, match=rf"manifests\[0\].sha256 .*the download has {checksum}"):
        site.run(web=declared("0" * 64))
    site.run(web=declared(checksum))
    assert site.text() == "remote"
    (server.directory / "web.yaml").unlink()
    assert site.actions(web=declared(checksum)) == {}
