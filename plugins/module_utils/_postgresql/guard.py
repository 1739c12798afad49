# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard for PostgreSQL with Patroni: leader, standbys and their lag, synchronous replication, pause.

REST API: https://patroni.readthedocs.io/en/latest/rest_api.html. Patroni's cluster view can be one HA loop out of date
and lists a dead member until its lease expires, so each member is also queried directly.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Union

from .._cluster.guard import TransientReason
from .._host.run import Failed
from .patroni_rest import Client, FailedError, ResponseLostError, UnavailableError, UnreachableError

LEADERS = ("leader", "standby_leader")
SYNCHRONOUS = ("sync_standby", "quorum_standby")
#: Timeout in seconds for a switchover or restart request. Patroni responds when it finishes or stops waiting.
ACTION_TIMEOUT = 120
#: Patroni's response when it stops waiting for a switchover in progress (patroni/api.py, poll_failover_result).
UNKNOWN = "status unknown"


@dataclass(frozen=True)
class Member:
    """A member as reported by the cluster (role, state, timeline, tags) and by the member itself (other fields).

    position: byte offset in the WAL, the write position on the leader and the replay position on a standby; None if
    unknown. error: why the member did not respond.
    """

    name: str
    role: str = ""
    state: str = ""
    streaming: bool = False
    timeline: int | None = None
    position: int | None = None
    paused: bool = False
    failover: bool = True
    pending: Mapping[str, Any] = field(default_factory=dict)
    pending_restart: bool = False
    error: str = ""


@dataclass(frozen=True)
class State:
    """A snapshot of the cluster state.

    members: declared and live members by name. limit: maximum lag in bytes. synchronous: whether commits wait for a
    standby. pause: whether Patroni is in maintenance mode. error: set if the cluster did not respond.
    """

    members: Mapping[str, Member] = field(default_factory=dict)
    limit: int = 16 * 1024 * 1024
    synchronous: bool = True
    pause: bool = False
    error: str = ""

    def _leader(self) -> Member | None:
        leaders = [member for member in self.members.values() if member.role in LEADERS]
        return leaders[0] if len(leaders) == 1 else None

    def lag(self, member: Member) -> int | None:
        """Return the bytes of WAL that a standby has not replayed yet, or None if unknown."""
        leader = self._leader()
        if leader is None or leader.position is None or member.position is None:
            return None
        return max(0, leader.position - member.position)

    def _health_problem(self, member: Member) -> str:
        """Return why a member is unhealthy, or an empty string if it is healthy."""
        leader = self._leader()
        if member.error:
            return f"{member.name} is down: {member.error}"
        if not member.role:
            return f"{member.name} is not in the cluster (it is down, or never joined)"
        if member.state != "running":
            return f"{member.name} is {member.state or 'in an unknown state'}, not running"
        if member.role in LEADERS:
            return ""
        if not member.streaming:
            return f"{member.name} is not streaming"
        if leader and member.timeline != leader.timeline:
            return f"{member.name} is on timeline {member.timeline}, the leader on {leader.timeline}"
        lag = self.lag(member)
        if lag is None:
            return f"the lag of {member.name} is unknown"
        if lag > self.limit:
            return TransientReason(f"{member.name} lags by {lag} bytes (limit: {self.limit})")
        return f"replay is paused on {member.name}" if member.paused else ""

    def down(self, name: str) -> bool:
        """Return whether PostgreSQL is not running on the member."""
        member = self.members.get(name, Member(name))
        return bool(member.error) or member.state != "running"

    def is_leader(self, name: str) -> bool:
        """Return whether the member holds the leader lease."""
        leader = self._leader()
        return leader is not None and leader.name == name

    def _standbys(self) -> list[str]:
        return [name for name, member in self.members.items() if member.role in SYNCHRONOUS and not member.error]

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member must not stop now."""
        if self.down(name):
            return []
        if self.error:
            return [f"cannot read the cluster state: {self.error}"]
        problems = [] if self._leader() else ["the cluster does not have exactly one leader"]
        if self.pause:
            problems.append("Patroni is paused, so there is no automatic failover")
        others = [member for other, member in sorted(self.members.items()) if other != name]
        problems += [reason for member in others if (reason := self._health_problem(member))]
        if self.synchronous and others and not self._standbys():
            problems.append("there is no synchronous standby: commits are acknowledged by one member only")
        if self.is_leader(name) and others and not self.successor(name):
            problems.append(f"{name} is the leader, and no standby is eligible for a switchover")
        return problems

    def successor(self, name: str) -> str:
        """Return the switchover candidate with the least WAL to replay; in synchronous mode, a synchronous standby."""
        candidates = [
            member
            for other, member in sorted(self.members.items())
            if other != name
            and member.role not in LEADERS
            and member.failover
            and (not self.synchronous or member.role in SYNCHRONOUS)
            and not self._health_problem(member)
        ]
        best = min(candidates, key=lambda member: (member.pending_restart, self.lag(member) or 0), default=None)
        return best.name if best else ""

    def missing(self, name: str, before: State) -> list[str]:
        """Return the unmet conditions for the member to count as recovered.

        It must be streaming (or the leader) with little lag, and as many standbys must be synchronous as before.
        """
        if self.error:
            return [self.error]
        problems = [] if self._leader() else ["the cluster does not have exactly one leader"]
        problems += [reason for reason in [self._health_problem(self.members.get(name, Member(name)))] if reason]
        if self.synchronous and len(self._standbys()) < len(before._standbys()):
            problems.append(f"{len(self._standbys())} of {len(before._standbys())} synchronous standbys are back")
        return problems


Responses = Mapping[str, Union[Mapping[str, Any], str]]


def by_address(cluster: Mapping[str, Any], urls: Mapping[str, str], answers: Responses) -> dict[str, Mapping[str, Any]]:
    """Index the members of `GET /cluster` by the name that `urls` has for their address, or else by their own name.

    Patroni picks up a renamed host's new name at startup. The old name stays listed until its lease expires.
    """
    names = {url.rstrip("/"): name for name, url in urls.items()}
    members: dict[str, Mapping[str, Any]] = {}
    for member in cluster.get("members", ()):
        name = names.get(str(member.get("api_url")).removesuffix("/patroni"), str(member["name"]))
        status = answers.get(name)
        if name not in members or (not isinstance(status, str) and status and member["name"] == _running_name(status)):
            members[name] = member
    return members


def _running_name(own: Mapping[str, Any]) -> str:
    """Return the name that Patroni runs under, from the member's `GET /patroni`; empty before Patroni 3.1."""
    return str(own.get("patroni", {}).get("name", ""))


def merge(listed: Mapping[str, Mapping[str, Any]], answers: Responses) -> dict[str, Member]:
    """Merge `GET /cluster` (by name) with each member's `GET /patroni` (an error string if it did not respond)."""
    members = {}
    for name in sorted({*listed, *answers}):
        entry, status = listed.get(name, {}), answers.get(name, "its address is not declared")
        if isinstance(status, str):
            members[name] = Member(name, role=entry.get("role", ""), error=status)
            continue
        xlog, tags = status.get("xlog", {}), entry.get("tags", {})
        streams = status.get("replication_state", entry.get("state")) == "streaming"
        position = xlog.get("location", xlog.get("replayed_location"))
        members[name] = Member(
            name,
            role=entry.get("role", ""),
            state=status.get("state", ""),
            streaming=streams,
            timeline=status.get("timeline"),
            position=position if isinstance(position, int) else None,
            paused=bool(xlog.get("paused")),
            failover=not tags.get("nofailover"),
            pending=status.get("pending_restart_reason") or {},
            pending_restart=bool(status.get("pending_restart")),
        )
    return members


class Adapter:
    """Guard adapter for the members' REST APIs; `urls` maps member names to base URLs."""

    units = frozenset(("patroni.service",))
    leaders = False

    def __init__(self, client: Client, urls: Mapping[str, str], limit: int) -> None:
        """Store the client, the member URLs and the maximum lag in bytes."""
        self.client, self.urls, self.limit = client, dict(urls), limit
        self._names: dict[str, str] = {}

    def load(self) -> State:
        """Query the cluster and each member."""
        responses = {name: self._member_status(url) for name, url in self.urls.items()}
        try:
            url, cluster = self.client.first("/cluster")
            config = self.client.request(url, "/config")
        except (UnreachableError, FailedError, UnavailableError) as error:
            return State(merge({}, responses), self.limit, error=str(error))
        listed = by_address(cluster, self.urls, responses)
        self._names = {name: str(member["name"]) for name, member in listed.items()}
        for name, member in listed.items():
            if name not in responses and member.get("api_url"):
                responses[name] = self._member_status(member["api_url"].removesuffix("/patroni"))
        mode = str(config.get("synchronous_mode", "off")).lower()
        return State(
            merge(listed, responses),
            self.limit,
            synchronous=mode not in ("off", "false", "none", "0") and not config.get("standby_cluster"),
            pause=bool(cluster.get("pause")),
        )

    def _member_status(self, url: str) -> Mapping[str, Any] | str:
        try:
            response: Mapping[str, Any] = self.client.request(url, "/patroni")
        except (UnreachableError, FailedError) as error:
            return str(error)
        return response

    def switch_over(self, name: str, successor: str) -> None:
        """Request a switchover from `name` to `successor`; poll the cluster state for completion."""
        leader, candidate = (self._names.get(one, one) for one in (name, successor))
        self._post(self.urls[name], "/switchover", {"leader": leader, "candidate": candidate})

    def restart(self, name: str) -> None:
        """Have Patroni restart PostgreSQL if a restart is pending; poll the cluster state for completion."""
        self._post(self.urls[name], "/restart", {"restart_pending": True})

    def overdue(self, name: str) -> dict[str, str]:
        """Request a restart if Patroni runs under an old name, which only a restart changes."""
        status = self._member_status(self.urls[name])
        if isinstance(status, str):  # Patroni is not running, or its certificate does not exist yet
            return {}
        return {} if _running_name(status) in ("", name) else {"patroni.service": "restart"}

    def _post(self, url: str, path: str, body: Mapping[str, object]) -> None:
        try:
            self.client.request(url, path, method="POST", body=body, timeout=ACTION_TIMEOUT)
        except ResponseLostError:
            return
        except (UnreachableError, FailedError) as error:
            if UNKNOWN not in str(error):
                raise Failed(f"Patroni request {path} failed: {error}") from error


def client(given: Mapping[str, Any]) -> Client:
    """Create a Patroni client from the `guard` option."""
    access = given["access"]
    return Client(
        list(given["members"].values()),
        ca_path=access["ca"],
        client_cert=access["certificate"],
        client_key=access["key"],
        username=access["user"],
        password=access["password"],
    )


def create_adapter(options: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the `guard` option."""
    return Adapter(client(options), options["members"], options["lag"])
