# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client of etcd's JSON gateway against local TLS servers: endpoint selection, failover order and errors."""

from __future__ import annotations

import base64
import datetime
import hashlib
import hmac
import ipaddress
import json
import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.holdfast.platform.plugins.module_utils._etcd import auth, health
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.auth import User
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import (
    DEADLINE_EXCEEDED,
    FAILED_PRECONDITION,
    INVALID_ARGUMENT,
    NOT_FOUND,
    UNAUTHENTICATED,
    UNAVAILABLE,
    Client,
    Member,
    OutcomeUnknown,
    Refused,
    Status,
    Unreachable,
    decode_field,
    encode_field,
    revoke_lease,
)
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.member import (
    Identity,
    live_members,
    promote,
    wait_until_serving,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock


@dataclass(frozen=True)
class ErrorResponse:
    """An error response: HTTP status and body, as the gateway sends them."""

    status: int
    body: bytes

    @classmethod
    def of(cls, code: int, message: str, key: str = "error") -> ErrorResponse:
        """Build an error response with a gRPC code."""
        return cls(
            {UNAVAILABLE: 503, DEADLINE_EXCEEDED: 504}.get(code, 400), json.dumps({key: message, "code": code}).encode()
        )


NO_LEADER = ErrorResponse.of(UNAVAILABLE, "etcdserver: no leader")
NOT_ENABLED = ErrorResponse.of(FAILED_PRECONDITION, "etcdserver: authentication is not enabled")
WRONG_PASSWORD = ErrorResponse.of(INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password")
GARBAGE = ErrorResponse(0, b"garbage\r\n\r\n")


@dataclass
class Etcd:
    """A fake endpoint: its response for each path, and the requests it received as (path, token, body)."""

    url: str = ""
    answers: dict[str, Any] = field(default_factory=dict)
    requests: list[tuple[str, str | None, Any]] = field(default_factory=list)


USAGES = (
    "digital_signature",
    "key_cert_sign",
    "crl_sign",
    "content_commitment",
    "key_encipherment",
    "data_encipherment",
    "key_agreement",
    "encipher_only",
    "decipher_only",
)
Start = Callable[..., Etcd]
Files = dict[str, Any]


def _handler(etcd: Etcd) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            path = self.path.removeprefix("/v3/")
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            etcd.requests.append((path, self.headers.get("Authorization"), body))
            answer = etcd.answers[path]
            if callable(answer):
                answer = answer(body)
            if answer is GARBAGE:
                self.wfile.write(GARBAGE.body)
                return
            self.send_response(answer.status if isinstance(answer, ErrorResponse) else 200)
            self.end_headers()
            self.wfile.write(answer.body if isinstance(answer, ErrorResponse) else json.dumps(answer).encode())

        def log_message(self, *_: object) -> None:
            pass

    return Handler


def _pair(path: Path, issuer: tuple[x509.Certificate, ec.EllipticCurvePrivateKey] | None) -> Any:
    """Write path.crt and path.key, self-signed without an issuer, and return both."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, path.name)])
    now = datetime.datetime.now(datetime.UTC)
    identifier = x509.AuthorityKeyIdentifier.from_issuer_public_key((issuer[1] if issuer else key).public_key())
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(issuer[0].subject if issuer else name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - datetime.timedelta(hours=1))
        .not_valid_after(now + datetime.timedelta(hours=1))
        .add_extension(x509.BasicConstraints(ca=not issuer, path_length=None), critical=True)
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))]), critical=False)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .add_extension(identifier, critical=False)
        .add_extension(x509.KeyUsage(**(dict.fromkeys(USAGES, False) | {USAGES[not issuer]: True})), critical=True)
        .sign(issuer[1] if issuer else key, hashes.SHA256())
    )
    path.with_suffix(".crt").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))
    form = serialization.PrivateFormat.PKCS8
    path.with_suffix(".key").write_bytes(
        key.private_bytes(serialization.Encoding.PEM, form, serialization.NoEncryption())
    )
    return certificate, key


@pytest.fixture(scope="module")
def files(tmp_path_factory: pytest.TempPathFactory) -> Files:
    """Create a site CA and an etcd member certificate, and return the client's TLS files."""
    path = tmp_path_factory.mktemp("tls")
    ca = _pair(path / "ca", None)
    _pair(path / "etcd", ca)
    _pair(path / "stranger", None)
    return {"ca": str(path / "ca.crt"), "certificate": str(path / "etcd.crt"), "key": str(path / "etcd.key")}


@pytest.fixture
def start(files: Files) -> Iterator[Start]:
    """Start endpoints, each with its responses by path. Like etcd, they require a client certificate from the CA."""
    running = []
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=files["ca"])
    tls.verify_mode = ssl.CERT_REQUIRED
    tls.load_cert_chain(files["certificate"], files["key"])

    def run(**answers: Any) -> Etcd:
        etcd = Etcd(answers={path.replace("__", "/"): answer for path, answer in answers.items()})
        server = ThreadingHTTPServer(("127.0.0.1", 0), _handler(etcd))
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        running.append(server)
        etcd.url = f"https://127.0.0.1:{server.server_address[1]}"
        return etcd

    yield run
    for server in running:
        server.shutdown()
        server.server_close()


@pytest.mark.parametrize("message", ["", "/holdfast/", "zürich"])
def test_strings_round_trip_through_base64(message: str) -> None:
    assert decode_field(encode_field(message)) == message
    assert encode_field("foo") == "Zm9v", "as in the examples of etcd's documentation"


@pytest.mark.parametrize(
    ("answer", "problem"),
    [
        pytest.param({"count": "0"}, None, id="token accepted"),
        pytest.param(
            ErrorResponse.of(3, "etcdserver: revision of auth store is old", "message"),
            None,
            id="signature valid, auth revision too old",
        ),
        pytest.param(
            ErrorResponse.of(UNAUTHENTICATED, "etcdserver: invalid auth token"),
            UNAUTHENTICATED,
            id="signed with another key",
        ),
        pytest.param(NO_LEADER, UNAVAILABLE, id="no leader"),
    ],
)
def test_signing_key_is_probed_with_a_short_lived_jwt(
    start: Start, files: Files, answer: Any, problem: int | None
) -> None:
    server_a = start(kv__range=answer)
    client = Client([server_a.url], **files)
    if problem is None:
        client.check_token_key("key", "root")
    else:
        with pytest.raises(Refused) as refused:
            client.check_token_key("key", "root")
        assert refused.value.code == problem
    (_, token, _) = server_a.requests[0]
    head, claims, signature = str(token).split(".")
    expected = hmac.new(b"key", f"{head}.{claims}".encode(), hashlib.sha256).digest()
    assert base64.urlsafe_b64decode(f"{signature}==") == expected
    assert json.loads(base64.urlsafe_b64decode(f"{head}==")) == {"alg": "HS256", "typ": "JWT"}
    payload = json.loads(base64.urlsafe_b64decode(f"{claims}=="))
    assert (payload["username"], payload["revision"]) == ("root", 1)
    assert 0 < payload["exp"] - time.time() <= 60


def test_signing_key_probe_fails_for_an_unreachable_member(closed_url: str, files: Files) -> None:
    with pytest.raises(Unreachable, match="127"):
        Client([closed_url], **files).check_token_key("key", "root")


def test_first_responding_endpoint_is_preferred_afterwards(start: Start, closed_url: str, files: Files) -> None:
    server_a, server_b = start(kv__range={"count": "1"}), start(kv__range={"count": "2"})
    client = Client([closed_url, server_a.url, server_b.url], **files)
    assert client.post("kv/range", {"key": encode_field("a")}) == {"count": "1"}
    assert client.endpoints == [server_a.url, closed_url, server_b.url]
    assert client.post("kv/range") == {"count": "1"}
    assert (server_a.requests, server_b.requests) == (
        [("kv/range", None, {"key": encode_field("a")}), ("kv/range", None, {})],
        [],
    )


def test_proxy_from_the_environment_is_ignored(start: Start, files: Files, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("https_proxy", "http://127.0.0.1:9")
    assert Client([start(x={}).url], **files).post("x") == {}


def test_client_fails_over_when_a_member_times_out(start: Start, files: Files) -> None:
    with socket.socket() as unresponsive:
        unresponsive.bind(("127.0.0.1", 0))
        unresponsive.listen()
        server_a = start(x={})
        client = Client([f"https://127.0.0.1:{unresponsive.getsockname()[1]}", server_a.url], **files, timeout=0.3)
        assert client.post("x") == {}


def test_authentication_gets_a_longer_timeout_for_password_hashing(start: Start, files: Files) -> None:
    def after(seconds: float) -> Callable[[Any], dict[str, str]]:
        def answer(_: Any) -> dict[str, str]:
            time.sleep(seconds)
            return {"token": "t"}

        return answer

    server_a = start(auth__authenticate=after(1.5), x=after(3))
    other = start(auth__authenticate={"token": "t"}, x={"y": 1})
    client = Client([server_a.url, other.url], **files, timeout=1, user="u", password="p")
    assert client.post("x") == {"y": 1}
    assert [path for path, _, _ in server_a.requests] == ["auth/authenticate", "x"]


@pytest.mark.parametrize(
    "first_response",
    [GARBAGE, NO_LEADER, ErrorResponse.of(DEADLINE_EXCEEDED, "context deadline exceeded")],
    ids=["garbage", "14", "4"],
)
def test_client_fails_over_when_a_member_cannot_serve(
    start: Start, files: Files, first_response: ErrorResponse
) -> None:
    server_a, server_b = start(x=first_response), start(x={"y": 1})
    client = Client([server_a.url, server_b.url], **files)
    assert client.post("x") == {"y": 1}
    assert client.endpoints == [server_b.url, server_a.url]


TIMED_OUT = ErrorResponse.of(UNAVAILABLE, "etcdserver: request timed out")
UNHEALTHY = ErrorResponse.of(UNAVAILABLE, "etcdserver: unhealthy cluster")
NO_LEASE = ErrorResponse.of(NOT_FOUND, "etcdserver: requested lease not found")


@pytest.mark.parametrize("first_response", [GARBAGE, TIMED_OUT], ids=["invalid response", "timed out"])
def test_non_idempotent_write_with_unknown_outcome_is_not_retried(
    start: Start, closed_url: str, files: Files, first_response: ErrorResponse
) -> None:
    server_a, server_b = (
        start(auth__user__add=first_response, kv__put=first_response),
        start(auth__user__add={}, kv__put={}),
    )
    client = Client([closed_url, server_a.url, server_b.url], **files)
    with pytest.raises(OutcomeUnknown):
        client.post("auth/user/add")
    assert server_b.requests == []
    assert client.post("kv/put") == {}, "a put is idempotent, so it is retried"


@pytest.mark.parametrize("first_response", [NO_LEADER, UNHEALTHY, None])
def test_write_that_etcd_never_attempted_is_retried(
    start: Start, closed_url: str, files: Files, first_response: ErrorResponse | None
) -> None:
    server_b = start(auth__user__add={"y": 1})
    client = Client(
        [start(auth__user__add=first_response).url if first_response else closed_url, server_b.url], **files
    )
    assert client.post("auth/user/add") == {"y": 1}


def test_membership_change_is_retried_while_the_cluster_is_unhealthy(start: Start, files: Files) -> None:
    answers: list[Any] = [UNHEALTHY, UNHEALTHY, {}]
    waited: list[float] = []
    server_a = start(cluster__member__add=lambda _: answers.pop(0), cluster__member__list=MEMBERS)
    client = Client([server_a.url], **files)
    client.clock = Clock(lambda: sum(waited), waited.append)
    assert client.add("https://10.0.4.11:2380") == PARSED
    assert len(waited) == 2
    server_a.answers["cluster/member/remove"] = UNHEALTHY
    with pytest.raises(Refused, match="unhealthy cluster"):
        client.remove("13")
    assert sum(waited) >= 30


def test_membership_change_with_lost_response_is_checked_in_member_list(start: Start, files: Files) -> None:
    server_a = start(cluster__member__add=GARBAGE, cluster__member__remove=GARBAGE, cluster__member__list=MEMBERS)
    client = Client([server_a.url], **files)
    assert client.add("https://10.0.3.11:2380") == PARSED
    client.remove("14")
    for change in (lambda: client.add("https://10.0.4.11:2380"), lambda: client.remove("13")):
        with pytest.raises(OutcomeUnknown):
            change()
    assert [path for path, _, _ in server_a.requests].count("cluster/member/add") == 2


def test_learner_promotion_is_sent_to_the_leader(start: Start, files: Files) -> None:
    """A follower would forward the request without a user, and retry forever. The member list is read once."""
    leader = start(**{"cluster/member/promote": {}})
    learner = {"ID": "3", "name": "c", "peerURLs": ["https://10.0.3.11:2380"], "isLearner": True}
    members = {"members": [{"ID": "2", "name": "b", "clientURLs": [leader.url]}, learner]}
    status = {"header": {"member_id": "1", "revision": "5"}, "leader": "2", "version": "3.5.16", "raftIndex": "1"}
    other = start(**{"maintenance/status": status, "cluster/member/list": members})
    promote(Client([other.url, leader.url], **files), Identity("c", "https://10.0.3.11:2380"), 0)
    assert leader.requests == [("cluster/member/promote", None, {"ID": "3"})]
    assert [path for path, _, _ in other.requests] == ["cluster/member/list", "maintenance/status"]


def test_a_join_ends_only_when_the_promoted_member_responds(start: Start, files: Files) -> None:
    status = {"header": {"member_id": "3"}, "leader": "2", "version": "3.5.16"}
    identity, joined = Identity("c", "https://10.0.3.11:2380"), start(maintenance__status=NO_LEADER)
    entry: dict[str, Any] = {"ID": "3", "peerURLs": [identity.peer_url]}
    client = Client([start(cluster__member__list={"members": [entry]}).url], **files)
    with pytest.raises(Failed, match="c joined, but does not respond after 0 s: it never started"):
        wait_until_serving(client, identity, 0)
    entry.update(name="c", clientURLs=[joined.url])
    with pytest.raises(Failed, match=r"c joined, but does not respond after 0 s: .*no leader"):
        wait_until_serving(client, identity, 0)
    joined.answers["maintenance/status"] = status
    wait_until_serving(client, identity, 0)


def test_revoking_a_missing_lease_succeeds(start: Start, files: Files) -> None:
    server_a = start(lease__revoke=NO_LEASE)
    revoke_lease(Client([server_a.url], **files), "7")
    server_a.answers["lease/revoke"] = NO_LEADER
    with pytest.raises(Refused):
        revoke_lease(Client([server_a.url], **files), "7")


def test_unreachable_error_lists_every_endpoint(closed_url: str, files: Files) -> None:
    with pytest.raises(
        Unreachable, match=f"^no etcd member responded: {closed_url}: .*refused; {closed_url}: .*refused"
    ):
        Client([closed_url, closed_url], **files).post("x")


def test_empty_endpoint_list_is_unreachable(files: Files) -> None:
    with pytest.raises(Unreachable):
        Client([], **files).post("x")


@pytest.mark.parametrize(
    ("refusal", "code", "message"),
    [
        (WRONG_PASSWORD, INVALID_ARGUMENT, "invalid user ID or password"),
        (ErrorResponse.of(5, "etcdserver: member not found", "message"), 5, "member not found"),
        (ErrorResponse(404, b"404 page not found"), -1, "404 page not found"),
        (ErrorResponse(502, b"\xff"), -1, "\N{REPLACEMENT CHARACTER}"),
    ],
)
def test_error_response_is_raised_without_failover(
    start: Start, files: Files, refusal: ErrorResponse, code: int, message: str
) -> None:
    server_a, server_b = start(x=refusal), start(x={})
    with pytest.raises(Refused) as caught:
        Client([server_a.url, server_b.url], **files).post("x")
    assert caught.value.code == code
    assert str(caught.value).startswith(f"etcd {server_a.url} refused x: ")
    assert str(caught.value).endswith(message)
    assert server_b.requests == [], "an error response is final"


def test_no_leader_error_is_raised_when_no_member_can_serve(start: Start, closed_url: str, files: Files) -> None:
    server_a = start(x=NO_LEADER)
    with pytest.raises(Refused, match="no leader") as caught:
        Client([closed_url, server_a.url, closed_url], **files).post("x")
    assert caught.value.code == UNAVAILABLE


@pytest.mark.parametrize("missing", ["ca", "certificate", "key"])
def test_missing_tls_file_is_reported(closed_url: str, files: Files, missing: str) -> None:
    with pytest.raises(Unreachable, match="cannot read the etcd client certificates"):
        Client([closed_url], **(files | {missing: "/nowhere"})).post("x")


def test_server_certificate_from_an_untrusted_ca_is_rejected(start: Start, files: Files) -> None:
    wrong_ca = files | {"ca": files["ca"].replace("ca.crt", "stranger.crt")}
    with pytest.raises(Unreachable, match=r"CERTIFICATE_VERIFY_FAILED|certificate verify failed"):
        Client([start(x={}).url], **wrong_ca).post("x")


# Authentication


def test_auth_token_is_reused_across_requests(start: Start, files: Files) -> None:
    server_a = start(auth__authenticate={"token": "t1"}, x={})
    client = Client([server_a.url], **files, user="root", password="s3cret")
    client.post("x", {"a": 1})
    client.post("x")
    assert server_a.requests == [
        ("auth/authenticate", None, {"name": "root", "password": "s3cret"}),
        ("x", "t1", {"a": 1}),
        ("x", "t1", {}),
    ]


def test_no_token_is_needed_while_authentication_is_off(start: Start, files: Files) -> None:
    server_a = start(auth__authenticate=NOT_ENABLED, x={})
    client = Client([server_a.url], **files, user="root", password="s3cret")
    client.post("x")
    client.post("x")
    assert [(path, token) for path, token, _ in server_a.requests] == [
        ("auth/authenticate", None),
        ("x", None),
        ("x", None),
    ]


def test_wrong_password_is_refused_and_not_shown_in_the_error(start: Start, files: Files) -> None:
    server_a = start(auth__authenticate=WRONG_PASSWORD)
    with pytest.raises(Refused, match="invalid user ID or password") as caught:
        Client([server_a.url], **files, user="root", password="wr0ng").post("x")
    assert "wr0ng" not in str(caught.value)


def test_authentication_fails_over_to_a_member_with_a_leader(start: Start, files: Files) -> None:
    server_a, server_b = start(auth__authenticate=NO_LEADER), start(auth__authenticate={"token": "t2"}, x={})
    Client([server_a.url, server_b.url], **files, user="root", password="s3cret").post("x")
    assert [(path, token) for path, token, _ in server_b.requests] == [("auth/authenticate", None), ("x", "t2")]


# Members, status and alarms

MEMBERS = {
    "header": {"cluster_id": "1", "member_id": "11", "raft_term": "2"},
    "members": [
        {"ID": "13", "peerURLs": ["https://10.0.3.11:2380"]},
        {"ID": "12", "name": "b1", "peerURLs": ["https://10.0.2.11:2380"], "clientURLs": [], "isLearner": True},
        {"ID": "11", "name": "a1", "peerURLs": ["https://10.0.1.11:2380"], "clientURLs": ["https://10.0.1.11:2379"]},
    ],
}
PARSED = [
    Member("13", "", ("https://10.0.3.11:2380",), ()),
    Member("11", "a1", ("https://10.0.1.11:2380",), ("https://10.0.1.11:2379",)),
    Member("12", "b1", ("https://10.0.2.11:2380",), (), learner=True),
]


def test_members_are_listed_added_as_learners_and_removed(start: Start, files: Files) -> None:
    server_a = start(cluster__member__list=MEMBERS, cluster__member__add={}, cluster__member__remove={})
    client = Client([server_a.url], **files)
    assert client.members() == PARSED
    assert client.add("https://10.0.4.11:2380") == PARSED
    client.remove("13")
    assert [(path, body) for path, _, body in server_a.requests] == [
        ("cluster/member/list", {"linearizable": True}),
        ("cluster/member/add", {"peerURLs": ["https://10.0.4.11:2380"], "isLearner": True}),
        ("cluster/member/list", {"linearizable": True}),
        ("cluster/member/remove", {"ID": "13"}),
    ]


@pytest.mark.parametrize(
    ("answer", "members"),
    [(MEMBERS, PARSED), (NO_LEADER, None), (ErrorResponse.of(DEADLINE_EXCEEDED, "too slow"), None)],
    ids=["cluster", "no leader", "too slow"],
)
def test_live_members_are_none_without_a_working_leader(
    start: Start, files: Files, answer: Any, members: list[Member] | None
) -> None:
    assert live_members(Client([start(cluster__member__list=answer).url], **files)) == members


def test_live_members_are_none_when_no_endpoint_responds(closed_url: str, files: Files) -> None:
    assert live_members(Client([closed_url], **files)) is None


def test_wrong_password_is_not_mistaken_for_a_missing_cluster(start: Start, files: Files) -> None:
    client = Client([start(auth__authenticate=WRONG_PASSWORD).url], **files, user="root", password="x")
    with pytest.raises(Refused):
        live_members(client)


STATUS = {
    "header": {"cluster_id": "1", "member_id": "11", "revision": "7", "raft_term": "2"},
    "version": "3.5.16",
    "dbSize": "20480",
    "leader": "12",
    "raftIndex": "99",
    "raftTerm": "2",
    "errors": ["memberID:11 alarm:NOSPACE "],
    "isLearner": True,
}


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        (STATUS, Status("", "11", "12", "3.5.16", 7, 99, 20480, True, ("memberID:11 alarm:NOSPACE ",))),
        pytest.param(
            {"header": {"member_id": "11"}, "version": "3.4.23"},
            Status("", "11", "0", "3.4.23", 0, 0, 0, False),
            id="zero values are omitted",
        ),
    ],
)
def test_member_status_is_parsed(start: Start, files: Files, answer: dict[str, Any], status: Status) -> None:
    server_a = start(maintenance__status=answer)
    found = Client([server_a.url], **files).status()
    assert found == Status(**(vars(status) | {"endpoint": server_a.url}))


@pytest.mark.parametrize(
    ("answer", "alarms"),
    [
        ({"header": {}}, []),
        ({"alarms": [{"memberID": "11", "alarm": "NOSPACE"}]}, ["NOSPACE on member 11"]),
        ({"alarms": [{}]}, ["NONE on member ?"]),
    ],
)
def test_alarms_are_listed_with_their_member(
    start: Start, files: Files, answer: dict[str, Any], alarms: list[str]
) -> None:
    assert Client([start(maintenance__alarm=answer).url], **files).alarms() == alarms


# Users


def login(body: dict[str, str]) -> Any:
    """Respond like an etcd on which every user's password is `right`."""
    return {"token": f"of {body['name']}"} if body["password"] == "right" else WRONG_PASSWORD


PERMISSIONS = {
    "perm": [
        {"permType": "READWRITE", "key": encode_field("/pg/"), "range_end": encode_field("/pg0")},
        {"permType": "READ", "key": encode_field("/a")},
        {"key": encode_field("/b")},
        {"permType": "WRITE"},
    ]
}


@pytest.mark.parametrize(("password", "matching"), [("right", {"root", "pg"}), ("wrong", {"root"})])
def test_declared_users_roles_and_password_matches_are_read(
    start: Start, files: Files, password: str, matching: set[str]
) -> None:
    server_a = start(
        auth__authenticate=login,
        auth__status={"enabled": True},
        auth__user__list={"users": ["other", "pg", "root"]},
        auth__role__list={"roles": ["other", "pg", "root"]},
        auth__user__get=lambda body: {"roles": [body["name"]]},
        auth__role__get=lambda body: PERMISSIONS if body["role"] == "pg" else {},
    )
    client = Client([server_a.url], **files, user="root", password="right")
    users = [User("root", "right", role="root"), User("pg", password, ("/pg/",)), User("new", password)]
    assert auth.read(client, users) == auth.Actual(
        enabled=True,
        users={"pg": frozenset({"pg"}), "root": frozenset({"root"})},
        roles={
            "pg": frozenset({("/pg/", "/pg0", "READWRITE"), ("/a", "", "READ"), ("/b", "", "READ"), ("", "", "WRITE")}),
            "root": frozenset(),
        },
        matching=frozenset(matching),
    )
    tried = [body["name"] for path, _, body in server_a.requests if path == "auth/authenticate"]
    assert tried == ["root", "root", "pg"], "no login is attempted for a user that does not exist"


def test_auth_steps_are_replanned_after_a_lost_response(start: Start, files: Files) -> None:
    server_a = start(auth__user__add=GARBAGE, auth__user__grant={})
    client = Client([server_a.url], **files)
    add, grant = auth.Step("auth/user/add", {}), auth.Step("auth/user/grant", {})
    auth.apply_steps(client, [add, grant], lambda: [grant])
    assert [path for path, _, _ in server_a.requests] == ["auth/user/add", "auth/user/grant"]
    with pytest.raises(OutcomeUnknown):
        auth.apply_steps(client, [add], lambda: [add])


def test_new_cluster_has_no_users_or_roles(start: Start, files: Files) -> None:
    server_a = start(auth__authenticate=NOT_ENABLED, auth__status={}, auth__user__list={}, auth__role__list={})
    client = Client([server_a.url], **files, user="root", password="s3cret")
    assert auth.read(client, [User("pg", "x")]) == auth.Actual()


def test_login_check_raises_errors_other_than_a_wrong_password(start: Start, files: Files) -> None:
    with pytest.raises(Refused, match="no leader"):
        auth.login_works(Client([start(auth__authenticate=NO_LEADER).url], **files), "pg", "x")


# Health


def test_health_reading_covers_status_members_alarms_and_auth(start: Start, closed_url: str, files: Files) -> None:
    server_a = start(
        auth__authenticate=login,
        maintenance__status=STATUS,
        cluster__member__list=MEMBERS,
        maintenance__alarm={},
        auth__user__list=ErrorResponse.of(INVALID_ARGUMENT, "etcdserver: user name is empty"),
    )
    clients = {url: Client([url], **files, user="root", password="right") for url in (closed_url, server_a.url)}
    reading = health.read(clients, Client([server_a.url], **files))
    assert isinstance(reading.answers[server_a.url], Status)
    assert "no etcd member responded" in str(reading.answers[closed_url])
    assert (reading.members, reading.alarms, reading.open_door, reading.error) == (PARSED, [], False, "")
    assert server_a.requests[-1][:2] == ("auth/user/list", None)
    server_a.answers["auth/user/list"] = {"users": ["root"]}
    assert health.read(clients, Client([server_a.url], **files)).open_door
    server_a.answers["maintenance/alarm"] = ErrorResponse.of(7, "etcdserver: permission denied")
    assert "permission denied" in health.read(clients, Client([server_a.url], **files)).error


def test_health_reading_has_an_error_when_no_endpoint_responds(closed_url: str, files: Files) -> None:
    reading = health.read({closed_url: Client([closed_url], **files)}, Client([closed_url], **files))
    assert "no etcd member responded" in reading.error
