# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client for the JSON gateway of etcd 3.4 and later (https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/).

The gateway needs only the standard library on a host, and keeps passwords off the command line.
"""

from __future__ import annotations

import base64
import contextlib
import hmac
import json
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from ssl import SSLContext
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from .._host.wait import REAL, Clock

# gRPC status codes (https://grpc.github.io/grpc/core/md_doc_statuscodes.html)
INVALID_ARGUMENT = 3
DEADLINE_EXCEEDED = 4
NOT_FOUND = 5
FAILED_PRECONDITION = 9
UNAVAILABLE = 14
UNAUTHENTICATED = 16


#: Module options for connecting to the cluster, documented in the `etcd` doc fragment.
ACCESS: dict[str, dict[str, Any]] = {
    "endpoints": {"type": "list", "elements": "str", "required": True},
    "ca": {"type": "path", "required": True},
    "certificate": {"type": "path", "required": True},
    "key": {"type": "path", "required": True, "no_log": False},
    "user": {"type": "str", "default": "root"},
    "password": {"type": "str", "no_log": True},
}


class Refused(Failed):
    """etcd returned an error; `code` is the gRPC status."""

    def __init__(self, text: str, code: int) -> None:
        super().__init__(text)
        self.code = code


class Unreachable(Failed):
    """No endpoint responded. The message lists each endpoint with its error."""


class OutcomeUnknown(Failed):
    """The response to a write was lost, so it may have been applied, or may still be. The caller must check."""


#: Writes that fail, or have a different effect, when repeated. All other requests can be retried: they read, set a
#: desired state (a password, a key's value), or are bound to a lease that expires.
NON_IDEMPOTENT = frozenset(
    {
        "auth/role/add",
        "auth/role/revoke",
        "auth/user/add",
        "auth/user/delete",
        "auth/user/revoke",
        "cluster/member/add",
        "cluster/member/promote",
        "cluster/member/remove",
        "maintenance/transfer-leadership",
    }
)
# Errors that an unavailable member returns before it attempts a request (api/v3rpc/rpctypes/error.go). The other
# errors are timeouts.
_UNHEALTHY = "unhealthy cluster"
_NOT_ATTEMPTED = ("no leader", _UNHEALTHY)


@dataclass(frozen=True)
class Member:
    """An entry in the cluster's member list. A member that never started has no name and no client URLs."""

    id: str
    name: str
    peer_urls: tuple[str, ...]
    client_urls: tuple[str, ...]
    learner: bool = False


@dataclass(frozen=True)
class Status:
    """The status that one member reports; leader is the ID of the member that it follows (`0` if none).

    db_bytes is the size of the database file, and db_bytes_used is the part in use.
    """

    endpoint: str
    id: str
    leader: str
    version: str
    revision: int
    raft_index: int
    db_bytes: int
    learner: bool
    errors: tuple[str, ...] = ()
    db_bytes_used: int = 0


def encode_field(value: str) -> str:
    """Encode a string for a bytes field, which is base64 in the gateway's JSON."""
    return base64.b64encode(value.encode()).decode()


def decode_field(value: str) -> str:
    """Decode a bytes field to a string."""
    return base64.b64decode(value).decode()


#: Read timeout in seconds for requests that involve passwords. Hashing one (bcrypt, --bcrypt-cost 10) takes about 50 ms
#: of CPU, and several seconds under CPU contention. An unreachable member still fails after the normal timeout.
_AUTH_READ_TIMEOUT = 20.0


def sign_token(key: str, user: str) -> str:
    """Sign a token as a member with this key would (JWT, HS256; server/auth/jwt.go), only to test the key.

    The token grants no access: it has auth revision 1, and any cluster with a user has a later revision.
    """
    parts = [{"alg": "HS256", "typ": "JWT"}, {"username": user, "revision": 1, "exp": int(time.time()) + 60}]
    body = b".".join(base64.urlsafe_b64encode(json.dumps(part).encode()).rstrip(b"=") for part in parts)
    signature = base64.urlsafe_b64encode(hmac.digest(key.encode(), body, "sha256")).rstrip(b"=")
    return (body + b"." + signature).decode()


class Client:
    """A client for one cluster. It tries the endpoints in order and keeps using the one that responds.

    endpoints are base URLs such as https://10.77.1.11:2379; ca, certificate and key are files.
    """

    def __init__(
        self,
        endpoints: Sequence[str],
        *,
        ca: str,
        certificate: str,
        key: str,
        user: str | None = None,
        password: str | None = None,
        timeout: float = 5,
    ) -> None:
        self.endpoints = list(endpoints)
        self.files = {"ca": ca, "certificate": certificate, "key": key}
        self.user = user
        self.password = password
        self.timeout = timeout
        self.clock: Clock = REAL
        self._token: str | None = None
        self._transport = rest.Transport(self._tls_context, allow_http=True)

    def _tls_context(self) -> SSLContext:
        ca, certificate, key = self.files.values()
        try:
            return rest.tls_context(ca, certificate, key)
        except OSError as error:
            raise Unreachable(f"cannot read the etcd client certificates ({ca}, {certificate}): {error}") from error

    def _post_to(self, endpoint: str, path: str, body: Mapping[str, object]) -> dict[str, Any]:
        """Send a request to one member. Raises Refused, or an error of `rest`."""
        status, _, content = self._transport.send(
            endpoint,
            f"/v3/{path}",
            method="POST",
            data=json.dumps(body).encode(),
            headers={"Content-Type": "application/json", **({"Authorization": self._token} if self._token else {})},
            timeout=self.timeout,
            read_timeout=max(self.timeout, _AUTH_READ_TIMEOUT) if path.startswith("auth/") else None,
        )
        succeeded = status < HTTPStatus.MULTIPLE_CHOICES
        try:
            decoded = dict(json.loads(content))
        except ValueError as error:
            if succeeded:
                raise rest.ResponseLostError(f"{endpoint}: {error}") from error
            decoded = {"error": content.decode(errors="replace")}
        if succeeded:
            return decoded
        message = decoded.get("error") or decoded.get("message")
        raise Refused(f"etcd {endpoint} refused {path}: {message}", decoded.get("code", -1))

    def check_token_key(self, key: str, user: str) -> None:
        """Raise Refused with UNAUTHENTICATED if the first endpoint does not sign tokens with this key."""
        self._token = sign_token(key, user)
        try:
            self._post_to(self.endpoints[0], "kv/range", {"key": encode_field("/")})
        except Refused as refusal:
            if "auth store is old" not in str(refusal):  # this error means that the signature was valid
                raise
        except (rest.UnreachableError, rest.TlsError) as error:
            raise Unreachable(str(error)) from error

    def post(self, path: str, body: Mapping[str, object] | None = None, *, again: bool = True) -> dict[str, Any]:
        """Send a POST request to the first endpoint that responds.

        Raises Unreachable if none responds, and Refused if etcd returns an error. A member that is temporarily
        unavailable (starting, or without a leader) is skipped if another endpoint responds. Tokens become invalid when
        a member restarts or when they expire; with `again`, the client then logs in once more. Raises OutcomeUnknown
        if a NON_IDEMPOTENT write reached a member that did not report the result.
        """
        try:
            return rest.failover(
                self.endpoints, lambda url: self._attempt(url, path, body or {}), idempotent=path not in NON_IDEMPOTENT
            )
        except Refused as refusal:
            # "revision of auth store is old": the users have changed since the token was issued.
            stale = refusal.code == UNAUTHENTICATED or "auth store is old" in str(refusal)
            if not (stale and self._token and again):
                raise
            self._token = None
            return self.post(path, body, again=False)
        except rest.ResponseLostError as error:
            raise OutcomeUnknown(f"etcd did not report whether {path} was applied: {error}") from error
        except rest.UnavailableError as error:
            refusals = [reason.__cause__ for reason in error.errors if isinstance(reason.__cause__, Refused)]
            raise refusals[-1] if refusals else Unreachable(f"no etcd member responded: {error}") from None

    def _attempt(self, endpoint: str, path: str, body: Mapping[str, object]) -> dict[str, Any]:
        """Log in if necessary, and send the request. Raises an error of `rest` if another member might succeed."""
        sent = False
        try:
            if self.user and self._token is None and path != "auth/authenticate":
                self._authenticate(endpoint)
            sent = True
            return self._post_to(endpoint, path, body)
        except (Refused, rest.ResponseLostError) as error:
            if isinstance(error, Refused) and error.code not in (DEADLINE_EXCEEDED, UNAVAILABLE):
                raise
            attempted = sent and not any(fragment in str(error) for fragment in _NOT_ATTEMPTED)
            raise (rest.ResponseLostError if attempted else rest.UnreachableError)(str(error)) from error

    def _authenticate(self, endpoint: str) -> None:
        try:
            login = {"name": self.user, "password": self.password}
            self._token = self._post_to(endpoint, "auth/authenticate", login)["token"]
        except Refused as refusal:
            if refusal.code != FAILED_PRECONDITION:  # authentication is not enabled (yet), so no token is needed
                raise
            self._token = ""

    def members(self) -> list[Member]:
        """Return the members, sorted by name."""
        response = self.post("cluster/member/list", {"linearizable": True})
        return sorted(
            (
                Member(
                    id=member["ID"],
                    name=member.get("name", ""),
                    peer_urls=tuple(member.get("peerURLs", ())),
                    client_urls=tuple(member.get("clientURLs", ())),
                    learner=bool(member.get("isLearner", False)),
                )
                for member in response.get("members", ())
            ),
            key=lambda member: member.name,
        )

    def add(self, peer_url: str) -> list[Member]:
        """Add a member with this peer URL, and return the new member list.

        The member is a non-voting learner until it is promoted, so a host that never starts does not affect quorum.
        """
        try:
            self._reconfigure("add", {"peerURLs": [peer_url], "isLearner": True})
        except OutcomeUnknown:
            members = self.members()
            if not any(peer_url in member.peer_urls for member in members):
                raise
            return members
        return self.members()

    def promote(self, learner: Member, members: Sequence[Member]) -> None:
        """Promote a learner to a voter. Raises Refused while it lags behind the leader. members: all members.

        The request goes directly to the leader. Another member would forward it without credentials and retry
        repeatedly, because anonymous requests are denied (server/etcdserver/server.go, PromoteMember).
        """
        leader = self.status().leader
        urls = [url for member in members if member.id == leader for url in member.client_urls]
        self.endpoints = [*urls, *(endpoint for endpoint in self.endpoints if endpoint not in urls)]
        self.post("cluster/member/promote", {"ID": learner.id})

    def remove(self, member_id: str) -> None:
        """Remove a member from the cluster."""
        try:
            self._reconfigure("remove", {"ID": member_id})
        except OutcomeUnknown:
            if any(member.id == member_id for member in self.members()):
                raise

    def _reconfigure(self, change: str, body: Mapping[str, object]) -> None:
        """Change the membership. etcd refuses this for 5 s after another member connects (strict reconfiguration)."""
        deadline = self.clock.now() + 30
        while True:
            try:
                self.post(f"cluster/member/{change}", body)
            except Refused as refusal:
                if _UNHEALTHY not in str(refusal) or self.clock.now() >= deadline:
                    raise
                self.clock.sleep(1)
            else:
                return

    def status(self) -> Status:
        """Return the status of the first endpoint that responds."""
        response = self.post("maintenance/status")
        return Status(
            endpoint=self.endpoints[0],
            id=response["header"]["member_id"],
            leader=response.get("leader", "0"),
            version=response["version"],
            revision=int(response["header"].get("revision", 0)),
            raft_index=int(response.get("raftIndex", 0)),
            db_bytes=int(response.get("dbSize", 0)),
            learner=bool(response.get("isLearner", False)),
            errors=tuple(response.get("errors", ())),
            db_bytes_used=int(response.get("dbSizeInUse", 0)),
        )

    def at(self, member: Member, timeout: float = 3) -> Client:
        """Return a client for a single member."""
        return Client(member.client_urls, **self.files, user=self.user, password=self.password, timeout=timeout)

    def statuses(self, members: Sequence[Member]) -> dict[str, Status | str]:
        """Query each member, and map its ID to its status or to the error."""
        return {
            member.id: status_or_error(self.at(member)) if member.client_urls else "it never started"
            for member in members
        }

    def transfer_leadership(self, leader: Member, to: Member) -> None:
        """Request a leadership transfer to another voter. The caller must check who the leader is afterwards."""
        with contextlib.suppress(OutcomeUnknown):
            self.at(leader, timeout=10).post("maintenance/transfer-leadership", {"targetID": to.id})

    def alarms(self) -> list[str]:
        """Return the active alarms, such as `NOSPACE on member 1234`."""
        response = self.post("maintenance/alarm", {"action": "GET"})
        return [
            f"{alarm.get('alarm', 'NONE')} on member {alarm.get('memberID', '?')}"
            for alarm in response.get("alarms", ())
        ]


def create_client(access: Mapping[str, Any], endpoints: Sequence[str], **overrides: Any) -> Client:
    """Create a client for these endpoints from module options: TLS files, user and password.

    overrides: other arguments of `Client`. With user=None, the client authenticates with its certificate only.
    """
    settings = {name: access[name] for name in ("ca", "certificate", "key", "user", "password")}
    return Client(endpoints, **{**settings, **overrides})


def status_or_error(client: Client) -> Status | str:
    """Return the status of the first endpoint that responds, or the error."""
    try:
        return client.status()
    except Failed as error:
        return str(error)


def revoke_lease(client: Client, lease: str) -> None:
    """Revoke a lease and delete its keys. A lease that is not found has already expired."""
    try:
        client.post("lease/revoke", {"ID": lease})
    except Refused as refusal:
        if refusal.code != NOT_FOUND:
            raise
