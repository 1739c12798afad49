# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Velero brings to the shared operations: the listing of its backups."""

from __future__ import annotations

from .._backup.repository import Repository
from .._cluster.hooks import Hooks
from .._kubernetes import client
from . import backups


def _list(_service: str) -> list[Repository]:
    return backups.repositories(client.connect(client.ARGUMENTS["kubeconfig"]["default"]))


HOOKS = Hooks(listings={"velero": _list})
