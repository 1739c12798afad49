# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What has to be done so that Consul holds what a site declares. Pure.

Gone is only what bears the site's own mark, unchanged, and is no longer declared. What somebody has changed since
stays, and is named.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import (
    ENTRIES,
    Form,
    Key,
    Wishes,
    claimed,
    intact,
    plain,
    printable,
)

_ORDER = {kind: number for number, kind in enumerate(("policy", "role", "token", *ENTRIES, "kv"))}


@dataclass(frozen=True)
class Held:
    """An object that Consul holds. handle: its id, or the index of its last change, by which it is changed.

    former: a token whose value is one that the site's secret had.
    """

    form: Form
    handle: str
    former: bool = False


@dataclass(frozen=True)
class Step:
    """One change: form is what the object is to be, None when it goes; held what it is, None when it is new."""

    key: Key
    form: Form | None
    held: Held | None

    @property
    def words(self) -> str:
        """Tell it to a person, without any value."""
        return f"{'remove' if self.form is None else 'change' if self.held else 'add'} {self.key}"


@dataclass(frozen=True)
class Plan:
    """steps in their order. kept: what the site declared before, and somebody has changed since."""

    steps: Sequence[Step] = ()
    kept: Sequence[Key] = field(default_factory=list)


def rank(key: Key) -> tuple[int, str]:
    """Where an object stands among those that build on each other."""
    return _ORDER.get(key.kind, len(ENTRIES) + 2), key.name


def plan(wishes: Wishes, live: Mapping[Key, Held]) -> Plan:
    """Compare. What others stand on comes first, and goes last."""
    steps = [
        Step(key, form, live.get(key))
        for key, form in sorted(wishes.forms.items(), key=lambda pair: rank(pair[0]))
        if key not in live or live[key].form != form
    ]
    kept = []
    for key in sorted(live.keys() - wishes.forms.keys(), key=rank, reverse=True):
        held = live[key]
        if held.former or intact(key, held.form, wishes.owner):
            steps.append(Step(key, None, held))
        elif claimed(key, held.form, wishes.owner):
            kept.append(key)
    return Plan(steps, sorted(kept))


def shown(steps: Sequence[Step]) -> dict[str, str]:
    """The difference for people: before and after, without marks. Tokens have no value here."""

    def lines(forms: Mapping[Key, Form | None]) -> str:
        return "".join(f"{key}: {_spelled(key, form)}\n" for key, form in forms.items() if form is not None)

    return {
        "before": lines({step.key: step.held.form if step.held else None for step in steps}),
        "after": lines({step.key: step.form for step in steps}),
    }


def _spelled(key: Key, form: Form) -> str:
    if key.kind == "kv":
        return printable(form["Value"])
    rest = {name: value for name, value in plain(key, form)[0].items() if name not in ("Kind", "Name")}
    return json.dumps(rest, sort_keys=True, ensure_ascii=False)
