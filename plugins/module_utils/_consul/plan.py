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
from dataclasses import dataclass

from .._reconcile.plan import Change, Claim, Plan, compare, diff
from . import model
from .model import DesiredState, Key, Spec

_ORDER = {kind: number for number, kind in enumerate(("policy", "role", "token", *model.ENTRY_KINDS, "kv"))}


@dataclass(frozen=True)
class LiveObject:
    """An object that exists in Consul.

    handle: the ID or ModifyIndex that an update refers to. former: whether it is a token with a retired secret.
    """

    form: Spec
    handle: str
    former: bool = False


def plan(desired: DesiredState, live: Mapping[Key, LiveObject]) -> Plan[Key]:
    """Compare the desired and the live state. Dependencies are created first and deleted last."""

    def claim(key: Key, existing: LiveObject) -> Claim:
        if existing.former or model.is_unmodified(key, existing.form, desired.owner):
            return Claim.INTACT
        # A modified key has no marker.
        marked = key.kind != "kv" and model.split_marker(key, existing.form)[1] == desired.owner
        return Claim.MODIFIED if marked else Claim.NONE

    def rank(item: tuple[Key, object]) -> tuple[int, str]:
        return _ORDER.get(item[0].kind, len(model.ENTRY_KINDS) + 2), item[0].name

    wanted, found = dict(sorted(desired.forms.items(), key=rank)), dict(sorted(live.items(), key=rank))
    return compare(wanted, found, matches=lambda change: change.current.form == change.desired, claim=claim)


def render_diff(changes: Sequence[Change[Key]]) -> dict[str, str]:
    """Return the diff (before and after), without markers or token secrets."""

    def render(change: Change[Key], side: Spec | LiveObject) -> str:
        key, spec = change.key, side.form if isinstance(side, LiveObject) else side
        if key.kind == "kv":
            return f"{key}: {model.printable(spec['Value'])}"
        fields = {name: item for name, item in model.split_marker(key, spec)[0].items() if name not in ("Kind", "Name")}
        return f"{key}: {json.dumps(fields, sort_keys=True, ensure_ascii=False)}"

    return diff(changes, render)
