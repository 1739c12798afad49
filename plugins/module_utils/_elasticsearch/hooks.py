# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Elasticsearch brings to the shared operations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.hooks import Hooks
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import guard, logins, status, versions

if TYPE_CHECKING:
    from ansible_collections.holdfast.platform.plugins.module_utils._backup.repository import Repository


def _repositories(service: str) -> list[Repository]:
    from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import listing

    return listing.repositories(service)


HOOKS = Hooks(
    guards={"elasticsearch": guard.create_adapter},
    statuses={"elasticsearch": status.report},
    logins={"elasticsearch": logins.log_in, "elasticsearch_key": logins.log_in_with_key},
    api_keys={"elasticsearch": logins.api_keys},
    refusals={"elasticsearch": versions.upgrade_error},
    listings={"elasticsearch": _repositories},
)
