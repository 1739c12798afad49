# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which objects of a backup a restore creates. It never overwrites an object that exists."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import model, plan
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.model import Key


@dataclass(frozen=True)
class Selection:
    """The entries to import by key; the objects that exist in another form; and those that stay deleted."""

    entries: Mapping[Key, dict[str, Any]]
    differs: list[Key]
    skipped: list[Key]


def select(backup: Mapping[str, Any], current: Mapping[str, Any]) -> Selection:
    """Compare the definitions of a backup with those of a cluster that has converged to today's inventory.

    An object that was declared at the time of the backup and is missing now was removed from the inventory, so it stays
    deleted. The exception is a virtual host with objects that applications created.
    """
    saved, has, ledger = model.live(backup), model.live(current), plan.declared(backup)
    missing = set(saved) - set(has) - model.transient(saved)
    chosen = {key for key in missing if ledger.get(key) != plan.fingerprint(saved[key])}
    chosen |= missing & {("vhosts", key[1]) for key in chosen if key[0] in plan.CONTENT}
    available = chosen | set(has)
    chosen = {key for key in chosen if available.issuperset(model.needs(key))}
    entries = {
        key: {**entry, **model.entry_of(key, saved[key])}  # the original entry has the password hash
        for section in model.SECTIONS
        for entry in backup.get(section, [])
        if (key := model.identity(section, entry)) in chosen
    }
    differs = sorted(key for key in saved if key in has and has[key] != saved[key])
    return Selection(entries, differs, sorted(missing - chosen))
