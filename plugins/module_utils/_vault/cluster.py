# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the state of a Vault cluster, and find its active member."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import TypeVar

from .._cluster.rest import REQUEST_TIMEOUT
from .._host.run import Failed
from .._host.wait import until
from .client import Access, LoginRefused, Server

Result = TypeVar("Result")
SHAMIR = "shamir"


@dataclass(frozen=True)
class Member:
    """What a member reports about itself.

    error: why it did not respond. seal: the seal's type. follows: whether it knows the active member.
    applied: its position in the Raft log.
    """

    error: str = ""
    initialized: bool = False
    sealed: bool = True
    seal: str = ""
    version: str = ""
    active: bool = False
    follows: bool = False
    applied: int = 0

    @property
    def problem(self) -> str:
        """Why the member cannot serve, as the end of a sentence; empty if it can."""
        if self.error:
            return f"is unreachable: {self.error}"
        if not self.initialized:
            return "has no data"
        if self.sealed:
            return "is sealed"
        return "" if self.follows else "knows no active member"


@dataclass(frozen=True)
class Peer:
    """A member as autopilot sees it. Autopilot tolerates 10 s of silence, so `healthy` can be stale."""

    voter: bool
    healthy: bool


@dataclass(frozen=True)
class View:
    """The declared members, and the Raft peers by name. error: why the peers are unknown."""

    members: Mapping[str, Member]
    peers: Mapping[str, Peer] = field(default_factory=dict)
    error: str = ""

    @property
    def active(self) -> str:
        """The active member; empty if there is none."""
        return next((name for name, member in self.members.items() if member.active), "")

    def problem(self, name: str) -> str:
        """Return why a member or a peer is not a healthy voter; empty if it is one."""
        if name in self.members and (reason := self.members[name].problem):
            return f"{name} {reason}"
        if self.error:
            return self.error
        if name not in self.peers:
            return f"{name} is not a Raft peer"
        if not self.peers[name].healthy:
            return f"{name} is unhealthy according to autopilot"
        return "" if self.peers[name].voter else f"{name} is not a voter yet"


def query(server: Server) -> Member:
    """Query one member. This needs no token."""
    try:
        status = server.call("GET", "sys/seal-status", seconds=REQUEST_TIMEOUT)
        leader = {} if status["sealed"] else server.call("GET", "sys/leader", seconds=REQUEST_TIMEOUT)
    except Failed as error:
        return Member(error=str(error))
    return Member(
        initialized=status["initialized"],
        sealed=status["sealed"],
        # Vault 1.14 reports the type of the recovery keys, which is always Shamir's.
        seal="transit" if status["recovery_seal"] and status["type"] == SHAMIR else status["type"],
        version=status["version"],
        active=bool(leader.get("is_self")),
        follows=bool(leader.get("leader_address")),
        applied=leader.get("raft_applied_index", 0),
    )


def query_all(access: Access) -> dict[str, Member]:
    """Query all members in parallel."""
    with ThreadPoolExecutor(len(access.members)) as pool:
        return dict(zip(access.members, pool.map(query, map(access.server, access.members))))


def peers(admin: Server) -> dict[str, Peer]:
    """Return autopilot's view. Raises Failed."""
    servers = admin.call("GET", "sys/storage/raft/autopilot/state").get("servers") or {}
    return {name: Peer(one["status"] in ("leader", "voter"), one["healthy"]) for name, one in servers.items()}


def read(access: Access) -> View:
    """Query the members and autopilot. Errors become part of the view."""
    view = View(query_all(access))
    if not view.active:
        return View(view.members, error="no member is active")
    try:
        return View(view.members, peers(access.server(view.active).log_in(access.logins)))
    except Failed as error:
        return View(view.members, error=f"cannot query autopilot: {error}")


def retry(attempt: Callable[[], Result], seconds: float, final: tuple[type[Failed], ...] = (LoginRefused,)) -> Result:
    """Repeat an idempotent function until it raises no Failed, for at most `seconds`. final: are never retried."""
    results: list[Result] = []

    def poll() -> str:
        try:
            results.append(attempt())
        except final:
            raise
        except Failed as error:
            return str(error)
        return ""

    if reason := until(poll, seconds, 0.5):
        raise Failed(reason)
    return results[0]


def active(access: Access) -> Server:
    """Return a client of the active member, without a token. Raises Failed with the state of each member."""
    view = View(query_all(access))
    if not view.active:
        states = (f"{name} {member.problem or 'is a standby'}" for name, member in view.members.items())
        raise Failed(f"no Vault member is active: {'; '.join(states)}")
    return access.server(view.active)


def connect(access: Access, seconds: float) -> Server:
    """Wait for an active member, and log in to it. Raises Failed.

    A standby of OpenBao serves reads itself, so it could return an object as it was before a write.
    """
    return retry(lambda: active(access).log_in(access.logins), seconds)


def exists(members: Mapping[str, Member]) -> bool:
    """Return whether any member has data. Raises Failed if only an unreachable one might."""
    if any(member.initialized for member in members.values()):
        return True
    if errors := [f"{name} {member.problem}" for name, member in members.items() if member.error]:
        raise Failed(f"a new Vault cluster needs every member, because one may have data: {'; '.join(errors)}")
    return False


def problems(view: View, *, upgrading: bool = False) -> list[str]:
    """Return what is wrong with a cluster. upgrading: whether the members may have different versions."""
    found = [reason for name in view.members if (reason := view.problem(name))]
    found += [f"{name} is a Raft peer but is not declared" for name in view.peers if name not in view.members]
    versions = {member.version: name for name, member in view.members.items() if member.version}
    if len(versions) > 1 and not upgrading:
        listed = ", ".join(f"{name} runs {version}" for version, name in sorted(versions.items()))
        found.append(f"the members run different versions: {listed}; rerun the upgrade")
    return list(dict.fromkeys(found))
