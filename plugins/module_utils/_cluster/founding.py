# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a cluster that is about to be founded would take the place of: an older one, of which the stores hold copies.

Empty hosts look the same on a site's first day and on the day after all of them were lost.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import Loss
from ansible_collections.holdfast.platform.plugins.module_utils._copies.restic import Copy, Settings, spell


def older(settings: Settings, copies: Mapping[str, Sequence[Copy] | str]) -> list[Loss]:
    """Describe the older cluster that the repositories know of, and those that can't be asked for one.

    copies holds those of each repository, or why it can't be read. The name of a loss changes with the newest copy.
    """
    service = settings.service
    losses = [
        Loss(
            f"{service}/{name}",
            f"store {name} can't be asked whether it holds copies of an older {service}: {found}. Start it, or set "
            f"it up before {service} (tag backup_store)",
        )
        for name, found in copies.items()
        if isinstance(found, str)
    ]
    known = [copy for found in copies.values() if not isinstance(found, str) for copy in found]
    if known:
        newest = max(known, key=lambda copy: copy.time)
        what = (
            f"the stores hold copies of an older {service}, the newest of {spell(newest.time)} in {newest.repository}. "
            f"To have it back, restore it: holdfast restore {service} (or the playbook restore with the tag "
            f"{service}). A new one would begin empty, and its copies would take the place of the old ones"
        )
        losses.insert(0, Loss(f"{service}/{newest.id[:8]}", what))
    return losses


def uncopied(settings: Settings, copies: Mapping[str, Sequence[Copy] | str], given_up: Collection[str]) -> bool:
    """Whether a cluster that has just begun lacks a copy: a repository has none, or only those of one given up."""
    missing = any(isinstance(found, str) or not found for found in copies.values())
    return missing or any(loss.name in given_up for loss in older(settings, copies))
