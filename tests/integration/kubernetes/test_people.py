# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users authenticate to a real API server with a generated kubeconfig or through their company's OIDC provider."""

from __future__ import annotations

import base64
import json
import ssl
import subprocess
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature

from ansible_collections.holdfast.platform.plugins.filter.kubernetes import kubeconfig
from tests.integration.kubernetes.conftest import Authority, Cluster, pem
from tests.roles import evaluate_in_role, site
from tests.waiting import eventually

AUTHENTICATION = "etc/holdfast/kubernetes/authentication.yaml.j2"


def run_kubectl(cluster: Cluster, *args: str) -> subprocess.CompletedProcess[str]:
    """Run kubectl with these options and no other configuration."""
    argv = [cluster.binaries / "kubectl", *args]
    return subprocess.run(argv, capture_output=True, text=True, check=False, env={"HOME": "/nonexistent"})


def whoami(cluster: Cluster, *login: str) -> dict[str, Any]:
    """Return the user that the API server authenticates these credentials as."""
    done = run_kubectl(cluster, *login, "auth", "whoami", "-o", "json")
    assert done.returncode == 0, done.stderr
    found: dict[str, Any] = json.loads(done.stdout)["status"]["userInfo"]
    return found


def test_generated_kubeconfig_grants_the_permissions_of_its_group(cluster: Cluster, tmp_path: Path) -> None:
    ca = (pem(cluster.authority.key) + pem(cluster.authority.certificate)).decode()
    servers = {"lab": f"https://127.0.0.1:{cluster.port}"}
    file = tmp_path / "anna.kubeconfig"
    file.write_text(kubeconfig([ca], "anna", servers, ["developers"]), encoding="utf-8")
    found = whoami(cluster, f"--kubeconfig={file}")
    assert found["username"] == "anna"
    assert set(found["groups"]) == {"developers", "system:authenticated"}
    cluster.kubectl("create", "clusterrole", "reader", "--verb=list", "--resource=pods")
    cluster.kubectl("create", "clusterrolebinding", "developers", "--clusterrole=reader", "--group=developers")

    def can_i(verb: str) -> str:
        return run_kubectl(cluster, f"--kubeconfig={file}", "auth", "can-i", verb, "pods").stdout.strip()

    eventually(lambda: can_i("list") == "yes", 10, "the binding takes effect")
    assert can_i("delete") == "no"


class Issuer:
    """A fake OIDC provider: it publishes its key and signs ID tokens."""

    def __init__(self, directory: Path) -> None:
        ca = Authority()
        self.ca, self.key = pem(ca.certificate).decode(), ec.generate_private_key(ec.SECP256R1())
        certificate, key = ca.issue("login")
        (directory / "login.pem").write_bytes(certificate + key)
        issuer = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = json.dumps(issuer.document(self.path)).encode()
                self.send_response(200)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: object) -> None:
                """Discard the request log."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(directory / "login.pem")
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        self.url = f"https://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def document(self, path: str) -> dict[str, Any]:
        if path == "/.well-known/openid-configuration":
            return {"issuer": self.url, "jwks_uri": f"{self.url}/keys"}
        point = self.key.public_key().public_numbers()
        numbers = {name: base64url(getattr(point, name).to_bytes(32, "big")) for name in ("x", "y")}
        return {"keys": [{"kty": "EC", "crv": "P-256", "alg": "ES256", "use": "sig", "kid": "1", **numbers}]}

    def token(self, **claims: Any) -> str:
        now = int(time.time())
        claims = {"iss": self.url, "aud": "kubernetes", "iat": now, "exp": now + 300, **claims}
        parts = [base64url(json.dumps(part).encode()) for part in ({"alg": "ES256", "kid": "1", "typ": "JWT"}, claims)]
        signature = self.key.sign(".".join(parts).encode(), ec.ECDSA(hashes.SHA256()))
        return ".".join(
            [*parts, base64url(b"".join(part.to_bytes(32, "big") for part in decode_dss_signature(signature)))]
        )


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


@pytest.fixture(scope="module")
def issuer(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Issuer]:
    """Restart the cluster with the role's authentication configuration for a site that trusts this issuer."""
    place = tmp_path_factory.mktemp("login")
    found = Issuer(place)
    provider = {"url": found.url, "audiences": ["kubernetes"], "ca": found.ca, "required": {"team": "platform"}}
    text = evaluate_in_role(
        place, "kubernetes", site("etcd"), {"file": AUTHENTICATION}, kubernetes_oidc={"work": provider}
    )["file"]
    (place / "authentication.yaml").write_text(text, encoding="utf-8")
    cluster.kill()
    cluster.options = [f"--authentication-config={place}/authentication.yaml"]
    cluster.start()
    yield found
    cluster.kill()
    cluster.options = []
    cluster.start()
    found.server.shutdown()


def test_oidc_token_authenticates_a_user_only_with_valid_claims(cluster: Cluster, issuer: Issuer) -> None:
    connection = [f"--server=https://127.0.0.1:{cluster.port}", f"--certificate-authority={cluster.directory}/ca.crt"]
    token = issuer.token(sub="anna", groups=["developers"], team="platform")
    found = whoami(cluster, *connection, f"--token={token}")
    assert found["username"] == "work:anna"
    assert set(found["groups"]) == {"work:developers", "system:authenticated"}
    for invalid_claim in ({"aud": "wiki"}, {"team": "sales"}, {"exp": 1}):
        token = issuer.token(**{"sub": "anna", "team": "platform", **invalid_claim})
        assert "Unauthorized" in run_kubectl(cluster, *connection, f"--token={token}", "auth", "whoami").stderr
