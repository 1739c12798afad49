# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What PostgreSQL brings to the shared operations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .._cluster.hooks import Hooks
from . import guard, login, patroni_rest, status

if TYPE_CHECKING:
    from .._backup.repository import Repository


def _repositories(service: str) -> list[Repository]:
    from . import listing

    return listing.repositories(service)


HOOKS = Hooks(
    guards={"postgresql": guard.create_adapter},
    statuses={"postgresql": status.report},
    logins={"postgresql": login.log_in, "patroni": patroni_rest.log_in},
    listings={"postgresql": _repositories},
)
