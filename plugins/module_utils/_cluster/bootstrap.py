# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect whether a bootstrap would replace a previous cluster that has backups in the backup stores.

Empty hosts look the same on a new site and after the loss of all hosts.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from .._backup.restic import Settings, StoredBackup, format_time
from .data_loss import Loss


def previous_cluster_losses(settings: Settings, listings: Mapping[str, Sequence[StoredBackup] | str]) -> list[Loss]:
    """Return a loss for the previous cluster in the repositories, and one for each unreadable repository.

    listings maps each repository to its backups or its read error. The name of a loss changes with the latest backup.
    """
    service = settings.service
    losses = [
        Loss(
            f"{service}/{name}",
            f"cannot check backup store {name} for backups of a previous {service} cluster: {listing}. Start the "
            f"backup store, or deploy it before {service} (tag backup_store)",
        )
        for name, listing in listings.items()
        if isinstance(listing, str)
    ]
    snapshots = [backup for listing in listings.values() if not isinstance(listing, str) for backup in listing]
    if snapshots:
        latest = max(snapshots, key=lambda backup: backup.time)
        description = (
            f"the backup stores have backups of a previous {service} cluster (latest: {format_time(latest.time)} in "
            f"{latest.repository}). To restore it, run holdfast restore {service} (or the restore playbook with the "
            f"tag {service}). A new cluster would start empty, and its backups would replace the old ones"
        )
        losses.insert(0, Loss(f"{service}/{latest.id[:8]}", description))
    return losses


def needs_initial_backup(
    settings: Settings, listings: Mapping[str, Sequence[StoredBackup] | str], confirmed: Collection[str]
) -> bool:
    """Return whether a new cluster needs a backup: a repository has none, or only those of a discarded cluster."""
    missing = any(isinstance(listing, str) or not listing for listing in listings.values())
    return missing or any(loss.name in confirmed for loss in previous_cluster_losses(settings, listings))
