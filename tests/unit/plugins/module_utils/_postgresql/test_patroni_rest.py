# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Patroni REST client against a real local server with real TLS."""

from __future__ import annotations

import datetime
import ipaddress
import json
import socket
import ssl
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.patroni_rest import (
    Client,
    FailedError,
    ResponseLostError,
    UnavailableError,
    UnreachableError,
)


class Handler(BaseHTTPRequestHandler):
    """Stands in for Patroni: a numeric path sets the status, and the response echoes the request."""

    def log_message(self, *_: object) -> None:
        """Suppress the request log."""

    def _answer(self) -> None:
        length = int(self.headers.get("Content-Length") or 0)
        status = int(self.path[1:]) if self.path[1:].isdigit() else 200
        body = {
            "method": self.command,
            "authorization": self.headers.get("Authorization"),
            "body": json.loads(self.rfile.read(length)) if length else None,
        }
        if self.path == "/lost":
            return
        text = "<not json>" if self.path == "/html" else json.dumps(body)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    do_GET = do_PATCH = _answer  # noqa: N815 - names of the standard library


def _certificate(path: Path, address: str) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "member")])
    now = datetime.datetime.now(datetime.UTC)
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - datetime.timedelta(hours=1))
        .not_valid_after(now + datetime.timedelta(hours=1))
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))]), critical=False)
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .sign(key, hashes.SHA256())
    )
    path.with_suffix(".crt").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))
    path.with_suffix(".key").write_bytes(
        key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )


def _serve(path: Path) -> Iterator[str]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(path.with_suffix(".crt"), path.with_suffix(".key"))
    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    yield f"https://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()


@pytest.fixture(scope="module")
def certificates(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("tls")
    _certificate(path / "good", "127.0.0.1")
    _certificate(path / "other", "127.0.0.2")
    return path


@pytest.fixture(scope="module")
def member(certificates: Path) -> Iterator[str]:
    yield from _serve(certificates / "good")


@pytest.fixture(scope="module")
def impostor(certificates: Path) -> Iterator[str]:
    yield from _serve(certificates / "other")


def _client(urls: list[str], certificates: Path, ca: str = "good") -> Client:
    return Client(urls, ca_path=str(certificates / f"{ca}.crt"), username="patroni", password="s3cret")


def test_request_sends_basic_auth_and_json_body_and_ignores_proxy(
    member: str, certificates: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("https_proxy", "http://127.0.0.1:9")
    response = _client([member], certificates).request(member, "/config", method="PATCH", body={"ttl": None})
    assert response == {"method": "PATCH", "authorization": "Basic cGF0cm9uaTpzM2NyZXQ=", "body": {"ttl": None}}


@pytest.mark.parametrize(
    ("status", "pattern"),
    [
        (401, "wrong user name or password"),
        (403, "is not permitted"),
        (409, "concurrently"),
        (502, "not initialized"),
        (503, "missing from the DCS"),
        (500, "HTTP 500"),
    ],
)
def test_http_error_raises_with_url_status_and_explanation(
    member: str, certificates: Path, status: int, pattern: str
) -> None:
    with pytest.raises(FailedError, match=pattern) as error:
        _client([member], certificates).request(member, f"/{status}")
    assert error.value.status == status
    assert str(error.value).startswith(member)


def test_non_json_response_raises(member: str, certificates: Path) -> None:
    with pytest.raises(FailedError, match="not JSON"):
        _client([member], certificates).request(member, "/html")


def test_lost_response_is_distinguished_from_an_unsent_request(
    member: str, closed_url: str, certificates: Path
) -> None:
    """Only a member that may have received the request may have executed it."""
    with pytest.raises(ResponseLostError, match=member):
        _client([member], certificates).request(member, "/lost", method="PATCH", body={})
    for client, url in (
        (_client([closed_url], certificates), closed_url),
        (_client([member], certificates, "missing"), member),
    ):
        with pytest.raises(UnreachableError) as error:
            client.request(url, "/config")
        assert not isinstance(error.value, ResponseLostError)


def test_first_returns_the_first_member_that_responds(member: str, closed_url: str, certificates: Path) -> None:
    url, response = _client([closed_url, member], certificates).first("/config")
    assert (url, response["method"]) == (member, "GET")


def test_refused_connection_is_reported_as_absent(closed_url: str, certificates: Path) -> None:
    with pytest.raises(UnavailableError, match=f"{closed_url}: .*refused") as error:
        _client([closed_url], certificates).first("/config")
    assert error.value.absent


def test_first_retries_an_unreachable_member_before_failing(closed_url: str, certificates: Path) -> None:
    sleeps: list[float] = []

    def sleep(seconds: float) -> None:
        sleeps.append(seconds)

    with pytest.raises(UnavailableError):
        _client([closed_url], certificates).first("/config", retry_for=0.05, sleep=sleep)
    assert sleeps


def test_missing_ca_file_is_reported_as_absent(member: str, certificates: Path) -> None:
    with pytest.raises(UnavailableError, match=r"missing\.crt does not exist") as error:
        _client([member], certificates, "missing").first("/config")
    assert error.value.absent


def test_invalid_ca_file_is_not_reported_as_absent(member: str, certificates: Path) -> None:
    (certificates / "spoiled.crt").write_text("spoiled")
    with pytest.raises(UnavailableError) as error:
        _client([member], certificates, "spoiled").first("/config")
    assert not error.value.absent


@pytest.mark.parametrize("ca", ["good", "other"])
def test_certificate_verification_failure_is_not_reported_as_absent(
    impostor: str, member: str, certificates: Path, ca: str
) -> None:
    url = member if ca == "other" else impostor
    with pytest.raises(
        UnavailableError, match=r"TLS: .*(CERTIFICATE_VERIFY_FAILED|certificate verify failed)"
    ) as error:
        _client([url], certificates, ca).first("/config")
    assert not error.value.absent, "an impostor must not be mistaken for a fresh host"


def test_request_to_an_unresponsive_member_times_out(certificates: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rest, "REQUEST_TIMEOUT", 0.2)
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        silent.listen()
        url = f"https://127.0.0.1:{silent.getsockname()[1]}"
        with pytest.raises(UnreachableError, match="timed out"):
            _client([url], certificates).request(url, "/config")
        with pytest.raises(UnavailableError, match="timed out"):
            _client([url], certificates).first("/config", timeout=0.2)


@pytest.mark.parametrize("urls", [[], ["http://10.0.0.1:8008"], ["10.0.0.1:8008"]])
def test_addresses_without_tls_are_refused(urls: list[str]) -> None:
    with pytest.raises(ValueError, match="https://<address>:<port>"):
        Client(urls)
