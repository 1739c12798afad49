# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the objects that a restore creates from a backup. A restore never overwrites an existing object."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .._reconcile import ledger
from .._reconcile.plan import Claim
from . import model, plan
from .model import Key


@dataclass(frozen=True)
class Selection:
    """The entries to import by key, the existing objects that differ, and the objects that stay deleted."""

    entries: Mapping[Key, dict[str, Any]]
    differs: list[Key]
    skipped: list[Key]


def select(backup: Mapping[str, Any], current: Mapping[str, Any]) -> Selection:
    """Compare the definitions of a backup with those of a cluster that has converged to the current inventory.

    An object that was declared at the time of the backup and is missing now was removed from the inventory, so it stays
    deleted. The exception is a virtual host with objects that applications created.
    """
    saved, existing = model.parse_definitions(backup), model.parse_definitions(current)
    declared = plan.read_ledger(backup)
    missing = set(saved) - set(existing) - model.transient(saved)
    selected = {key for key in missing if ledger.claim(declared, key, saved[key]) is not Claim.INTACT}
    selected |= missing & {("vhosts", key[1]) for key in selected if key[0] in plan.CONTENT}
    available = selected | set(existing)
    selected = {key for key in selected if available.issuperset(model.dependencies(key))}
    entries = {
        key: {**entry, **model.entry_of(key, saved[key])}  # the original entry has the password hash
        for section in model.SECTIONS
        for entry in backup.get(section, [])
        if (key := model.identity(section, entry)) in selected
    }
    differs = sorted(key for key in saved if key in existing and existing[key] != saved[key])
    return Selection(entries, differs, sorted(missing - selected))
