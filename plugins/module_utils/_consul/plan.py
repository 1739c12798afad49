# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the changes that make Consul match a site's declared state. This module has no side effects.

An object is deleted only if it has the site's marker, is unmodified, and is no longer declared. An object that was
modified outside Holdfast is kept and reported.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import (
    ENTRY_KINDS,
    DesiredState,
    Key,
    Spec,
    has_marker,
    is_unmodified,
    printable,
    split_marker,
)

_ORDER = {kind: number for number, kind in enumerate(("policy", "role", "token", *ENTRY_KINDS, "kv"))}


@dataclass(frozen=True)
class LiveObject:
    """An object that exists in Consul.

    handle: the ID or ModifyIndex that an update refers to. former: whether it is a token with a retired secret.
    """

    form: Spec
    handle: str
    former: bool = False


@dataclass(frozen=True)
class Step:
    """One change. form: the desired spec, or None to delete. current: the live object, or None if it is new."""

    key: Key
    form: Spec | None
    current: LiveObject | None

    @property
    def description(self) -> str:
        """A description of the change, without values."""
        return f"{'remove' if self.form is None else 'change' if self.current else 'add'} {self.key}"


@dataclass(frozen=True)
class Plan:
    """The steps, in order. kept: objects that are no longer declared but were modified outside Holdfast."""

    steps: Sequence[Step] = ()
    kept: Sequence[Key] = field(default_factory=list)


def dependency_order(key: Key) -> tuple[int, str]:
    """Return the sort key for dependency order."""
    return _ORDER.get(key.kind, len(ENTRY_KINDS) + 2), key.name


def plan(desired: DesiredState, live: Mapping[Key, LiveObject]) -> Plan:
    """Compare the desired and the live state. Dependencies are created first and deleted last."""
    steps = [
        Step(key, spec, live.get(key))
        for key, spec in sorted(desired.forms.items(), key=lambda pair: dependency_order(pair[0]))
        if key not in live or live[key].form != spec
    ]
    kept = []
    for key in sorted(live.keys() - desired.forms.keys(), key=dependency_order, reverse=True):
        existing = live[key]
        if existing.former or is_unmodified(key, existing.form, desired.owner):
            steps.append(Step(key, None, existing))
        elif has_marker(key, existing.form, desired.owner):
            kept.append(key)
    return Plan(steps, sorted(kept))


def render_diff(steps: Sequence[Step]) -> dict[str, str]:
    """Return the diff (before and after), without markers or token secrets."""

    def lines(forms: Mapping[Key, Spec | None]) -> str:
        return "".join(f"{key}: {_render_spec(key, spec)}\n" for key, spec in forms.items() if spec is not None)

    return {
        "before": lines({step.key: step.current.form if step.current else None for step in steps}),
        "after": lines({step.key: step.form for step in steps}),
    }


def _render_spec(key: Key, spec: Spec) -> str:
    if key.kind == "kv":
        return printable(spec["Value"])
    fields = {name: value for name, value in split_marker(key, spec)[0].items() if name not in ("Kind", "Name")}
    return json.dumps(fields, sort_keys=True, ensure_ascii=False)
