# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling restart of PostgreSQL for changed parameters, one member at a time and in the required order.

The restarts depend on what Patroni reports (`pending_restart`, with old and new values since Patroni 4.0), not on what
this run changed, so the next run completes an interrupted one. For the order, see the PostgreSQL manual, "Hot Standby /
Administrator's Overview".
"""

from __future__ import annotations

import functools
from collections import Counter
from collections.abc import Callable

from .._cluster import guard
from .._cluster.lock import Lock
from .._host import wait
from .._host.run import Failed
from . import guc
from .guard import LEADERS, Adapter, Member, State
from .patroni import ORDERED, Restart

#: A standby needs two restarts when one limit is raised and another lowered, and a third when it had not replayed the
#: primary's new limit yet.
ATTEMPTS = 3


def _limit_changes(member: Member) -> set[str]:
    """Return whether a restart leaves order-sensitive limits `raised` or `lowered`; both if unknown."""
    if not member.pending:
        return {"raised", "lowered"} if member.pending_restart else set()
    directions = set()
    for name, values in member.pending.items():
        old, new = guc.number(values.get("old_value")), guc.number(values.get("new_value"))
        if name in ORDERED and old is not None and new is not None and old != new:
            directions.add("raised" if new > old else "lowered")
    return directions


def restarts_in_place(member: Member) -> bool:
    """Return whether a leader must restart without a switchover, because standbys cannot have lower limits."""
    return _limit_changes(member) == {"lowered"}


def next_to_restart(state: State) -> str:
    """Return the next member to restart, or an empty string if no restart is pending.

    Standbys restart before the leader unless a limit is lowered: a standby cannot start with less than its primary.
    """
    pending = [member for _, member in sorted(state.members.items()) if member.pending_restart]
    leader = next((member for member in pending if member.role in LEADERS), None)
    standbys = [member for member in pending if member is not leader]
    if leader and "raised" in _limit_changes(leader):
        standbys = [member for member in standbys if "raised" in _limit_changes(member)]
    elif leader and restarts_in_place(leader):
        return leader.name
    return standbys[0].name if standbys else leader.name if leader else ""


def first_to_restart(state: State, restart: Restart) -> str:
    """Return the first member to restart for a change that is not written yet; empty if there is no leader.

    This is a standby, unless limits are only lowered.
    """
    leader = next((name for name, member in sorted(state.members.items()) if member.role in LEADERS), "")
    standbys = [name for name in sorted(state.members) if name != leader]
    return leader if restart.order == "primary_first" or not standbys else standbys[0]


def rolling_restart(
    adapter: Adapter, lock: Callable[[str], Lock], timeout: float, clock: wait.Clock = wait.REAL
) -> list[str]:
    """Restart each member with a pending restart, under the guard; `lock` creates the lock for a member.

    Returns a description of each action. Raises guard.Refused or Failed, leaving the other restarts to the next run.
    """
    actions: list[str] = []
    attempts: Counter[str] = Counter()
    while True:
        state = adapter.load()
        name = next_to_restart(state)
        if not name:
            return actions
        attempts[name] += 1
        if attempts[name] > ATTEMPTS:
            raise Failed(f"{name} still has a pending restart after {ATTEMPTS} restarts")
        request = guard.Stop(name, leader=not restarts_in_place(state.members[name]), timeout=timeout)
        successor = guard.stop(adapter, lock(name), request, functools.partial(_restart, adapter, name), clock)
        actions.extend([f"switch over from {name} to {successor}"] if successor else [])
        actions.append(f"restart {name}")


def _restart(adapter: Adapter, name: str) -> None:
    """Restart a member unless the switchover already did: the former leader restarts as a standby."""
    if adapter.load().members[name].pending_restart:
        adapter.restart(name)
