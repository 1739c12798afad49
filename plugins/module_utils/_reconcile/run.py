# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a service's objects, apply a plan, and read them back.

After a lost response, the objects are read and planned again. Only what the new plan contains is sent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby
from typing import Any, TypeVar

from .._host.run import Failed
from .._host.wait import REAL, Clock
from .plan import Change, Plan

P = TypeVar("P", bound=Plan[Any])
T = TypeVar("T")


@dataclass(frozen=True)
class Kind:
    """How to access the objects of one type.

    read: yields each key with its normalized body, given the objects of the earlier kinds. write: sends one change.
    delete: sends a removal, unless `write` does. bulk: sends all writes together. A service omits what it does for
    several kinds in one request.
    """

    read: Callable[[Mapping[Any, Any]], Iterable[tuple[Any, Any]]] = lambda _live: ()
    write: Callable[[Change[Any]], object] | None = None
    delete: Callable[[Change[Any]], object] | None = None
    bulk: Callable[[list[Change[Any]]], object] | None = None


def read(kinds: Mapping[str, Kind]) -> dict[Any, Any]:
    """Return the live objects of all kinds."""
    live: dict[Any, Any] = {}
    for kind in kinds.values():
        live.update(list(kind.read(live)))
    return live


def apply(
    kinds: Mapping[str, Kind],
    changes: Iterable[Change[Any]],
    errors: tuple[type[Exception], ...] = (Failed,),
    label: Callable[[Change[Any]], str] = str,
    each: Callable[[Callable[[Any], Any], Any], Iterable[Any]] = map,
) -> None:
    """Send the changes in order. each: maps a function over consecutive changes of one kind, possibly in parallel.

    One of the `errors` keeps its type and status. Its message gains the failed change and those already applied.
    """
    applied: list[Change[Any]] = []

    def send(change: Change[Any]) -> None:
        kind = kinds[change.key[0]]
        request = kind.delete if change.desired is None and kind.delete else kind.write
        if request is None:
            raise TypeError(f"cannot {change}: its kind declares no request for that")
        try:
            request(change)
        except errors as error:
            names = ", ".join(done.name for done in applied[:5]) + (", ..." if applied[5:] else "")
            error.args = (f"{label(change)}: {error}" + (f" (already changed: {names})" if applied else ""),)
            raise
        applied.append(change)

    for (name, removal), group in groupby(changes, lambda change: (change.key[0], change.desired is None)):
        if (bulk := kinds[name].bulk) and not removal:
            bulk(batch := list(group))
            applied += batch
        else:
            list(each(send, group))


def converge(
    plan: Callable[[], P],
    send: Callable[[P], None],
    *,
    check: bool,
    lost: type[Exception],
    attempts: int = 3,
    strict: bool = True,
    explain: Callable[[P, str], str] = lambda plan, error: error or f"no effect: {', '.join(map(str, plan.changes))}",
) -> list[P]:
    """Plan and send until a new plan has nothing to do. Returns all plans; check mode stops at the first.

    lost: the error of a write with an unknown outcome. strict: fail at once if an acknowledged write has no effect.
    Raises Failed with the message that `explain` gives for the remaining plan and the last error, if any.
    """
    plans, error = [plan()], ""
    while plans[-1].due and not check:
        if len(plans) > attempts or (strict and len(plans) > 1 and not error):
            raise Failed(explain(plans[-1], error))
        try:
            send(plans[-1])
            error = ""
        except lost as cause:
            error = str(cause) or "the response was lost"
        plans.append(plan())
    return plans


def converge_within(
    seconds: float,
    plan: Callable[[], T],
    send: Callable[[T], None],
    transient: Callable[[Exception], bool],
    clock: Clock = REAL,
) -> T:
    """Plan and send once, starting over after each transient error until the time is up. Returns the first plan.

    This is for a service that rewrites what it stores, so that `send` itself reads back and records the result.
    """
    deadline, plans = clock.now() + seconds, []
    while True:
        try:
            plans.append(plan())
            send(plans[-1])
        except Exception as error:
            if not transient(error) or clock.now() >= deadline:
                raise
            clock.sleep(1)
        else:
            return plans[0]
