# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The combined guards of a host's members: the host goes down only if every cluster can tolerate the loss."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any

from .._cluster import guard
from .._cluster.hooks import Services
from .._cluster.lock import Lock
from .._host.run import Failed
from .._host.wait import REAL, Clock, until


@dataclass(frozen=True)
class Guarded:
    """One member of a cluster on this host."""

    service: str
    name: str
    adapter: guard.Adapter
    lock: Lock


def guarded(members: Sequence[Mapping[str, Any]], services: Services) -> list[Guarded]:
    """Return the members that have a guard, in input order: each service after its dependencies."""
    return [
        Guarded(member["service"], options["name"], services.adapter(options), services.lock(options))
        for member in members
        if (options := member["guard"])
    ]


@contextmanager
def _prefix_errors(member: Guarded) -> Iterator[None]:
    """Prefix errors with the service name."""
    try:
        yield
    except Failed as error:
        raise Failed(f"{member.service}: {error}") from error


def wait_until_safe_to_stop(members: Sequence[Guarded], seconds: float) -> None:
    """Wait until every cluster can tolerate losing its member. Takes no lock. Raises Failed with all reasons."""

    def reasons() -> list[str]:
        objections = {
            member.service: guard.predict_refusal(member.adapter, member.lock, member.name) for member in members
        }
        return [f"{service}: {'; '.join(why)}" for service, why in objections.items() if why]

    if remaining := until(reasons, seconds, 2):
        raise Failed("\n".join(remaining))


def take_down(
    members: Sequence[Guarded], act: Callable[[], None], seconds: float, clock: Clock = REAL
) -> dict[str, str]:
    """Acquire all locks, check all guards, switch leaders over, and call act. Return the new leaders by service.

    The locks are left to expire: by then the other members see this one as down, and their guards refuse to stop them.
    Raises Failed, in which case act was not called.
    """
    running = [
        member for member in members if not guard.load_confirmed(member.adapter, member.name, clock).down(member.name)
    ]
    moved = {}
    with ExitStack() as stack:
        for member in running:  # every controller takes them in this order, so two cannot deadlock
            with _prefix_errors(member):
                guard.acquire_lock(member.adapter, stack.enter_context(member.lock), member.name, clock)
        for member in running:
            with _prefix_errors(member):
                guard.wait_until_stoppable(member.adapter, member.lock, member.name, clock, seconds)
        for member in reversed(running):  # dependencies last: the others use them for their own switchover
            with _prefix_errors(member):
                state = guard.wait_until_stoppable(member.adapter, member.lock, member.name, clock, seconds)
                moved[member.service] = guard.switch_over(member.adapter, member.lock, member.name, state, clock)[1]
        for member in running:
            with _prefix_errors(member):
                # The switchovers took time.
                guard.wait_until_stoppable(member.adapter, member.lock, member.name, clock, seconds)
                if isinstance(member.adapter, guard.Preparing):
                    member.adapter.prepare(member.name)
        for member in running:
            with _prefix_errors(member):
                member.lock.confirm_held()
        act()
        for member in running:
            member.lock.leave()
    return {service: leader for service, leader in moved.items() if leader}


def unsynced(members: Sequence[Guarded]) -> list[str]:
    """Complete the members' start, and return the reasons why they have not yet rejoined their clusters."""
    reasons = []
    for member in members:
        try:
            guard.activate(member.adapter, member.name)
            state = member.adapter.load()
            reasons += [f"{member.service}: {reason}" for reason in state.missing(member.name, state)]
        except Failed as error:  # a server that has just started may refuse a valid login
            reasons.append(f"{member.service}: {error}")
    return reasons


def resume(members: Sequence[Guarded]) -> None:
    """Undo the preparations of take_down. Raises Failed."""
    for member in members:
        if isinstance(member.adapter, guard.Preparing):
            with _prefix_errors(member):
                member.adapter.resume()
