# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List Elasticsearch snapshots for `backup list`."""

from __future__ import annotations

import json
from pathlib import Path

from .._backup.repository import Backup, Repository
from . import catalog, snapshots
from .client import Client

SETTINGS = Path("/etc/holdfast/elasticsearch/copies.json")


def repositories(_service: str) -> list[Repository]:
    """List the repositories with the settings of the backup timer. Raises Failed."""
    if not SETTINGS.exists():
        return []
    config = json.loads(SETTINGS.read_text(encoding="utf-8"))
    client = Client(**config["access"])
    current = snapshots.cluster_uuid(client)
    result = []
    for name in config["repositories"]:
        entries, errors = catalog.load(client, [name])
        backups = [
            Backup(
                entry.copy.id,
                entry.copy.time,
                "" if entry.cluster == current else f"of the previous cluster {entry.cluster}",
            )
            for entry in entries
        ]
        result.append(Repository(name, backups=backups, error="; ".join(errors)))
    return result
