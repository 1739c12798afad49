# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the state of a Consul cluster: which servers respond, and their autopilot health."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._host.run import Failed
from .client import Client, Unreachable, path

#: Timeout in seconds for a query about one server's local state.
QUERY_TIMEOUT = 3


@dataclass(frozen=True)
class Access:
    """The URL of each server by name, a CA certificate file, and candidate tokens, one of which is valid."""

    members: Mapping[str, str]
    ca: str
    tokens: Sequence[str] = field(repr=False, default=())

    def client(self, urls: Sequence[str] = (), timeout: float = 10) -> Client:
        """Return a client with the first token. If there are several, `select_token` finds the valid one.

        urls: the servers to use; all by default.
        """
        return Client(
            urls or list(self.members.values()), ca=self.ca, token=next(iter(self.tokens), ""), timeout=timeout
        )

    def reachable(self, view: ClusterView) -> list[str]:
        """Return the URLs of the servers that responded."""
        return [url for name, url in self.members.items() if name not in view.unreachable]


@dataclass(frozen=True)
class Server:
    """A server as autopilot reports it. index: the index of its last Raft log entry."""

    name: str
    id: str
    version: str = ""
    leader: bool = False
    voter: bool = True
    healthy: bool = True
    alive: bool = True
    index: int = 0

    @classmethod
    def of(cls, entry: Mapping[str, Any]) -> Server:
        """Parse a server entry of the autopilot health report."""
        return cls(
            name=entry["Name"],
            id=entry["ID"],
            version=entry.get("Version", ""),
            leader=bool(entry.get("Leader")),
            voter=bool(entry.get("Voter")),
            healthy=bool(entry.get("Healthy")),
            alive=entry.get("SerfStatus") == "alive",
            index=int(entry.get("LastIndex", 0)),
        )

    @property
    def health_problem(self) -> str:
        """The reason why the server is not a healthy voter; empty if it is one."""
        if not self.alive:
            return f"{self.name} is down"
        if not self.voter:
            return f"{self.name} is not a voter yet"
        return "" if self.healthy else f"{self.name} is not healthy: it lags behind the leader or has lost contact"


@dataclass(frozen=True)
class ClusterView:
    """The local state of each declared member, and the cluster's view of its servers, by name.

    unreachable: the error for each such member. unjoined: running members that belong to no cluster. leaderless:
    members that have no leader. error: the reason why the cluster state could not be read.
    """

    members: Sequence[str] = ()
    unreachable: Mapping[str, str] = field(default_factory=dict)
    servers: Mapping[str, Server] = field(default_factory=dict)
    unjoined: frozenset[str] = frozenset()
    leaderless: frozenset[str] = frozenset()
    error: str = ""

    def health_problem(self, name: str) -> str:
        """Return the reason why a server is not a healthy voter; empty if it is one.

        The cluster's view is a few seconds old, so the local state of a server that just died or started comes first.
        """
        if name in self.unreachable:
            return f"{name} is unreachable: {self.unreachable[name]}"
        if name not in self.servers:
            return f"{name} has not joined the cluster"
        if name in self.leaderless:
            return f"{name} has no contact with the leader yet"
        return self.servers[name].health_problem

    @property
    def leader(self) -> str:
        """The name of the leader; empty if there is none."""
        return next((server.name for server in self.servers.values() if server.leader), "")


def select_token(client: Client, tokens: Sequence[str]) -> str:
    """Return the first token that the cluster accepts, and set it on the client; empty if it accepts none.

    During a rotation or after a restore, this may not be the current token.
    """
    for token in tokens:
        client.token = token
        if not client.token_refusal():
            return token
    client.token = ""
    return ""


@dataclass(frozen=True)
class ServerStatus:
    """A server's local state: the Raft peers in its own data, and its current leader."""

    peers: Sequence[str]
    leader: str


def query_server(url: str, access: Access) -> ServerStatus | str:
    """Query one server's local state, which needs no leader. Return the error message if the server is unreachable."""
    try:
        with Client([url], ca=access.ca, timeout=QUERY_TIMEOUT) as client:
            peers = client.get(path("status/peers"), stale="") or ()
            return ServerStatus(list(peers), client.get(path("status/leader"), stale="") or "")
    except Failed as error:
        return str(error)


def pending_voters(view: ClusterView) -> list[str]:
    """Return a reason for each running member that is not a healthy voter yet."""
    reachable = [name for name in view.members if name not in view.unreachable]
    return [reason for name in reachable if (reason := view.health_problem(name))]


def read(access: Access) -> ClusterView:
    """Query each member, then read the cluster state through one that responds."""
    results = {name: query_server(url, access) for name, url in access.members.items()}
    unreachable = {name: status for name, status in results.items() if isinstance(status, str)}
    statuses = {name: status for name, status in results.items() if isinstance(status, ServerStatus)}
    unjoined = frozenset(name for name, status in statuses.items() if not status.peers)
    leaderless = frozenset(name for name, status in statuses.items() if not status.leader)
    view = ClusterView(list(access.members), unreachable, unjoined=unjoined, leaderless=leaderless)
    if not statuses:
        return replace(view, error="; ".join(unreachable.values()))
    with access.client(access.reachable(view)) as client:
        try:
            if len(access.tokens) > 1:
                select_token(client, access.tokens)
            entries = client.health().get("Servers") or ()
        except Failed as error:
            reason = str(error) if isinstance(error, Unreachable) else f"cannot read the state: {error}"
            return replace(view, error=reason)
    return replace(view, servers={entry["Name"]: Server.of(entry) for entry in entries})
