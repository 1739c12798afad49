# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Redis brings to the shared operations."""

from __future__ import annotations

from .._cluster.hooks import Hooks
from . import client, guard, shards_guard, status

HOOKS = Hooks(
    guards={"redis": guard.Adapter, "redis_shards": shards_guard.Adapter},
    statuses={"redis": status.report, "redis_shards": status.report},
    logins={"redis": client.log_in},
)
