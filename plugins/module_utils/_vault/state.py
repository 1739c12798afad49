# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile Vault's objects with the declared ones.

Vault rewrites what it stores, and never returns passwords. So a ledger records, for each object, what was declared and
what Vault made of it. An object is up to date while both are unchanged.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from .._cluster.members import Unreachable
from .._host.run import Failed
from .._reconcile import ledger, plan, run
from . import model, objects
from .client import Server
from .model import KINDS, OWN_MOUNT, PRUNED, Key, Object

LEDGER = f"{OWN_MOUNT}/ledger"
#: A ledger entry has the fingerprint of the declaration, the names of its fields, and the fingerprint of the result.
_WIDTH = 3


def compare(desired: Mapping[Key, Object], live: Mapping[Key, Any], recorded: ledger.Ledger) -> plan.Plan[Key]:
    """Plan the changes. This does no I/O."""

    def matches(change: plan.Change[Key]) -> bool:
        return change.key[0] == "secret ID" or recorded.get(change.key) == _entry(change.desired, change.current)

    def claim(key: Key, body: Any) -> plan.Claim:
        if key[0] == "secret ID":  # only those with Holdfast's metadata are read
            return plan.Claim.INTACT
        return ledger.claim(recorded, key, body) if key[0] in PRUNED else plan.Claim.NONE

    return plan.compare(desired, live, matches=matches, claim=claim, order=KINDS)


def _entry(declared: Object, live: Any) -> tuple[str, ...]:
    return ledger.fingerprint(declared.fields), " ".join(sorted(declared.body)), ledger.fingerprint(live)


def by_key(declared: Iterable[Object]) -> dict[Key, Object]:
    """Return the objects in the order in which they must be written."""
    return {one.key: one for one in sorted(declared, key=lambda one: KINDS.index(one.kind))}


def summary(planned: plan.Plan[Key]) -> dict[str, Any]:
    """Return a module's result."""

    def render(change: plan.Change[Key], side: Any) -> str:
        shown = change.desired.body if change.desired else {}
        body = side.body if isinstance(side, Object) else {name: side[name] for name in shown if name in side}
        return f"{change.name}: {json.dumps(body, sort_keys=True)}"

    return {
        "changed": planned.due,
        "steps": [str(change) for change in planned.changes],
        "kept": [" ".join(key) for key in planned.kept],
        "diff": plan.diff(planned.changes, render),
    }


@dataclass
class Reconciler:
    """One run. connect: returns an administrator's client of the active member."""

    connect: Callable[[], Server]
    desired: Mapping[Key, Object]
    warnings: list[str] = field(default_factory=list, init=False)
    _recorded: ledger.Ledger = field(default_factory=dict, init=False)

    def converge(self, *, check: bool) -> plan.Plan[Key]:
        """Apply the changes, read them back, and return the first plan. Raises Failed."""
        return run.converge(self._plan, self._send, check=check, lost=Unreachable)[0]

    def _plan(self) -> plan.Plan[Key]:
        self._admin = self.connect()
        self._writer = objects.Writer(self._admin)
        stored = self._admin.read(LEDGER)
        self._recorded = ledger.load(json.loads(stored["json"]) if stored else None, LEDGER, _WIDTH)
        live = run.read(self._kinds())
        planned = compare(self.desired, live, self._recorded)
        errors = [objects.conflict(change.desired, change.current) for change in planned.writes if change.current]
        for change in planned.writes:
            if objects.mount_of(change.key[1]) in live:
                errors += self._writer.unknown_fields(change.desired)
        if any(errors):
            raise Failed("nothing was changed:\n" + "\n".join(filter(None, errors)))
        return planned

    def _kinds(self) -> dict[str, run.Kind]:
        def kind(name: str) -> run.Kind:
            return run.Kind(partial(self._read, name), self._write, lambda change: self._writer.delete(change.key))

        return {name: kind(name) for name in KINDS}

    def _read(self, kind: str, live: Mapping[Key, Any]) -> Iterator[tuple[Key, Any]]:
        if kind == "audit device":
            yield from objects.read_tables(self._admin)
        elif kind == "secret ID":
            for role in (path.removesuffix("/role-id") for name, path in live if name == "role ID"):
                declared = [one for one in self.desired.values() if one.path.startswith(f"{role} #")]
                yield from objects.read_secret_ids(self._admin, role, declared)
        elif kind != "mount":
            known = [*self.desired, *(self._recorded if kind in PRUNED else ())]
            keys = dict.fromkeys((key[0], key[1]) for key in known if key[0] == kind)
            yield from objects.read_plain(self._admin, keys, live)

    def _write(self, change: plan.Change[Key]) -> None:
        previous = self._recorded[change.key][1].split() if change.key in self._recorded else []
        resets, unknown = model.resets(previous, change.desired, change.current or {})
        self.warnings += [
            f"{change.desired.variable}.{name} is no longer declared, but keeps its value; set it explicitly"
            for name in unknown
        ]
        self._writer.write(change.desired, exists=change.current is not None, resets=resets)

    def _send(self, planned: plan.Plan[Key]) -> None:
        run.apply(self._kinds(), planned.changes)
        live, written = run.read(self._kinds()), {change.key for change in planned.writes}
        recorded = {key: entry for key, entry in self._recorded.items() if key in live}
        for key in written & live.keys():
            if key[0] != "secret ID":
                recorded[key] = _entry(self.desired[key], live[key])
        # As one string, because OpenBao refuses a request with more than 1,000.
        self._admin.call("POST", LEDGER, {"json": json.dumps(ledger.dump(recorded))})
