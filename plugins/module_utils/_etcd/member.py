# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bootstrap, join or leave an etcd cluster.

Decisions are based on the live cluster, never on a host's position in the inventory.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from .._host import durable
from .._host.as_owner import as_owner
from .._host.run import Failed, run
from .._host.wait import until
from .client import (
    DEADLINE_EXCEEDED,
    FAILED_PRECONDITION,
    UNAVAILABLE,
    Client,
    Member,
    OutcomeUnknown,
    Refused,
    Status,
    Unreachable,
)

MEMBER = "member"  # has data, and the cluster (if reachable) lists it
LEARNER = "learner"  # has data but is not a voter yet: its join was interrupted
JOINABLE = "joinable"  # has no data, and a live cluster exists
UNFORMED = "unformed"  # no member responds, and this host has no data, or only data from an interrupted bootstrap

# Marker file in the data directory: the first start is allowed and has not succeeded yet.
FIRST_START = "first-start"
#: Settings for the first start. systemd reads them as root, so the service must not be able to write the file.
ENVIRONMENT = Path("/var/lib/holdfast/etcd/first-start.env")


@dataclass(frozen=True)
class Identity:
    """The member identity that this host should have."""

    name: str
    peer_url: str


def membership_state(identity: Identity, *, has_data: bool, forming: bool, live: Sequence[Member] | None) -> str:
    """Return the host's membership state: MEMBER, LEARNER, JOINABLE or UNFORMED.

    forming: the first start began but never completed. live: the cluster's member list, or None if no cluster with a
    leader responded. Raises Failed if the host has data from a cluster that no longer lists it, because etcd would
    only log errors forever.
    """
    if live is None:
        return MEMBER if has_data and not forming else UNFORMED
    if not has_data:
        return JOINABLE
    if not any(identity.peer_url in member.peer_urls for member in live):
        names = ", ".join(member.name or "(not started)" for member in live)
        raise Failed(
            f"{identity.name} has data from a cluster that no longer lists it (members: {names}). "
            "It was removed: move its data directory aside and rerun to join it as a new member."
        )
    return LEARNER if any(identity.peer_url in member.peer_urls and member.learner for member in live) else MEMBER


def live_members(client: Client) -> list[Member] | None:
    """Return the members of the live cluster, or None if no member with a leader responds."""
    try:
        return client.members()
    except Unreachable:
        return None
    except Refused as refusal:
        if refusal.code in (DEADLINE_EXCEEDED, UNAVAILABLE):
            return None
        raise


def check_bootstrapped(identity: Identity, live: Sequence[Member]) -> None:
    """Raise Failed unless the cluster that has started in the meantime lists this host as a member."""
    if not any(identity.peer_url in member.peer_urls for member in live):
        names = ", ".join(member.name or "(not started)" for member in live)
        raise Failed(f"{identity.name} cannot bootstrap a cluster: one now exists without it (members: {names}); rerun")


def find_stale_member(identity: Identity, live: Sequence[Member], unresponsive: Collection[str]) -> Member | None:
    """Return the started member with this host's name or address that remained when the host lost its data, or None.

    unresponsive: IDs of unresponsive members. A responsive member of the same name is another host that was renamed.
    """
    for member in live:
        if identity.peer_url in member.peer_urls and member.name:
            return member
        if member.name == identity.name and member.id in unresponsive:
            return member
    return None


def is_already_added(identity: Identity, live: Sequence[Member]) -> bool:
    """Return whether an interrupted run already added this host to the cluster without starting it."""
    return any(identity.peer_url in member.peer_urls and not member.name for member in live)


def check_join(identity: Identity, live: Sequence[Member], unresponsive: Collection[str]) -> None:
    """Raise Failed if the host should not join now. unresponsive: IDs of unresponsive members.

    Joining a cluster with a dead member would raise the quorum from 2 of 3 to 3 of 4, with one member already down.
    The dead member must first be removed or recover.
    """
    others = [member for member in live if identity.peer_url not in member.peer_urls and member.name != identity.name]
    dead = [member.name or member.peer_urls[0] for member in others if member.id in unresponsive]
    if dead:
        raise Failed(
            f"{identity.name} cannot join: {', '.join(dead)} is not responding, and one more member would make the "
            f"quorum {(len(others) + 1) // 2 + 1} of {len(others) + 1} instead of {len(others) // 2 + 1} of "
            f"{len(others)}. Start that member, or remove it permanently: holdfast remove {dead[0]}"
        )
    joining = [member.name or member.peer_urls[0] for member in others if member.learner]
    if joining:
        raise Failed(f"{identity.name} cannot join: {', '.join(joining)} is joining, and members join one at a time")


def make_room(client: Client, identity: Identity, live: Sequence[Member]) -> Member | None:
    """Check that the host can join now, then remove and return its stale member, if any. Raises Failed."""
    unresponsive = [key for key, response in client.statuses(live).items() if not isinstance(response, Status)]
    check_join(identity, live, unresponsive)
    stale_member = find_stale_member(identity, live, unresponsive)
    if stale_member:
        client.remove(stale_member.id)
    return stale_member


def find_member(name: str, peer_url: str | None, members: Sequence[Member]) -> Member | None:
    """Find a host's member by peer URL, regardless of the name it started with, or else by name."""
    by_url = [member for member in members if peer_url in member.peer_urls]
    return next(iter(by_url or [member for member in members if member.name == name]), None)


def check_leave(leaving: Member, members: Sequence[Member], unresponsive: Collection[str]) -> None:
    """Raise Failed if the remaining members would have no healthy majority.

    unresponsive: IDs of unresponsive members. It does not matter whether the leaving member responds.
    """
    name = leaving.name or leaving.peer_urls[0]
    remaining = [member for member in members if member.id != leaving.id and not member.learner]
    dead = [member.name for member in remaining if member.id in unresponsive]
    if not remaining:
        raise Failed(f"{name} is the only voting member; removing it would destroy the cluster")
    if len(remaining) - len(dead) < len(remaining) // 2 + 1:
        raise Failed(
            f"{name} was not removed: of the {len(remaining)} remaining members, {', '.join(dead)} is not responding, "
            f"and the quorum is {len(remaining) // 2 + 1}. Recover those members first"
        )


def successor(leader: str, members: Sequence[Member], answers: Mapping[str, Status | str]) -> Member:
    """Return the voter with the longest log, to replace `leader` (an ID). Raises Failed if no other voter responds."""
    candidates = [
        (status.raft_index, member.name, member)
        for member in members
        for status in [answers.get(member.id)]
        if isinstance(status, Status) and member.id != leader and not member.learner
    ]
    if not candidates:
        raise Failed("no other voting member is responding, so the leadership cannot be transferred")
    return max(candidates)[2]


def initial_cluster(identity: Identity, members: Sequence[Member]) -> str:
    """Return ETCD_INITIAL_CLUSTER: `name=peer-url,...` for all members, with this host under its own name."""
    # Members are identified by address, but etcd would merge two entries with the same name.
    pairs = {
        url: member.id if member.name in ("", identity.name) else member.name
        for member in members
        for url in member.peer_urls
    }
    pairs[identity.peer_url] = identity.name
    return ",".join(f"{name}={url}" for url, name in sorted(pairs.items(), key=lambda pair: (pair[1], pair[0])))


def environment(state: str, cluster: str, token: str) -> str:
    """Return the environment file for etcd's first start. The unit removes it once the member is ready."""
    return (
        "# Read at the first start of this member only; removed when it has formed or joined the cluster.\n"
        f"ETCD_INITIAL_CLUSTER_STATE={state}\nETCD_INITIAL_CLUSTER={cluster}\nETCD_INITIAL_CLUSTER_TOKEN={token}\n"
    )


def start_first_time(unit: str, data: Path, content: str) -> None:
    """Durably allow the first start with this environment, and start the unit.

    A server already running under this unit is stopped. The marker is stored with the data, so a member that loses its
    data cannot start again as an initial member, under an identity whose Raft state is gone.
    Does not wait for the start, because the members of a new cluster wait for each other.
    """
    ENVIRONMENT.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(ENVIRONMENT, content)
    with as_owner(data):
        durable.write(data / FIRST_START, "")
    run(["systemctl", "daemon-reload"])
    run(["systemctl", "restart", "--no-block", "--", unit])


def promote(client: Client, identity: Identity, seconds: float, pause: float = 0.5) -> None:
    """Wait until this learner has caught up, and promote it to a voter. Raises Failed after `seconds`."""

    def try_promote() -> str:
        members = client.members()
        own = [member for member in members if identity.peer_url in member.peer_urls]
        if not own or not own[0].learner:
            return ""
        try:
            client.promote(own[0], members)
        except OutcomeUnknown as error:  # the next attempt shows the result
            return str(error)
        except Refused as refusal:  # the learner lags, or the leader has not heard from it yet
            if refusal.code not in (DEADLINE_EXCEEDED, FAILED_PRECONDITION, UNAVAILABLE):
                raise
            return str(refusal)
        return ""

    reason = until(try_promote, seconds, pause)
    if reason:
        raise Failed(
            f"{identity.name} is still a non-voting learner after {seconds:g} s: {reason}. Rerun once it has caught "
            "up; check its journal for progress (journalctl -u etcd)"
        )


def wait_until_serving(client: Client, identity: Identity, seconds: float) -> None:
    """Wait until a new member responds to clients, which the next join requires. Raises Failed after `seconds`.

    A learner can be promoted before it has published its client URLs. If that request is lost, etcd repeats it only
    after several election timeouts.
    """

    def problem() -> str:
        own = find_member(identity.name, identity.peer_url, live_members(client) or ())
        response = client.statuses([own])[own.id] if own else "no member with a leader lists it"
        return "" if isinstance(response, Status) else response

    if reason := until(problem, seconds, 0.5):
        raise Failed(
            f"{identity.name} joined, but does not respond after {seconds:g} s: {reason}; see journalctl -u etcd"
        )


def leave(client: Client, name: str, peer_url: str | None, *, act: bool) -> tuple[bool, str]:
    """Remove a member. Returns whether it was a member, and the new leader (empty if it was not the leader).

    Raises Failed if the remaining members would have no healthy majority. Changes nothing if `act` is false.
    """
    members = client.members()
    leaving = find_member(name, peer_url, members)
    if leaving is None:
        return False, ""
    answers = client.statuses(members)
    check_leave(leaving, members, [key for key, response in answers.items() if not isinstance(response, Status)])
    new_leader = ""
    if any(isinstance(response, Status) and response.leader == leaving.id for response in answers.values()):
        target = successor(leaving.id, members, answers)
        new_leader = target.name
        if act and isinstance(answers[leaving.id], Status):
            client.transfer_leadership(leaving, target)
    if act:
        client.remove(leaving.id)
    return True, new_leader
