# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switchover: a planned leader change under the cluster lock."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from typing import Protocol, runtime_checkable

from .._cluster import guard
from .._cluster.lock import Lock
from .._host.run import Failed
from .._host.wait import until


@runtime_checkable
class Electing(Protocol):
    """An adapter whose cluster elects the new leader itself, and can only be given a preference."""

    def preferring(self, name: str) -> AbstractContextManager[None]:
        """Make the member the preferred candidate for the duration of the context."""


@runtime_checkable
class Sharded(Protocol):
    """The state of a cluster with one leader per shard."""

    def leader_of(self, name: str) -> str:
        """Return the leader of the member's shard, or an empty string if there is none."""


def choose(state: guard.State, members: Sequence[str], target: str) -> tuple[str, str]:
    """Return the current leader and the next one. Both are target if it is already the leader. Raises Failed.

    Other members may be down: a switchover stops no member, and may be needed to evacuate a failing host.
    """
    leaders = [name for name in members if state.is_leader(name)]
    if target in leaders:
        return target, target
    if isinstance(state, Sharded):
        if not target:
            raise Failed("each shard has its own primary, so specify the replica to promote (--to, switchover_to)")
        leaders = [name for name in leaders if name == state.leader_of(target)]
    if len(leaders) != 1:
        raise Failed(f"the cluster has {len(leaders) or 'no'} leaders")
    (leader,) = leaders
    if not (successor := state.successor(leader)):
        raise Failed(f"no member can replace {leader} as leader, or this version does not support leadership transfer")
    if reasons := state.missing(target or successor, state):
        raise Failed(f"{target or successor} cannot become the leader: {'; '.join(reasons)}")
    return leader, target or successor


def perform(adapter: guard.Adapter, lock: Lock, members: Sequence[str], target: str) -> tuple[str, str]:
    """Transfer leadership, and wait until the old leader is in sync. Return the old and the new leader.

    Raises Failed.
    """
    with lock:
        lock.announce()
        if holder := until(lambda: str(lock.take() or ""), lock.wait_timeout, 1):
            raise Failed(f"another controller is active: {holder}")
        state = adapter.load()
        old, new = choose(state, members, target)
        if old == new:
            return old, new
        with adapter.preferring(new) if target and isinstance(adapter, Electing) else nullcontext():
            adapter.switch_over(old, new)

        def leaders() -> list[str]:
            now = adapter.load()
            return [name for name in members if now.is_leader(name) and (name == old or not state.is_leader(name))]

        unchanged = f"{new} is not the leader {guard.SWITCHOVER_TIMEOUT} s after the request"
        if until(lambda: unchanged if leaders() in ([], [old]) else "", guard.SWITCHOVER_TIMEOUT, 0.5):
            raise Failed(unchanged)
        guard.wait_for_sync(adapter, old, state, guard.SWITCHOVER_TIMEOUT)
        elected = ", ".join(leaders())
    if target and elected != target:
        raise Failed(f"the cluster elected {elected or 'no member'} instead of {target}")
    return old, elected
