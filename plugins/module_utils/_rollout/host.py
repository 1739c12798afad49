# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards of all members of one host, taken together: the host goes down only if every cluster can spare it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard, guard_options
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Lock
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until


@dataclass(frozen=True)
class Guarded:
    """One member of a cluster on this host."""

    service: str
    name: str
    adapter: guard.Adapter
    lock: Lock


def guarded(members: Sequence[Mapping[str, Any]]) -> list[Guarded]:
    """Return the members that have a guard, in the order given: each service after those that it needs."""
    return [
        Guarded(one["service"], given["name"], guard_options.adapter(given), guard_options.lock(given))
        for one in members
        if (given := one["guard"])
    ]


@contextmanager
def _of(member: Guarded) -> Iterator[None]:
    """Put the service's name in front of an error."""
    try:
        yield
    except Failed as error:
        raise Failed(f"{member.service}: {error}") from error


def wait_until_spared(members: Sequence[Guarded], seconds: float, clock: Clock = REAL) -> None:
    """Wait until every cluster could spare its member. Takes no lock. Raises Failed with all reasons."""

    def reasons() -> list[str]:
        found = {one.service: guard.foresee(one.adapter, one.lock, one.name) for one in members}
        return [f"{service}: {'; '.join(why)}" for service, why in found.items() if why]

    if left := until(reasons, seconds, 2, clock):
        raise Failed("\n".join(left))


def take_down(
    members: Sequence[Guarded], act: Callable[[], None], seconds: float, clock: Clock = REAL
) -> dict[str, str]:
    """Take all locks, ask all clusters, move the leaders away, and call act. Returns the new leaders by service.

    The locks are left to expire: by then the other members see this one as down, and refuse for that reason.
    Raises Failed; act was not called then.
    """
    running = [one for one in members if not one.adapter.load().down(one.name)]
    moved = {}
    with ExitStack() as stack:
        for one in running:  # every controller takes them in this order, so two cannot deadlock
            with _of(one):
                guard.turn(one.adapter, stack.enter_context(one.lock), one.name, clock)
        for one in running:
            with _of(one):
                guard.ask(one.adapter, one.lock, one.name, clock, seconds)
        for one in reversed(running):  # etcd last: the others use it for their own switchover
            with _of(one):
                state = guard.ask(one.adapter, one.lock, one.name, clock, seconds)
                moved[one.service] = guard.hand_over(one.adapter, one.lock, one.name, state, clock)[1]
        for one in running:
            with _of(one):
                guard.ask(one.adapter, one.lock, one.name, clock, seconds)  # the switchovers took time
                if isinstance(one.adapter, guard.Preparing):
                    one.adapter.prepare(one.name)
        for one in running:
            with _of(one):
                one.lock.insist()
        act()
        for one in running:
            one.lock.leave()
    return {service: leader for service, leader in moved.items() if leader}


def unsynced(members: Sequence[Guarded]) -> list[str]:
    """Return what the members still lack to be back in their clusters."""
    found = []
    for one in members:
        try:
            state = one.adapter.load()
            found += [f"{one.service}: {reason}" for reason in state.missing(one.name, state)]
        except Failed as error:  # a server that has just started may refuse a valid login
            found.append(f"{one.service}: {error}")
    return found


def resume(members: Sequence[Guarded]) -> None:
    """Undo the preparations of take_down. Raises Failed."""
    for one in members:
        if isinstance(one.adapter, guard.Preparing):
            with _of(one):
                one.adapter.resume()
