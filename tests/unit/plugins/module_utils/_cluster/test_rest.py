# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP transport against local TLS servers: connection reuse, error classes, redirects and failover."""

from __future__ import annotations

import contextlib
import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest


@dataclass
class Member:
    """A server's record of its requests, as (path, Authorization header), and of its connections."""

    url: str = ""
    requests: list[tuple[str, str | None]] = field(default_factory=list)
    connections: list[socket.socket] = field(default_factory=list)

    @property
    def paths(self) -> list[str]:
        """The paths of the requests."""
        return [path for path, _ in self.requests]


Start = Callable[..., Member]


class Handler(BaseHTTPRequestHandler):
    """Echoes the path. Some paths select a fault or a redirect, and a number selects the status."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def setup(self) -> None:
        """Record the connection."""
        super().setup()
        self.server.member.connections.append(self.connection)

    def _respond(self) -> None:
        member, (name, _, query) = self.server.member, self.path[1:].partition("?")
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        member.requests.append((self.path, self.headers["Authorization"]))
        if name == "lost" or (name == "lost-once" and member.paths.count(self.path) == 1):
            self.close_connection = True
            return
        time.sleep(0.6 if name == "slow" else 0)
        self.send_response(302 if name == "redirect" else int(name) if name.isdigit() else 200)
        if name == "redirect":
            self.send_header("Location", query or self.path)
        if name == "last":
            self.send_header("Connection", "close")
        self.send_header("Content-Length", str(len(self.path) + (name == "truncated")))
        self.end_headers()
        self.wfile.write(self.path.encode())
        self.close_connection |= name == "truncated"

    do_GET = do_POST = do_PUT = _respond  # noqa: N815 - names of the standard library

    def log_message(self, *_: object) -> None:
        """Suppress the request log."""


@pytest.fixture
def start(certificate: Path) -> Iterator[Start]:
    """Return a function that starts a member, optionally one that requires a client certificate."""
    with contextlib.ExitStack() as stack:

        def run(*, mutual: bool = False) -> Member:
            context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=certificate)
            context.load_cert_chain(certificate)
            context.verify_mode = ssl.CERT_REQUIRED if mutual else ssl.CERT_NONE
            server = stack.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
            server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
            # After a failed handshake, the client gets time to read the alert before the connection is reset.
            server.handle_error = lambda *_: time.sleep(0.5)
            server.member = Member(f"https://127.0.0.1:{server.server_address[1]}")
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            stack.callback(server.shutdown)
            return server.member

        yield run


@pytest.fixture
def transport(certificate: Path) -> Iterator[rest.Transport]:
    with contextlib.closing(rest.Transport(lambda: rest.tls_context(str(certificate)), keep_alive=True)) as reusing:
        yield reusing


@pytest.mark.parametrize(("keep_alive", "connections"), [(True, 1), (False, 3)])
def test_connection_is_reused_only_with_keep_alive(
    start: Start, certificate: Path, keep_alive: bool, connections: int
) -> None:
    member, transport = start(), rest.Transport(lambda: rest.tls_context(str(certificate)), keep_alive=keep_alive)
    responses = [transport.send(member.url, path) for path in ("/a?b=c", "/503", "")]
    transport.close()
    assert [(status, body) for status, _, body in responses] == [(200, b"/a?b=c"), (503, b"/503"), (200, b"/")]
    assert len(member.connections) == connections


def test_write_is_not_sent_over_a_connection_that_the_server_closed(start: Start, transport: rest.Transport) -> None:
    member = start()
    transport.send(member.url, "/last")
    transport.send(member.url, "/a", method="PUT")
    socket.socket.shutdown(member.connections[-1], socket.SHUT_RDWR)
    assert transport.send(member.url, "/b", method="PUT", data=b"1").status == 200
    assert (member.paths, len(member.connections)) == (["/last", "/a", "/b"], 3)


def test_threads_get_their_own_responses(start: Start, transport: rest.Transport) -> None:
    member, paths = start(), [f"/key-{number}" for number in range(200)]
    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(lambda path: transport.send(member.url, path).body.decode(), paths)) == paths
    assert len(member.connections) <= 4


def test_lost_request_on_a_reused_connection_is_repeated_only_if_idempotent(
    start: Start, transport: rest.Transport
) -> None:
    member = start()
    transport.send(member.url, "/a")
    assert transport.send(member.url, "/lost-once?1", method="PUT", idempotent=True).status == 200
    with pytest.raises(rest.ResponseLostError, match=f"^{member.url}: "):
        transport.send(member.url, "/lost-once?2", method="PUT")
    assert member.paths == ["/a", "/lost-once?1", "/lost-once?1", "/lost-once?2"]


@pytest.mark.parametrize(("path", "attempts"), [("/lost", 2), ("/truncated", 2), ("/slow", 1)])
def test_repeats_end_at_a_new_connection_or_a_timeout(
    start: Start, transport: rest.Transport, path: str, attempts: int
) -> None:
    member = start()
    transport.send(member.url, "/a")
    with pytest.raises(rest.ResponseLostError):
        transport.send(member.url, path, read_timeout=0.4 if path == "/slow" else None, idempotent=True)
    assert member.paths.count(path) == attempts


def test_reused_connection_gets_the_timeout_of_each_request(start: Start, transport: rest.Transport) -> None:
    member = start()
    transport.send(member.url, "/a", read_timeout=0.5)
    assert transport.send(member.url, "/slow").status == 200


def test_client_certificate_is_presented_and_its_absence_is_a_tls_error(
    start: Start, certificate: Path, transport: rest.Transport
) -> None:
    member = start(mutual=True)
    with pytest.raises(rest.TlsError, match=r"TLS: .*CERTIFICATE_REQUIRED"):
        transport.send(member.url, "/a", method="PUT")
    assert rest.Transport(lambda: rest.tls_context(str(certificate), str(certificate))).send(member.url).status == 200
    assert member.paths == ["/"]


def test_server_must_be_trusted_and_have_the_requested_name(start: Start, transport: rest.Transport) -> None:
    member = start()
    with pytest.raises(rest.UntrustedError, match="CERTIFICATE_VERIFY_FAILED"):
        rest.Transport(rest.tls_context).send(member.url)
    with pytest.raises(rest.UntrustedError, match="mismatch"):
        transport.send(member.url.replace("127.0.0.1", "localhost"))
    assert member.requests == []


def test_request_that_cannot_be_sent_is_not_lost_and_does_not_show_its_token(
    start: Start, transport: rest.Transport, closed_url: str
) -> None:
    member = start()
    for url, reason in (
        (closed_url, "refused"),
        (member.url.replace("https", "http"), "expected https://"),
        (member.url, "invalid character"),
    ):
        with pytest.raises(rest.UnreachableError, match=reason) as caught:
            transport.send(url, headers={"Authorization": "hunter2\n"})
        assert type(caught.value) is rest.UnreachableError
        assert "hunter2" not in str(caught.value)
    assert member.requests == []


def test_proxy_from_the_environment_is_ignored(
    start: Start, transport: rest.Transport, closed_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("https_proxy", closed_url)
    monkeypatch.setenv("no_proxy", "")
    assert transport.send(start().url).status == 200


def test_client_reports_a_redirect_and_does_not_follow_it(start: Start, certificate: Path) -> None:
    member, other = start(), start()
    client = rest.Client([member.url], ca_path=str(certificate), username="admin", password="hunter2")
    with pytest.raises(rest.FailedError, match="HTTP 302"):
        client.request(member.url, f"/redirect?{other.url}/a")
    assert other.requests == []


def test_client_reads_from_the_member_that_last_responded(start: Start, certificate: Path) -> None:
    failing, working = start(), start()
    client = rest.Client([f"{failing.url}/lost?", f"{working.url}/204?"], ca_path=str(certificate))
    urls = list(client.urls)
    assert [client.first(path)[0] for path in ("/a", "/b")] == [urls[1], urls[1]]
    assert failing.paths == ["/lost?/a"]
    assert client.urls == urls, "callers rely on the order"


def test_client_waits_for_a_slow_response_but_not_for_a_frozen_member(
    start: Start, certificate: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    slow, timeouts = start(), []
    connect = socket.create_connection

    def record(address: tuple[str, int], timeout: float, *others: object) -> socket.socket:
        timeouts.append(timeout)
        # On a busy machine, the working member's handshake may need longer.
        return connect(address, 30 if slow.url.endswith(f":{address[1]}") else timeout, *others)

    monkeypatch.setattr(socket, "create_connection", record)
    monkeypatch.setattr(rest, "CONNECT_TIMEOUT", 0.5)
    client = rest.Client([slow.url], ca_path=str(certificate))
    assert client.request(slow.url, "/slow", method="POST", timeout=30) == "/slow"
    with socket.create_server(("127.0.0.1", 0)) as frozen, pytest.raises(rest.UnreachableError) as raised:
        client.request(f"https://127.0.0.1:{frozen.getsockname()[1]}", "/a", method="POST", timeout=5)
    assert not isinstance(raised.value, rest.ResponseLostError), "a write can go to another member"
    assert timeouts == [0.5, 0.5]


def test_status_follows_redirects_without_credentials(start: Start, transport: rest.Transport) -> None:
    member, other = start(), start()
    assert transport.status(f"{member.url}/redirect?{other.url}/redirect?/503", {"Authorization": "hunter2"}) == 503
    assert member.requests[0][1] == "hunter2"
    assert other.requests == [("/redirect?/503", None), ("/503", None)]


@pytest.mark.parametrize(("path", "status"), [("/redirect", 302), ("/truncated", 200)])
def test_status_survives_a_redirect_loop_and_ignores_the_body(
    start: Start, transport: rest.Transport, path: str, status: int
) -> None:
    assert transport.status(start().url + path, {}) == status


@pytest.mark.parametrize(
    ("error", "skipped_for_a_write"),
    [
        (rest.UnreachableError("refused"), True),
        (rest.TlsError("TLS"), True),
        (rest.ResponseLostError("timed out"), False),
        (rest.FailedError("HTTP 500", 500), False),
    ],
)
def test_failover_repeats_a_write_only_if_it_was_not_delivered(error: Exception, skipped_for_a_write: bool) -> None:
    def attempt(member: str) -> str:
        if member == "a":
            raise error
        return member

    members = ["a", "b", "c"]
    assert rest.failover(members, attempt, idempotent=True) == "b"
    assert members == ["b", "a", "c"]
    if skipped_for_a_write:
        assert rest.failover(["a", "b"], attempt, idempotent=False) == "b"
    else:
        with pytest.raises(type(error)):
            rest.failover(["a", "b"], attempt, idempotent=False)
