# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of the Kubernetes API client that need no API server."""

from __future__ import annotations

import base64
import json
import ssl
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import ApiError, Client, Resource
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.health import probe_api_server
from tests.unit.plugins.conftest import Serve


def document(user: dict[str, str], server: str = "https://127.0.0.1:6443") -> dict[str, Any]:
    cluster = {"server": server, "certificate-authority-data": base64.b64encode(b"ca").decode()}
    return {"clusters": [{"cluster": cluster}], "users": [{"user": user}]}


def test_kubeconfig_credentials_are_parsed_and_hidden_from_repr() -> None:
    pair = {key: base64.b64encode(key.encode()).decode() for key in ("client-certificate-data", "client-key-data")}
    access = kube.parse_kubeconfig(document(pair), "admin.conf")
    assert (access.ca, access.certificate, access.key) == ("ca", "client-certificate-data", "client-key-data")
    assert access.key not in repr(access)
    access = kube.parse_kubeconfig(document({"token": "sesame"}), "admin.conf")
    assert access.token == "sesame"
    assert "sesame" not in repr(access)


@pytest.mark.parametrize(
    ("kubeconfig", "reason"),
    [
        ({}, "admin.conf: the current context has no 'clusters'"),
        ({"clusters": None, "users": None}, "admin.conf: the current context has no"),
        (document({}, "http://here"), "admin.conf: the server 'http://here' must start with https://"),
    ],
)
def test_invalid_kubeconfig_is_refused(kubeconfig: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        kube.parse_kubeconfig(kubeconfig, "admin.conf")


def test_invalid_ca_certificate_is_refused() -> None:
    with pytest.raises(Failed, match="CA, certificate or key is invalid"):
        Client(kube.Access("https://here", "no certificate"))


@pytest.mark.parametrize(
    ("resource", "path"),
    [
        (Resource("v1", "Pod", "pods", namespaced=True), "/api/v1/namespaces/n/pods/a"),
        (Resource("v1", "Node", "nodes", namespaced=False), "/api/v1/nodes/a"),
        (
            Resource("apps/v1", "Deployment", "deployments", namespaced=True),
            "/apis/apps/v1/namespaces/n/deployments/a",
        ),
    ],
)
def test_resource_path_follows_api_group_and_scope(resource: Resource, path: str) -> None:
    assert resource.path("n" if resource.namespaced else "", "a") == path


@pytest.mark.parametrize(
    ("text", "message", "reason"),
    [
        (json.dumps({"kind": "Status", "message": "no", "reason": "Invalid"}).encode(), "no", "Invalid"),
        (b"bad gateway", "bad gateway", ""),
        (b"", "HTTP 502", ""),
        (b"[]", "[]", ""),
    ],
)
def test_error_response_yields_message_reason_and_status(text: bytes, message: str, reason: str) -> None:
    refusal = kube._api_error(502, text)
    assert isinstance(refusal, ApiError)
    assert (str(refusal), refusal.reason, refusal.status) == (message, reason, 502)


@pytest.mark.parametrize(
    ("conditions", "reason"),
    [
        ([{"type": "Ready", "status": "True"}], ""),
        ([{"type": "Ready", "status": "False", "message": "no network"}], "no network"),
        ([{"type": "MemoryPressure", "status": "False"}], "no reason reported"),
    ],
)
def test_unready_reason_comes_from_the_ready_condition(conditions: list[dict[str, str]], reason: str) -> None:
    assert kube.not_ready_reason({"status": {"conditions": conditions}}) == reason


def test_requests_share_a_connection_and_each_server_is_probed_directly(serve: Serve, certificate: Path) -> None:
    server = serve({"/api": (200, b'{"kind": "APIVersions"}'), "/readyz": (200, b"ok")})
    starting, dropping = serve({"/readyz": (500, b"[-]etcd failed\n")}), serve({"/readyz": (0, b"")})
    pem = certificate.read_text()
    client = Client(kube.Access(f"{server.url}/", pem, pem))
    assert (client.get("/api"), client.get("/missing")) == ({"kind": "APIVersions"}, None)
    assert server.connections == 1
    assert [probe_api_server(client, each.url) for each in (server, starting, dropping)] == [
        "",
        "[-]etcd failed",
        "Remote end closed connection without response",
    ]


def scripted(monkeypatch: pytest.MonkeyPatch, responses: list[Exception | bytes], **options: float) -> Client:
    """Return a client whose server gives these responses in order."""

    def respond(*_: object) -> bytes:
        found = responses.pop(0)
        if isinstance(found, OSError):
            raise rest._classify("https://127.0.0.1:1", found, sent=False)
        if isinstance(found, Exception):
            raise found
        return found

    monkeypatch.setattr(kube, "tls_context", lambda _: None)
    monkeypatch.setattr(Client, "_send", respond)
    return Client(kube.Access("https://127.0.0.1:1", ""), sleep=lambda _: None, **options)


@pytest.mark.parametrize(
    ("error", "attempts"),
    [
        (ssl.SSLEOFError("EOF occurred in violation of protocol"), 2),
        (ConnectionResetError("reset"), 2),
        (ssl.SSLCertVerificationError("self-signed certificate"), 1),
    ],
)
def test_dropped_connection_is_retried_but_untrusted_certificate_is_not(
    monkeypatch: pytest.MonkeyPatch, error: Exception, attempts: int
) -> None:
    responses: list[Exception | bytes] = [error, b'{"kind": "Status"}']
    client = scripted(monkeypatch, responses)
    if attempts == 1:
        with pytest.raises(kube.UnreachableError, match="self-signed"):
            client.request("GET", "/")
    else:
        assert client.request("GET", "/") == {"kind": "Status"}
    assert len(responses) == 2 - attempts


def test_connection_error_without_a_message_is_reported_as_no_response(monkeypatch: pytest.MonkeyPatch) -> None:
    client = scripted(monkeypatch, [TimeoutError()], retry_for=0)
    with pytest.raises(kube.UnreachableError, match=r":1: no response$"):
        client.request("GET", "/")


FORBIDDEN = ApiError("access denied", 403, "Forbidden")
UNREADY = ApiError("[-]informer-sync failed", 500)


@pytest.mark.parametrize(
    ("responses", "found"),
    [
        ([FORBIDDEN, UNREADY, FORBIDDEN, b"ok", b'{"kind": "Status"}'], "Status"),
        ([FORBIDDEN, b"ok", FORBIDDEN], "access denied"),
    ],
)
def test_forbidden_is_retried_only_while_the_api_server_starts(
    monkeypatch: pytest.MonkeyPatch, responses: list[Exception | bytes], found: str
) -> None:
    client = scripted(monkeypatch, responses)
    if found == "Status":
        assert client.request("GET", "/")["kind"] == found
    else:
        with pytest.raises(ApiError, match=found):
            client.request("GET", "/")
    assert not responses


def test_api_server_not_ready_within_timeout_is_unreachable(monkeypatch: pytest.MonkeyPatch) -> None:
    client = scripted(monkeypatch, [FORBIDDEN, UNREADY], retry_for=0)
    with pytest.raises(kube.UnreachableError, match="is starting and not ready"):
        client.request("GET", "/")
