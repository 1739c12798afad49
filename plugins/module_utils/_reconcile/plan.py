# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare declared objects with live ones. This module does no I/O.

An object has a key, which is its kind followed by its names, and a body. Plans and diffs show bodies, so a service
keeps passwords beside them and adds them only when it writes.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import Any, Generic, TypeVar

K = TypeVar("K", bound=tuple[str, ...])
#: What proves that the site declared a live object: nothing, an intact marker, or one that no longer matches the body.
Claim = Enum("Claim", "NONE INTACT MODIFIED")


@dataclass(frozen=True)
class Change(Generic[K]):
    """A write or a removal. name: for messages. desired: None for a removal. current: None for a new object."""

    key: K
    name: str
    desired: Any = field(repr=False)
    current: Any = field(repr=False)

    def __str__(self) -> str:
        """Describe the change, without values."""
        return f"{'remove' if self.desired is None else 'add' if self.current is None else 'change'} {self.name}"


@dataclass
class Plan(Generic[K]):
    """The changes, in order. kept: objects that are no longer declared, but were modified by someone else."""

    writes: list[Change[K]] = field(default_factory=list)
    removals: list[Change[K]] = field(default_factory=list)
    kept: list[K] = field(default_factory=list)

    @property
    def changes(self) -> list[Change[K]]:
        """The writes, then the removals."""
        return [*self.writes, *self.removals]

    @property
    def due(self) -> bool:
        """Whether there is anything to apply."""
        return bool(self.writes or self.removals)


def compare(
    desired: Mapping[K, Any],
    live: Mapping[K, Any],
    *,
    name: Callable[[K], str] = " ".join,
    matches: Callable[[Change[K]], bool] = lambda change: change.desired == change.current,
    claim: Callable[[K, Any], Claim] = lambda _key, _body: Claim.NONE,
    order: Iterable[str] = (),
) -> Plan[K]:
    """Plan a write for each declared object that is missing or does not match, in the order of `desired`.

    An undeclared object is removed only if its claim is intact. order: the kinds, dependencies first; removals take
    the reverse order. Without it, they take the reverse order of `live`.
    """
    candidates = (Change(key, name(key), body, live.get(key)) for key, body in desired.items())
    plan = Plan([change for change in candidates if change.current is None or not matches(change)])
    undeclared = [key for key in reversed(list(live)) if key not in desired]
    if ranks := {kind: rank for rank, kind in enumerate(order)}:
        undeclared.sort(key=lambda key: (-ranks.get(key[0], 0), key))
    for key in undeclared:
        proof = claim(key, live[key])
        if proof is Claim.INTACT:
            plan.removals.append(Change(key, name(key), None, live[key]))
        elif proof is Claim.MODIFIED:
            plan.kept.append(key)
    return plan


def diff(changes: Sequence[Change[K]], render: Callable[[Change[K], Any], str]) -> dict[str, str]:
    """Return a module's diff. render: formats one side of a change, and masks any secret that a body may contain."""
    return {
        "before": "".join(f"{render(change, change.current)}\n" for change in changes if change.current is not None),
        "after": "".join(f"{render(change, change.desired)}\n" for change in changes if change.desired is not None),
    }


def summary(planned: Plan[Any]) -> dict[str, Any]:
    """Return a module's result, for bodies that are JSON and have no secrets."""
    return {
        "changed": planned.due,
        "steps": [str(change) for change in planned.changes],
        "kept": [" ".join(key) for key in planned.kept],
        "diff": diff(planned.changes, lambda change, body: f"{change.name}: {json.dumps(body, sort_keys=True)}"),
    }
