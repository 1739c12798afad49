# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a cluster member can be stopped now.

An adapter loads the live state of its service (`Adapter.load`), and the state decides without side effects. Members
are only stopped through `stop`: acquire the lock, check the cluster, switch over if needed, act, and wait for sync.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from typing import Any, Protocol, runtime_checkable

from .._host.run import Failed
from .._host.wait import REAL, Clock, until
from .lock import Lock

#: Seconds to wait for a blocking reason to clear before refusing: a member that has just started is not in sync yet.
GRACE_PERIOD = 20
#: Consecutive checks, a second apart, in which a member must be down: a busy member can miss a single one.
DOWN_CHECKS = 3
#: Seconds that the leader waits so that other members of the same run can queue for the lock first.
LEADER_DELAY = 4
#: Seconds for a switchover, until the old leader is in sync again: it archives its last WAL before it exits.
SWITCHOVER_TIMEOUT = 300


class TransientReason(str):
    """A reason that clears by itself, such as relocating shards. It gets the same timeout as a starting member."""

    __slots__ = ()


class Refused(Failed):
    """The cluster cannot tolerate losing the member; nothing was changed. `reasons` lists all reasons."""

    def __init__(self, name: str, reasons: list[str]) -> None:
        """Store the reasons and build the message."""
        super().__init__(f"{name} cannot be stopped now: {'; '.join(reasons)}")
        self.reasons = reasons


class Locked(Refused):
    """Another controller holds the cluster's lock."""


class State(Protocol):
    """The state of a cluster at one moment, and the decisions derived from it."""

    def down(self, name: str) -> bool:
        """Return whether the member is down, in which case stopping it is harmless."""

    def is_leader(self, name: str) -> bool:
        """Return whether the member is the leader."""

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member cannot be stopped now."""

    def successor(self, name: str) -> str:
        """Return the member that should become the leader, or an empty string if there is no candidate."""

    def missing(self, name: str, before: Any) -> list[str]:
        """Return the reasons why the member is not yet back in sync, compared with the state `before`."""


class Adapter(Protocol):
    """The service-specific interface to a cluster."""

    #: Units whose stop affects the cluster. Other units on the host, such as a proxy, cause no switchover.
    units: frozenset[str]
    #: Whether the cluster has several leaders, which must not wait for each other.
    leaders: bool

    def load(self) -> State:
        """Load the cluster state. Read errors become part of the state."""

    def switch_over(self, name: str, successor: str) -> None:
        """Make `successor` the leader. Raises Failed if the switchover fails."""


@runtime_checkable
class Preparing(Protocol):
    """An adapter that prepares its cluster for a member's downtime."""

    def away(self, name: str, *, returns: bool) -> AbstractContextManager[None]:
        """Prepare the cluster, and always undo that on exit. returns: whether the member will come back."""

    def prepare(self, name: str) -> None:
        """Run the first half of `away`. Used for a reboot, which ends this process."""

    def resume(self) -> None:
        """Run the second half of `away`."""


@runtime_checkable
class HasPendingEffects(Protocol):
    """An adapter whose members can have a pending restart or reload that no file change indicates."""

    def overdue(self, name: str) -> dict[str, str]:
        """Map each affected unit to reload or restart."""


@runtime_checkable
class Activating(Protocol):
    """An adapter whose members need one more step after each start, such as being unsealed."""

    def activate(self, name: str) -> None:
        """Take that step if the member is waiting for it. Raises Failed."""


def activate(adapter: Adapter, name: str) -> None:
    """Complete the start of a member. Raises Failed."""
    if isinstance(adapter, Activating):
        adapter.activate(name)


def load_confirmed(adapter: Adapter, name: str, clock: Clock = REAL) -> State:
    """Load the state. The member is down in it only if it was down in DOWN_CHECKS consecutive checks."""
    state = adapter.load()
    for _ in range(DOWN_CHECKS - 1):
        if not state.down(name):
            break
        clock.sleep(1)
        state = adapter.load()
    return state


def wait_until_stoppable(
    adapter: Adapter, lock: Lock, name: str, clock: Clock = REAL, transient_timeout: float = GRACE_PERIOD
) -> State:
    """Wait until the member can be stopped, and return that state.

    Raises Refused if blocking reasons persist for longer than GRACE_PERIOD, or transient ones for longer than
    `transient_timeout`. All reasons count as transient while another member is starting.
    """
    start = clock.now()
    while True:
        state = load_confirmed(adapter, name, clock)
        reasons = state.reasons(name)
        if not reasons:
            return state
        elapsed = clock.now() - start
        transient = all(isinstance(reason, TransientReason) for reason in reasons)
        if elapsed >= max(GRACE_PERIOD, transient_timeout) or (
            elapsed >= GRACE_PERIOD and not transient and not lock.starting_members()
        ):
            raise Refused(name, reasons)
        clock.sleep(1)


def predict_refusal(adapter: Adapter, lock: Lock, name: str, clock: Clock = REAL) -> list[str]:
    """Return the reasons why a run could not stop the member now. Takes no lock and waits for no reason to clear."""
    state = load_confirmed(adapter, name, clock)
    if state.down(name):
        return []
    reasons = state.reasons(name)
    try:
        holder = lock.current_holder()
    except Failed as error:
        return [*reasons, str(error)]
    return [*reasons, f"another controller is active: {holder}"] if holder else reasons


def wait_for_sync(adapter: Adapter, name: str, before: State | None, seconds: float, clock: Clock = REAL) -> None:
    """Wait until the member is in sync (again, if `before` is set). Raises Failed with the reasons why it is not."""
    pending = until(lambda: adapter.load().missing(name, before), seconds, 1, clock)
    if pending:
        raise Failed(f"{name} is not back in sync after {seconds:g} s: {'; '.join(pending)}")


def acquire_lock(adapter: Adapter, lock: Lock, name: str, clock: Clock = REAL) -> None:
    """Acquire the lock. The leader waits for the other members of its run, so that leadership moves only once.

    Raises Failed, naming the holder, if another controller does not release the lock.
    """
    lock.announce()
    start = clock.now()
    foreign_since: float | None = None
    while True:
        early = clock.now() - start < LEADER_DELAY
        if (early or (not adapter.leaders and lock.waiting_members())) and adapter.load().is_leader(name):
            clock.sleep(1)
            continue
        holder = lock.take()
        if holder is None:
            return
        if lock.same_run(holder):
            foreign_since = None
        elif foreign_since is None:
            foreign_since = clock.now()
        elif clock.now() - foreign_since > lock.wait_timeout:
            raise Locked(name, [f"another controller is active: {holder}"])
        clock.sleep(1)


def switch_over(adapter: Adapter, lock: Lock, name: str, state: State, clock: Clock = REAL) -> tuple[State, str]:
    """Move the leadership away from the member, if it is the leader and there is a candidate.

    Returns the resulting state, in which the member can be stopped, and the new leader (empty if there was no change).
    """
    successor = state.successor(name) if state.is_leader(name) else ""
    if not successor:
        return state, ""
    adapter.switch_over(name, successor)
    deadline = clock.now() + SWITCHOVER_TIMEOUT
    while adapter.load().is_leader(name):
        if clock.now() >= deadline:
            raise Failed(
                f"{name} is still the leader {SWITCHOVER_TIMEOUT} s after the switchover to {successor} was requested"
            )
        clock.sleep(0.5)
    wait_for_sync(adapter, name, state, SWITCHOVER_TIMEOUT, clock)  # the old leader restarts, and is down until then
    return wait_until_stoppable(adapter, lock, name, clock), successor


@dataclass(frozen=True)
class Stop:
    """A request to stop a member.

    leader: whether the stop affects the cluster, so that a leader must switch over first. returns: whether the member
    will come back. timeout: seconds until it must be in sync.
    """

    name: str
    leader: bool = True
    returns: bool = True
    timeout: float = 120


def stop_if_down(adapter: Adapter, lock: Lock, request: Stop, act: Callable[[], None], clock: Clock = REAL) -> bool:
    """Call `act` if the member is down, which needs neither the check nor the lock. Returns whether it was called."""
    if not load_confirmed(adapter, request.name, clock).down(request.name):
        return False
    with lock.starting() if request.returns else nullcontext():
        act()
        if request.returns:
            activate(adapter, request.name)
    return True


def stop(adapter: Adapter, lock: Lock, request: Stop, act: Callable[[], None], clock: Clock = REAL) -> str:
    """Call `act`, which stops the member, once the cluster can tolerate losing it.

    Returns the new leader, or an empty string if there was no switchover. Raises Refused (nothing was changed) or
    Failed.
    """
    if stop_if_down(adapter, lock, request, act, clock):
        return ""
    successor = ""
    with lock:
        try:
            acquire_lock(adapter, lock, request.name, clock)
        except Refused:
            raise
        except Failed as error:  # the cluster may store its own lock, so also report its problems
            raise Refused(request.name, [*adapter.load().reasons(request.name), str(error)]) from error
        state = wait_until_stoppable(adapter, lock, request.name, clock, request.timeout)
        if request.leader:
            state, successor = switch_over(adapter, lock, request.name, state, clock)
        lock.confirm_held()
        with adapter.away(request.name, returns=request.returns) if isinstance(adapter, Preparing) else nullcontext():
            act()
        if request.returns:
            activate(adapter, request.name)
            wait_for_sync(adapter, request.name, state, request.timeout, clock)
    return successor
